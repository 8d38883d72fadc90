/**
 * Decides which keys a change of a record writes. These are pure functions of the record as it is
 * stored now, and of what the user has seen.
 *
 * A write replaces only the versions whose values the user has seen. Two rules keep records whole:
 * a head is always written together with all fields, and a delete replaces every head that it
 * finds.
 *
 * @see SPEC.md C-2 to C-4
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  deletedHead,
  fieldKey,
  fieldOfKey,
  type Fields,
  isWholeRecord,
  type RecordVersion,
  valueOfVersion,
} from "@vclock/protocol/internal";
import { remove } from "@vclock/sdk";
import { isEqual } from "@vclock/sdk/internal";
import type { Write } from "../foundation/index.js";
import type { Stored } from "./stored.js";

/** What the user has seen: the record when it was opened, with their own saves in `content`. */
export type Seen = Pick<Stored, "content" | "versions" | "heads">;

/** Writes a whole record, in place of all that its keys hold. */
export function inserting(now: Stored, content: Fields, isOneKey: boolean): Write[] {
  const values = new Map<string, unknown>([...now.reads.keys()].map((key) => [key, undefined]));
  values.set(now.key, isOneKey ? content : true);
  for (const [field, value] of isOneKey ? [] : Object.entries(content))
    values.set(fieldKey(now.key, field), value);
  return [...values].flatMap(([key, value]) => writing(key, value, covering(now, key)));
}

/**
 * Changes some fields of a record that has a key for each.
 * @param resolves whether to replace the values in conflict, too
 */
export function editingFields(now: Stored, seen: Seen, patch: Fields, resolves: boolean): Write[] {
  const writes = Object.entries(patch).flatMap(([field, value]) => {
    const key = fieldKey(now.key, field);
    const known = among(seen.content[field], resolves ? seen.versions.get(field) : []);
    return writing(key, value, covering(now, key, known));
  });
  if (now.state === "live") return writes;
  // The record was deleted. It gets its keys back, and the delete stays as a sibling of the head.
  const whole = now.deletes.length > 0 ? now.content : { ...seen.content, ...now.content };
  for (const [field, value] of Object.entries(whole)) {
    const key = fieldKey(now.key, field);
    if (!Object.hasOwn(patch, field))
      writes.push(...writing(key, value, covering(now, key, among(value))));
  }
  return [...writes, [now.key, true, { context: covering(now, now.key, () => false) }]];
}

/** The same for a record that is one key. */
export function editingOneKey(now: Stored, seen: Seen, patch: Fields, resolves: boolean): Write[] {
  if (resolves) {
    const context = covering(now, now.key, among(seen.content, seen.heads));
    return writing(now.key, patched(seen.content, patch), context);
  }
  // An edit of other fields that has already arrived is kept, and is no conflict.
  const contents = now.heads.map((head) => valueOfVersion(head) as Fields);
  const base = contents.find((content) =>
    Object.keys(patch).every((field) => isEqual(content[field], seen.content[field])),
  );
  const content = patched(base ?? contents[0] ?? seen.content, patch);
  return writing(now.key, content, covering(now, now.key, among(base)));
}

/** @param undoMs how long the content stays; `undefined` keeps nothing */
export function deleting(now: Stored, seen: Seen, undoMs: number | undefined): Write[] {
  if (now.state === "deleted" && undoMs !== undefined) return [];
  const writes = [...now.reads.keys()].flatMap((key) => {
    if (key === now.key) return [];
    const field = fieldOfKey(now.key, key);
    const known = among(seen.content[field], seen.versions.get(field));
    return writing(key, undefined, covering(now, key, known));
  });
  const knownHeads = among(seen.content, [...seen.heads, ...now.deletes]);
  const context = covering(now, now.key, now.isOneKey ? knownHeads : undefined);
  if (undoMs === undefined || !isWholeRecord(now))
    return [...writes, ...writing(now.key, undefined, context)];
  const options = { context, ttlMs: undoMs, isExpendable: true };
  return [...writes, [now.key, deletedHead(now.content), options]];
}

/** Removes the deletes of a record that has a head or deleted content. */
export function restoring(now: Stored, isOneKey: boolean): Write[] {
  const context = covering(now, now.key, among(undefined, now.deletes));
  if (now.state === "live") return writing(now.key, undefined, context);
  if (isOneKey) return writing(now.key, now.content, context);
  const fields = editingFields(now, now, {}, false).filter(([key]) => key !== now.key);
  return [...fields, [now.key, true, { context }]];
}

export function patched(content: Fields, patch: Fields): Fields {
  const entries = Object.entries({ ...content, ...patch });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** Covers the versions of one key whose values pass a test. */
function covering(
  { reads }: Stored,
  key: string,
  passes: (value: unknown) => boolean = () => true,
): CausalContext {
  const read = reads.get(key);
  if (read === undefined) return CausalContext.empty;
  const dots = read.versions.filter((each) => passes(valueOfVersion(each))).map(({ dot }) => dot);
  // The context of the read also covers the siblings that a server's merge rule has merged.
  if (dots.length === read.versions.length) return read.context;
  return CausalContext.of(VersionVector.empty, dots);
}

/** Returns a test for whether a value equals `one`, or the value of any of these versions. */
function among(one: unknown, versions: readonly RecordVersion[] = []): (value: unknown) => boolean {
  return (value) =>
    isEqual(value, one) || versions.some((each) => isEqual(value, valueOfVersion(each)));
}

/** `undefined` deletes the key. */
function writing(key: string, value: unknown, context: CausalContext): Write[] {
  if (value !== undefined) return [[key, value, { context }]];
  return context.isEmpty ? [] : [[key, remove, { context }]];
}
