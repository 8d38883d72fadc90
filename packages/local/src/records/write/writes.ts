/**
 * Decides which keys a change of a record writes. These are pure functions of the record as it is
 * stored now, and of what the user has seen.
 *
 * A write replaces only the versions whose values the user has seen. A head is always written
 * together with all fields, so that a record with a head is whole.
 *
 * @see SPEC.md C-2 to C-5
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { packValue } from "@vclock/protocol";
import {
  type DatedValue,
  DELETED_FOREVER,
  deletedHead,
  fieldKey,
  fieldOfKey,
  type Fields,
  inRounds,
  isReserved,
  isWholeRecord,
  keptValues,
  latestFirst,
  liveValues,
  type RecordVersion,
  valueOfVersion,
} from "@vclock/protocol/internal";
import { remove } from "@vclock/sdk";
import type { Sequence, Write } from "../../foundation/index.js";
import type { Named } from "../model/fields.js";
import { among, type NameEdit } from "../model/parts.js";
import type { Stored } from "../model/stored.js";
import { isObject, isSame, own, patched, unique } from "../model/values.js";

/**
 * Servers allow a key 64 siblings and 16 MiB. An edit keeps fewer, so that there is room for those
 * that it has not read.
 */
const SIBLINGS_MAX = 48;
const SIBLING_BYTES_MAX = 10 << 20;
/** One request has at most 999 keys. Only a large set makes a record need several. */
export const GROUP_KEYS_MAX = 900;

/** What the user has seen, with their own saves. */
export interface Seen {
  readonly named: Named;
  readonly heads: readonly RecordVersion[];
}

type Edit = Omit<NameEdit, "name">;
type KeyEdit = Edit & { readonly key: string };

export interface Editing {
  readonly edits: readonly NameEdit[];
  readonly seen: Seen;
  readonly isOneKey: boolean;
  /** Whether a record with defaults was deleted, so that its earlier values stay away. */
  readonly isReset: boolean;
  /** For a record that is one key: whether to replace all heads that were seen. */
  readonly resolves: boolean;
  /** The names whose latest value wins. */
  readonly isLatest: (name: string) => boolean;
  /** By key: what a save that may have failed has replaced and written. */
  readonly repeated: ReadonlyMap<string, CausalContext>;
  /** Called if a key has so many values in conflict that the edit replaces the oldest. */
  readonly onOverflow: () => void;
}

/** Writes a whole record, in place of all that its keys hold. */
export function inserting(now: Stored, content: Fields, isOneKey: boolean): Sequence {
  const values = new Map<string, unknown>([...now.reads.keys()].map((key) => [key, undefined]));
  values.set(now.key, isOneKey ? content : true);
  for (const [field, value] of isOneKey ? [] : Object.entries(content))
    values.set(fieldKey(now.key, field), value);
  return [[...values].flatMap(([key, value]) => writing(key, value, covering(now, key)))];
}

/**
 * Changes some fields. If the record was deleted, it also gets its other values back, and the
 * delete stays as a sibling of the head.
 */
