/** Checks the app's calls, and passes them to the reader and the state machine. */
import type { CausalContext } from "@vclock/clock";
import { DEVICE_PREFIXES_MAX } from "@vclock/protocol/internal";
import {
  BadRequestError,
  type Data,
  type Entry,
  InvalidKeyError,
  InvalidOptionError,
  type ReadResult,
  remove,
  type Resolver,
  type Storable,
  type StoredMap,
  type StoredSet,
  StoreFullError,
  TooLargeError,
} from "@vclock/sdk";
import {
  checkChanges,
  contextOf,
  KeyMap,
  keyOf,
  KeySet,
  type MemberStore,
  prefixOf,
  resolverOf,
  resolveValue,
  type Settings,
  settingsOf,
  ttlOf,
} from "@vclock/sdk/internal";
import type {
  Local,
  LocalCounter,
  LocalEvent,
  LocalOptions,
  LocalStatus,
  LocalWriteOptions,
  LocalWritten,
  RejectedChange,
} from "./api.js";
import { edit } from "./device/edit.js";
import { isSame } from "./device/pull.js";
import { PUSH_CHANGES_MAX } from "./device/push.js";
import { type Draft, type Edit, hasKey } from "./device/state.js";
import { contextOf as shownContext, integerOf, versionsOf } from "./device/view.js";
import { Reader } from "./reader.js";
import { Engine } from "./sync/engine.js";
import { rejectedChange } from "./sync/monitor.js";
import { failureOf } from "./sync/syncer.js";

/** Pending and rejected changes together. */
const OUTBOX_MAX = 100_000;
/**
 * After many failures, as on a device that was offline, Chromium delays each new WebSocket by up to
 * 5 seconds.
 */
const CONNECTING = { connectTimeoutMs: 8_000, agent: "@vclock/local" };
const OF_CONNECTIONS = ["servers", "cluster", "token", "tls", "timeoutMs"];
const OF_VALUES = ["resolver", "schema", "omitUndefined", "valueBytesMax"];

/**
 * Opens the local copy of some prefixes, and starts to sync it. It does not wait for a server.
 *
 * @throws {InvalidOptionError | StoreFailedError | StoreFullError}
 */
export async function openLocal<T = Data>(options: LocalOptions<T>): Promise<Local> {
  only(options, "name", "storage", "prefixes", ...OF_CONNECTIONS, ...OF_VALUES);
  const { name, storage, prefixes: given, timeoutMs = 10_000 } = options;
  if (storage === undefined ? !name || typeof indexedDB === "undefined" : name !== undefined) {
    throw new InvalidOptionError("Pass `name` in a browser, or else `storage`, but not both", {
      hint: 'In Node, use diskStorage of "@vclock/local/node", or memoryStorage.',
    });
  }
  if (!Array.isArray(given) || given.length === 0 || given.length > DEVICE_PREFIXES_MAX + 1)
    throw new InvalidOptionError(`prefixes must list 1 to ${DEVICE_PREFIXES_MAX + 1} prefixes`);
  const prefixes = [...new Set(given.map(prefixOf))].sort();
  const settings = await settingsOf({ ...options, timeoutMs, ...CONNECTING });
  const engine = new Engine(storage ?? `vclock:${name}`, settings);
  try {
    await engine.database.run((draft) => {
      if (!isSame(draft.meta.prefixes, prefixes)) draft.setMeta({ prefixes });
    }, "free");
  } catch (error) {
    await engine.close().catch(() => {});
    throw error;
  }
  engine.start();
  return new LocalCopy(engine, settings);
}

/** A change on its way to the storage. */
interface Begun {
  readonly edit: Edit & { readonly context: CausalContext };
  /**
   * The app's previous change of this key, if this one replaces it although the state does not have
   * it yet.
   */
  follows: Begun | undefined;
  /** The context after it, once its step has run. */
  seen?: CausalContext | undefined;
}

class LocalCopy implements Local {
  readonly #engine: Engine;
  readonly #settings: Settings;
  readonly #reader: Reader;
  readonly #members: MemberStore;
  readonly #unstored = new Map<string, Begun>();
  /** Keeps the changes in the order of their calls, although a schema may be asynchronous. */
  #queued: Promise<unknown> = Promise.resolve();

