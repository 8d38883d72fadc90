/** A device whose links and storage the test controls, and measures. */
import { createHash } from "node:crypto";
import { FrameDecoder } from "@vclock/protocol";
import type { Entry } from "@vclock/sdk";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { type Filter, TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, onTestFinished } from "vitest";
import {
  type DeviceStorage,
  type LocalEvent,
  type LocalOptions,
  memoryStorage,
} from "../../src/index.js";
import { all, eventually, open } from "./world.js";

/** Long, because machines are busy. */
const SYNC_MS = 60_000;

export type Device = Awaited<ReturnType<typeof deviceOf>>;

/** It starts offline, with one link to each port. */
export async function deviceOf(ports: readonly number[], options: Partial<LocalOptions> = {}) {
  const counts = { connections: 0, requests: 0, writes: 0, bytesWritten: 0 };
  const links: TcpLink[] = [];
  for (const port of ports) {
    const link = await TcpLink.open({ host: LOOPBACK, port }, (emit) => {
      counts.connections++;
      const toServer = frameCounter(emit.toServer, () => counts.requests++);
      return { toServer, toClient: undefined };
    });
    onTestFinished(() => link.close());
    link.set("reset");
    links.push(link);
  }
  const { storage = memoryStorage() } = options;
  const append: DeviceStorage["append"] = (entry) => {
    counts.writes++;
    counts.bytesWritten += entry.bytes.length;
    return storage.append(entry);
  };
  const servers = links.map(({ address }) => address);
  const local = await open({ ...options, servers, storage: { ...storage, append } });
  const events: LocalEvent[] = [];
  local.onEvent((event) => event.type === "status" || events.push(event));
  const goOnline = (): void => links.forEach((link) => link.set("pass"));
  return {
    local,
    storage,
    links,
    /** All but `status`. */
    events,
    goOnline,
    async goOffline() {
      for (const link of links) link.set("reset");
      await eventually(() => expect(local.status.online).toBe(false));
    },
    async sync(limitMs = SYNC_MS) {
      goOnline();
      const signal = AbortSignal.timeout(limitMs);
      await local.synced({ signal }).catch((error: unknown) => {
        throw signal.aborted ? new Error(`not synced: ${JSON.stringify(local.status)}`) : error;
      });
    },
    /** @returns what an action has cost */
    async measure(action: () => Promise<unknown>) {
      const totals = () => ({
        ...counts,
        bytesUp: links.reduce((sum, { bytes }) => sum + bytes.toServer, 0),
        bytesDown: links.reduce((sum, { bytes }) => sum + bytes.toClient, 0),
      });
      const before = totals();
      await action();
      const cost = totals();
      for (const name of Object.keys(cost) as (keyof typeof cost)[]) cost[name] -= before[name];
      return cost;
    },
  };
}

function frameCounter(emit: (bytes: Uint8Array) => void, count: () => void): Filter {
  const decoder = new FrameDecoder(1 << 30);
  return {
    push(chunk, isLost) {
      if (isLost) return;
      decoder.push(chunk);
      while (decoder.next() !== undefined) count();
      emit(chunk);
    },
    isFull: false,
    flush() {},
    close() {},
  };
}

/** A storage with the entries that another has now. */
export async function backupOf(storage: DeviceStorage): Promise<DeviceStorage> {
  const [copy, entries, last] = [memoryStorage(), await storage.read(0), await storage.last()];
  for (const [at, bytes] of entries.entries()) {
    const position = last - entries.length + 1 + at;
    await copy.append({ after: await copy.last(), position, bytes, replaces: false });
  }
  return copy;
}

/** The sorted values of each key. */
export async function contentOf(
  store: { entries(prefix: string): AsyncIterable<Entry<unknown>> },
  prefix = "a/",
): Promise<Record<string, unknown[]>> {
  const rows = (await all(store.entries(prefix))).map(({ key, versions }) => {
    const values = versions.map((version) => version.type === "value" && version.value);
    return [key, values.sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))];
  });
  return Object.fromEntries(rows) as Record<string, unknown[]>;
}

/** A text that hardly compresses. Each character is a byte. */
export function noiseOf(seed: string, length: number): string {
  return createHash("shake256", { outputLength: length }).update(seed).digest().toString("ascii");
}

/** Writes `count` keys, each with a text of its own that hardly compresses. */
export async function fill(
  store: { update(key: string, value: string): Promise<unknown> },
  prefix: string,
  count: number,
  bytes: number,
): Promise<void> {
  let next = 0;
  const write = async (): Promise<void> => {
    for (let at = next++; at < count; at = next++)
      await store.update(`${prefix}${at}`, `${at} `.padEnd(bytes, noiseOf(`${at}`, bytes)));
  };
  await Promise.all(Array.from({ length: bytes > 100_000 ? 4 : 100 }, write));
}

/** The permissions that a device needs. */
export const rulesFor = (...prefixes: string[]) => ({
  read: prefixes,
  watch: prefixes,
  write: prefixes,
  list: prefixes,
});
