/** The methods of a collection, and transactions over several. */
import { type Fields, headKey, recordsPrefix } from "@vclock/protocol/internal";
import { type Access, InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import { pacer } from "../foundation/index.js";
import type {
  Collection,
  CollectionOptions,
  Draft,
  DraftOptions,
  FieldVersion,
  InvalidRecord,
  LocalCollection,
  RecordTransaction,
  StoredRecord,
} from "./api.js";
import { apply, type Change } from "./write/apply.js";
import { applySeparately } from "./write/batch.js";
import { atIndex } from "./write/store.js";
import { purge, remove, restore } from "./write/changes.js";
import { copy, insert, upsert } from "./write/insert.js";
import { newId } from "./model/ids.js";
import { idIn, isForeign } from "./model/authors.js";
import { type AnyRecord, decode, fieldVersion } from "./model/decode.js";
import { openDraft } from "./draft/draft.js";
import { takeOverNotes } from "./draft/handover.js";
import { FieldsView } from "./model/fields.js";
import { EditBase, tick } from "./model/edit-base.js";
import { listRecords } from "./list.js";
import { LiveQuery } from "./live.js";
import { mergedVersions } from "./model/parts.js";
import { checkQuery, type Query, select } from "./query.js";
import { earlierChanges, isRecursion } from "./model/schema.js";
import { checkId, readRecord, readRecordsWith, type Stored } from "./model/stored.js";
import { type Table, tableOf, warnOfPlaceholder } from "./model/table.js";
import { resolveTarget, type Target } from "./infer/target.js";
import { inferUpdate } from "./infer/update.js";
import { resolve } from "./write/update.js";

export type Listener = (records: readonly AnyRecord[], isComplete: boolean) => void;

/**
 * The records under a prefix, in a local copy or through a client of the SDK. The call reads
 * nothing, and a collection needs no closing.
 *
 * @example
 * const todos = collection(local, "todos/", { schema: z.object({ title: z.string() }) });
 */
export function collection<T extends object, Input extends object = T>(
  local: Local,
  prefix: string,
  options: CollectionOptions<T, Input>,
): LocalCollection<T, Input>;
export function collection<T extends object, Input extends object = T>(
  client: Access | Local,
  prefix: string,
  options: CollectionOptions<T, Input>,
): Collection<T, Input>;
export function collection(
  store: Local | Access,
  prefix: string,
  options: CollectionOptions<Fields>,
): object {
  const table = tableOf(store, prefix, options);
  warnOfPlaceholder(table, prefix);
  // Before any change, because an earlier release may have made edits that need a rescue.
  table.foundation?.declareCollection(table.prefix, false);
  takeOverNotes(table);
  // Vue does not wrap a frozen object in a proxy, through which private fields would throw.
  return Object.freeze(new Records(table));
}

/**
 * Applies changes of several records as one atomic update. They can be in different collections
 * of one copy or client. In a site, their prefixes need the same tag.
 *
 * @param build collects the changes, and must not be asynchronous
 */
export async function transact<R>(build: (transaction: RecordTransaction) => R): Promise<R> {
  const changes: Change[] = [];
  const of = (records: object): Table => (records as Records).table;
  const result = build({
    insert(into, fields) {
      const change = insert(of(into), fields);
      changes.push(change);
      return change.id;
    },
    update: (records, record, fields) =>
      void changes.push(inferUpdate(of(records), record, fields)),
    delete: (records: object, record: Target, options?: DeleteOptions) =>
      void changes.push(deleteChange(of(records), record, options)),
  });
  if (result instanceof Promise) {
    const hint = "Read the records first, and then call transact.";
    throw new InvalidOptionError("The function of transact must not be async", { hint });
  }
  await apply(changes);
  return result;
}

/**
 * Inserts a copy of a record, as when it moves to another space. Unlike `insert`, it keeps the
 * fields that only a newer app knows, and the values in conflict.
 *
 * @param into has the same options as the record's own collection
 * @param changes fields in which the copy differs. Without an `id`, it has that of the record
 * @throws {InvalidValueError | RecordExistsError}
 * @example
 * await insertCopy(archive, item, { shelf: "B2" });
 */
export async function insertCopy<T, Input>(
  into: Collection<T, Input>,
  record: NoInfer<StoredRecord<T>>,
  changes?: NoInfer<Partial<Input>> & { readonly id?: string | undefined },
): Promise<void> {
  const { table } = into as unknown as Records;
  await apply([copy(table, baseOf(record, "insertCopy"), changes ?? {})]);
}

function baseOf(record: object, caller: string): EditBase {
  const base = EditBase.of(Object(record) as object);
  if (base !== undefined) return base;
  const hint = "A copy of a record, as from { ...record } or JSON, has only its values.";
  throw new InvalidOptionError(`${caller} needs a record that a collection returned`, { hint });
}

type DeleteOptions = { readonly forever?: boolean | undefined };

function deleteChange(table: Table, record: Target, options: DeleteOptions = {}): Change {
  checkOptions(options, "forever");
  return remove(table, resolveTarget(record), options.forever === true);
}

export class Records {
  readonly table: Table;
  readonly prefix: string;

  constructor(table: Table) {
    this.table = table;
    this.prefix = table.prefix;
  }

  newId(options: { readonly name?: string; readonly author?: string } = {}): string {
    checkOptions(options, "name", "author");
    return idIn(this.table, checkId(options.name ?? newId()), options.author);
  }

  async insert(fields: object): Promise<AnyRecord> {
    let record: AnyRecord | undefined;
    await apply([insert(this.table, fields, (made) => (record = made))]);
    return record as AnyRecord;
  }

  async insertMany(all: Iterable<object>): Promise<AnyRecord[]> {
    if (typeof all?.[Symbol.iterator] !== "function")
      throw new InvalidOptionError("insertMany needs an array of records");
    const records: AnyRecord[] = [];
    const changes = Array.from(all, (fields, index): Change => {
      try {
        return { ...insert(this.table, fields, (made) => (records[index] = made)), index };
      } catch (error) {
        throw atIndex(error, index);
      }
    });
    await applySeparately(changes);
    return records;
  }

  async upsert(fields: object): Promise<void> {
    if (typeof (fields as { id?: unknown } | undefined)?.id !== "string")
      throw new InvalidOptionError("upsert needs the id of the record among its fields");
    await apply([upsert(this.table, fields)]);
  }

  async get(id: string): Promise<AnyRecord | undefined> {
    const { store, prefix } = this.table;
    const head = headKey(prefix, checkId(id));
    this.table.foundation?.prefer(prefix);
    await earlierChanges(this.table, head);
    const readAt = tick();
    return select(this.table, {}, await readRecord(store, prefix, id), readAt);
  }

  list(query: Query = {}): AsyncGenerator<AnyRecord, void, undefined> {
    this.table.foundation?.prefer(this.prefix);
    return listRecords(this.table, query);
  }

  conflicts(): AsyncGenerator<AnyRecord, void, undefined> {
    const where = (record: AnyRecord): boolean => "$conflicts" in record || "$invalid" in record;
    return this.list({ includeInvalid: true, where });
  }

  async *invalid(): AsyncGenerator<InvalidRecord, void, undefined> {
    for await (const stored of this.#all()) {
      const invalid = (await decode(this.table, stored, { readAt: tick() }))?.invalid;
      if (invalid !== undefined) yield invalid;
    }
  }

  draft(id: string, options?: DraftOptions): Promise<Draft<Fields>> {
    return openDraft(this.table, id, options);
  }

  async update(record: Target, fields: object): Promise<void> {
    await apply([inferUpdate(this.table, record, fields)]);
  }

  async resolve(record: Target, fields: object): Promise<void> {
    await apply([resolve(this.table, resolveTarget(record), fields)]);
  }

  async delete(record: Target, options?: DeleteOptions): Promise<void> {
    await apply([deleteChange(this.table, record, options)]);
  }

  async restore(record: Target): Promise<void> {
    await apply([restore(this.table, resolveTarget(record))]);
  }

  async purge(): Promise<void> {
    for await (const { id, state } of this.#all())
      if (state === "deleted" && !isForeign(this.table, id)) await apply([purge(this.table, id)]);
  }

  versionOf(record: AnyRecord, field: string): FieldVersion<unknown> | undefined {
    const { id, named } = baseOf(record, "versionOf").opened;
    const [latest] = mergedVersions(new FieldsView(this.table, id, named).stored(field));
    return latest?.dot && fieldVersion(latest, record[field]);
  }

  subscribe(listener: Listener, query: Query = {}): () => void {
    const live = this.live(listener, query);
    return () => live.stop();
  }

  live(listener: Listener, given: Query = {}): LiveQuery {
    checkQuery(this.table, given);
    if (given.stopsAt !== undefined)
      throw new InvalidOptionError("stopsAt works only with list", { hint: "Use where or limit." });
    this.table.foundation?.prefer(this.prefix);
    return new LiveQuery(this.table, { ...given }, (hits, isComplete) =>
      listener(
        hits.map((hit) => hit.record),
        isComplete,
      ),
    );
  }

  async *#all(): AsyncGenerator<Stored, void, undefined> {
    const { store, prefix, defaults } = this.table;
    if (isRecursion(this.table)) return;
    const pace = pacer();
    await earlierChanges(this.table, recordsPrefix(prefix));
    for (let after: string | undefined; ;) {
      const page = await readRecordsWith(store, prefix, { after }, [...defaults.keys()]);
      for (const stored of page.records) {
        yield stored;
        await pace();
      }
      if (page.isLast) return;
      after = page.records.at(-1)?.id;
    }
  }
}
