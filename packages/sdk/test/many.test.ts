/**
 * `get`, `getMany`, `updateMany` and `entries`, against a real server and against ones that fail.
 */
import { inspect } from "node:util";
import { nodeId } from "@vclock/clock";
import type { ErrorCode, ReadReply } from "@vclock/protocol";
import { afterAll, describe, expect, it } from "vitest";
import { ConflictError, PartlyAppliedError, raw, union, type Client } from "../src/index.js";
import { encodeValue } from "../src/values/value-codec.js";
import { answer, answerTo, errorTo, type Behaviour } from "./support/fake-server.js";
import {
  errorOf,
  listOf,
  startClient,
  startCluster,
  startFake,
  startFakes,
} from "./support/setup.js";

const [, client] = await startCluster(1, afterAll);

async function conflict(key: string, ...values: readonly unknown[]): Promise<void> {
  for (const value of values) await client.update(key, value as object, { context: "none" });
}

describe("get", () => {
  it("returns the value, or undefined", async () => {
    await client.update("get/null", null);
    expect(await client.get("get/null")).toBeNull();
    expect(await client.get("get/none")).toBeUndefined();
  });

  it("returns what the resolver makes of a conflict, and writes nothing", async () => {
    await conflict("get/tags", ["a"], ["b"]);
    expect(await client.get<string[]>("get/tags", { resolver: union })).toEqual(["a", "b"]);
    expect((await client.read("get/tags")).type).toBe("conflict");
  });

  it("throws for a conflict, with the values only where a program asks for them", async () => {
    await conflict("get/secret", "hunter2", "swordfish");
    const error = await errorOf(client.get("get/secret"));
    if (!(error instanceof ConflictError)) throw error;
    expect(error.read.siblings.map(({ value }) => value)).toEqual(["hunter2", "swordfish"]);
    expect(inspect(error, { depth: 9 })).not.toMatch(/hunter2|swordfish/);
    await client.update("get/secret", "new", { context: error.read.context });
    expect(await client.get("get/secret")).toBe("new");
  });

  it("returns the value of equal siblings, and so do getMany and maps", async () => {
    const value = { at: new Date(1), tags: ["a"] };
    await conflict("get/equal/k", value, { tags: ["a"], at: new Date(1) });
    expect(await client.get("get/equal/k")).toEqual(value);
    expect(await client.getMany(["get/equal/k"], { resolver: false })).toEqual([value]);
    expect(await client.map("get/equal").get("k")).toEqual(value);
    expect(await listOf(client.map("get/equal"))).toEqual([["k", value]]);
    expect((await client.read("get/equal/k")).type).toBe("conflict");
    await conflict("get/equal/k", { ...value, tags: ["b"] });
    expect(await errorOf(client.get("get/equal/k"))).toBeInstanceOf(ConflictError);
  });

  it("gives equal siblings to a resolver, which may count them", async () => {
    await conflict("get/votes", 1, 1);
    expect(await client.get<number>("get/votes", { resolver: ({ length }) => length })).toBe(2);
  });

  it("throws for bytes that it cannot decode", async () => {
    await client.update("get/raw", raw(200, new Uint8Array([1])));
    expect(await errorOf(client.get("get/raw"))).toMatchObject({ code: "VC_UNRESOLVABLE" });
  });
});

