/** Counters, sets and maps, against real servers and against ones that fail. */
import { afterAll, describe, expect, it } from "vitest";
import { answerTo, type Behaviour, errorTo } from "./support/fake-server.js";
import { errorOf, listOf, startClient, startCluster, startFakes } from "./support/setup.js";

const [, client] = await startCluster(2, afterAll);

describe("a counter", () => {
  it("adds up what clients add at different servers", async () => {
    const counter = client.counter("count");
    expect(await counter.value()).toBe(0);
    expect((await counter.add()).value).toBe(1);
    await Promise.all([
      ...Array.from({ length: 50 }, () => counter.add(2)),
      ...Array.from({ length: 50 }, () => client.at("s2").counter("count").add(-1)),
    ]);
    expect(await counter.value()).toBe(51);
    expect(await client.read("count")).toMatchObject({ type: "value", value: 51 });
  });

  it("tells each addition the sum that it led to, even if several are sent as one", async () => {
    const counter = client.counter("numbers");
    const added = await Promise.all([1, 2, 1, 3, 1].map((amount) => counter.add(amount)));
    expect(added.map(({ value }) => value)).toEqual([1, 3, 4, 7, 8]);
  });

  it("goes on from an integer that was written as a text", async () => {
    await client.update("typed", "5");
    expect(await client.counter("typed").value()).toBe(5);
    expect((await client.counter("typed").add(2)).value).toBe(7);
  });

  it("counts an addition with an id once, also at another server", async () => {
    const id = "order 17".replace(" ", "-");
    await client.at("s1").counter("once").add(5, { id });
    await client.at("s2").counter("once").add(5, { id });
    expect(await client.counter("once").value()).toBe(5);
  });

  it("can be set to another number after an addition", async () => {
    await client.at("s1").counter("set").add(5);
    const { context } = await client.at("s2").counter("set").add(7);
    await client.update("set", 1, { context });
    expect(await client.counter("set").value()).toBe(1);
  });

  it("expires with the time of its first addition", async () => {
    await client.counter("limit").add(1, { ttlMs: 60_000 });
    expect(await client.read("limit")).toHaveProperty("ttlMs");
    const { ttlMs } = await client.counter("limit").add(1, { ttlMs: 3_600_000 });
    expect(ttlMs).toBeLessThanOrEqual(60_000);
    await client.counter("permanent").add();
    const added = await client.counter("permanent").add(1, { ttlMs: 60_000 });
    expect(added).not.toHaveProperty("ttlMs");
  });

  it("is an integer", async () => {
    await client.update("text", "five");
    expect(await errorOf(client.counter("text").add())).toMatchObject({ code: "VC_BAD_REQUEST" });
    expect(await errorOf(client.counter("text").value())).toMatchObject({
      code: "VC_UNRESOLVABLE",
    });
    for (const amount of [0.5, Number.NaN, 2 ** 53, "1" as never])
      expect(await errorOf(client.counter("k").add(amount))).toMatchObject({
        code: "VC_INVALID_OPTION",
      });
    expect(await errorOf(client.counter("k").add(1, { id: "short" }))).toMatchObject({
      code: "VC_INVALID_OPTION",
    });
  });
});

describe("additions on their way", () => {
  type Add = { readonly amount: number; readonly id: string; readonly settled: string | undefined };
  const additions = (fake: { readonly requests: readonly unknown[] }): Add[] =>
    fake.requests.map((request) => (request as { readonly add: Add }).add);

  it("are sent as one while another is in flight, and name the last one that is settled", async () => {
    const [fake] = await startFakes(undefined);
    const other = await startClient([fake!]);
    const counter = other.counter("k");
    await Promise.all([1, 2, 3, 4].map((amount) => counter.add(amount)));
    await other.counter("k").add(5);
    const [first, second, third] = additions(fake!);
    expect([first, second, third]).toMatchObject([{ amount: 1 }, { amount: 9 }, { amount: 5 }]);
    expect(first!.settled).toBeUndefined();
    expect(second!.settled).toBe(first!.id);
    expect(third!.settled).toBe(second!.id);
  });

  it("go to another server with the same id if the outcome is unknown", async () => {
    const [broken, fake] = await startFakes(({ hangUp }) => hangUp(), undefined);
    const other = await startClient([broken!, fake!]);
    await other.counter("k").add(7);
    await other.counter("k").add(8);
    const [repeated, next] = additions(fake!);
    expect(repeated).toEqual(additions(broken!)[0]);
    // It went to two servers: it must be told apart from repetitions for as long as possible.
    expect(next!.settled).toBeUndefined();
  });

  it("are not settled if they were sent twice: the first request may still arrive", async () => {
    let isFirst = true;
    const [fake] = await startFakes(({ request, reply, hangUp }) => {
      if (isFirst) hangUp();
      else reply(answerTo(request));
      isFirst = false;
    });
    const counter = (await startClient([fake!])).counter("k");
    await counter.add(1);
    await counter.add(2);
    const [first, second, third] = additions(fake!);
    expect(second).toEqual(first);
    expect(third).toMatchObject({ amount: 2, settled: undefined });
  });

  it("tell that they may have been applied if no server answers", async () => {
    const silent: Behaviour = () => {};
    const other = await startClient(await startFakes(silent));
    const error = await errorOf(other.counter("k").add(1, { timeoutMs: 50 }));
    expect(error).toMatchObject({ code: "VC_TIMEOUT", applied: "unknown" });
  });

  it("report what the server knows after a timeout", async () => {
    const [fake] = await startFakes(({ request, reply }) => {
      const { timeoutMs } = request as { readonly timeoutMs: number };
      setTimeout(() => reply(errorTo(request, "unavailable")), timeoutMs + 20);
    });
    const counter = (await startClient([fake!])).counter("k");
    for (const id of [undefined, "order-1017"]) {
      const error = await errorOf(counter.add(1, { id, timeoutMs: 50 }));
      expect(error).toMatchObject({ code: "VC_UNAVAILABLE", applied: "no" });
    }
  });

  it("are left out if their caller gives up before they are sent", async () => {
    const held: (() => void)[] = [];
    const [fake] = await startFakes(({ request, reply }) => {
      held.push(() => reply(answerTo(request)));
    });
    const counter = (await startClient([fake!])).counter("k");
    const first = counter.add(1);
    const abort = new AbortController();
    const second = errorOf(counter.add(10, { signal: abort.signal }));
    const third = counter.add(100);
    abort.abort();
    expect(await second).toMatchObject({ code: "VC_ABORTED", applied: "no" });
    await expect.poll(() => held.length).toBe(1);
    held[0]!();
    await first;
    await expect.poll(() => held.length).toBe(2);
    held[1]!();
    await third;
    expect(additions(fake!)).toMatchObject([{ amount: 1 }, { amount: 100 }]);
  });
});

