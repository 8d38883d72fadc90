/** Workers of a site: each has some parts of the keys, and passes requests for others on. */
import { nodeId } from "@vclock/clock";
import { partOf } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import type { Client } from "../src/api/client.js";
import { eventually } from "./support/eventually.js";
import { answer, errorTo, type Exchange, type FakeServer } from "./support/fake-server.js";
import { startClient, startFake, startFakes } from "./support/setup.js";

const PARTS = 8;

/** Starts workers with equal shares. */
function startWorkers(count: number, site = "eu~x"): Promise<FakeServer[]> {
  const share = PARTS / count;
  const start = (_: unknown, at: number): Promise<FakeServer> => {
    const parts = { count: PARTS, first: at * share, last: (at + 1) * share - 1 };
    return startFake({ name: `s${at + 1}`, greeting: { node: nodeId(site), parts } });
  };
  return Promise.all(Array.from({ length: count }, start));
}

/** Some keys of a worker's share. */
function keysOf(worker: number, workers: number, count = 10): string[] {
  const all = Array.from({ length: 50 * count }, (_, i) => `key-${i}`);
  const isThere = (key: string): boolean =>
    Math.floor((partOf(key, PARTS) * workers) / PARTS) === worker;
  return all.filter(isThere).slice(0, count);
}

const keysAsked = ({ requests }: FakeServer): string[] =>
  requests.flatMap((request) => ("key" in request ? [request.key] : []));

/** Makes requests until the client uses all workers, which it does only after their greetings. */
async function settle(client: Client, workers: readonly FakeServer[]): Promise<void> {
  await eventually(async () => {
    for (const at of workers.keys())
      await Promise.all(keysOf(at, workers.length).map((key) => client.read(key)));
    return workers.every(({ connections, requests }) => connections === 1 && requests.length > 0);
  });
  for (const worker of workers) worker.requests.length = 0;
}

describe("a client of several workers", () => {
  it("sends each request for one key to the worker that has it", async () => {
    const workers = await startWorkers(4);
    const client = await startClient(workers);
    await settle(client, workers);
    for (const at of workers.keys()) {
      const [a = "", b = "", c = "", d = ""] = keysOf(at, 4);
      await client.read(a);
      await client.session().update(b, 1);
      await client.delete(c);
      await client.counter(d).add();
    }
    for (const [at, worker] of workers.entries())
      expect(keysAsked(worker)).toEqual(keysOf(at, 4, 4));
    expect(client.using?.name).toBe("s1");
  });

  it("sends the others to the one in use", async () => {
    const workers = await startWorkers(2);
    const client = await startClient(workers);
    await settle(client, workers);
    const far = keysOf(1, 2);
    await client.readMany(far);
    for await (const _ of client.keys());
    await client.at("s1").read(far[0] ?? "");
    expect(workers.map(({ requests }) => requests.length)).toEqual([3, 0]);
  });

  it("keeps to one connection for a few requests, and if one worker has all keys", async () => {
    const workers = await startWorkers(2);
    const few = await startClient(workers);
    await Promise.all(keysOf(1, 2, 9).map((key) => few.read(key)));
    const near = await startClient(workers);
    await Promise.all(keysOf(0, 2, 100).map((key) => near.read(key)));
    expect(workers.map(({ connections }) => connections)).toEqual([2, 0]);
  });

  it("leaves it to the one in use to pass on what a worker cannot answer", async () => {
    const workers = await startWorkers(2);
    const client = await startClient(workers);
    await settle(client, workers);
    const [one, two] = workers as [FakeServer, FakeServer];
    const [a = "", b = ""] = keysOf(1, 2);
    two.behaviour = ({ request, reply }) => reply(errorTo(request, "unavailable"));
    await client.update(a, 1);
    await client.update(b, 1);
    expect([keysAsked(one), keysAsked(two)]).toEqual([[a, b], [a]]);
  });

  it("connects again to a worker that was away", async () => {
    const workers = await startWorkers(2);
    const client = await startClient(workers);
    await settle(client, workers);
    const [one, two] = workers as [FakeServer, FakeServer];
    const [far = ""] = keysOf(1, 2);
    two.hangUp();
    await eventually(() => two.openConnections === 0);
    await client.read(far);
    expect(keysAsked(one)).toEqual([far]);
    await eventually(async () => {
      await client.read(far);
      return two.requests.length > 0;
    });
  });

  it("does not let a write overtake an earlier one of the same key", async () => {
    const workers = await startWorkers(2);
    const client = await startClient(workers);
    const [one, two] = workers as [FakeServer, FakeServer];
    const [far = "", other = ""] = keysOf(1, 2);
    const held: Exchange[] = [];
    one.behaviour = (exchange) => {
      if (exchange.request.type === "update") held.push(exchange);
      else answer(exchange);
    };
    const first = client.update(far, 1);
    await eventually(async () => {
      await client.read(far);
      return two.requests.length > 0;
    });
    const second = client.update(far, 2);
    await client.update(other, 1);
    await eventually(() => held.length === 2);
    for (const exchange of held) answer(exchange);
    await Promise.all([first, second]);
    await client.update(far, 3);
    const updates = two.requests.filter(({ type }) => type === "update");
    expect(updates).toMatchObject([{ key: other }, { key: far }]);
  });

  it("leaves workers of another site alone", async () => {
    const [one] = await startWorkers(2);
    const [, two] = await startWorkers(2, "us~x");
    const client = await startClient([one!, two!]);
    const far = keysOf(1, 2);
    await eventually(async () => {
      await Promise.all(far.map((key) => client.read(key)));
      return two!.connections === 1;
    });
    await client.read(far[0] ?? "");
    expect(two!.requests).toEqual([]);
  });
});

it("a client of ordinary servers keeps to one connection", async () => {
  const servers = await startFakes(undefined, undefined);
  const client = await startClient(servers);
  await Promise.all(keysOf(0, 1, 100).map((key) => client.read(key)));
  expect(servers.map(({ connections }) => connections)).toEqual([1, 0]);
});
