/**
 * Writes the rows of a file as records, many at a time, and each with one atomic update. To import
 * a file again is safe: a record that has the values of its row is not written.
 */
import { isDeepStrictEqual } from "node:util";

import { RecordExistsError } from "@vclock/local/records";
import {
  fieldKey,
  headKey,
  isReserved,
  spaceKeyOf,
  valueOfVersion,
} from "@vclock/protocol/internal";
import type { Client, KeyUpdate } from "@vclock/sdk";
import { forEachParallel } from "@vclock/toolkit/parallel";
import { count, escapeInLine } from "@vclock/toolkit/text";

import { rejectionOf, repeated, Writes } from "../../keys/bulk-writes.js";
import {
  type AnyCollection,
  type AnyRecord,
  findRecord,
  openCollection,
} from "../../records/open.js";
import { completePrefix } from "../../records/prefix.js";
import { conflictsOf, fieldsOf } from "../../records/record.js";
import type { Existing, Rejected } from "../importer.js";
import { lookUpSpace } from "../spaces.js";
import { planLikeEarlierImport } from "./earlier-import.js";
import { type Row, withHeads } from "./heads.js";
import type { TableOptions } from "./options.js";
import type { Plan, PlannedCollection, PlannedRecord } from "./plan.js";
import { withStoredIds } from "./resaved-ids.js";
import { ResavedCells } from "./resaved.js";
import { readTableFile } from "./table-file.js";