export function editing(now: Stored, change: Editing): Sequence {
  const { edits, repeated } = change;
  const missing = now.state === "live" || change.isReset ? [] : wholeOf(now, change.seen);
  const heads = [...liveValues(now), ...missing].filter(
    ({ key, value }) => key === now.key && isObject(value),
  );
  const contents = heads.map(({ value }) => value as Fields);
  const ofFields = edits.map(({ name, ...edit }) => ({ ...edit, key: fieldKey(now.key, name) }));
  const newHead = (replaces: Edit["replaces"]): KeyEdit => ({
    key: now.key,
    values: [true],
    replaces,
  });
  let back = missing;
  let byKey: KeyEdit[];
  if (change.isReset) byKey = [...ofFields, newHead(() => true)];
  else if (!change.isOneKey && heads.length === 0) byKey = ofFields;
  else if (!change.isOneKey || edits.some(({ name }) => isReserved(name))) {
    // Parts need a record with a key for each field, whose rescue brings them back with the rest.
    // A record with both layouts (C-1) becomes one too. Its new head comes with all fields.
    byKey = [...ofFields, newHead(among(contents))];
    back = [...missing, ...liveValues(now), ...heads.flatMap(fieldsOfHead)];
  } else {
    const edit = change.resolves ? resolvingHeads(change) : editingHead(change, contents);
    byKey = [{ ...edit, key: now.key }];
  }

  const first: Write[] = [];
  const later: DatedValue[] = [];
  for (const { key, values, replaces, writtenAtMs } of byKey) {
    const [value, ...others] = values;
    const context = covering(now, key, withRoom(now, key, replaces, change.onOverflow));
    const earlier = repeated.get(key);
    first.push(...writing(key, value, earlier ? context.merge(earlier) : context, writtenAtMs));
    later.push(...others.map((each) => ({ key, value: each, atMs: Date.now() })));
  }
  const isReplaced = ({ key, value }: DatedValue): boolean =>
    byKey.some((each) => each.key === key && (each.replaces(value) || among(each.values)(value)));
  return writingBack([...back.filter((each) => !isReplaced(each)), ...later], first);
}

function fieldsOfHead({ key, value, atMs }: DatedValue): DatedValue[] {
  const entries = Object.entries(value as Fields);
  return entries.map(([name, item]) => ({ key: fieldKey(key, name), value: item, atMs }));
}

/**
 * In a record that is one key, an edit of other fields that has arrived is kept, and is no
 * conflict. Nor are heads that differ only in fields whose latest value wins.
 */
function editingHead({ edits, isLatest }: Editing, contents: readonly Fields[]): Edit {
  const base = contents.find((each) =>
    edits.every(({ name, replaces }) => replaces(own(each, name))),
  );
  const contested = (content: Fields): unknown =>
    Object.fromEntries(Object.entries(content).filter(([name]) => !isLatest(name)));
  const alike = contents.filter((each) => base && isSame(contested(each), contested(base)));
  return {
    values: [patched(base ?? contents[0] ?? {}, patchOf(edits, 0))],
    replaces: among(alike),
  };
}

function resolvingHeads({ edits, seen, isLatest }: Editing): Edit {
  const content = contentOfNames(seen.named);
  const heads = seen.heads.map(valueOfVersion).filter(isObject);
  // The app has not seen what else the heads differ in, at any depth, so that stays in conflict.
  const isUnknown = (name: string): boolean =>
    !isLatest(name) && isSame(own(content, name), own(heads[0], name));
  const unknowns = heads.map((each) =>
    Object.fromEntries(Object.entries(each).filter(([name]) => isUnknown(name))),
  );
  const common: Fields = Object.assign({}, ...unknowns, content);
  const count = Math.max(...edits.map(({ values }) => values.length));
  const variants = [
    ...Array.from({ length: Math.max(count, 1) }, (_, at) => patched(common, patchOf(edits, at))),
    ...unknowns.map((each) => patched(patched(common, each), patchOf(edits, 0))),
  ];
  return { values: unique(variants), replaces: among([content, ...heads]) };
}

function patchOf(edits: readonly NameEdit[], at: number): Fields {
  return Object.fromEntries(edits.map(({ name, values }) => [name, values[at] ?? values[0]]));
}

