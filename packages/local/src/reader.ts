/** Turns the state into the SDK's results, for reads, listings and subscriptions. */
import { TIMEOUT_MS_MAX, ValueTag, type Version as WireVersion } from "@vclock/protocol";
import type { Entry, ReadResult, Version } from "@vclock/sdk";
import { readResult, type Settings, unref } from "@vclock/sdk/internal";
import type { Copied } from "./device/state.js";
import { contextOf, versionsOf } from "./device/view.js";
import type { Engine } from "./sync/engine.js";

const HERE = { type: "readReply", id: 0, server: "local", answered: [], unreachable: [] } as const;

export class Reader {
  readonly #engine: Engine;
  readonly #codec: Settings["codec"];

  constructor(engine: Engine, codec: Settings["codec"]) {
    this.#engine = engine;
    this.#codec = codec;
  }

  /** Takes the state as it is at the call. Only a schema makes it wait. */
  async read<T>(key: string): Promise<ReadResult<T>> {
    const { state } = this.#engine.database;
    const [{ meta }, row, nowMs] = [state, state.row(key), Date.now()];
    const versions = versionsOf(meta, row, nowMs).map((version) => asReplied(version, nowMs));
    const mark = (version: Version<T>): Version<T> =>
      version.dot.node === meta.node ? Object.assign(version, { pending: true }) : version;
    const decoded = (await this.#decode<T>(key, versions)).map(mark);
    const result = readResult(key, { ...HERE, versions, clock: meta.clock }, decoded);
    return { ...result, context: contextOf(meta, key, row) };
  }

  /** A schema that throws for another user's value must not end listings and subscriptions. */
  async #decode<T>(key: string, versions: readonly WireVersion[]): Promise<readonly Version<T>[]> {
    try {
      return await this.#codec.decode<T>(key, versions);
    } catch (error) {
      const reason = `The schema failed: ${String(error)}`;
      return versions.map(({ dot, value }) => ({ type: "undecodable", dot, raw: value, reason }));
    }
  }

  async list<T>(prefix: string): Promise<Entry<T>[]> {
    const keys = [...this.#engine.database.state.rows.keys()].filter((key) =>
      key.startsWith(prefix),
    );
    const reads = await Promise.all(keys.sort(compareKeys).map((key) => this.read<T>(key)));
    return reads.filter((read) => read.type !== "absent");
  }

  subscribe<T>(prefix: string, listener: (changed: readonly ReadResult<T>[]) => void): () => void {
    const { watchers } = this.#engine;
    const expiries = new Map<string, ReturnType<typeof setTimeout>>();
    let delivered: Promise<void> = Promise.resolve();
    const deliver = async (reading: Promise<readonly ReadResult<T>[]>): Promise<void> => {
      const [reads] = await Promise.all([reading, delivered]);
      if (!watchers.has(watcher)) return;
      for (const read of reads) watchExpiry(read);
      // An error of the listener is reported as uncaught, and does not end the subscription.
      queueMicrotask(() => listener(reads));
    };
    const watchExpiry = ({ key, versions }: ReadResult<T>): void => {
      clearTimeout(expiries.get(key));
      expiries.delete(key);
      const ttlMs = Math.min(...versions.map((version) => version.ttlMs ?? Infinity));
      if (ttlMs > TIMEOUT_MS_MAX) return;
      const timer = setTimeout(() => watchers.has(watcher) && watcher([key]), ttlMs);
      expiries.set(key, unref(timer));
    };
    const watcher = (keys: readonly string[]): void => {
      const own = keys.filter((key) => key.startsWith(prefix));
      if (own.length > 0) delivered = deliver(Promise.all(own.map((key) => this.read<T>(key))));
    };
    watchers.add(watcher);
    delivered = deliver(this.list(prefix));
    return () => {
      watchers.delete(watcher);
      for (const timer of expiries.values()) clearTimeout(timer);
    };
  }
}

function asReplied({ expiresAtMs, value, ...version }: Copied, nowMs: number): WireVersion {
  // The app may change the bytes that it gets.
  const bytes = value.tag === ValueTag.msgpack ? value.bytes : new Uint8Array(value.bytes);
  return {
    ...version,
    value: { tag: value.tag, bytes },
    ttlMs: expiresAtMs && expiresAtMs - nowMs,
  };
}

/**
 * The order of UTF-8 bytes, which is that of code points. JavaScript's own order differs after
 * U+D7FF.
 */
export function compareKeys(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a.charCodeAt(at) === b.charCodeAt(at)) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}
