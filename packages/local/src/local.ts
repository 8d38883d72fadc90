/** Checks the app's calls, and passes them to the foundation. */
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { isMembership, placeholderIn } from "@vclock/protocol/internal";
import {
  BadRequestError,
  type Data,
  type Entry,
  InvalidOptionError,
  type ReadResult,
  remove,
  type Resolver,
  type Storable,
  type StoredMap,
  type StoredSet,
} from "@vclock/sdk";
import { checkCount, checkKey, checkPrefix, openParts, type Values } from "@vclock/sdk/internal";
import type {
  EntriesOptions,
  Local,
  LocalCounter,
  LocalEvent,
  LocalOptions,
  LocalStatus,
  LocalWriteOptions,
  LocalWritten,
  LostVersion,
  PendingChange,
  RejectedChange,
  Token,
} from "./api.js";
import { checkMoves } from "./check-moves.js";
import { checkOptions } from "./check-options.js";
import { resendFiles } from "./device/files/jobs.js";
import { LargePrefixes } from "./device/large-prefixes.js";
import { destroy } from "./device/lifecycle.js";
import { timeOf } from "./device/meta.js";
import { notCounter } from "./device/outbox/check.js";
import { findHeldChanges } from "./device/outbox/holds.js";
import { allow, PREFIXES_MAX, type PrefixState, unfollow } from "./device/prefixes.js";
import type { StateChanges } from "./device/state.js";
import { DeviceFoundation } from "./foundation/device-foundation.js";
import { attachFoundation } from "./foundation/lookup.js";
import { checkWithin } from "./foundation/writer.js";
import { lostVersions, pendingChange, rejectedChange } from "./query/set-aside.js";
import { resend, startOver } from "./rules/lost.js";
import { findUnsaved } from "./rules/unsaved.js";
import { randomId } from "./storage/database.js";
import { Engine } from "./sync/engine.js";
import { PendingChanges } from "./sync/pending.js";
import { checkRuntime, isVisiblePage, platformOf } from "./sync/platform.js";

/** The size of a pull is limited, because the copy is held in memory. */
const PULL_BYTES_MAX = 128 * 1024 * 1024;
/**
 * No event tells a visible page that its server or its router is back, and its user is waiting.
 * Firefox may take another second to connect.
 */
const PAGE_RECONNECT_MS_MAX = 3_500;
const OF_CONNECTIONS = ["servers", "cluster", "token", "tls", "timeoutMs", "afterReset"];
const OF_VALUES = ["resolver", "schema", "omitUndefined", "valueBytesMax"];

/** The exact type of the option `token`. */
interface TokenOption {
  readonly token?: string | (() => Token | Promise<Token>) | undefined;
}

type Given<T> = Omit<LocalOptions<T>, "servers"> & {
  readonly servers?: LocalOptions["servers"] | undefined;
};

/**
 * Without `servers` and `token`, the copy works only on this device. It sends its changes once it
 * is opened with servers.
 */
export function openLocal<T = Data>(
  options: Omit<LocalOptions<T>, "servers"> & {
    readonly servers?: string | readonly string[] | undefined;
  } & TokenOption,
): Promise<Local>;
/**
 * Opens the local copy of some prefixes, and starts to sync it. It does not wait for a server.
 *
 * @throws {InvalidOptionError | StoreFailedError | StoreFullError}
 */
export function openLocal<T = Data>(options: LocalOptions<T> & TokenOption): Promise<Local>;
export async function openLocal<T>(options: Given<T>): Promise<Local> {
  checkRuntime();
  checkOptions(options, "name", "storage", "prefixes", "move", ...OF_CONNECTIONS, ...OF_VALUES);
  const { name, storage, prefixes: given, timeoutMs = 10_000, afterReset = "keep" } = options;
  if (storage === undefined ? !name || typeof indexedDB === "undefined" : name !== undefined) {
    throw new InvalidOptionError("Pass `name` in a browser, or else `storage`, but not both", {
      hint: 'In Node, use diskStorage of "@vclock/local/node", or memoryStorage.',
    });
  }
  if (!Array.isArray(given) || given.length === 0 || given.length > PREFIXES_MAX)
    throw new InvalidOptionError(`prefixes must list 1 to ${PREFIXES_MAX} prefixes`);
  if (afterReset !== "keep" && afterReset !== "resend")
    throw new InvalidOptionError('afterReset must be "keep" or "resend"');
  const prefixes = [...new Set(given.map(checkCopied))];
  const moves = checkMoves(options.move, prefixes);
  const agent = "@vclock/local";
  const { network, values } = await openParts({ ...options, timeoutMs, agent });
  const { valueBytesMax = VALUE_BYTES_MAX } = options;
  const config = {
    storage: storage ?? `vclock:${name}`,
    prefixes,
    moves,
    servers: network.servers,
    timeoutMs,
    reconnectMsMax: () => (isVisiblePage() ? PAGE_RECONNECT_MS_MAX : undefined),
    valueBytesMax,
    pullBytesMax: PULL_BYTES_MAX,
    canSignIn: typeof options.token === "function",
    resends: afterReset === "resend",
    random: () => (crypto.getRandomValues(new Uint32Array(1))[0] as number) / 2 ** 32,
  };
  const engine = new Engine(config, platformOf(network));
  try {
    if (!(await engine.open())) throw tooManyPrefixes();
  } catch (error) {
    await engine.close().catch(() => {});
    throw error;
  }
  return new LocalCopy(engine, values);
}

