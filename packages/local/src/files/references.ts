/**
 * Finds the references of files in the values of a prefix. The copy has them all, so the device
 * knows which files it lacks, and their sizes, even while it is offline.
 *
 * Records store some values that they no longer show. Ann removes a photo and deletes its file. If
 * its old reference counted, Bob's device would report that file as missing for ever.
 */
import { headOfKey, isPartKey, isPlainObject, own, unpacked } from "@vclock/protocol/internal";
import type { ShownVersion } from "../foundation/index.js";
import type { FileRef } from "./api.js";
import { checkedRef, idOfFile } from "./layout.js";

/** A shorter value has no room for a hash. */
const REFERENCE_BYTES_MIN = 64;
const DEPTH_MAX = 32;

interface Found {
  readonly files: readonly FileRef[];
  /** For a part of a field that merges (C-7): what it hides of the field's original. */
  readonly hidden: readonly string[];
}

export class References {
  readonly #byKey = new Map<string, Found>();

  /** Notes what a key shows now. @returns whether that may change the list */
  update(key: string, versions: readonly ShownVersion[]): boolean {
    const found = isPartKey(key) ? inPart(key, versions) : inValues(versions);
    const wasKnown = this.#byKey.delete(key);
    if (found.files.length + found.hidden.length === 0) return wasKnown;
    this.#byKey.set(key, found);
    return true;
  }

  /** A file can be listed more than once. */
  list(): FileRef[] {
    const hidden = new Set([...this.#byKey.values()].flatMap((found) => found.hidden));
    return [...this.#byKey].flatMap(([key, { files }]) =>
      files.filter((file) => !hidden.has(placeOf(key, idOfFile(file)))),
    );
  }
}

function inValues(versions: readonly ShownVersion[]): Found {
  const long = versions.filter(({ value }) => value.bytes.length >= REFERENCE_BYTES_MIN);
  const values = long.map(({ value }) => unpacked(value));
  // The content of a deleted record is there only for an undo.
  const shown = values.filter((value) => own(value, "$deleted") === undefined);
  return { files: filesIn(shown), hidden: [] };
}

function inPart(key: string, versions: readonly ShownVersion[]): Found {
  const head = headOfKey(key) ?? "";
  const [field, member] = namesOfPart(key.slice(head.length));
  const values = versions.map(({ value }) => unpacked(value));
  // In a set, an add wins over a concurrent removal.
  const isRemoved = values.length > 0 && values.every((value) => value === false);
  const removed = isRemoved ? [own(member, "file")] : [];
  const replaced = filesIn(values.map((value) => own(value, "was"))).map(idOfFile);
  const ids = [...removed, ...replaced].filter((id) => typeof id === "string");
  const added = values.map((value) => (own(value, "was") ? own(value, "value") : value));
  return {
    files: filesIn(added),
    hidden: ids.map((id) => placeOf(`${head}/${String(field)}`, id)),
  };
}

function namesOfPart(name: string): unknown[] {
  try {
    return JSON.parse(name.slice(name.indexOf("["))) as unknown[];
  } catch {
    return [];
  }
}

function placeOf(key: string, id: string): string {
  return `${id} ${key}`;
}

function filesIn(data: unknown, depth = 0): FileRef[] {
  if (depth > DEPTH_MAX || !(Array.isArray(data) || isPlainObject(data))) return [];
  const file = checkedRef(data);
  return file ? [file] : Object.values(data).flatMap((each) => filesIn(each, depth + 1));
}