describe("many keys", () => {
  const keys = Array.from({ length: 1000 }, (_, i) => `many/${String(i).padStart(3, "0")}`);

  it("are written and read in their order", async () => {
    const written = await client.updateMany(keys.map((key, index) => [key, index]));
    expect(written.map(({ key }) => key)).toEqual(keys);
    const values = await client.getMany<number>(["many/none", ...keys.slice(1)].toReversed());
    expect(values).toEqual([undefined, ...keys.map((_, index) => index).slice(1)].toReversed());
  });

  it("are listed with their values and conflicts", async () => {
    await client.delete("many/500");
    await conflict("many/501", "other");
    const entries = await listOf(client.entries("many/", { pageSize: 300 }));
    expect(entries.map(({ key }) => key)).toEqual(keys.filter((key) => key !== "many/500"));
    expect(entries[7]).toMatchObject({ type: "value", value: 7 });
    expect(entries[500]).toMatchObject({ type: "conflict", key: "many/501" });
  });

  it("throw for a conflict in one of them", async () => {
    await conflict("many/0", 1, 2);
    expect(await errorOf(client.getMany(["many/1", "many/0"]))).toBeInstanceOf(ConflictError);
  });

  it("are not written with a context, an id or a time in place of the options", async () => {
    const [fake] = await startFakes(undefined);
    const other = await startClient([fake!]);
    const { context } = await client.read("many/none");
    for (const wrong of [context, context.toToken(), 60_000] as never[]) {
      for (const call of [
        () => other.updateMany([["a", 1, wrong]]),
        () => other.counter("a").add(1, wrong),
      ])
        expect(await errorOf(call())).toMatchObject({ code: "VC_INVALID_OPTION" });
    }
    const missing = { context: null as never };
    expect(await errorOf(other.updateMany([["a", 1, missing]]))).toMatchObject({
      code: "VC_INVALID_CONTEXT",
    });
    expect(fake!.requests).toEqual([]);
  });

  it("are checked before anything is sent", async () => {
    const [fake] = await startFakes(undefined);
    const other = await startClient([fake!]);
    const big = new Uint8Array(1024 * 1024);
    const cases: [string, Promise<unknown>][] = [
      ["VC_INVALID_OPTION", other.getMany([...keys, "k"])],
      ["VC_INVALID_OPTION", other.updateMany([...keys, "k"].map((key) => [key, 1]))],
      ["VC_INVALID_KEY", other.getMany(["a", ""])],
      [
        "VC_INVALID_KEY",
        other.updateMany([
          ["a", 1],
          ["a", 2],
        ]),
      ],
      [
        "VC_INVALID_VALUE",
        other.updateMany([
          ["a", 1],
          ["b", () => {}],
        ]),
      ],
      ["VC_TOO_LARGE", other.updateMany(keys.slice(0, 17).map((key) => [key, big]))],
    ];
    for (const [code, call] of cases) expect(await errorOf(call)).toMatchObject({ code });
    expect(fake!.requests).toEqual([]);
  });
});