const AT_ONCE = 128;
const REJECTED_SHOWN_MAX = 20;
/** Below the usual prefix of spaces, or with a slash in braces. */
const LIKE_A_SPACE = /^spaces\/.|\{[^{}]*\//;
const NO_SPACE =
  "This prefix is not in a space. In a space, it has the form spaces/{app:ann/k3q9x7}/cards/.";

type Outcome = "written" | "unchanged" | "kept";

interface Target extends Omit<PlannedCollection, "records"> {
  readonly collection: AnyCollection;
  /** Whether a spreadsheet may have changed the cells. */
  readonly mayBeResaved: boolean;
}

export class TableImporter {
  /** Records by what happened to them. `kept`: they have other values, or are deleted. */
  readonly counts = { written: 0, unchanged: 0, kept: 0, rejected: 0 };
  /** The first records that the servers have rejected, for the report. */
  readonly rejected: Rejected[] = [];
  /** The cells that a spreadsheet seems to have changed, and whose fields stay as they are. */
  readonly resaved = new ResavedCells();
  plan: Plan = {
    collections: [],
    newIds: 0,
    likelyTypes: new Map(),
    likelyNulls: new Set(),
    notes: [],
  };
  readonly writes: Writes = new Writes();
  readonly #client: Client;
  readonly #existing: Existing;

  constructor(client: Client, existing: Existing) {
    this.#client = client;
    this.#existing = existing;
  }

  /**
   * Checks the whole file, and then writes. Once `signal` fires, it finishes the records that it
   * has begun.
   */
  async run(
    chunks: AsyncIterable<Uint8Array>,
    options: TableOptions,
    signal: AbortSignal,
    progress: (doing: string) => void,
  ): Promise<void> {
    const completed = await completePrefix(this.#client, options.prefix, signal);
    const file = await readTableFile(chunks, signal);
    const inCollection = { ...options, prefix: completed };
    const plan = await planLikeEarlierImport(this.#client, file, inCollection, signal);
    this.plan = { ...plan, notes: [...plan.notes, ...(await this.#notesOnSpace(completed))] };
    const total = this.plan.collections.reduce((sum, { size }) => sum + size, 0);
    let done = 0;
    for (const planned of this.plan.collections) {
      const { prefix } = planned;
      const mayBeResaved = planned.isCsv && options.resaved !== false;
      const target = { ...planned, mayBeResaved, collection: openCollection(this.#client, prefix) };
      // A file in CSV has one table, so this check also comes before the first write.
      const records = mayBeResaved
        ? await withStoredIds(this.#client, planned, options.resaved === true, signal)
        : planned.records();
      await forEachParallel(
        withHeads(this.#client, prefix, records),
        AT_ONCE,
        signal,
        async (row) => {
          await this.#import(target, row);
          done += 1;
          progress(`importing: ${count(done, "record")} (${Math.floor((100 * done) / total)} %)`);
        },
      );
    }
  }

  /** It is no error, because a script may import the records before it adds the members. */
  async #notesOnSpace(prefix: string): Promise<string[]> {
    const space = spaceKeyOf(prefix)?.space;
    if (space === undefined) return LIKE_A_SPACE.test(prefix) ? [NO_SPACE] : [];
    const state = await repeated(() => lookUpSpace(this.#client, space));
    const name = `The space ${escapeInLine(space)}`;
    if (state === "deleted") return [`${name} is deleted, so no member can read these records.`];
    if (state !== "new") return [];
    return [`${name} did not exist, or had no members and no data. Check the prefix.`];
  }

  async #import(target: Target, row: Row): Promise<void> {
    try {
      const outcome = await repeated(() => this.#put(target, row));
      this.counts[outcome] += 1;
    } catch (error) {
      const message = rejectionOf(error);
      if (message === undefined) throw error;
      this.counts.rejected += 1;
      const key = headKey(target.prefix, row.id);
      if (this.rejected.length < REJECTED_SHOWN_MAX)
        this.rejected.push({ line: row.line, key, message });
    }
  }

  async #put(target: Target, given: Row): Promise<Outcome> {
    const { collection, columns, mayBeResaved } = target;
    const record = given.hasHead ? await findRecord(collection, given.id) : undefined;
    const row = record && mayBeResaved ? this.resaved.restore(given, fieldsOf(record)) : given;
    if (record !== undefined && record.$deleted === undefined)
      return this.#change(target, row, record);
    // It is deleted, or the key is another program's.
    if (row.hasHead && this.#existing !== "replace") return "kept";
    // The insert replaces all that the delete has kept.
    const kept = [...(record ? fieldsOf(record) : [])].filter(([name]) => !columns.has(name));
    const fields = Object.fromEntries([...kept, ...row.fields]);
    try {
      await this.writes.run(collection.insert({ ...fields, id: row.id }));
      return "written";
    } catch (error) {
      const other = error instanceof RecordExistsError && (await findRecord(collection, row.id));
      if (!other) throw error;
      return this.#change(target, row, other);
    }
  }

  /** Fields that the table has no column for stay as they are. */
  async #change(target: Target, row: PlannedRecord, record: AnyRecord): Promise<Outcome> {
    const { collection, columns, textColumns } = target;
    if (record["$invalid"] !== undefined && this.#existing !== "replace") return "kept";
    const present = fieldsOf(record);
    // A spreadsheet saves `""` as an empty cell, and an app may hide a record that lacks the field.
    const wanted = new Map(row.fields);
    for (const name of textColumns)
      if (present.get(name) === "" && !wanted.has(name)) wanted.set(name, "");
    const differing = [...new Set([...present.keys(), ...wanted.keys()])].filter(
      (name) => columns.has(name) && !isDeepStrictEqual(present.get(name), wanted.get(name)),
    );
    if (this.#existing === "keep") return differing.length === 0 ? "unchanged" : "kept";
    if (this.#existing === "add") return this.#add(target, row, differing);
    const inConflict = [...conflictsOf(record).keys()].filter((name) => !isReserved(name));
    // The conflicts of a record that is one key can only be resolved together.
    const resolves = inConflict.length > 0 && inConflict.every((name) => columns.has(name));
    const names = resolves ? [...differing, ...inConflict] : differing;
    if (names.length === 0) return "unchanged";
    const patch = Object.fromEntries(names.map((name) => [name, wanted.get(name)]));
    await this.writes.run(
      resolves ? collection.resolve(record, patch) : collection.update(record, patch),
    );
    return "written";
  }

  /** A collection cannot make a conflict on purpose, so this writes the keys of the fields. */
  async #add({ prefix }: Target, row: PlannedRecord, names: readonly string[]): Promise<Outcome> {
    const head = headKey(prefix, row.id);
    const given = [...row.fields].filter(([name]) => names.includes(name));
    const reads = await this.#client.readMany(given.map(([name]) => fieldKey(head, name)));
    const missing = given.filter(
      ([, value], at) =>
        !reads[at]?.versions.some((each) => isDeepStrictEqual(valueOfVersion(each), value)),
    );
    if (missing.length === 0) return "unchanged";
    const updates = missing.map(([name, value]) => [fieldKey(head, name), value] as KeyUpdate);
    await this.writes.run(this.#client.updateMany(updates, { context: "none", atomic: true }));
    return "written";
  }
}
