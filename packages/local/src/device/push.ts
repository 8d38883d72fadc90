/** Sends the outbox, one push at a time, and handles the replies. @see SPEC.md D-3, D-4, D-7 */
import { CausalContext, type Dot, dotsEqual, type VersionVector } from "@vclock/clock";
import {
  type DeleteRequest,
  ENTRY_CHANGES_MAX,
  type KeyChange,
  partOf,
  type Receipt,
  TTL_MS_MAX,
  type UpdateRequest,
  type Writer,
} from "@vclock/protocol";
import { addRequest } from "@vclock/protocol/internal";
import type { Change, Draft, Failure, Meta } from "./state.js";
import { withRealDots } from "./view.js";

/** The receipt is one more change. */
export const PUSH_CHANGES_MAX: number = ENTRY_CHANGES_MAX - 1;
/** A push is larger only if its first group is. */
const PUSH_BYTES = 256 * 1024;
/** For the context and the other fields of a change. */
const CHANGE_BYTES = 64;
const REPEATS_MAX = 32;

type Sent<R> = Omit<R, "id" | "timeoutMs" | "writer"> & { readonly writer: Writer };
export type Push = Sent<UpdateRequest> | Sent<DeleteRequest>;

/**
 * Whether there is something to send. Until the prefixes are copied, the device cannot tell which
 * of its dots the servers have.
 */
export function hasPush(draft: Draft): boolean {
  const { flight, copied } = draft.meta;
  const isWaiting = draft.list("changes").some(({ push }) => push === undefined);
  return copied.length > 0 && (flight !== undefined || isWaiting);
}

/**
 * The push in flight, to resend it, or else the next one.
 *
 * @param parts into how many parts the servers divide the keys; 1 in a cluster
 */
export function nextPush(draft: Draft, parts: number, nowMs: number): Push | undefined {
  if (!hasPush(draft)) return undefined;
  if (draft.meta.flight === undefined) {
    const push = draft.meta.push + 1;
    for (const change of choose(draft, parts)) draft.setChange(change, { push });
    draft.setMeta({ push, flight: "first" });
  } else if (draft.meta.flight === "first") {
    draft.setMeta({ flight: "repeat" });
  }
  const { meta } = draft;
  const changes = inFlight(draft);
  const session = sessionOf(draft);
  const [first, ...others] = changes.map((change) => keyChange(draft, change, session, nowMs));
  const { key, value, context, ttlMs } = first as KeyChange;
  const writer: Writer = {
    id: meta.writer,
    number: meta.push,
    isRepeat: meta.flight === "repeat",
    handled: CausalContext.of(meta.clock, receiptsOf(draft).slice(-REPEATS_MAX)),
    agesMs: changes.map(({ atMs }) => Math.max(0, nowMs - atMs)),
  };
  const level = { consistency: "quorum", returnVersions: false } as const;
  const write = { key, context, session, writer, ...level };
  const { amount, serial } = changes[0] as Change;
  if (amount !== undefined) {
    const add = { amount, id: `${meta.writer}.${serial}`, settled: undefined };
    return { type: "update", ...write, ...addRequest(add, false), context: undefined, ttlMs };
  }
  if (value === undefined) return { type: "delete", ...write, others };
  return { type: "update", ...write, value, ttlMs, others };
}

/**
 * The oldest groups that one request can have. A later change of the same key waits for the dot of
 * the earlier one.
 */
function choose(draft: Draft, parts: number): readonly Change[] {
  const unsent = draft.list("changes").filter(({ push }) => push === undefined);
  const [first] = unsent as [Change];
  const part = partOf(first.key, parts);
  const keys = new Set<string>();
  let [end, bytes, groups] = [0, 0, 0];
  for (; end < unsent.length && groups < (draft.meta.groupsMax ?? Infinity); groups++) {
    const group = unsent.slice(end, end + (unsent[end] as Change).group[1]);
    for (const { key, value } of group)
      bytes += CHANGE_BYTES + 3 * key.length + (value?.bytes.length ?? 0);
    const fits = ({ key, amount }: Change): boolean =>
      (first.amount ?? amount) === undefined && !keys.has(key) && partOf(key, parts) === part;
    const hasRoom = bytes <= PUSH_BYTES && end + group.length <= PUSH_CHANGES_MAX;
    if (end > 0 && !(hasRoom && group.every(fits))) break;
    for (const { key } of group) keys.add(key);
    end += group.length;
  }
  return unsent.slice(0, end);
}

function keyChange(draft: Draft, change: Change, session: VersionVector, nowMs: number): KeyChange {
  const { key, value, expiresAtMs } = change;
  const row = draft.row(key);
  const { cut, dots } = withRealDots(draft.meta, row, change);
  // This leaves out local dots, and those that the servers have lost.
  const shown = row.versions.map(({ dot }) => dot);
  const known = CausalContext.of(session, shown).ceiling();
  const kept = dots.filter((dot) => known.covers(dot));
  // An expired update is still sent, because it replaces what it has seen.
  const ttlMs = expiresAtMs && Math.min(Math.max(1, expiresAtMs - nowMs), TTL_MS_MAX);
  return { key, value, context: CausalContext.of(cut.meet(known), kept), ttlMs };
}

