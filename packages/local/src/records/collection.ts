/** The methods of a collection, and transactions over several. */
import { type Fields, headKey, recordsPrefix } from "@vclock/protocol/internal";
import { type Access, InvalidOptionError } from "@vclock/sdk";
import { checkCount, checkPrefix } from "@vclock/sdk/internal";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import { clientTransactions, foundationOf, isLocal, pacer } from "../foundation/index.js";
import type {
  Collection,
  CollectionOptions,
  FieldVersion,
  InvalidRecord,
  LocalCollection,
  RecordQuery,
  RecordTransaction,
} from "./api.js";
import {
  apply,
  type Change,
  insert,
  purge,
  remove,
  restore,
  type Table,
  type Target,
  update,
} from "./changes.js";
import { Form, tick } from "./form.js";
import { checkId, readRecord, readRecords, type Span, spanOf, type Stored } from "./stored.js";
import { type Listener, LiveQuery, type Read } from "./live.js";
import { type AnyRecord, decode, fieldVersion } from "./shape.js";

const UNDO_MS = 30 * 24 * 3_600_000;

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
  checkOptions(options, "schema", "upgrade", "oneKey", "undoMs", "onInvalid");
  if (typeof options?.schema?.["~standard"]?.validate !== "function")
    throw new InvalidOptionError("A collection needs a Standard Schema, such as one of Zod");
  const { schema, upgrade, oneKey = false, undoMs = UNDO_MS } = options;
  checkCount(undoMs, "undoMs");
  const table = {
    ...storeOf(store),
    prefix: checkPrefix(prefix),
    schema,
    upgrade,
    oneKey,
    undoMs,
  };
  const warn = ({ id, reason }: InvalidRecord): void =>
    console.warn(`vclock: left out the record ${headKey(prefix, id)}. ${reason}`);
  // Vue does not wrap a frozen object in a proxy, through which private fields would throw.
  return Object.freeze(new Records(table, options.onInvalid ?? warn));
}

/**
 * Applies changes of several records as one atomic update. They can be in different collections
 * of one copy or client. In a site, their prefixes need the same tag.
 *
 * @param build collects the changes, and must not be asynchronous
 */
export async function transact<R>(build: (transaction: RecordTransaction) => R): Promise<R> {
  const changes: Change[] = [];
  const tableOf = (of: object): Table => (of as Records).table;
  const result = build({
    insert(into, fields) {
      const change = insert(tableOf(into), fields);
      changes.push(change);
      return change.id;
    },
    update: (of, record, fields) =>
      void changes.push(update(tableOf(of), record, fields, "changed")),
    delete: (of, record) => void changes.push(remove(tableOf(of), record, false)),
  });
  if (result instanceof Promise) {
    const hint = "Read the records first, and then call transact.";
    throw new InvalidOptionError("The function of transact must not be async", { hint });
  }
  await apply(changes);
  return result;
}

export class Records {
  readonly table: Table;
  readonly prefix: string;
  readonly #read: Read;

  constructor(table: Table, onInvalid: (invalid: InvalidRecord) => void) {
    this.table = table;
    this.prefix = table.prefix;
    this.#read = async (stored, readAt, earlier) => {
      const decoded = await decode(table, stored, readAt, earlier);
      if (decoded.type === "invalid") queueMicrotask(() => onInvalid(decoded.invalid));
      return decoded.type === "record" ? decoded.record : undefined;
    };
  }

  async insert(fields: object): Promise<AnyRecord> {
    let record: AnyRecord | undefined;
    await apply([insert(this.table, fields, (made) => (record = made))]);
    return record as AnyRecord;
  }

  async get(id: string): Promise<AnyRecord | undefined> {
    const { store, prefix } = this.table;
    await store.settled(headKey(prefix, checkId(id)));
    return this.#read(await readRecord(store, prefix, id), tick());
  }

  async *list(query: RecordQuery<Fields> = {}): AsyncGenerator<AnyRecord, void, undefined> {
    checkQuery(query);
    let left = query.limit ?? Infinity;
    for await (const stored of this.#all(spanOf(query))) {
      const record = await this.#read(stored, tick());
      if (record === undefined || !(query.where?.(record) ?? true)) continue;
      yield record;
      if (--left === 0) return;
    }
  }

  async *invalid(): AsyncGenerator<InvalidRecord, void, undefined> {
    for await (const stored of this.#all({})) {
      const decoded = await decode(this.table, stored, tick());
      if (decoded.type === "invalid") yield decoded.invalid;
    }
  }

  async update(record: Target, fields: object): Promise<void> {
    await apply([update(this.table, record, fields, "changed")]);
  }

  async resolve(record: Target, fields: object): Promise<void> {
    if (typeof record === "string")
      throw new InvalidOptionError("resolve needs the record whose conflicts the user has seen");
    await apply([update(this.table, record, fields, "resolve")]);
  }

  async delete(record: Target, options: { readonly forever?: boolean } = {}): Promise<void> {
    checkOptions(options, "forever");
    await apply([remove(this.table, record, options.forever === true)]);
  }

  async restore(record: Target): Promise<void> {
    await apply([restore(this.table, record)]);
  }

  async purge(): Promise<void> {
    for await (const { id, state } of this.#all({}))
      if (state === "deleted") await apply([purge(this.table, id)]);
  }

  versionOf(record: AnyRecord, field: string): FieldVersion<unknown> | undefined {
    const [latest] = Form.of(record).seen.versions.get(field) ?? [];
    return latest && fieldVersion(latest, record[field]);
  }

  subscribe(listener: Listener, query: RecordQuery<Fields> = {}): () => void {
    const live = this.live(listener, query);
    return () => live.stop();
  }

  live(listener: Listener, query: RecordQuery<Fields> = {}): LiveQuery {
    checkQuery(query);
    return new LiveQuery(this.table, { ...query }, this.#read, listener);
  }

  async *#all(span: Span): AsyncGenerator<Stored, void, undefined> {
    const { store, prefix } = this.table;
    const pace = pacer();
    await store.settled(recordsPrefix(prefix));
    for (let { after } = span; ;) {
      const { records, isLast } = await readRecords(store, prefix, { ...span, after });
      for (const stored of records) {
        yield stored;
        await pace();
      }
      if (isLast) return;
      after = records.at(-1)?.id;
    }
  }
}

function storeOf(given: Local | Access): Pick<Table, "store" | "local"> {
  if (isLocal(given)) return { store: foundationOf(given), local: given };
  const store = clientTransactions(given);
  if (store !== undefined) return { store, local: undefined };
  throw new InvalidOptionError("A collection needs a local copy or a client of this release");
}

function checkQuery(query: RecordQuery<Fields>): void {
  checkOptions(query, "id", "where", "after", "limit", "reverse");
  if (query.limit !== undefined) checkCount(query.limit, "limit");
  for (const id of [query.id, query.after]) if (id !== undefined) checkId(id);
}