/** @param ttlMs how long the delete stays, with the content or as a conflict */
export function deleting(now: Stored, seen: Seen, ttlMs: number, keepsContent: boolean): Sequence {
  if (now.state === "deleted" && keepsContent) return [];
  const keys = [...now.reads.keys()].filter((key) => key !== now.key);
  const isSeen = (key: string): ((value: unknown) => boolean) =>
    key === now.key
      ? among([true, contentOfNames(seen.named), ...seen.heads.map(valueOfVersion)])
      : among((seen.named.get(fieldOfKey(now.key, key)) ?? []).map(valueOfVersion));
  const kept = keepsContent && isWholeRecord(now) ? deletedHead(now, isSame) : undefined;
  const options = { ttlMs, isExpendable: true };
  if (isWholeRecord(now) && liveValues(now).some(({ key, value }) => !isSeen(key)(value))) {
    // An edit that the user has not seen keeps the record, so the delete is only a conflict.
    const context =
      now.state === "live" ? covering(now, now.key, isDelete(now)) : CausalContext.empty;
    return [[[now.key, kept ?? DELETED_FOREVER, { ...options, context }]]];
  }
  // A restore can bring back the rest of a broken record. The context of a read would cover some of
  // its fields, but not its head.
  const cover = now.state === "broken" ? coveringDots : covering;
  const removals = keys.flatMap((key) => writing(key, undefined, cover(now, key, isSeen(key))));
  // Beside an expired delete, the head's own context has only dots. A restore could then bring back
  // a head that survives, although its fields do not.
  const cut = CausalContext.of(
    now.reads.get(keys[0] ?? now.key)?.context.cut ?? VersionVector.empty,
  );
  const context =
    now.state === "broken" ? covering(now, now.key) : covering(now, now.key).merge(cut);
  const head: Write[] = kept
    ? [[now.key, kept, { ...options, context }]]
    : writing(now.key, undefined, context);
  return inGroups([...removals, ...head]);
}

/**
 * Removes the deletes of a record, and writes back what they have kept.
 * @param isUndo `false` if the user has seen the record outlive the delete, and keeps it as it is
 */
export function restoring(now: Stored, isUndo: boolean, isOneKey: boolean): Sequence {
  const record = { ...now, isOneKey: now.isOneKey ?? isOneKey };
  const live = liveValues(now);
  const isMissing = ({ key, value }: DatedValue): boolean =>
    !live.some((each) => each.key === key && isSame(each.value, value));
  const kept = keptValues(record, isUndo);
  const back =
    now.state === "live" ? kept.filter((each) => isUndo && isMissing(each)) : [...live, ...kept];
  const context = covering(now, now.key, isDelete(now));
  const groups = writingBack(back, []).map((group) => Array.from(group));
  const last = groups.at(-1) ?? [];
  const at = last.findIndex(([key]) => key === now.key);
  // The deletes go last, because they have the values. Content that replaced them would get their
  // time, and hide the edits before it.
  if (last[at]?.[1] === true) last[at] = [now.key, true, { ...last[at][2], context }];
  else if (at >= 0 || groups.length === 0) groups.push(writing(now.key, undefined, context));
  else last.push(...writing(now.key, undefined, context));
  return groups;
}

/**
 * Writes back a record that has lost its head while an edit survives (C-6).
 * @param earlier the record before the change that has just been stored
 */
export function rescuing(now: Stored, earlier: Stored): Sequence {
  const { state } = now;
  if (state !== "edited" && !(state === "broken" && isWholeRecord(earlier))) return [];
  return writingBack(wholeOf(now, { named: earlier.versions, heads: earlier.heads }), []);
}

/** All values of a record that has no head: from its deletes, or else those that were seen. */
function wholeOf(now: Stored, seen: Seen): DatedValue[] {
  const live = liveValues(now);
  const hasParts = [...seen.named.keys()].some(isReserved);
  const isOneKey = !hasParts && seen.heads.some((each) => valueOfVersion(each) !== true);
  if (now.state === "deleted" || now.state === "edited")
    return [...live, ...keptValues({ ...now, isOneKey }, false)];
  const dated = (key: string, version: RecordVersion | undefined, value: unknown): DatedValue => ({
    key,
    value,
    atMs: version?.writtenAt?.getTime() ?? (version && "pending" in version ? Date.now() : 0),
  });
  const fields = [...seen.named].flatMap(([name, versions]) => {
    const key = fieldKey(now.key, name);
    if (now.reads.has(key) || isOneKey) return [];
    return versions.map((each) => dated(key, each, valueOfVersion(each)));
  });
  const [head, ...others] = seen.heads;
  const heads = [
    dated(now.key, head, isOneKey ? contentOfNames(seen.named) : true),
    ...(isOneKey ? others : []).map((each) => dated(now.key, each, valueOfVersion(each))),
  ];
  return [...live, ...fields.filter(({ value }) => value !== undefined), ...heads];
}

