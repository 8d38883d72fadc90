/**
 * SPEC.md S-4: when updates and deletes are answered, and what clients learn if they are not
 * carried out.
 */
import { CausalContext } from "@vclock/clock";
import type { ClientRequest } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { groupOf, updateOf } from "../../../test/support/changes.js";
import { keyIn, Sites } from "../../../test/support/sites.js";
import { TestDisk } from "../../../test/support/test-disk.js";
import { inspectContainer } from "../../inspect.js";

function started(): Sites {
  const sites = new Sites({ eu: ["e1", "e2"] }, { e2: [0, 1] });
  sites.settle();
  return sites;
}

function deleteOf(key: string, more: Partial<ClientRequest> = {}): ClientRequest {
  const { value: _, ...rest } = updateOf(key, "");
  return { ...rest, type: "delete", ...more } as ClientRequest;
}

describe("an update", () => {
  it("is answered when it came back from the log and is on disk", () => {
    const sites = started();
    const client = sites.request("e1", updateOf("k", "a"));
    sites.publish("e1");
    sites.deliver("e1", "eu");
    expect(sites.answer(client)).toBeUndefined();
    sites.commit("e1");
    expect(sites.answer(client)).toMatchObject({ type: "writeReply", siblings: 1 });
  });

  it.each([
    ["no", "no"],
    ["unknown", "unknown"],
  ] as const)("that the log refuses with %s fails with %s", (applied, told) => {
    const sites = started();
    const client = sites.request("e1", updateOf("k", "a"));
    sites.reject("e1", applied);
    expect(sites.answer(client)).toMatchObject({
      code: "unavailable",
      applied: told,
      message: "NATS is down",
    });
  });

  it("that does not come back in time may have been made", () => {
    const sites = started();
    const client = sites.request("e1", updateOf("k", "a", { timeoutMs: 100 }));
    sites.pass(100);
    expect(sites.answer(client)).toMatchObject({ code: "unavailable", applied: "unknown" });
    sites.settle();
    expect(sites.values("e1", "k")).toEqual(["a"]);
  });

  it("is published for as long as its client waits, but not for longer than the log knows its id", () => {
    const sites = started();
    sites.request("e1", updateOf("k", "a", { timeoutMs: 100 }));
    sites.request("e1", updateOf("k", "a", { timeoutMs: 1e9 }));
    expect(sites.worker("e1").published.map(({ untilMs }) => untilMs)).toEqual([100, 60_000]);
  });

  it("that leaves too much behind is not published", () => {
    const sites = new Sites({ eu: ["e1"] }, {}, { siblingsMax: 2 });
    const sibling = (): ClientRequest => updateOf("k", "x", { context: CausalContext.empty });
    for (let i = 0; i < 2; i++) sites.ask("e1", sibling(), "writeReply");
    const reply = sites.ask("e1", sibling(), "errorReply");
    expect(reply).toMatchObject({ code: "too-many-siblings", applied: "no" });
    expect(sites.log("eu").entries).toHaveLength(2);
  });

  it.each([
    ["siblings", 1, "too-many-siblings", 8],
    ["bytes", 1_000, "too-large", 5],
  ])("keeps the limit of %s among 1,000 concurrent ones", (_, bytes, code, accepted) => {
    const sites = new Sites({ eu: ["e1"] }, {}, { siblingsMax: 8, containerBytesMax: 5_000 });
    sites.settle();
    const value = { tag: 0, bytes: new Uint8Array(bytes) };
    const clients = sites.requests("e1", 1_000, () =>
      updateOf("k", "", { value, context: CausalContext.empty }),
    );
    sites.settle();
    expect(inspectContainer(sites.worker("e1").disk, "k")).toHaveLength(accepted);
    for (const client of clients.slice(accepted))
      expect(sites.answer(client)).toMatchObject({ code, applied: "no" });
  });

  it("is not rejected for updates in flight that replace each other, are merged, or fail", () => {
    const sites = new Sites({ eu: ["e1"] }, {}, { siblingsMax: 3 });
    sites.crash("e1");
    sites.start("e1", { mergeRules: { score: "largest" } });
    sites.settle();
    const context = CausalContext.empty;
    sites.requests("e1", 3, () => updateOf("failed", "x", { context }));
    const clients = [
      sites.request("e1", updateOf("failed", "y", { context })),
      ...sites.requests("e1", 20, () => updateOf("k", "x")),
      sites.request("e1", updateOf("k", "y", { context })),
      ...sites.requests("e1", 20, (at) =>
        updateOf("score", "", { value: { tag: 1, bytes: Uint8Array.of(at) }, context }),
      ),
    ];
    for (let i = 0; i < 3; i++) sites.reject("e1", "no");
    sites.settle();
    for (const client of clients) expect(sites.answer(client)?.type).toBe("writeReply");
    expect(sites.numbers("e1", "score")).toEqual([19]);
    expect(inspectContainer(sites.worker("e1").disk, "score").length).toBeLessThanOrEqual(3);
  });

  it.each([
    ["nothing", [9, 3]],
    ["all values", [3]],
    ["the highest value", [4, 3]],
  ])(
    "that leaves too much comes after a fold, which brings nothing back if %s was deleted",
    (what, left) => {
      const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] }, {}, { siblingsMax: 3 });
      for (const name of sites.workers.keys()) {
        sites.crash(name);
        sites.start(name, { mergeRules: { "": "largest" } });
      }
      sites.heal();
      const write = (score: number): ClientRequest => {
        const value = { tag: 1, bytes: Uint8Array.of(score) };
        return updateOf("k", "", { value, context: CausalContext.empty });
      };
      const [, highest] = [4, 9, 2].map((score) => sites.ask("e1", write(score), "writeReply"));
      sites.heal();
      sites.request("e1", write(3));
      const context = what === "all values" ? undefined : highest?.context;
      if (what !== "nothing") sites.request("e2", deleteOf("k", { context }));
      sites.publish("e2");
      sites.heal();
      for (const name of sites.workers.keys()) {
        const versions = inspectContainer(sites.worker(name).disk, "k");
        expect(new Set(versions.map(({ value }) => value.bytes[0])), name).toEqual(new Set(left));
        expect(sites.numbers(name, "k"), name).toEqual([Math.max(...left)]);
      }
    },
  );

  it("that a restarted worker finds in the log is its own no more", () => {
    const sites = started();
    sites.request("e1", updateOf("k", "a"));
    sites.restart("e1");
    sites.settle();
    expect(sites.values("e1", "k")).toEqual(["a"]);
  });
});

