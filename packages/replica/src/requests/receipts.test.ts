/** SPEC.md R-17: a write with a writer applies once. */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest, WriteReply, Writer } from "@vclock/protocol";
import { keepingTtl, receiptPrefix } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import { additionOf, groupOf, numbers, updateOf, writerOf } from "../../test/support/changes.js";
import { Cluster, expectType } from "../../test/support/cluster.js";
import { keyIn, Sites } from "../../test/support/sites.js";
import { valueOf } from "../../test/support/values.js";
import type { Tuning } from "../config.js";
import { fingerprintOf } from "./receipts.js";

type Update = ReturnType<typeof updateOf>;

const DAY_MS = 86_400_000;
const ID_REUSED = { code: "bad-request", detail: "id-reused", applied: "no" };

function once(request: Update, writer: Partial<Writer> = {}): Update {
  return { ...request, consistency: "quorum", writer: writerOf(writer) };
}

/** A device's request, sent for the first time. */
function push(value: string, number: number, handled = CausalContext.empty): Update {
  return once(updateOf("k", value), { number, handled, isRepeat: false });
}

interface Store {
  readonly ask: (server: 1 | 2, request: ClientRequest) => ClientReply;
  readonly values: (key: string) => string[];
  readonly numbers: (key: string) => unknown[];
  readonly pass: (ms: number) => void;
}

function answerOf(cluster: Cluster, server: string, request: ClientRequest): ClientReply {
  const { world } = cluster;
  const client = world.request(server, request);
  for (world.settle(); world.answer(client) === undefined; world.settle()) world.pass(25);
  return world.answer(client) as ClientReply;
}

function capable(tuning: Partial<Tuning> = {}): Cluster {
  const cluster = new Cluster(3, tuning);
  cluster.world.capabilities = ["details", "full", "receipts"];
  for (const name of cluster.world.names) cluster.isolate(name);
  cluster.world.heal(3);
  return cluster;
}

function inCluster(): Store {
  const cluster = capable();
  return {
    ask: (server, request) => answerOf(cluster, `s${server}`, request),
    values: (key) => cluster.values("s3", key),
    numbers: (key) => numbers(cluster, "s3", key),
    pass: (ms) => {
      cluster.world.pass(ms);
      cluster.world.heal(3);
    },
  };
}

function started(): Sites {
  const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] });
  sites.settle();
  return sites;
}

function inSite(): Store {
  const sites = started();
  return {
    ask: (server, request) => {
      const client = sites.request(`e${server}`, request);
      for (sites.settle(); sites.answer(client) === undefined; sites.settle()) sites.pass(25);
      return sites.answer(client) as ClientReply;
    },
    values: (key) => sites.values("u1", key),
    numbers: (key) => sites.numbers("u1", key),
    pass: (ms) => {
      // A log remembers ids for minutes only.
      sites.log("eu").dropsDuplicates = false;
      sites.pass(ms);
      sites.settle();
    },
  };
}

const written = (reply: ClientReply): WriteReply => expectType(reply, "writeReply");

