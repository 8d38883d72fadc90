/**
 * The files that one value refers to. If it is a field that merges, its _original_ is in one key
 * and each later change in a _part_, as `records/model/parts.ts` describes. Even one reference can
 * then be spread over several keys: its `hash` in a part, and its `type` in the original.
 *
 * @see SPEC.md C-7
 */
import { among, isPlainObject, own, VALUE_DEPTH_MAX } from "@vclock/protocol/internal";
import type { FileRef } from "./api.js";
import { checkedRef, idOfFile } from "./layout.js";

const PROPERTIES = ["key", "size", "type", "hash"];

/** A decoded version. */
export interface Written {
  readonly value: unknown;
  readonly atMs: number | undefined;
}

export interface Field {
  original: readonly Written[];
  /** The parts of a set by the id of their file, and those of an object by their property. */
  readonly members: Map<string, readonly Written[]>;
  readonly properties: Map<string, readonly Written[]>;
}

/** At any depth, even inside another reference, as a photo's thumbnail is. */
export function filesIn(data: unknown, depth = 0): FileRef[] {
  if (depth > VALUE_DEPTH_MAX || !(Array.isArray(data) || isPlainObject(data))) return [];
  const file = checkedRef(data);
  const nested = Object.values(data).flatMap((each) => filesIn(each, depth + 1));
  return file ? [file, ...nested] : nested;
}

/** Whether a value has a reference, or could be one together with other keys. */
export function mayRefer(value: unknown): boolean {
  return PROPERTIES.some((name) => own(value, name) !== undefined) || filesIn(value).length > 0;
}

/** Includes the files of the values in conflict. */
export function listFiles(field: Field): FileRef[] {
  const { original, members, properties } = field;
  if (members.size + properties.size === 0) return original.flatMap(({ value }) => filesIn(value));
  return [...filesOfSet(field), ...filesOfObject(field)];
}

function filesOfSet({ original, members }: Field): FileRef[] {
  const isRemoved = (member: unknown): boolean => {
    const file = checkedRef(member);
    if (!file || Object.keys(member as object).length > PROPERTIES.length) return false;
    // An add wins over a concurrent removal.
    return members.get(idOfFile(file))?.every(({ value }) => value === false) === true;
  };
  const first = original.flatMap(({ value }): unknown[] => (Array.isArray(value) ? value : []));
  const added = [...members.values()].flat().map(({ value }) => value);
  return filesIn([...first.filter((each) => !isRemoved(each)), ...added]);
}

function filesOfObject(field: Field): FileRef[] {
  const first = field.original.map(({ value }) => value).filter(isPlainObject);
  const names = new Set([...first.flatMap(Object.keys), ...field.properties.keys()]);
  const nested = [...names].flatMap((name) => readProperty(field, name));
  // If Ann and Bob both replace the photo, each key needs the hash that was saved with it.
  const whole = readProperty(field, "key").flatMap((key) => {
    const pick = (name: string): unknown => {
      const all = readProperty(field, name);
      return (all.find(({ atMs }) => atMs === key.atMs) ?? all[0])?.value;
    };
    const file = { key: key.value, size: pick("size"), type: pick("type"), hash: pick("hash") };
    return checkedRef(file) ?? [];
  });
  return [...whole, ...nested.flatMap(({ value }) => filesIn(value))];
}

/** The values of a property's parts, and those of the original that no part replaces. */
function readProperty({ original, properties }: Field, name: string): Written[] {
  const parts = properties.get(name) ?? [];
  const keepsOriginal = parts.some(({ value }) => value === "base");
  const isReplaced = among(parts.flatMap(({ value }) => own(value, "was") ?? []));
  const kept = original
    .map(({ value, atMs }) => ({ value: own(value, name), atMs }))
    .filter(({ value }) => keepsOriginal || !isReplaced(value));
  const edited = parts.map(({ value, atMs }) => ({ value: own(value, "value"), atMs }));
  return [...edited, ...kept].filter(({ value }) => value !== undefined);
}
