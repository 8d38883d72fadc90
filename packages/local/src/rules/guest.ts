/**
 * Moves a guest's changes to the prefixes of their account. The step leaves nothing to move, so
 * any tab can repeat it.
 *
 * @see SPEC.md D-19
 */
import { CausalContext, type Dot } from "@vclock/clock";
import { KEY_BYTES_MAX, packValue, utf8Length, type Value } from "@vclock/protocol";
import { isPlainObject, unpacked } from "@vclock/protocol/internal";
import { localDot, type Meta, union, listWantedPrefixes } from "../device/meta.js";
import { unfollow } from "../device/prefixes.js";
import {
  bySerial,
  type Change,
  type StateChanges,
  type Edit,
  type Failure,
  groupsOf,
  type Rejected,
} from "../device/state.js";
import { adoptedMoment } from "../device/time.js";
import { edit } from "../device/outbox/edit.js";
import { reject, UNSENT, unsend } from "../device/outbox/outcome.js";
import { inFlight } from "../device/outbox/push.js";
import { spansOf } from "../device/outbox/traces.js";
import type { RecordsMeta } from "./records/collections.js";

/** No source overlaps another source, or any target. */
export type Moves = readonly (readonly [source: string, target: string])[];

/** A pending or rejected change. */
type Movable = Change & Partial<Rejected>;

const TOO_LONG: Failure = {
  code: "VC_INVALID_KEY",
  message: `The change cannot move, because a key would exceed ${KEY_BYTES_MAX} bytes`,
};

const FILE_KEY = /\{[0-9a-v]{20}\}$/;

/** Returns any other key as it is. */
export function movedKey(moves: Moves, key: string): string {
  const move = moves.find(([source]) => key.startsWith(source));
  return move === undefined ? key : move[1] + key.slice(move[0].length);
}

export function moveChanges(delta: StateChanges, moves: Moves): void {
  const isMoved = ({ key }: Change): boolean => movedKey(moves, key) !== key;
  const flying = inFlight(delta);
  if (flying.some((change) => isMoved(change) && change.receipt === undefined)) {
    for (const change of flying) unsend(delta, change);
    delta.setMeta({ flight: undefined });
  }
  const mover = new Mover(delta, moves);
  for (const group of movableGroups(delta)) {
    const isTooLong = group.some(({ key }) => utf8Length(movedKey(moves, key)) > KEY_BYTES_MAX);
    const isPending = group[0]?.error === undefined;
    if (isTooLong) reject(delta, isPending ? group : [], TOO_LONG);
    // If an earlier change of its key has gone to the end of the outbox, this one must follow.
    else if (group.some((change) => isMoved(change) || (isPending && mover.has(change.key))))
      mover.move(group);
    else if (isPending) for (const change of group) moveReferences(delta, moves, change);
  }
  movePrefixes(delta, moves);
}

/** The unsent groups, and the complete rejected ones that may succeed with new keys. */
function movableGroups(delta: StateChanges): Movable[][] {
  const rejected = delta
    .list("rejected")
    .filter(({ error }) => error.code === "VC_NOT_ALLOWED" || error.code === TOO_LONG.code);
  const whole = [...groupsOf(rejected)].filter((group) => group.length === group[0].group[1]);
  const unsent = [...delta.unsent()].filter(({ isCleanup }) => !isCleanup);
  return [...groupsOf([...whole.flat(), ...unsent].sort(bySerial))];
}

/**
 * Takes groups out, and adds them at the end of the outbox with new serials. A context names this
 * device's changes by serial. With the old ones, an edit that Ann has begun in her account could
 * replace a value of the guest that she has never seen there.
 */
class Mover {
  readonly #delta: StateChanges;
  readonly #moves: Moves;
  /** The meta that the old changes belong to. */
  readonly #meta: Meta;
  /** For each old key, the old and new dots of the changes that are still in the outbox. */
  readonly #made = new Map<string, { readonly before: Dot; readonly after: Dot }[]>();

  constructor(delta: StateChanges, moves: Moves) {
    this.#delta = delta;
    this.#moves = moves;
    this.#meta = delta.meta;
  }

  has(key: string): boolean {
    return this.#made.has(key);
  }