describe("a set", () => {
  it("has its members below a key, and keeps one that is added while another client removes it", async () => {
    const cart = client.set("cart:42");
    await cart.add("pears");
    await cart.add("apples");
    await client.update("cart:421", "another");
    expect(await cart.has("pears")).toBe(true);
    expect(await cart.has("plums")).toBe(false);
    expect(await listOf(cart)).toEqual(["apples", "pears"]);
    expect(await cart.delete("pears")).toBe(true);
    expect(await cart.delete("pears")).toBe(false);
    expect(await listOf(client.set("cart:42/"))).toEqual(["apples"]);
  });

  it("lists more members than fit one page", async () => {
    const members = Array.from({ length: 1500 }, (_, index) => String(index).padStart(4, "0"));
    for (const from of [0, 750])
      await client.updateMany(
        members.slice(from, from + 750).map((name) => [`many/${name}`, true]),
      );
    expect(await listOf(client.set("many"))).toEqual(members);
  });
});

describe("a map", () => {
  it("has a value for each name", async () => {
    const stock = client.map<number>("stock");
    await stock.set("apples", 3);
    await stock.set("pears", 0, { ttlMs: 60_000 });
    expect(await stock.get("apples")).toBe(3);
    expect(await stock.get("plums")).toBeUndefined();
    expect(await listOf(stock)).toEqual([
      ["apples", 3],
      ["pears", 0],
    ]);
    expect(await stock.delete("apples")).toBe(true);
    expect(await stock.has("apples")).toBe(false);
  });

  it("merges conflicts with a resolver, or throws", async () => {
    for (const value of [1, 2]) await client.update("both/k", value, { context: "none" });
    const both = client.map<number>("both");
    expect(await errorOf(listOf(both))).toMatchObject({ code: "VC_CONFLICT" });
    const resolver = () => 2;
    expect(await listOf(both.entries({ resolver }))).toEqual([["k", 2]]);
  });
});

describe("calls as in other stores, which would store nothing,", () => {
  it("are errors that name the right call", async () => {
    const store = client as any;
    for (const method of ["set", "map", "counter"]) {
      for (const value of ["world", 5, null, [], { name: "Ann" }, new Date(0)]) {
        expect(() => store[method]("hello", value)).toThrow(
          expect.objectContaining({
            code: "VC_INVALID_OPTION",
            hint: 'To store a value, use update("hello", value).',
          }),
        );
      }
      expect(() => store[method]("hello", "world", "EX", 60)).toThrow(/takes no value/);
    }
    const tags = store.set("tags");
    expect(await errorOf(tags.add("new", "sale"))).toMatchObject({ code: "VC_INVALID_OPTION" });
    for (const call of [
      tags.add({ text: "milk" }),
      store.map("tags").set({ text: "milk" }, 1),
      store.map("tags").get({ text: "milk" }),
    ]) {
      expect(await errorOf(call)).toMatchObject({ code: "VC_INVALID_KEY" });
    }
    expect(await listOf(tags)).toEqual([]);
  });

  it("do not stop programs that pass what was always ignored", async () => {
    const store = client as any;
    for (const options of [undefined, {}, { ttlMs: 5 }]) store.set("ignored", options);
    const [first] = ["ignored"].map(client.set, client);
    await (first as any).add(7);
    expect(await listOf(client.set("ignored"))).toEqual(["7"]);
  });
});