/** Adds values with their old times to a group of writes. They replace nothing. */
function writingBack(values: readonly DatedValue[], first: readonly Write[]): Sequence {
  const taken = new Set(first.map(([key]) => key));
  const groups: Write[][] = [[...first]];
  for (const [round, all] of inRounds(values, isSame).entries()) {
    for (const { key, value, atMs } of all) {
      const write: Write = [key, value, { context: CausalContext.empty, writtenAtMs: atMs }];
      (groups[round + Number(taken.has(key))] ??= []).push(write);
    }
  }
  return groups.flatMap(inGroups);
}

/** The last group has the head and the plain fields. */
function inGroups(writes: readonly Write[]): Sequence {
  if (writes.length <= GROUP_KEYS_MAX) return writes.length > 0 ? [writes] : [];
  const rankOf = ([key]: Write): number => (key.includes("}/$") ? 0 : key.endsWith("}") ? 2 : 1);
  const sorted = [...writes].sort((a, b) => rankOf(a) - rankOf(b));
  const last = sorted.splice(-GROUP_KEYS_MAX);
  return [...inGroups(sorted), last];
}

/** The content of the head of a record that is one key. */
function contentOfNames(named: Named): Fields {
  return patched(
    {},
    Object.fromEntries([...named].map(([name, [first]]) => [name, valueOfVersion(first)])),
  );
}

function isDelete({ deletes }: Stored): (value: unknown) => boolean {
  return among(deletes.map(valueOfVersion));
}

/** Extends a test to the oldest values of a key, if the others leave no room for one more. */
function withRoom(
  { reads }: Stored,
  key: string,
  replaces: NameEdit["replaces"],
  onOverflow: () => void,
): NameEdit["replaces"] {
  const staying = (reads.get(key)?.versions ?? []).filter(
    (each) => !replaces(valueOfVersion(each)),
  );
  let bytes = 0;
  const excess = latestFirst(staying).filter((each, at) => {
    if (staying.length > 8) bytes += packValue(valueOfVersion(each)).length;
    return at + 1 >= SIBLINGS_MAX || bytes > SIBLING_BYTES_MAX;
  });
  if (excess.length > 0) onOverflow();
  const isExcess = among(excess.map(valueOfVersion));
  return (value) => replaces(value) || isExcess(value);
}

/** Covers the versions of one key whose values pass a test. */
function covering(
  now: Stored,
  key: string,
  passes: (value: unknown) => boolean = () => true,
): CausalContext {
  const read = now.reads.get(key);
  // The context of the read also covers the siblings that a server's merge rule has merged.
  const isAll = read?.versions.every((each) => passes(valueOfVersion(each)));
  return read && isAll ? read.context : coveringDots(now, key, passes);
}

function coveringDots(
  { reads }: Stored,
  key: string,
  passes: (value: unknown) => boolean,
): CausalContext {
  const versions = (reads.get(key)?.versions ?? []).filter((each) => passes(valueOfVersion(each)));
  return CausalContext.of(
    VersionVector.empty,
    versions.map(({ dot }) => dot),
  );
}

/** `undefined` deletes the key. */
function writing(
  key: string,
  value: unknown,
  context: CausalContext,
  writtenAtMs?: number,
): Write[] {
  if (value !== undefined) return [[key, value, { context, writtenAtMs }]];
  return context.isEmpty ? [] : [[key, remove, { context }]];
}