describe("several keys at once", () => {
  it("are one entry, so every reader sees all changes or none", () => {
    const sites = started();
    const { others } = sites.ask("e1", groupOf({ "{t}a": "1", "{t}b": "1" }), "writeReply");
    expect(others).toMatchObject([{ siblings: 1 }]);
    expect(sites.log("eu").entries).toHaveLength(1);
  });

  it.each([
    ["of different parts", { [keyIn(0)]: "1", [keyIn(1)]: "1" }, /different parts.*common tag/],
    ["twice", {}, /only once/],
    [
      "more than an entry can have",
      Object.fromEntries(Array.from({ length: 1_001 }, (_, i) => [`{t}${i}`, "1"])),
      /at most 1000 keys/,
    ],
  ])("%s are rejected", (what, changes, message) => {
    const sites = started();
    const twice = { ...updateOf("k", "1"), others: groupOf({ x: "1", k: "1" }).others };
    const request = what === "twice" ? twice : groupOf(changes);
    const reply = sites.ask("e1", request, "errorReply");
    expect(reply).toMatchObject({ code: "bad-request", applied: "no" });
    expect(reply.message).toMatch(message);
  });

  it("with a delete that finds nothing say so", () => {
    const sites = started();
    const { dot, others } = sites.ask(
      "e1",
      groupOf({ "{t}a": "1", "{t}b": undefined }),
      "writeReply",
    );
    expect(dot?.counter).toBe(1_000);
    expect(others).toMatchObject([{ dot: undefined, siblings: 0 }]);
  });
});

describe("a delete", () => {
  it("removes what its worker has, and followers are told", () => {
    const sites = started();
    sites.ask("e1", updateOf("k", "a"), "writeReply");
    expect(sites.ask("e1", deleteOf("k"), "writeReply")).toMatchObject({ siblings: 0 });
    expect(sites.worker("e1").replica?.status(0)).toMatchObject({ keys: 0, rememberedDeletes: 1 });
  });

  it("that finds nothing is not published", () => {
    const sites = started();
    const reply = sites.ask("e1", deleteOf("k"), "writeReply");
    expect(reply).toMatchObject({ dot: undefined, siblings: 0 });
    expect(sites.log("eu").entries).toHaveLength(0);
  });

  it("at quorum finds what the log has, though its worker has not", () => {
    const sites = started();
    const key = keyIn(0);
    sites.request("e2", updateOf(key, "a"));
    sites.publish("e2");
    const reply = sites.ask("e1", deleteOf(key, { consistency: "quorum" }), "writeReply");
    expect(reply.dot?.counter).toBe(2_000);
    expect(sites.values("e2", key)).toEqual([]);
  });
});

it("a key of another part is rejected", () => {
  const sites = started();
  const reply = sites.ask("e2", updateOf(keyIn(3), "a"), "errorReply");
  expect(reply.message).toBe(`${keyIn(3)} is in part 3, and e2 serves 0 to 1 of 4`);
});

it("a worker whose disk is full rejects updates, and applies what others write (R-12)", () => {
  const sites = started();
  const key = keyIn(0);
  sites.ask("e1", updateOf(key, "a"), "writeReply");
  sites.ask("e1", updateOf(key, "b"), "writeReply");
  sites.request("e1", updateOf(key, "c"));
  sites.publish("e1");
  sites.deliver("e1", "eu");
  sites.refuse("e1");
  const reply = sites.ask("e1", updateOf(key, "d"), "errorReply");
  expect(reply).toMatchObject({ code: "store-full", applied: "no" });
  expect(sites.worker("e1").replica?.status(sites.nowMs).storeFull).toBe(true);
  sites.ask("e2", updateOf(key, "e"), "writeReply");
  sites.pass(100);
  expect(sites.values("e1", key)).toEqual(["e"]);
  sites.pass(2_000);
  sites.ask("e1", updateOf(key, "f"), "writeReply");
});

it.each([
  [undefined, "too-many-siblings"],
  [["users/*/"], "unavailable"],
])("with the patterns %j, a push after 64 unhandled receipts fails as %s", (patterns, code) => {
  const sites = new Sites({ eu: ["e1"] });
  sites.crash("e1");
  sites.worker("e1").disk = new TestDisk();
  sites.start("e1", { parts: { ...sites.worker("e1").parts, patterns } });
  const pushOf = (number: number): ClientRequest => {
    const writer = { id: "bob", number, isRepeat: false, handled: CausalContext.empty };
    return { ...updateOf("users/bob/k", "v"), writer: { ...writer, agesMs: [0] } };
  };
  for (let number = 1; number <= 64; number++) sites.ask("e1", pushOf(number), "writeReply");
  expect(sites.ask("e1", pushOf(65), "errorReply")).toMatchObject({ code, applied: "no" });
});
