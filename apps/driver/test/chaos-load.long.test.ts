import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type RunningServer, startServer } from "@vclock/server";
import type { HistoryOperation } from "@vclock/checker";
import { Random } from "@vclock/simulation";
import { afterEach, beforeEach, expect, test } from "vitest";
import { connectClients, keyNames } from "../src/chaos/clients.js";
import { checkMultiValue } from "../src/check/multi-value.js";
import { Source } from "../src/check/source.js";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { HistoryFile } from "../src/record/history-file.js";
import { eventually } from "./support/eventually.js";

let server: RunningServer;
let proxy: TcpLink;
let dir: string;

beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), "vc-driver-load-"));
  server = await startServer({
    cluster: "vc-driver",
    name: "s1",
    members: [{ name: "s1", host: "127.0.0.1", port: 0 }],
    admin: null,
    dataDir: null,
    logLevel: "silent",
  });
  proxy = await TcpLink.open(address());
});

afterEach(async () => {
  await server.stop();
  await proxy.close();
  rmSync(dir, { recursive: true });
});

function address(): { host: string; port: number } {
  return { host: "127.0.0.1", port: server.port };
}

const LOAD = { clients: 6, keys: 3, rate: 2_000 };

async function work(record?: (operation: HistoryOperation) => void) {
  const operations: HistoryOperation[] = [];
  const clients = await connectClients({
    load: LOAD,
    proxies: [proxy],
    random: new Random(1n),
    record: (operation) => {
      operations.push(operation);
      record?.(operation);
    },
  });
  const stop = new AbortController();
  const worked = clients.work(stop.signal, async (ms) => {
    await new Promise((resolve) => {
      setTimeout(resolve, Math.max(0, ms));
    });
  });
  const end = async (): Promise<void> => {
    stop.abort();
    await worked;
    await clients.close();
  };
  return { operations, end };
}

test("clients use all operations and levels, and their history has no violation", async () => {
  const file = new HistoryFile(join(dir, "history.jsonl"), { servers: 1, before: undefined });
  const { operations, end } = await work((operation) => file.append(operation));
  await eventually(() => expect(operations.length).toBeGreaterThan(600));
  await end();
  file.close();
  const count = (is: (operation: HistoryOperation) => boolean): number =>
    operations.filter(is).length;
  for (const kind of ["read", "update", "delete"] as const) {
    expect([kind, count(({ operation }) => operation === kind)]).not.toEqual([kind, 0]);
  }
  for (const level of ["one", "quorum", "all"]) {
    expect(count(({ consistency }) => consistency === level)).toBeGreaterThan(0);
  }
  expect(count(({ after }) => after !== undefined)).toBeGreaterThan(100);
  expect(count(({ outcome }) => outcome === "ok")).toBe(operations.length);
  const siblings = operations.some(
    (each) => each.operation === "read" && (each.values?.length ?? 0) > 1,
  );
  expect(siblings).toBe(true);
  const values = operations.flatMap((each) => (each.operation === "update" ? [each.value] : []));
  expect(new Set(values).size).toBe(values.length);
  const { rules } = await checkMultiValue(new Source(file.path), { lostDisks: false });
  expect(rules.filter(({ result }) => result === "violated")).toEqual([]);
});

test("updates without an answer are unknown, updates that were never sent have failed", async () => {
  const { operations, end } = await work();
  await eventually(() => expect(operations.length).toBeGreaterThan(50));
  proxy.set({ toServer: "pass", toClient: "drop" });
  await eventually(() =>
    expect(operations.some(({ outcome }) => outcome === "unknown")).toBe(true),
  );
  proxy.aim(undefined);
  proxy.set("pass");
  await eventually(() => expect(operations.some(({ outcome }) => outcome === "failed")).toBe(true));
  const lost = operations.filter(({ outcome }) => outcome === "unknown");
  expect(lost.every(({ operation }) => operation !== "read")).toBe(true);
  proxy.aim(address());
  const before = operations.length;
  await eventually(() =>
    expect(operations.slice(before).some(({ outcome }) => outcome === "ok")).toBe(true),
  );
  await end();
});

test("keys have names", () => {
  expect(keyNames(LOAD)).toEqual(["k1", "k2", "k3"]);
});
