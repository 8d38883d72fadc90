/** Changes from real servers. */
import { nodeId, VersionVector } from "@vclock/clock";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { connect, type Change, type Changes } from "../src/index.js";
import { eventually } from "./support/eventually.js";
import { FakeServer } from "./support/fake-server.js";
import { startCluster } from "./support/setup.js";

const shown = (change: Change): unknown =>
  change.type === "gap"
    ? "gap"
    : [change.key, ...change.versions.map((each) => each.type === "value" && each.value)];

async function all(changes: Changes): Promise<unknown[]> {
  const told: unknown[] = [];
  for await (const change of changes) told.push(shown(change));
  return told;
}

async function some(changes: Changes, count: number): Promise<unknown[]> {
  const told: unknown[] = [];
  for (let i = 0; i < count; i += 1) {
    const { value, done } = await changes.next();
    if (done === true || value === undefined) break;
    told.push(shown(value));
  }
  return told;
}

describe("changes", () => {
  it("come as they happen: updates, conflicts, deletes", async () => {
    const [, client] = await startCluster(3);
    await client.update("before", 1);
    const changes = client.changes();
    const first = some(changes, 1);
    await eventually(() => changes.token !== undefined);
    await client.update("color", "blue");
    expect(await first).toEqual([["color", "blue"]]);
    await client.update("color", "red", { context: "none" });
    expect(await some(changes, 1)).toEqual([["color", "blue", "red"]]);
    await client.delete("color");
    expect(await some(changes, 1)).toEqual([["color"]]);
    await changes.return?.();
  });

  it("from the beginning, once; by prefix; in pages", async () => {
    const [, client] = await startCluster(1);
    for (let i = 0; i < 5; i += 1) await client.update(`user:${i}`, i);
    await client.update("other", 1);
    const told = await all(
      client.changes("user:", { since: "beginning", once: true, pageSize: 2 }),
    );
    expect(new Map(told as [string, number][])).toEqual(
      new Map([0, 1, 2, 3, 4].map((i) => [`user:${i}`, i])),
    );
  });

  it("have the TTL that is left when the consumer gets to them", async () => {
    const [, client] = await startCluster(1);
    for (const key of ["a", "b"]) await client.update(key, 1, { ttlMs: 60_000 });
    const changes = client.changes("", { since: "beginning", once: true });
    await changes.next();
    const later = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 20_000);
    const { value } = await changes.next().finally(() => later.mockRestore());
    expect(value?.type === "changed" && value.versions[0]?.ttlMs).toBeLessThanOrEqual(40_000);
  });

  it("go on from a token, at any server", async () => {
    const [, client] = await startCluster(3);
    await client.update("a", 1);
    const changes = client.at("s1").changes("", { since: "beginning", once: true });
    expect(await all(changes)).toEqual([["a", 1]]);
    await client.update("b", 2);
    await client.delete("a");
    const more = await all(client.at("s3").changes("", { since: changes.token, once: true }));
    expect(new Set(more)).toEqual(new Set([["a"], ["b", 2]]));
    for await (const change of client.changes("", { since: "beginning", once: true })) {
      expect(change).toMatchObject({ type: "changed", conflict: false });
      if (change.type === "changed" && change.key === "b")
        await client.update("b", 3, { context: change.context });
    }
    expect((await client.read("b")).versions).toHaveLength(1);
  });

  it("survive a server that stops, and its return with nothing", async () => {
    const [cluster, client] = await startCluster(3);
    const changes = client.changes("", { since: "beginning" });
    const seen = new Set<unknown>();
    const reading = (async () => {
      for await (const change of changes) if (change.type === "changed") seen.add(change.key);
    })().catch((error: { code: string }) => expect(error.code).toBe("VC_CLOSED"));
    const update = (key: string): Promise<void> =>
      eventually(() =>
        client.update(key, 1).then(
          () => true,
          () => false,
        ),
      );
    for (let i = 0; i < 10; i += 1) await update(`a${i}`);
    await eventually(() => seen.size === 10);
    await cluster.stop("s1");
    for (let i = 0; i < 10; i += 1) await update(`b${i}`);
    await eventually(() => seen.size === 20);
    await cluster.restart("s1");
    await cluster.ready();
    await cluster.stop("s2");
    for (let i = 0; i < 10; i += 1) await update(`c${i}`);
    await eventually(() => seen.size === 30);
    await client.close();
    await reading;
  }, 60_000);

  it("end when they are to, and refuse what makes no sense", async () => {
    const [, client] = await startCluster(1);
    const controller = new AbortController();
    const told = all(client.changes("", { signal: controller.signal }));
    setTimeout(() => controller.abort(), 50);
    expect(await told).toEqual([]);
    expect(() => client.changes("", { since: "vc1.nonsense" })).toThrow("Invalid context token");
    expect(() => client.changes("", { giveUpMs: Number.NaN })).toThrow("giveUpMs");
    const { CausalContext, VersionVector } = await import("@vclock/clock");
    const since = CausalContext.of(VersionVector.of({ "s9~elsewhere": 9 }));
    const short = await connect({
      servers: client.servers.map(({ address }) => address),
      timeoutMs: 300,
    });
    await expect(all(short.changes("", { since }))).rejects.toMatchObject({ code: "VC_BEHIND" });
    await short.close();
  });

  it("count the pauses between their attempts before they give up", async () => {
    let attempts = 0;
    const server = await FakeServer.start({
      behaviour: ({ request: { id }, reply }) => {
        const [clock, name] = [VersionVector.of({ "s1~x": 2 }), "s1"];
        if (attempts++ === 0)
          return reply({
            type: "changesReply",
            id,
            changes: [],
            next: VersionVector.of({ "s1~x": 1 }),
            clock,
            floor: VersionVector.empty,
            server: name,
          });
        const who = { server: name, answered: [name], unreachable: [] };
        reply({
          type: "errorReply",
          id,
          code: "unavailable",
          message: "no",
          applied: "no",
          dot: undefined,
          ...who,
        });
      },
    });
    onTestFinished(() => server.stop());
    await using client = await connect({ servers: server.address, timeoutMs: 100 });
    await expect(
      all(client.changes("", { since: "beginning", once: true, giveUpMs: 5_000 })),
    ).rejects.toThrow(Error);
    // Pauses double up to two seconds. A slow machine makes fewer attempts.
    expect(attempts).toBeLessThanOrEqual(10);
  }, 60_000);

  it("have a context that covers what they show, even if it is newer than the clock of the answer", async () => {
    const node = nodeId("eu~x");
    const clockAt = (counter: number) => VersionVector.of([[node, counter]]);
    const value = { tag: 0, bytes: new Uint8Array([0xc0]) };
    const server = await FakeServer.start({
      behaviour: ({ request, reply }) => {
        const versions = [{ dot: { node, counter: 7 }, value }];
        const clock = clockAt(4);
        const usual = { next: clock, clock, floor: VersionVector.empty, server: "w1" } as const;
        const changes = [{ key: "color", versions }];
        reply({ type: "changesReply", id: request.id, changes, ...usual });
      },
    });
    onTestFinished(() => server.stop());
    await using client = await connect({ servers: server.address });
    const { value: change } = await client.changes("", { since: "beginning", once: true }).next();
    expect(change?.type === "changed" && change.context.toString()).toBe("{eu~x: 4} + eu~x:7");
  });
});