/** Exported for the simulator, which gives the engine a platform of its own. */
export class LocalCopy implements Local {
  readonly #engine: Engine;
  readonly #pending: PendingChanges;
  readonly #large = new LargePrefixes();
  readonly #values: Values;
  readonly #foundation: DeviceFoundation;
  readonly #members: Parameters<Values["set"]>[0];

  constructor(engine: Engine, values: Values) {
    this.#engine = engine;
    this.#pending = new PendingChanges(this.#engine);
    this.#values = values;
    this.#foundation = new DeviceFoundation(engine, values);
    attachFoundation(this, this.#foundation);
    const list = <T>(prefix: string): AsyncIterable<Entry<T>> => this.entries<T>(prefix);
    const remove = async (key: string) => {
      const deleted = (await this.read(key)).type !== "absent";
      await this.delete(key);
      return { deleted };
    };
    this.#members = { keys: this, list, delete: remove };
  }

  /** Keeps Vue from wrapping this object in a proxy, which would hide its private fields. */
  get [Symbol.toStringTag](): string {
    return "Local";
  }

  get prefixes(): ReadonlyMap<string, PrefixState> {
    return this.#engine.monitor.prefixes;
  }

  get status(): LocalStatus {
    return this.#engine.monitor.status;
  }

  async read<T>(key: string, options?: object): Promise<ReadResult<T>> {
    checkOptions(options);
    checkWithin(this.#engine.prefixes, checkKey(key));
    await this.#foundation.stored();
    return this.#foundation.reader.read(key);
  }

  async get<T>(
    key: string,
    options: { readonly resolver?: Resolver<T> | false | undefined } = {},
  ): Promise<T | undefined> {
    checkOptions(options, "resolver");
    return this.#values.resolve(await this.read<T>(key), options);
  }

  async *entries<T>(
    prefix: string = "",
    options: EntriesOptions = {},
  ): AsyncGenerator<Entry<T>, void, undefined> {
    checkOptions(options, "after", "limit", "reverse");
    this.#beginListing(prefix);
    const { after, limit, reverse } = options;
    const range = { prefix, after: after === undefined ? after : checkPrefix(after), reverse };
    if (limit !== undefined) checkCount(limit, "limit");
    await this.#foundation.stored();
    for await (const slice of this.#foundation.reader.list<T>(range, limit))
      for (const entry of slice) yield entry;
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
    checkOptions(options);
    const writes = [...updates];
    for (const [, value, own] of writes)
      checkOptions(own, "context", ...(value === remove ? [] : ["ttlMs"]));
    return this.#foundation.transact((transaction) => transaction.write(writes));
  }

  counter(key: string): LocalCounter {
    return {
      add: async (amount = 1, options) => {
        checkOptions(options, "ttlMs");
        if (!Number.isSafeInteger(amount))
          throw new InvalidOptionError(`The amount must be an integer, not ${String(amount)}`);
        await this.#foundation.increment(key, amount, options);
      },
      value: async () => {
        const value = await this.get(key, { resolver: false });
        if (value === undefined || typeof value === "number") return value ?? 0;
        throw notCounter(key);
      },
    };
  }

  set(name: string): StoredSet {
    return this.#values.set(this.#members, name);
  }

  map<T>(name: string): StoredMap<T> {
    return this.#values.map<T>(this.#members, name);
  }

  subscribe<T>(prefix: string, listener: (changed: readonly ReadResult<T>[]) => void): () => void {
    this.#beginListing(prefix);
    return this.#foundation.reader.subscribe(prefix, listener);
  }

  onEvent(listener: (event: LocalEvent) => void): () => void {
    return this.#engine.monitor.listen(listener);
  }

  async pending(): Promise<readonly PendingChange[]> {
    const list = (delta: StateChanges): PendingChange[] => {
      const held = findHeldChanges(delta);
      const changes = this.#pending.list(delta);
      return changes.map((change) => pendingChange(delta.meta, change, held.get(change.serial)));
    };
    await this.#foundation.stored();
    return this.#engine.run(list, "sync");
  }

  rejected(): Promise<readonly RejectedChange[]> {
    const list = (delta: StateChanges): RejectedChange[] =>
      delta.list("rejected").map((change) => rejectedChange(delta.meta, change));
    return this.#engine.run(list, "sync");
  }

  lost(): Promise<readonly LostVersion[]> {
    return this.#engine.run(lostVersions, "sync");
  }

  async resend(): Promise<number> {
    const isOther = this.status.error?.detail === "other-cluster";
    const count = await this.#foundation.step((delta) => {
      const nowMs = timeOf(delta.meta, this.#engine.platform.now().wallMs);
      if (isOther) startOver(delta, nowMs);
      resendFiles(delta);
      return resend(delta, nowMs);
    }, "edit");
    this.#engine.retry();
    return count;
  }

  async discard(id: number): Promise<void> {
    if (!Number.isSafeInteger(id)) {
      const hint = "Pass the `id` of an item of pending(), rejected() or lost().";
      throw new InvalidOptionError("The id of a change must be an integer", { hint });
    }
    return this.#pending.discard(id, (step) => this.#foundation.step(step, "free"));
  }

  async follow(prefix: string): Promise<void> {
    if (!(await this.#foundation.follow([checkCopied(prefix)]))) throw tooManyPrefixes();
    if (this.prefixes.get(prefix) === "denied") this.#engine.retry();
  }

  async unfollow(prefix: string): Promise<void> {
    const engine = this.#engine;
    checkPrefix(prefix);
    await this.#foundation.step((delta) => {
      engine.own = engine.own.filter((each) => each !== prefix);
      unfollow(delta, prefix);
    }, "free");
  }

  async synced(options: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    checkOptions(options, "signal");
    const large = this.#large.due(this.#engine.state.meta, this.#engine.platform.now().nowMs);
    if (large.length > 0) await this.#foundation.step((delta) => allow(delta, large), "sync");
    return this.#foundation.synced(options.signal);
  }

  async close(): Promise<void> {
    await this.#foundation.close();
  }

  async destroy(options: { readonly force?: boolean | undefined } = {}): Promise<void> {
    checkOptions(options, "force");
    await this.#foundation.lastStep((delta) => {
      const unsaved = findUnsaved(delta, this.#engine.monitor.tabWork);
      if (unsaved === undefined || options.force === true) return destroy(delta, randomId());
      const count = unsaved.waiting + unsaved.failed;
      const hint =
        "Wait for synced() and files.synced(), and check lost() and rejected(). Or pass { force: true }.";
      throw new BadRequestError(`Only this copy has ${count} of the user's changes`, {
        detail: "changes-pending",
        hint,
      });
    }, "free");
    await this.#engine.close();
    // A later save may still be writing its content.
    await this.#foundation.drained();
    this.#foundation.unloadNotes?.clear();
    await this.#engine.removeFiles();
  }

  #beginListing(prefix: string): void {
    checkPrefix(prefix);
    const { prefixes } = this.#engine;
    if (!prefixes.some((own) => own.startsWith(prefix))) checkWithin(prefixes, prefix);
    // A list of spaces reads a key or two in each, and we read the members of all.
    if (prefix.endsWith("/") && !isMembership(prefix)) this.#engine.prefer(prefix);
  }
}

/** A copy of `users/*` would stay empty without a word. */
function checkCopied(prefix: string): string {
  const placeholder = placeholderIn(checkPrefix(prefix));
  if (placeholder) console.warn(`vclock: in the prefix ${prefix}, ${placeholder} is literal text.`);
  return prefix;
}

function tooManyPrefixes(): InvalidOptionError {
  const hint = "Unfollow those that the user no longer needs.";
  return new InvalidOptionError(`A copy can have at most ${PREFIXES_MAX} prefixes`, { hint });
}