  constructor(engine: Engine, settings: Settings) {
    this.#engine = engine;
    this.#settings = settings;
    this.#reader = new Reader(engine, settings.codec);
    const list = <T>(prefix: string): AsyncIterable<Entry<T>> => this.entries<T>(prefix);
    const remove = async (key: string) => {
      const deleted = (await this.read(key)).type !== "absent";
      await this.delete(key);
      return { deleted };
    };
    this.#members = { keys: this, settings, list, delete: remove };
  }

  get status(): LocalStatus {
    return this.#engine.monitor.status;
  }

  async read<T>(key: string, options?: object): Promise<ReadResult<T>> {
    only(options);
    this.#check(keyOf(key));
    await this.#stored();
    return this.#reader.read(key);
  }

  async get<T>(
    key: string,
    options: { readonly resolver?: Resolver<T> | false | undefined } = {},
  ): Promise<T | undefined> {
    only(options, "resolver");
    return resolveValue(await this.read<T>(key), resolverOf(options, this.#settings));
  }

  async *entries<T>(prefix: string = ""): AsyncGenerator<Entry<T>, void, undefined> {
    this.#checkPrefix(prefix);
    await this.#stored();
    yield* await this.#reader.list<T>(prefix);
  }

  async update(key: string, value: Storable, options?: LocalWriteOptions): Promise<LocalWritten> {
    return (await this.updateMany([[key, value, options]]))[0] as LocalWritten;
  }

  async delete(key: string, options?: LocalWriteOptions): Promise<LocalWritten> {
    return (await this.updateMany([[key, remove, options]]))[0] as LocalWritten;
  }

  async updateMany(
    updates: Iterable<
      readonly [string, Storable | typeof remove, (LocalWriteOptions | undefined)?]
    >,
    options?: object,
  ): Promise<readonly LocalWritten[]> {
    only(options);
    const given = [...updates];
    const all = given.map(([key, value, own]) => {
      only(own, "context", ...(value === remove ? [] : ["ttlMs"]));
      return this.#begin(key, own);
    });
    const encodings = given.map(async ([key, value], at) => {
      if (value === remove) return;
      const encoding = this.#settings.codec.encode(key, value);
      // Copied at once, because the caller may change an array of bytes that it passed.
      const { tag, bytes } = encoding instanceof Promise ? await encoding : encoding;
      Object.assign((all[at] as Begun).edit, { value: { tag, bytes: new Uint8Array(bytes) } });
    });
    return this.#write(all, Promise.all(encodings));
  }

  counter(key: string): LocalCounter {
    return {
      add: async (amount = 1, options) => {
        only(options, "ttlMs");
        if (!Number.isSafeInteger(amount))
          throw new InvalidOptionError(`The amount must be an integer, not ${String(amount)}`);
        const begun = this.#begin(key, options);
        await this.#write([{ ...begun, edit: { ...begun.edit, amount } }], Promise.resolve());
      },
      value: async () => {
        const value = await this.get(key, { resolver: false });
        if (value === undefined || typeof value === "number") return value ?? 0;
        throw notCounter(key);
      },
    };
  }

  set(name: string): StoredSet {
    return new KeySet(this.#members, name);
  }

  map<T>(name: string): StoredMap<T> {
    return new KeyMap<T>(this.#members, name);
  }

  subscribe<T>(prefix: string, listener: (changed: readonly ReadResult<T>[]) => void): () => void {
    this.#checkPrefix(prefix);
    return this.#reader.subscribe(prefix, listener);
  }

  onEvent(listener: (event: LocalEvent) => void): () => void {
    const { listeners } = this.#engine.monitor;
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  rejected(): Promise<readonly RejectedChange[]> {
    return this.#engine.database.run((draft) =>
      draft.list("rejected").map((change) => rejectedChange(draft.base, change)),
    );
  }

  discard(id: number): Promise<void> {
    return this.#engine.database.run((draft) => {
      const key = draft.list("rejected").find(({ serial }) => serial === id)?.key;
      if (key === undefined) return;
      draft.setRow(key, {
        rejected: draft.row(key).rejected.filter(({ serial }) => serial !== id),
      });
    }, "free");
  }

  async synced(options: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    only(options, "signal");
    await this.#stored();
    return this.#engine.synced(options.signal);
  }

  async close(): Promise<void> {
    await this.#queued;
    await this.#engine.close();
  }

  /** Waits for the changes that were made before. */
  async #stored(): Promise<void> {
    await this.#queued;
    await this.#engine.database.idle;
  }

  /**
   * Takes the context at the call: when the change is stored, the state may have versions that the
   * app could not see yet.
   */
  #begin(key: string, options: LocalWriteOptions = {}): Begun {
    this.#check(keyOf(key));
    const { state } = this.#engine.database;
    const [atMs, ttlMs, given] = [Date.now(), ttlOf(options.ttlMs), contextOf(options.context)];
    const context = given ?? shownContext(state.meta, key, state.row(key));
    const own = { key, context, expiresAtMs: ttlMs && atMs + ttlMs, atMs };
    return { edit: own, follows: given ? undefined : this.#unstored.get(key) };
  }

  async #write(
    all: readonly Begun[],
    encoding: Promise<unknown>,
  ): Promise<readonly LocalWritten[]> {
    const { database, monitor } = this.#engine;
    for (const begun of all) this.#unstored.set(begun.edit.key, begun);
    const step = (draft: Draft): readonly LocalWritten[] => {
      const edits = all.map(({ edit: own, follows }) =>
        follows?.seen ? { ...own, context: own.context.merge(follows.seen) } : own,
      );
      checkEdits(draft, edits);
      return edit(draft, edits).map((context, at) => {
        const begun = Object.assign(all[at] as Begun, { seen: context });
        return { key: begun.edit.key, context };
      });
    };
    // A change that fails early still waits for its turn, so that it can pass on what the one
    // before it has seen.
    const turn = Promise.allSettled([encoding, this.#queued]).then(() => encoding);
    const isDelete = ({ edit: own }: Begun): boolean => (own.value ?? own.amount) === undefined;
    const queued = turn.then(
      () => [database.run(step, all.every(isDelete) ? "free" : "edit")] as const,
    );
    this.#queued = queued.catch(() => undefined);
    try {
      const [stored] = await queued;
      return await stored;
    } catch (error) {
      await database.idle;
      for (const begun of all) begun.seen = begun.follows?.seen;
      if (error instanceof StoreFullError)
        monitor.emit({ type: "storage-full", error: failureOf(error) });
      throw error;
    } finally {
      for (const begun of all) {
        begun.follows = undefined;
        if (this.#unstored.get(begun.edit.key) === begun) this.#unstored.delete(begun.edit.key);
      }
    }
  }

  #checkPrefix(prefix: string): void {
    prefixOf(prefix);
    const { prefixes } = this.#engine.database.state.meta;
    if (!prefixes.some((own) => own.startsWith(prefix))) this.#check(prefix);
  }

  #check(key: string): void {
    // Another tab may have opened the storage with other prefixes since.
    const { prefixes } = this.#engine.database.state.meta;
    if (hasKey(prefixes, key)) return;
    throw new InvalidKeyError(`${JSON.stringify(key)} is outside the prefixes of this copy`, {
      hint: `They are ${JSON.stringify(prefixes)}.`,
    });
  }
}

function checkEdits(draft: Draft, edits: readonly Edit[]): void {
  if (edits.length > PUSH_CHANGES_MAX)
    throw new TooLargeError(`${edits.length} keys in one call; at most ${PUSH_CHANGES_MAX}`);
  checkChanges(edits);
  if (draft.base.pendingCount + draft.base.rejectedCount >= OUTBOX_MAX) {
    const hint = "Wait until they are synced, or discard the rejected ones.";
    throw new StoreFullError(`${OUTBOX_MAX} changes are waiting`, { detail: "device-full", hint });
  }
  for (const { key, amount, atMs } of edits) {
    const versions = amount === undefined ? [] : versionsOf(draft.meta, draft.row(key), atMs);
    if (versions.length > 0 && versions.every(({ value }) => integerOf(value) === undefined))
      throw notCounter(key);
  }
}

function notCounter(key: string): BadRequestError {
  const message = `${JSON.stringify(key)} has a value that is not an integer`;
  return new BadRequestError(message, { detail: "not-a-counter" });
}

/** An option that was ignored could make a change replace what its author has not seen. */
function only(options: object | undefined = {}, ...known: readonly string[]): void {
  const isPlain = options !== null && Object.getPrototypeOf(options) === Object.prototype;
  if (!isPlain) throw new InvalidOptionError("The options must be an object, such as { context }");
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    const hint = `The options of this call are: ${known.join(", ") || "none"}.`;
    throw new InvalidOptionError(`Unknown option ${JSON.stringify(name)}`, { hint });
  }
}