describe.each([
  ["a cluster", inCluster],
  ["a site", inSite],
])("in %s", (_, start) => {
  it("a repeat gets the first receipt, and does not bring back a value that was replaced", () => {
    const { ask, values } = start();
    const request = once(updateOf("k", "first"));
    const { dot, receipt } = written(ask(1, request));
    expect(receipt).toMatchObject({ number: 1, print: fingerprintOf(request), dots: [dot] });
    ask(1, updateOf("k", "second"));
    const again = written(ask(2, request));
    expect(again).toMatchObject({ dot, receipt });
    ask(2, updateOf("k", "third", { context: again.context }));
    expect(values("k")).toEqual(["second", "third"]);
  });

  it("the receipt of a group has a dot for each change that did something, and comes last", () => {
    const { ask } = start();
    ask(1, updateOf("{t}old", "x"));
    const request = once(groupOf({ "{t}a": "1", "{t}absent": undefined, "{t}old": undefined }));
    const first = written(ask(1, request));
    const dots = [first.dot, undefined, first.others?.[1]?.dot];
    expect(first.receipt?.dots).toEqual(dots);
    expect(first.receipt?.dot.counter).toBe((dots[2]?.counter ?? 0) + 1);
    const again = written(ask(2, request));
    expect([again.dot, ...(again.others ?? []).map(({ dot }) => dot)]).toEqual(dots);
  });

  it("a repeated delete that found nothing leaves a later value alone", () => {
    const { ask, values } = start();
    const { value: _value, ...rest } = once(updateOf("k", ""));
    const request = { ...rest, type: "delete" } as const;
    expect(ask(1, request)).toMatchObject({ dot: undefined, receipt: { dots: [undefined] } });
    ask(1, updateOf("k", "later"));
    expect(ask(2, request)).toMatchObject({ type: "writeReply", dot: undefined });
    expect(values("k")).toEqual(["later"]);
  });

  it("an increment counts once, even if its counter has forgotten the id", () => {
    const store = start();
    const request = once(additionOf("n", 5));
    expect(store.ask(1, request)).toMatchObject({ receipt: { dots: [undefined] } });
    store.ask(1, updateOf("n", "", { value: { tag: 1, bytes: Uint8Array.of(100) } }));
    expect(written(store.ask(2, request)).dot).toBeDefined();
    expect(store.numbers("n")).toEqual([100]);
  });

  it("rejects another request with the same number, and an earlier number", () => {
    const { ask, values } = start();
    const { clock } = written(ask(1, push("a", 1)));
    expect(ask(2, push("other", 1))).toMatchObject(ID_REUSED);
    ask(1, push("b", 2, CausalContext.of(clock)));
    expect(ask(2, push("a", 1))).toMatchObject(ID_REUSED);
    expect(values("k")).toEqual(["b"]);
    written(ask(2, once(updateOf("k", "c"), { id: "another writer" })));
  });

  it("keeps the receipts that a device has not handled, up to a limit", () => {
    const { ask } = start();
    const first = written(ask(1, push("v", 1)));
    for (let number = 2; number <= 64; number++) written(ask(1, push("v", number)));
    expect(written(ask(2, push("v", 1))).receipt).toEqual(first.receipt);
    expect(ask(1, push("v", 65))).toMatchObject({ code: "too-many-siblings", applied: "no" });
    // It may cover dots that do not exist yet.
    const all = VersionVector.empty.with(first.receipt!.dot.node, 2 ** 40);
    written(ask(1, push("v", 65, CausalContext.of(all))));
    expect(ask(1, push("v", 64))).toMatchObject(ID_REUSED);
  });

  it.each([
    ["a single id", undefined, 1],
    ["a device", CausalContext.empty, 90],
  ])("forgets %s when it expires", (_name, handled, days) => {
    const { ask, pass } = start();
    written(ask(1, once(updateOf("k", "a"), { handled })));
    pass(days * DAY_MS - 60_000);
    expect(ask(1, once(updateOf("k", "b"), { handled }))).toMatchObject(ID_REUSED);
    pass(60_000);
    written(ask(1, once(updateOf("k", "b"), { handled })));
  });

  it("a rejected request leaves no receipt", () => {
    const { ask } = start();
    const group = (length: number) =>
      once(groupOf(Object.fromEntries(Array.from({ length }, (_key, at) => [`{t}${at}`, "v"]))));
    const rejected = [
      group(1_000),
      once(updateOf("{t}", "v"), { agesMs: [1, 2] }),
      once(updateOf("{t}", "v".repeat(2 ** 21))),
    ];
    expect(rejected.map((request) => ask(1, request))).toMatchObject([
      { code: "bad-request" },
      { code: "bad-request" },
      { code: "too-large" },
    ]);
    expect(written(ask(1, group(999))).receipt?.dots).toHaveLength(999);
  });
});