/** What a server must have before it answers this device. */
export function sessionOf(draft: Draft): VersionVector {
  return CausalContext.of(draft.meta.clock, receiptsOf(draft)).ceiling();
}

/** The dots of the receipts that count for the changes in the outbox, one for each push. */
function receiptsOf(draft: Draft): Dot[] {
  const byPush = new Map(draft.list("changes").map(({ push, receipt }) => [push, receipt]));
  return [...byPush.values()].filter((dot) => dot !== undefined);
}

function inFlight(draft: Draft): readonly Change[] {
  const { flight, push } = draft.meta;
  return flight === undefined ? [] : draft.list("changes").filter((each) => each.push === push);
}

/** Takes a receipt from a reply or a pull. Only the first one for the push in flight counts. */
export function confirm(draft: Draft, { dots, ...receipt }: Receipt): void {
  const { push, flight, repeats } = draft.meta;
  const changes = receipt.number === push ? inFlight(draft) : [];
  const [first] = changes;
  if (first === undefined || first.receipt !== undefined) return;
  // The version that an increment makes comes just before its receipt.
  const part = { ...receipt.dot, counter: receipt.dot.counter - 1 };
  for (const [at, change] of changes.entries()) {
    const dot = change.amount === undefined ? dots[at] : part;
    draft.setChange(change, { receipt: receipt.dot, dot });
  }
  // The servers themselves count a duplicate of an increment only once.
  if (flight === "repeat" && first.amount === undefined)
    draft.setMeta({ repeats: [...repeats, receipt].slice(-REPEATS_MAX) });
}

/** A majority of the servers has the push. */
export function acknowledged(draft: Draft, sent: Sending, receipt: Receipt): void {
  if (!isCurrent(draft.meta, sent)) return;
  confirm(draft, receipt);
  const { groupsMax = Infinity } = draft.meta;
  const doubled = groupsMax < PUSH_CHANGES_MAX ? 2 * groupsMax : undefined;
  draft.setMeta({ flight: undefined, groupsMax: doubled });
  settle(draft);
}

/** Removes the changes from the outbox that are acknowledged and in the cut. */
export function settle(draft: Draft): void {
  const { clock, flight, push } = draft.meta;
  for (const change of draft.list("changes")) {
    const { key, serial, dot, receipt } = change;
    if (receipt === undefined || !clock.covers(receipt)) continue;
    if (flight !== undefined && change.push === push) continue;
    draft.setChange(change, undefined);
    if (dot === undefined) continue;
    const { versions, aliases } = draft.row(key);
    const kept = aliases.filter((alias) => versions.some((each) => dotsEqual(each.dot, alias.dot)));
    draft.setRow(key, { aliases: [...kept, { serial, dot }] });
  }
}

/**
 * The server will never accept the push as it is. The device sends half of it next, until one group
 * is left to reject.
 */
export function refused(draft: Draft, sent: Sending, error: Failure): void {
  if (!isCurrent(draft.meta, sent)) return;
  const changes = inFlight(draft);
  const groups = new Set(changes.map(({ group }) => group[0])).size;
  draft.setMeta({ flight: undefined, groupsMax: Math.ceil(groups / 2) });
  // With a receipt, an earlier attempt was applied.
  for (const change of changes.filter(({ receipt }) => receipt === undefined)) {
    draft.setChange(change, groups > 1 ? UNSENT : undefined);
    if (groups > 1 || change.isCleanup === true) continue;
    draft.setRow(change.key, {
      rejected: [...draft.row(change.key).rejected, { ...change, error }],
    });
  }
  settle(draft);
}

/**
 * The servers have other pushes of this writer: the storage is a copy, or was restored.
 * @param writer a new random id
 */
export function reused(draft: Draft, sent: Sending, writer: string): void {
  if (!isCurrent(draft.meta, sent)) return;
  for (const change of inFlight(draft)) draft.setChange(change, UNSENT);
  draft.setMeta({ writer, flight: undefined, repeats: [] });
}

export const UNSENT: Partial<Change> = {
  push: undefined,
  receipt: undefined,
  dot: undefined,
  isCopied: undefined,
};

/** The state of the device when it sent a push. */
export type Sending = Pick<Meta, "writer" | "push" | "resets">;

/** Another tab may have handled the reply already. */
function isCurrent(meta: Meta, { writer, push, resets }: Sending): boolean {
  const isSame = meta.writer === writer && meta.push === push && meta.resets === resets;
  return isSame && meta.flight !== undefined;
}
