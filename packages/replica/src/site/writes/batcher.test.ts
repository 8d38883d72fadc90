/** SPEC.md S-10: several requests in one entry. */
import { CausalContext, VersionVector } from "@vclock/clock";
import { encodeLogEntry } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { additionOf, groupOf, updateOf } from "../../../test/support/changes.js";
import { expectType } from "../../../test/support/cluster.js";
import { keyIn, Sites } from "../../../test/support/sites.js";
import type { TestDisk } from "../../../test/support/test-disk.js";
import { formatOf, inspectContainer } from "../../inspect.js";

/** The worker e1 has all parts, and has fenced them. */
function started(bytesMax = 1_000_000): Sites {
  const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] }, { e2: [1, 2] });
  sites.settle();
  sites.step("e1", { type: "batches", bytesMax });
  sites.requests("e1", 2, () => updateOf(keyIn(0, "first"), "x"));
  sites.settle();
  return sites;
}

const inFlight = (sites: Sites): number[] =>
  sites.worker("e1").published.map(({ entry }) => entry.changes.length);
const replyTo = (sites: Sites, client = 0) => expectType(sites.answer(client)!, "writeReply");

function formatOfDisk(disk: TestDisk): number {
  const pairs = [...disk.range({ from: Uint8Array.of(), to: Uint8Array.of(255) })];
  return Math.max(...pairs.map(([key, record]) => formatOf(key, record)));
}

describe("requests", () => {
  it("wait while more are in flight than queued", () => {
    const sites = started();
    for (let at = 0; at < 7; at++) sites.request("e1", updateOf(`k${at}`, "a"));
    expect(inFlight(sites)).toEqual([1, 1, 2]);
    sites.publish("e1");
    sites.deliver("e1", "eu");
    expect(inFlight(sites)).toEqual([1, 2, 3]);
  });

  it("do not wait long for entries that are lost", () => {
    const sites = started();
    for (let at = 0; at < 7; at++) sites.request("e1", updateOf(`k${at}`, "a"));
    sites.pass(50);
    expect(inFlight(sites)).toEqual([1, 1, 2, 3]);
  });

  it("are published alone again when batches are switched off", () => {
    const sites = started();
    sites.step("e1", { type: "batches", bytesMax: 0 });
    sites.requests("e1", 3, () => updateOf("k", "a"));
    expect(inFlight(sites)).toEqual([1, 1, 1]);
  });
});