describe("a server of a cluster", () => {
  const request = once(updateOf("k", "v", { context: CausalContext.empty }));

  it("asks a quorum before it decides about a repeat", () => {
    const cluster = capable();
    const { world } = cluster;
    cluster.isolate("s3");
    const { receipt } = written(answerOf(cluster, "s1", request));
    world.crash("s1");
    world.connect("s2", "s3");
    expect(written(answerOf(cluster, "s3", request)).receipt).toEqual(receipt);
    expect(cluster.values("s3", "k")).toEqual(["v"]);
  });

  it("answers a repeat only when enough servers have its receipt on disk", () => {
    const cluster = capable();
    const { world } = cluster;
    const clients = [request, request].map((each) => world.request("s1", each));
    // Only the disk of s1 works.
    for (let step = 0; step < 50; step++) {
      for (const flight of world.flights.splice(0)) world.deliver(flight);
      if (world.hasBatch("s1")) world.commit("s1");
      world.pass(5);
    }
    expect(clients.map((client) => world.answer(client))).toEqual([undefined, undefined]);
    world.settle();
    const [first, second] = clients.map((client) => cluster.answered(client, "writeReply"));
    expect(second?.receipt).toEqual(first?.receipt);
    expect(cluster.values("s1", "k")).toEqual(["v"]);
  });

  it("does not answer a repeat from a receipt that the disk then refuses", () => {
    const cluster = capable();
    const { world } = cluster;
    const atOne = { ...request, consistency: "one" } as const;
    const clients = [atOne, atOne].map((each) => world.request("s1", each));
    expect(clients.map((client) => world.answer(client))).toEqual([undefined, undefined]);
    world.refuse("s1");
    for (const client of clients)
      expect(world.answer(client)).toMatchObject({ code: "store-full" });
  });

  it("sends a receipt in one message with its changes", () => {
    const { world } = capable({ operationsPerMessageMax: 1 });
    world.request("s1", push("v", 1));
    world.commit("s1");
    const sent = world.flights.flatMap(({ to, message }) =>
      to === "s2" && message.type === "operations" ? [message.operations.length] : [],
    );
    expect(sent).toEqual([2]);
  });

  it("rejects writers while a member, up or down, is known to lack receipts", () => {
    const cluster = new Cluster(3);
    cluster.world.capabilities = ["receipts"];
    cluster.isolate("s1");
    cluster.world.connect("s1", "s2");
    expect(answerOf(cluster, "s1", request)).toMatchObject({
      detail: "no-receipts",
      applied: "no",
      message: expect.stringContaining("s3"),
    });
    cluster.world.connect("s1", "s3");
    written(answerOf(cluster, "s1", request));
  });

  it.each([
    [["full", "receipts"], { server: "s1", receipt: { number: 1 } }],
    [["full"], { code: "catching-up", applied: "no" }],
  ])("that catches up forwards a writer only to a peer with receipts: %j", (listed, reply) => {
    const cluster = capable();
    const { world } = cluster;
    world.crash("s3");
    world.loseDisk("s2");
    world.start("s2");
    world.capabilities = listed;
    world.connect("s1", "s2");
    expect(answerOf(cluster, "s2", { ...request, consistency: "one" })).toMatchObject(reply);
  });

  it("ignores other values under the key of a receipt, which an older server may have taken", () => {
    const cluster = capable();
    cluster.update("s1", receiptPrefix("w"), "no receipt");
    written(answerOf(cluster, "s1", request));
  });
});

describe("the workers of a site", () => {
  const request = once(updateOf("k", "v", { context: CausalContext.empty }), { isRepeat: false });

  it("publish a request once, even if they get it at the same time", () => {
    const sites = started();
    const clients = ["e1", "e1", "e2"].map((name) => sites.request(name, request));
    sites.settle();
    const [first, ...others] = clients.map((client) => written(sites.answer(client)!).receipt);
    expect(others).toEqual([first, first]);
    expect(sites.values("e2", "k")).toEqual(["v"]);
  });

  it("reject the later of two different requests with one id", () => {
    const sites = started();
    sites.request("e1", request);
    const client = sites.request("e2", { ...request, value: valueOf("other") });
    sites.settle();
    expect(sites.answer(client)).toMatchObject(ID_REUSED);
    expect(sites.values("e2", "k")).toEqual(["v"]);
  });

  it("catch up with the log before they decide about a repeat", () => {
    const sites = started();
    sites.log("eu").dropsDuplicates = false;
    sites.request("e1", request);
    sites.publish("e1");
    sites.ask("e2", once(request), "writeReply");
    expect(sites.values("e2", "k")).toEqual(["v"]);
  });

  it("keep the receipt in the part of the keys", () => {
    const sites = new Sites({ eu: ["e1"] }, { e1: [2, 2] });
    sites.settle();
    const own = once(updateOf(keyIn(2), "v"));
    const { receipt } = sites.ask("e1", own, "writeReply");
    expect(sites.ask("e1", own, "writeReply").receipt).toEqual(receipt);
    expect(sites.ask("e1", once(updateOf(keyIn(1), "v")), "errorReply").code).toBe("bad-request");
  });
});

it("a fingerprint depends on keys, values and amounts alone, and never changes", () => {
  const plain = updateOf("k", "v");
  const same = {
    value: keepingTtl(plain.value),
    ttlMs: 5,
    context: CausalContext.empty,
    others: [],
  };
  expect(fingerprintOf({ ...plain, ...same })).toBe(fingerprintOf(plain));
  const all = [
    plain,
    updateOf("kv", ""),
    groupOf({ k: "v", l: undefined }),
    groupOf({ k: "v", l: "" }),
    additionOf("k", 1),
    additionOf("k", 2),
  ];
  expect(new Set(all.map(fingerprintOf)).size).toBe(all.length);
  expect(fingerprintOf(plain)).toMatchInlineSnapshot(`5646898150186014`);
});
