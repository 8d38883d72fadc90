/** Adds up groups: what is left of them, and how much room that needs. @see SPEC.md D-7, R-22 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { requestFrameBytesMax, utf8Length } from "@vclock/protocol";
import { isWithin, type Partitioning, partOfKey } from "@vclock/protocol/internal";
import { localDot } from "../meta.js";
import type { Group } from "../rules.js";
import type { Change, StateChanges } from "../state.js";
import { withRealDots } from "../view.js";
import { bytesOf, CONTEXT_BYTES, PUSH_CHANGES_MAX } from "./check.js";
import { takesAway } from "./dependencies.js";
import type { Merger } from "./merged.js";

/** About what servers charge for a version, beside its key, its value and the name of its user. */
const VERSION_BYTES = 72;

export interface RequestLimits {
  /** How the servers divide the keys. A cluster has one part. */
  readonly parts: Partitioning;
  readonly valueBytesMax: number;
}

interface Totals {
  readonly keys: number;
  readonly requestBytes: number;
  /** By how much the user's usage rises, as far as the copy shows. */
  readonly growthBytes: number;
  /** The part of that growth in keys whose replaced versions the copy does not have. */
  readonly unsureBytes: number;
  /** How many keys one request cannot have: with several values, another part, or alone. */
  readonly misfits: number;
}

interface KeyEffect extends Totals {
  /** The updates and increments that no later change replaces. */
  readonly live: readonly Change[];
  readonly context: CausalContext;
}

const ZERO: Totals = { keys: 0, requestBytes: 0, growthBytes: 0, unsureBytes: 0, misfits: 0 };
const NO_EFFECT: KeyEffect = { ...ZERO, live: [], context: CausalContext.empty };

/** What a net effect would be with one more group. */
export interface Trial extends Totals {
  readonly fitsRequest: boolean;
  /** Adds the group. */
  readonly keep: () => void;
}

export class NetEffect {
  readonly groups: Set<Group> = new Set();
  totals: Totals = ZERO;
  readonly #delta: StateChanges;
  readonly #limits: RequestLimits;
  readonly #byKey = new Map<string, KeyEffect>();
  #part: number | undefined;

  constructor(delta: StateChanges, limits: RequestLimits) {
    this.#delta = delta;
    this.#limits = limits;
  }

  /** Whether it has all that a group builds on. */
  supports({ buildsOn }: Group): boolean {
    return [...buildsOn].every((base) => this.groups.has(base));
  }

  /** @param group a later one than those that it has */
  with(group: Group): Trial {
    const { parts, valueBytesMax } = this.#limits;
    const part = this.#part ?? partOfKey(group.changes[0].key, parts);
    const effects = new Map<string, KeyEffect>();
    let { totals } = this;
    for (const change of group.changes) {
      const before = this.#byKey.get(change.key) ?? NO_EFFECT;
      const after = this.#after(before, change, part);
      effects.set(change.key, after);
      totals = exchanged(totals, before, after);
    }
    const isSmall =
      totals.keys <= PUSH_CHANGES_MAX && totals.requestBytes <= requestFrameBytesMax(valueBytesMax);
    const keep = (): void => {
      for (const [key, effect] of effects) this.#byKey.set(key, effect);
      this.groups.add(group);
      this.totals = totals;
      this.#part = part;
    };
    return { ...totals, fitsRequest: isSmall && totals.misfits === 0, keep };
  }

  /** One for each key. The effect must fit a request. */
  mergers(): Merger[] {
    const changes = new Set([...this.groups].flatMap((group) => group.changes));
    return Array.from(this.#byKey, ([key, { live }]) => {
      const all = this.#delta.row(key).changes.filter((each) => changes.has(each));
      const kept = (live[0] ?? all.at(-1)) as Change;
      return { kept, others: all.filter((each) => each !== kept) };
    });
  }

  #after(before: KeyEffect, change: Change, part: number): KeyEffect {
    const delta = this.#delta;
    const { meta, rules } = delta;
    const live = before.live.filter(
      (each) =>
        !change.context.covers(localDot(meta, each)) || rules.classifyChange(delta, each).isBarrier,
    );
    if ((change.value ?? change.amount) !== undefined) live.push(change);
    const context = before.context.merge(change.context);
    const [sent = change] = live;
    const { goesAlone } = rules.classifyChange(delta, change);
    const isInPart = partOfKey(change.key, this.#limits.parts) === part;
    return {
      live,
      context,
      keys: 1,
      requestBytes: bytesOf([sent]) + CONTEXT_BYTES,
      misfits: live.length <= 1 && sent.amount === undefined && isInPart && !goesAlone ? 0 : 1,
      ...estimateGrowth(delta, { ...sent, context }),
    };
  }
}

function estimateGrowth(
  delta: StateChanges,
  change: Change,
): Pick<Totals, "growthBytes" | "unsureBytes"> {
  const { meta } = delta;
  const { key, value } = change;
  const row = delta.row(key);
  const fixedBytes = VERSION_BYTES + utf8Length(key) + utf8Length(meta.owner.user ?? "");
  const addedBytes = takesAway(delta, change) ? 0 : fixedBytes + (value?.bytes.length ?? 0);
  if (row.versions.length === 0) {
    // A prefix that is no longer followed has no versions, but the context still covers some.
    const hasSeenSome = !VersionVector.empty
      .with(meta.node, meta.serial)
      .dominates(change.context.ceiling());
    const isUnsure = hasSeenSome && !isWithin(meta.copied, key);
    return { growthBytes: addedBytes, unsureBytes: isUnsure ? addedBytes : 0 };
  }
  // Only aliases count here. The other changes that have a dot are not in the cut yet.
  const context = withRealDots(meta, { ...row, changes: [] }, change);
  const freed = row.versions.filter(
    ({ user, dot }) => user === meta.owner.user && context.covers(dot),
  );
  const freedBytes = freed.reduce((sum, each) => sum + fixedBytes + each.value.bytes.length, 0);
  return { growthBytes: addedBytes - freedBytes, unsureBytes: 0 };
}

function exchanged(totals: Totals, before: Totals, after: Totals): Totals {
  const sum = (name: keyof Totals): number => totals[name] - before[name] + after[name];
  return {
    keys: sum("keys"),
    requestBytes: sum("requestBytes"),
    growthBytes: sum("growthBytes"),
    unsureBytes: sum("unsureBytes"),
    misfits: sum("misfits"),
  };
}
