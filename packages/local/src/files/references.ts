/**
 * Finds the references of files in the values of a prefix. The copy has them all, so the device
 * knows which files it lacks, and their sizes, even while it is offline.
 *
 * Records store some values that they no longer show. Ann removes a photo and deletes its file. If
 * its old reference counted, Bob's device would report that file as missing for ever.
 */
import { headOfKey, isPartKey, own, unpacked } from "@vclock/protocol/internal";
import type { ShownVersion } from "../foundation/index.js";
import type { FileRef } from "./api.js";
import { type Field, filesIn, listFiles, mayRefer, type Written } from "./field-files.js";

export class References {
  /** By the key of the original. It has only the values that may matter for a file. */
  readonly #fields = new Map<string, Field>();
  readonly #files = new Map<string, readonly FileRef[]>();
  /** The fields that have changed since their files were listed. */
  readonly #stale = new Set<string>();
  /** The files of deleted records, by their heads. */
  readonly #deleted = new Map<string, readonly FileRef[]>();

  /** Notes what a key shows now. @returns whether that may change the list */
  update(key: string, versions: readonly ShownVersion[]): boolean {
    const all = versions.map((each) => ({ value: unpacked(each.value), atMs: each.writtenAtMs }));
    const isChanged = isPartKey(key) ? this.#setPart(key, all) : this.#setValue(key, all);
    return isChanged || (this.#deleted.size > 0 && this.#deleted.has(headOfKey(key) ?? key));
  }

  /**
   * A file can be listed more than once.
   * @param hasEdit whether an edit has outlived the delete of a record, which is then shown (C-6)
   */
  list(hasEdit: (head: string) => boolean = () => false): FileRef[] {
    for (const key of this.#stale) this.#files.set(key, listFiles(this.#fields.get(key) as Field));
    this.#stale.clear();
    const alive = [...this.#deleted].flatMap(([head, files]) => (hasEdit(head) ? files : []));
    return [...this.#files.values(), alive].flat();
  }

  #setValue(key: string, all: readonly Written[]): boolean {
    const live = all.filter(({ value }) => own(value, "$deleted") === undefined);
    const deleted = live.length > 0 ? [] : filesIn(all.map(({ value }) => own(value, "$deleted")));
    const wasDeleted = this.#deleted.delete(key);
    if (deleted.length > 0) this.#deleted.set(key, deleted);
    const original = live.filter(({ value }) => mayRefer(value));
    if (original.length === 0 && !this.#fields.has(key)) return wasDeleted;
    this.#change(key, (field) => (field.original = original));
    return true;
  }

  #setPart(key: string, all: readonly Written[]): boolean {
    const head = headOfKey(key) ?? "";
    const [fieldName, member] = namesOfPart(key.slice(head.length));
    const kind = key.startsWith("/$set", head.length) ? "members" : "properties";
    const name = kind === "members" ? own(member, "file") : member;
    if (typeof fieldName !== "string" || typeof name !== "string") return false;
    const fieldKey = `${head}/${fieldName}`;
    const matters = all.some(({ value }) => kind === "members" || mayRefer({ [name]: value }));
    if (!matters && !this.#fields.get(fieldKey)?.[kind].has(name)) return false;
    this.#change(fieldKey, (field) =>
      matters ? field[kind].set(name, all) : field[kind].delete(name),
    );
    return true;
  }

  #change(key: string, change: (field: Field) => unknown): void {
    const field = this.#fields.get(key) ?? {
      original: [],
      members: new Map(),
      properties: new Map(),
    };
    change(field);
    this.#fields.set(key, field);
    this.#stale.add(key);
    if (field.original.length + field.members.size + field.properties.size === 0)
      for (const each of [this.#fields, this.#files, this.#stale]) each.delete(key);
  }
}

function namesOfPart(name: string): unknown[] {
  try {
    return JSON.parse(name.slice(name.indexOf("["))) as unknown[];
  } catch {
    return [];
  }
}