describe("a batch", () => {
  it("has at most 1,000 changes, and never a part of a request", () => {
    const sites = started();
    const group = (at: number) => groupOf({ [`{${at}}a`]: "", [`{${at}}b`]: "", [`{${at}}c`]: "" });
    const clients = sites.requests("e1", 400, group);
    expect(inFlight(sites)).toEqual([999, 201]);
    sites.settle();
    const { dot, others } = replyTo(sites, clients[1]);
    const counters = [dot, ...(others ?? []).map((each) => each.dot)].map((each) => each?.counter);
    expect(counters).toEqual([7_003, 7_004, 7_005]);
  });

  it("is no larger than the log allows, and a larger request stays alone", () => {
    const sites = started(2_000);
    const { id } = sites.log("eu");
    const dots = Array.from({ length: 5 }, (_, at) => ({ node: id, counter: 1_001 + 2 * at }));
    const context = CausalContext.of(VersionVector.of([[id, 1]]), dots);
    sites.requests("e1", 40, (at) =>
      updateOf(`${"€".repeat(50)}${at}`, "x".repeat(at === 20 ? 3_000 : 100), { context }),
    );
    const entries = sites.worker("e1").published.map(({ entry }) => entry);
    const large = entries.filter((entry) => encodeLogEntry(entry).length > 2_000);
    expect(large.map(({ changes }) => changes.length)).toEqual([1]);
    expect(entries.length).toBeLessThan(25);
  });

  it("gives each request a context that does not cover the later ones", () => {
    const sites = started();
    const [first] = sites.requests("e1", 2, (at) => updateOf("k", ["a", "b"][at]!));
    sites.settle();
    expect(sites.values("e1", "k")).toEqual(["b"]);
    sites.ask("e1", updateOf("k", "c", { context: replyTo(sites, first).context }), "writeReply");
    expect(sites.values("e1", "k")).toEqual(["b", "c"]);
  });

  it("gives no request a context that covers an earlier one that it has not seen", () => {
    const sites = started();
    const context = CausalContext.of(sites.worker("e1").replica!.status(0).clock);
    const [, second] = sites.requests("e1", 2, (at) => updateOf("k", ["a", "b"][at]!, { context }));
    sites.settle();
    sites.ask("e1", updateOf("k", "c", { context: replyTo(sites, second).context }), "writeReply");
    expect(sites.values("e1", "k")).toEqual(["a", "c"]);
  });

  it("counts each increment once, and its counter is folded", () => {
    const sites = started();
    sites.requests("e1", 20, (at) => additionOf("n", 1, { id: `id ${at % 10}` }));
    sites.heal();
    expect(sites.numbers("u1", "n")).toEqual([10]);
    expect(inspectContainer(sites.worker("u1").disk, "n")).toHaveLength(1);
  });

  it("is repeated as long as one of its clients waits, and fails for all of them", () => {
    const sites = started();
    const clients = sites.requests("e1", 2, (at) => updateOf("k", "", { timeoutMs: 900 - at }));
    expect(sites.worker("e1").published).toMatchObject([{ untilMs: 900 }]);
    sites.reject("e1", "no");
    for (const client of clients) expect(sites.answer(client)).toMatchObject({ applied: "no" });
  });

  it("is applied again, and answered, after the disk has refused it", () => {
    const sites = started();
    const clients = sites.requests("e1", 2, (at) => updateOf(`k${at}`, "", { timeoutMs: 9_000 }));
    sites.publish("e1");
    sites.deliver("e1", "eu");
    sites.refuse("e1");
    sites.heal();
    expect(clients.map((client) => replyTo(sites, client).dot?.counter)).toEqual([7_000, 7_001]);
  });

  it("changes only the keys that a worker serves, and that its copies lack", async () => {
    const sites = started();
    const keys = [0, 1, 2, 3].map((part) => keyIn(part));
    const counts = (name: string) =>
      keys.map((key) => inspectContainer(sites.worker(name).disk, key).length);
    const before = sites.worker("e1").disk.clone();
    sites.requests("e1", 4, (at) => updateOf(keys[at]!, "a", { context: CausalContext.empty }));
    sites.settle();
    expect(counts("e2")).toEqual([0, 1, 1, 0]);
    await sites.refill("u1", [before, sites.worker("e2").disk]);
    sites.heal();
    expect(counts("u1")).toEqual([1, 1, 1, 1]);
    await sites.refill("e1", [before, sites.worker("e2").disk]);
    sites.heal();
    expect(counts("e1")).toEqual([1, 1, 1, 1]);
  });
});

describe("for workers that do not know batches", () => {
  it("each part has a fence before the first one, even if a fence fails", () => {
    const sites = new Sites({ eu: ["e1"] }, { e1: [1, 2] });
    sites.settle();
    sites.step("e1", { type: "batches", bytesMax: 1_000 });
    const burst = () => sites.requests("e1", 2, () => updateOf(keyIn(1), "a"));
    burst();
    sites.reject("e1", "unknown");
    for (let round = 0; round < 3; round++) {
      sites.settle();
      if (round < 2) burst();
    }
    const shown = sites.log("eu").entries.map(({ part, entry }) => {
      return entry.changes.length === 0 ? `fence ${part}` : (entry.type ?? "single");
    });
    expect(shown.join()).toBe("fence 2,single,single,fence 1,single,single,batch");
  });

  it("a store that has passed a fence has format 3, and so has one that is filled from it", async () => {
    const unfenced = new Sites({ eu: ["e1"] });
    unfenced.step("e1", { type: "batches", bytesMax: 1_000 });
    unfenced.ask("e1", updateOf("k", "a"), "writeReply");
    expect(formatOfDisk(unfenced.worker("e1").disk)).toBe(1);
    const sites = started();
    for (const name of ["e1", "e2", "u1"]) expect(formatOfDisk(sites.worker(name).disk)).toBe(3);
    await sites.refill("e2", [sites.worker("e1").disk]);
    expect(formatOfDisk(sites.worker("e2").disk)).toBe(3);
  });
});
