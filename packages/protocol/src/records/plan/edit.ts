/**
 * Plans the writes of an insert or an edit. Ann changes the title that she has seen, while Bob's
 * title arrives: her write replaces only the first, so that both stay as a conflict.
 *
 * A head is always written together with all fields, so that a record with a head is whole.
 *
 * @see SPEC.md C-2, C-4
 */
import type { CausalContext } from "@vclock/clock";
import { isPlainObject } from "../../base/any-realm.js";
import { packValue } from "../../msgpack/pack-value.js";
import { type DatedValue, liveValues } from "../deletes.js";
import { among, isSameData, own, patched, unique } from "../field-values.js";
import {
  fieldKey,
  type Fields,
  isReserved,
  latestFirst,
  type RecordVersion,
  valueOfVersion,
} from "../layout.js";
import { missingValues } from "./rescue.js";
import {
  contentOfNames,
  contextCovering,
  type RecordWrite,
  type Requests,
  type Seen,
  type StoredRecord,
  planWriteBack,
  writeOf,
} from "./writes.js";

/**
 * Servers allow a key 64 siblings and 16 MiB. An edit keeps fewer, so that there is room for those
 * that it has not read.
 */
const SIBLINGS_MAX = 48;
const SIBLING_BYTES_MAX = 10 << 20;

/** Writes values under one name, in place of those that pass a test. */
export interface NameEdit {
  readonly name: string;
  /** The first one is shown, and the others are in conflict with it. */
  readonly values: readonly unknown[];
  readonly replaces: (value: unknown) => boolean;
  /** Set if the value is not the user's edit, and must hide none. */
  readonly writtenAtMs?: number | undefined;
}

type Edit = Omit<NameEdit, "name">;
type KeyEdit = Edit & { readonly key: string };

export interface RecordEdit {
  readonly edits: readonly NameEdit[];
  readonly seen: Seen;
  readonly nowMs: number;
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
export function planInsert(now: StoredRecord, content: Fields, isOneKey: boolean): Requests {
  const values = new Map<string, unknown>([...now.reads.keys()].map((key) => [key, undefined]));
  values.set(now.key, isOneKey ? content : true);
  for (const [field, value] of isOneKey ? [] : Object.entries(content))
    values.set(fieldKey(now.key, field), value);
  return [[...values].flatMap(([key, value]) => writeOf(key, value, contextCovering(now, key)))];
}

/**
 * Changes some fields. If the record was deleted, it also gets its other values back, and the
 * delete stays as a sibling of the head.
 */
export function planEdit(now: StoredRecord, change: RecordEdit): Requests {
  const { edits, repeated } = change;
  const missing = now.state === "live" || change.isReset ? [] : wholeRecord(now, change);
  const heads = [...liveValues(now), ...missing].filter(
    ({ key, value }) => key === now.key && isPlainObject(value),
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
    const edit = change.resolves ? planHeadResolution(change) : planHeadEdit(change, contents);
    byKey = [{ ...edit, key: now.key }];
  }

  const first: RecordWrite[] = [];
  const later: DatedValue[] = [];
  for (const { key, values, replaces, writtenAtMs } of byKey) {
    const [value, ...others] = values;
    const context = contextCovering(now, key, withRoom(now, key, replaces, change.onOverflow));
    const earlier = repeated.get(key);
    first.push(...writeOf(key, value, earlier ? context.merge(earlier) : context, writtenAtMs));
    later.push(...others.map((each) => ({ key, value: each, atMs: change.nowMs })));
  }
  const isReplaced = ({ key, value }: DatedValue): boolean =>
    byKey.some((each) => each.key === key && (each.replaces(value) || among(each.values)(value)));
  return planWriteBack([...back.filter((each) => !isReplaced(each)), ...later], {
    first,
    nowMs: change.nowMs,
  });
}

/** All values of a record that has no head: from its deletes, or else those that the user saw. */
function wholeRecord(now: StoredRecord, { seen, nowMs }: RecordEdit): DatedValue[] {
  const hasParts = [...seen.named.keys()].some(isReserved);
  const isOneKey = !hasParts && seen.heads.some((each) => valueOfVersion(each) !== true);
  const dated = (
    key: string,
    version?: RecordVersion,
    value = valueOfVersion(version),
  ): DatedValue => ({
    key,
    value,
    atMs: version?.writtenAt?.getTime() ?? (version && "pending" in version ? nowMs : 0),
  });
  const [head, ...otherHeads] = seen.heads;
  const values = isOneKey
    ? [
        dated(now.key, head, contentOfNames(seen.named)),
        ...otherHeads.map((each) => dated(now.key, each)),
      ]
    : [
        ...[...seen.named].flatMap(([name, versions]) =>
          versions.map((each) => dated(fieldKey(now.key, name), each)),
        ),
        dated(now.key, head, true),
      ];
  const before = { values: values.filter(({ value }) => value !== undefined), replaced: [] };
  return [...liveValues(now), ...missingValues({ ...now, isOneKey }, before)];
}

function fieldsOfHead({ key, value, atMs }: DatedValue): DatedValue[] {
  const entries = Object.entries(value as Fields);
  return entries.map(([name, item]) => ({ key: fieldKey(key, name), value: item, atMs }));
}

/**
 * In a record that is one key, an edit of other fields that has arrived is kept, and is no
 * conflict. Nor are heads that differ only in fields whose latest value wins.
 */
function planHeadEdit({ edits, isLatest }: RecordEdit, contents: readonly Fields[]): Edit {
  const base = contents.find((each) =>
    edits.every(({ name, replaces }) => replaces(own(each, name))),
  );
  const contested = (content: Fields): unknown =>
    Object.fromEntries(Object.entries(content).filter(([name]) => !isLatest(name)));
  const alike = contents.filter((each) => base && isSameData(contested(each), contested(base)));
  return {
    values: [patched(base ?? contents[0] ?? {}, patchOf(edits, 0))],
    replaces: among(alike),
  };
}

function planHeadResolution({ edits, seen, isLatest }: RecordEdit): Edit {
  const content = contentOfNames(seen.named);
  const heads = seen.heads.map(valueOfVersion).filter(isPlainObject);
  // The app has not seen what else the heads differ in, at any depth, so that stays in conflict.
  const isUnknown = (name: string): boolean =>
    !isLatest(name) && isSameData(own(content, name), own(heads[0], name));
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

/** Extends a test to the oldest values of a key, if the others leave no room for one more. */
function withRoom(
  { reads }: StoredRecord,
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