  move(group: readonly Movable[]): void {
    const delta = this.#delta;
    for (const change of group) takeOut(delta, change);
    const edits = group.map((change) => this.#editOf(change));
    for (const each of edits) dropIncrements(delta, each, this.#meta.serial);
    const first = delta.meta.serial + 1;
    edit(delta, edits);
    for (const [at, change] of group.entries()) {
      const before = localDot(this.#meta, change);
      const after = localDot(this.#meta, { serial: first + at });
      const made = this.#made.get(change.key) ?? [];
      made.push({ before, after });
      this.#made.set(change.key, made);
    }
  }

  #editOf(movable: Movable): Edit {
    const { error, ...change } = movable;
    const key = movedKey(this.#moves, change.key);
    const stays = key === change.key;
    const covered = (this.#made.get(change.key) ?? []).filter(({ before }) =>
      change.context.covers(before),
    );
    const seen = CausalContext.of(
      CausalContext.empty.cut,
      covered.map(({ after }) => after),
    );
    return {
      ...change,
      ...UNSENT,
      key,
      value: withMovedFiles(this.#moves, change),
      series: change.series && movedKey(this.#moves, change.series),
      // The guest has seen nothing of the new key, so it replaces only the guest's own changes.
      context: stays ? change.context.merge(seen) : seen,
      replaces: stays ? spansOf(change) : [],
      made: adoptedMoment(this.#meta, change),
      wasSent: stays && (change.wasSent ?? error) ? true : undefined,
    };
  }
}

function takeOut(delta: StateChanges, change: Movable): void {
  if (change.error === undefined) return delta.setChange(change, undefined);
  const rejected = delta.row(change.key).rejected.filter(({ serial }) => serial !== change.serial);
  delta.setRow(change.key, { rejected });
}

/**
 * Drops the moved increments that an edit replaces. At the servers they would join the account's
 * counter, and the edit would replace that too.
 */
function dropIncrements(
  delta: StateChanges,
  { key, amount, context }: Edit,
  lastSerial: number,
): void {
  if (amount !== undefined) return;
  for (const change of delta.row(key).changes) {
    const isMovedIncrement = change.amount !== undefined && change.serial > lastSerial;
    if (isMovedIncrement && context?.covers(localDot(delta.meta, change)))
      delta.setChange(change, undefined);
  }
}

function moveReferences(delta: StateChanges, moves: Moves, change: Change): void {
  const value = withMovedFiles(moves, change);
  if (value !== change.value) delta.setChange(change, { value });
}

/** Gives the references of files their new keys, at any depth. Other strings are the user's. */
function withMovedFiles(moves: Moves, change: Change): Value | undefined {
  const { value } = change;
  let isChanged = false;
  const move = (key: unknown): unknown => {
    const moved = typeof key === "string" && FILE_KEY.test(key) ? movedKey(moves, key) : key;
    isChanged ||= moved !== key;
    return moved;
  };
  const visit = (data: unknown): void => {
    if (Array.isArray(data)) return data.forEach(visit);
    if (!isPlainObject(data)) return;
    const { key, size, hash } = data;
    if (typeof key === "string" && typeof hash === "string" && typeof size === "number")
      data["key"] = move(key);
    Object.values(data).forEach(visit);
  };
  const data = value && unpacked(value);
  visit(data);
  // If a reference is an object that merges, the key of its file is in a part of its own (C-7).
  const isPartWithKey = change.key.includes("}/$fields[") && change.key.endsWith(',"key"]');
  if (isPartWithKey && isPlainObject(data) && Array.isArray(data["was"])) {
    data["was"] = data["was"].map(move);
    if ("value" in data) data["value"] = move(data["value"]);
  }
  return value && isChanged ? { tag: value.tag, bytes: packValue(data) } : value;
}

/** Also drops the guest's own prefixes, which the servers would deny. */
function movePrefixes(delta: StateChanges, moves: Moves): void {
  const { collections = [] }: RecordsMeta = delta.meta;
  const moved = collections.map((prefix) => movedKey(moves, prefix));
  // The device must rescue the moved records, even before the app opens their collection.
  if (moved.some((prefix, at) => prefix !== collections[at]))
    delta.setMeta<RecordsMeta>({ collections: union(moved, []) });
  for (const prefix of listWantedPrefixes(delta.meta)) {
    const target = movedKey(moves, prefix);
    if (target === prefix) continue;
    const wasFollowed = delta.meta.followed.includes(prefix);
    unfollow(delta, prefix);
    if (wasFollowed) delta.setMeta({ followed: union(delta.meta.followed, [target]) });
  }
}
