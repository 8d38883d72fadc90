/** Steps that leave out actions, or simplify them. */
import type { Action, ActionType } from "../schedule/action.js";
import type { Search } from "./search.js";

/**
 * Finds a short failing beginning by halves. Longer schedules need not all fail, so it may not be
 * the shortest.
 */
export function dropTail(search: Search): void {
  let passing = -1;
  while (search.actions.length - passing > 1 && !search.isOver) {
    const length = (passing + search.actions.length) >> 1;
    if (!search.acceptActions(search.actions.slice(0, length))) passing = length;
  }
}

/** Kinds of actions that are left out together, the rarest first. */
const GROUPS: readonly (readonly ActionType[])[] = [
  ["clone"],
  ["backup", "restore"],
  ["loseDisk"],
  ["leave", "join"],
  ["loseSite", "retire"],
  ["serve"],
  ["trim"],
  ["repeat"],
  ["refuse"],
  ["limit"],
  ["jump"],
  ["crash"],
  ["start"],
  ["block", "unblock"],
  ["disconnect", "connect"],
  ["lose"],
  ["pass"],
  ["deliver"],
  ["mirror"],
  ["look"],
  ["receive"],
  ["publish"],
  ["commit"],
  ["watch"],
  ["readMany"],
  ["updateMany"],
  ["add"],
  ["lease"],
  ["request"],
];

/** Healing does the same after the last action. */
const HEALING: readonly ActionType[] = [
  "start",
  "disconnect",
  "connect",
  "lose",
  "pass",
  "deliver",
  "commit",
  "mirror",
  "look",
  "receive",
  "publish",
];

export function dropKinds(search: Search): void {
  for (const kinds of [HEALING, ...GROUPS]) {
    const left = search.actions.filter(({ type }) => !kinds.includes(type));
    if (left.length < search.actions.length) search.acceptActions(left);
  }
}

/**
 * Delta debugging: leaves out a half, a quarter and so on, at last single actions, until no action
 * can be left out. It goes backwards, because the consequences of an action come after it.
 */
export function minimizeActions(search: Search): void {
  let size = Math.ceil(search.actions.length / 2);
  while (size > 0 && !search.isOver) {
    const before = search.actions.length;
    for (let end = before; end > 0 && !search.isOver; end -= size) {
      const start = Math.max(0, end - size);
      search.acceptActions(search.actions.toSpliced(start, end - start));
    }
    if (size > 1) size = Math.ceil(size / 2);
    else if (search.actions.length === before) return;
  }
}

/** With more actions, trying all pairs takes too long. */
const PAIRS_OF_MAX = 40;

/** Leaves out any two actions together, such as a crash and the start after it. */
export function removePairs(search: Search): void {
  if (search.actions.length > PAIRS_OF_MAX) return;
  for (let second = search.actions.length - 1; second > 0; second--) {
    for (let first = second - 1; first >= 0 && !search.isOver; first--) {
      const kept = search.actions.filter((_, at) => at !== first && at !== second);
      if (search.acceptActions(kept)) return;
    }
  }
}

export function mergePasses(search: Search): void {
  for (let at = search.actions.length - 1; at > 0; at--) {
    const one = search.actions[at - 1];
    const other = search.actions[at];
    if (one?.type !== "pass" || other?.type !== "pass") continue;
    const merged: Action = { type: "pass", ms: one.ms + other.ms };
    search.acceptActions(search.actions.toSpliced(at - 1, 2, merged));
  }
}

type Simpler = {
  readonly [T in ActionType]?: (
    action: Extract<Action, { readonly type: T }>,
  ) => readonly Partial<Extract<Action, { readonly type: T }>>[];
};

const SIMPLEST = [{ consistency: "one", session: false }, { session: false }] as const;

/** Changes to an action, the simplest result first. No sequence of changes goes on for ever. */
const SIMPLER: Simpler = {
  request: ({ consistency }) => [
    { consistency: "one", context: "server", session: false },
    { session: false },
    { consistency: "one" },
    ...(consistency === "all" ? [{ consistency: "quorum" as const }] : []),
    { context: "server" },
  ],
  readMany: () => SIMPLEST,
  updateMany: () => [{ ...SIMPLEST[0], context: "server", remove: false }, ...SIMPLEST],
  add: () => [{ ...SIMPLEST[0], amount: 1, again: false }, { amount: 1 }, ...SIMPLEST],
  lease: () => [{ ...SIMPLEST[0], context: "server" }, ...SIMPLEST],
  watch: () => [{ limit: 1_000 }],
  deliver: ({ at }) => [
    { at: 0, copy: false },
    { copy: false },
    { at: 0 },
    { at: Math.max(0, at - 1) },
  ],
  publish: () => [{ outcome: "stored" }],
  receive: ({ count }) => [{ count: 1 }, { count: count >> 1 || 1 }],
  mirror: ({ count }) => [{ count: 1 }, { count: count >> 1 || 1 }],
  look: () => [{ late: false }],
  lose: ({ at }) => [{ at: 0 }, { at: Math.max(0, at - 1) }],
  crash: ({ batch }) => [
    { batch: "lost" },
    ...(batch === "torn" ? [{ batch: "kept" as const }] : []),
  ],
  pass: ({ ms }) => shorter(ms),
  jump: ({ ms }) => shorter(ms),
};

/** Round times, and half the time. */
function shorter(ms: number): { readonly ms: number }[] {
  return [0, 1, 10, 100, 1_000, 10_000, Math.floor(ms / 2)]
    .filter((less) => less < ms)
    .map((less) => ({ ms: less }));
}

/** Simplifies all actions at once, or else each as far as possible. */
export function simplifyActions(search: Search): void {
  const simplest = search.actions.map((action) => simplerOf(action)[0] ?? action);
  const isChanged = simplest.some((action, at) => action !== search.actions[at]);
  if (!isChanged || search.acceptActions(simplest)) return;
  for (let at = search.actions.length - 1; at >= 0 && !search.isOver; at--)
    for (const simpler of simplerOf(search.actions[at] as Action))
      if (search.acceptActions(search.actions.with(at, simpler))) break;
}

function simplerOf(action: Action): Action[] {
  const changesOf = SIMPLER[action.type] as
    | ((action: Action) => readonly Partial<Action>[])
    | undefined;
  const parts: Partial<Record<string, unknown>> = action;
  return (changesOf?.(action) ?? [])
    .filter((change) => Object.entries(change).some(([field, value]) => parts[field] !== value))
    .map((change) => Object.assign({}, action, change));
}