describe("reads of many keys", () => {
  const keys = Array.from({ length: 60 }, (_, i) => `k${i}`);

  /**
   * Has all keys, and answers reads of several ones only if `groups` says so. Fails for `k30`, if
   * told so.
   */
  const holds =
    (groups: "answers" | ErrorCode, bad?: ErrorCode): Behaviour =>
    ({ request, reply }) => {
      if (request.type === "keys")
        reply({ ...answerTo(request), keys: keys.map((key) => ({ key, siblings: 1 })) } as never);
      if (request.type !== "read") return;
      const { key, others = [] } = request;
      const isBad = bad !== undefined && [key, ...others].includes("k30");
      if (others.length > 0 && groups !== "answers") return reply(errorTo(request, groups));
      if (isBad) return reply(errorTo(request, bad));
      const dot = { node: nodeId("s1~x"), counter: 1 };
      const versionsOf = (value: string) => [{ dot, value: encodeValue(value, 100) }];
      reply({
        ...(answerTo(request) as ReadReply),
        versions: versionsOf(key),
        others: others.map((other) => ({ key: other, versions: versionsOf(other) })),
      });
    };
  const listed = async (from: Client, into: unknown[] = []): Promise<unknown[]> => {
    for await (const entry of from.entries()) into.push(entry.type === "value" && entry.value);
    return into;
  };

  it("need a request for each group", async () => {
    const fake = await startFake({ behaviour: holds("answers") });
    const other = await startClient([fake]);
    expect(await other.getMany(keys)).toEqual(keys);
    expect(fake.requests).toHaveLength(3);
    expect(await listed(other)).toEqual(keys);
    expect(fake.requests).toHaveLength(7);
  });

  it.each([
    ["of an earlier release", { credentials: 2, behaviour: holds("answers") }],
    ["that is catching up", { behaviour: holds("catching-up") }],
    ["whose replies are limited", { behaviour: holds("too-large") }],
  ] as const)("need one for each key at a server %s", async (_, options) => {
    const fake = await startFake(options);
    const other = await startClient([fake]);
    expect(await other.getMany(keys)).toEqual(keys);
    expect(await listed(other)).toEqual(keys);
    const alone = fake.requests.filter(
      (request) => request.type === "read" && !request.others?.[0],
    );
    expect(alone).toHaveLength(120);
  });

  it("return what comes before the key that cannot be read", async () => {
    const fake = await startFake({ behaviour: holds("answers", "store-failed") });
    const other = await startClient([fake]);
    const found: unknown[] = [];
    expect(await errorOf(listed(other, found))).toMatchObject({ code: "VC_STORE_FAILED" });
    expect(found).toEqual(keys.slice(0, 30));
    expect(await errorOf(other.getMany(keys))).toMatchObject({ code: "VC_STORE_FAILED" });
    expect(await other.getMany(["k1", "k1"])).toEqual(["k1", "k1"]);
  });

  it("fail in time if the server does not answer", async () => {
    const fake = await startFake({ behaviour: () => {} });
    const other = await startClient([fake], { timeoutMs: 50 });
    expect(await errorOf(other.getMany(keys))).toMatchObject({ code: "VC_TIMEOUT", server: "s1" });
    expect(fake.requests).toHaveLength(3);
  });
});

describe("updates of which some fail", () => {
  const updates = ["a", "b", "c"].map((key) => [key, 1] as const);

  it("are sent one by one if the server cannot apply them together, as a site with its parts", async () => {
    const fake = await startFake({
      behaviour: (exchange) => {
        const { request, reply } = exchange;
        const isGroup = request.type === "update" && request.others !== undefined;
        if (isGroup) reply(errorTo(request, "bad-request"));
        else answer(exchange);
      },
    });
    const other = await startClient([fake]);
    expect(await other.updateMany(updates)).toHaveLength(3);
    const error = await errorOf(other.updateMany(updates, { atomic: true }));
    expect(error).toMatchObject({ code: "VC_BAD_REQUEST", applied: "no" });
    expect(fake.requests).toHaveLength(5);
  });

  it("say which were not confirmed", async () => {
    const fake = await startFake({
      credentials: 2,
      behaviour: (exchange) => {
        const { request, reply } = exchange;
        if ("key" in request && request.key === "b") reply(errorTo(request, "too-many-siblings"));
        else answer(exchange);
      },
    });
    const error = await errorOf((await startClient([fake])).updateMany(updates));
    if (!(error instanceof PartlyAppliedError)) throw error;
    expect(error).toMatchObject({ applied: "unknown", failed: ["b"] });
    expect(error.cause).toMatchObject({ code: "VC_TOO_MANY_SIBLINGS" });
  });

  it("throw the error itself if certainly none was applied", async () => {
    const fake = await startFake({
      credentials: 2,
      behaviour: ({ request, reply }) => reply(errorTo(request, "too-large")),
    });
    const error = await errorOf((await startClient([fake])).updateMany(updates));
    expect(error).toMatchObject({ code: "VC_TOO_LARGE", applied: "no" });
  });
});

it("requests leave in the order of their calls", async () => {
  const [fake] = await startFakes(undefined);
  const other = await startClient([fake!]);
  await Promise.all([other.update("k", 1), other.delete("k"), other.read("k"), other.get("k")]);
  expect(fake!.requests.map(({ type }) => type)).toEqual(["update", "delete", "read", "read"]);
});
