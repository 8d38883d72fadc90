/** SPEC.md S-7: counters whose increments never wait for each other. */
import { CausalContext } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { additionOf, readOf, updateOf } from "../../../test/support/changes.js";
import { Sites } from "../../../test/support/sites.js";
import { inspectContainer } from "../../inspect.js";
import { interpret } from "../../values/stored-value.js";

function started(): Sites {
  const sites = new Sites({ eu: ["e1", "e2"], us: ["u1"] });
  sites.heal();
  return sites;
}

const versions = (sites: Sites, name = "e1"): number =>
  inspectContainer(sites.worker(name).disk, "n").length;
const folds = (sites: Sites): number =>
  sites.log("eu").entries.filter(({ id }) => id.startsWith("fold")).length;

describe("additions", () => {
  it("of all workers count at once, and are one value", () => {
    const sites = started();
    for (const name of ["e1", "e2", "u1"]) sites.request(name, additionOf("n", 2));
    sites.heal();
    for (const name of ["e1", "e2", "u1"]) expect(sites.numbers(name, "n")).toEqual([6]);
  });

  it("that arrive by the hundred all count, and the counter has few versions meanwhile", () => {
    const sites = new Sites({ eu: ["e1"] });
    sites.heal();
    const clients = sites.requests("e1", 200, (at) => additionOf("n", 1, { id: `number ${at}` }));
    sites.heal();
    // A reply's context names all versions that the counter had.
    const counts = clients.map((client) => {
      const reply = sites.answer(client);
      return reply?.type === "writeReply" ? reply.context.dots.length : Number.NaN;
    });
    expect(Math.max(...counts)).toBeLessThanOrEqual(64);
    expect(sites.numbers("e1", "n")).toEqual([200]);
  });

  it("that are sent again, to any worker, count once", () => {
    const sites = started();
    for (const name of ["e1", "e2", "u1"])
      sites.request(name, additionOf("n", 2, { id: "the same" }));
    sites.heal();
    sites.ask("e1", additionOf("n", 2, { id: "the same" }), "writeReply");
    expect(sites.numbers("e1", "n")).toEqual([2]);
  });

  it("that only an unreachable site had count once, however many follow before it is back", () => {
    const sites = new Sites({ eu: ["e1"], us: ["u1"] }, {}, { newAdditionsMax: 8 });
    sites.heal();
    const cuts = ["eu>us", "us>eu"];
    for (const cut of cuts) sites.cut.add(cut);
    for (const name of ["u1", "e1"])
      sites.ask(name, additionOf("n", 1, { id: "the same" }), "writeReply");
    for (let i = 0; i < 40; i++) sites.ask("e1", additionOf("n", 1), "writeReply");
    sites.cut.clear();
    sites.heal();
    expect(sites.numbers("e1", "n")).toEqual([41]);
    // Each site forgets the id again, and only one of them keeps the increment.
    for (let i = 0; i < 60; i++)
      sites.ask(i % 2 === 0 ? "e1" : "u1", additionOf("n", 1), "writeReply");
    sites.heal();
    for (const name of ["e1", "u1"]) expect(sites.numbers(name, "n"), name).toEqual([101]);
  });

  it("start with the number that the key has, once", () => {
    const sites = started();
    sites.ask(
      "e1",
      updateOf("n", "40", { value: { tag: 1, bytes: Uint8Array.of(40) } }),
      "writeReply",
    );
    sites.heal();
    for (const name of ["e1", "e2", "u1"]) sites.request(name, additionOf("n", 1));
    sites.heal();
    expect(sites.numbers("u1", "n")).toEqual([43]);
  });

  it("are rejected for a key with another value", () => {
    const sites = started();
    sites.ask("e1", updateOf("n", "text"), "writeReply");
    expect(sites.ask("e1", additionOf("n", 1), "errorReply").code).toBe("bad-request");
  });

  it("return a context that covers the whole counter", () => {
    const sites = started();
    for (let i = 0; i < 3; i++) sites.ask("e2", additionOf("n", 1), "writeReply");
    const { context } = sites.ask("e1", additionOf("n", 1), "writeReply");
    expect(sites.ask("e2", updateOf("n", "new", { context }), "writeReply").siblings).toBe(1);
  });

  it("survive a delete that has not seen them", () => {
    const sites = started();
    sites.ask("e1", additionOf("n", 5), "writeReply");
    sites.heal();
    sites.request("u1", { ...updateOf("n", ""), type: "delete" });
    sites.request("e1", additionOf("n", 1));
    sites.heal();
    for (const name of ["e1", "u1"]) expect(sites.numbers(name, "n")).toEqual([1]);
  });
});

describe("a fold", () => {
  it("keeps the number of versions small, and the sum", () => {
    const sites = started();
    for (let i = 0; i < 40; i++) {
      sites.ask(i % 2 === 0 ? "e1" : "e2", additionOf("n", 1), "writeReply");
      expect(versions(sites)).toBeLessThanOrEqual(9);
    }
    expect(folds(sites)).toBe(5);
    expect(sites.numbers("e1", "n")).toEqual([40]);
  });

  it("of two workers at the same time is in the log once", () => {
    const sites = started();
    for (let i = 0; i < 7; i++) sites.ask("e1", additionOf("n", 1), "writeReply");
    for (const name of ["e1", "e2"]) sites.request(name, additionOf("n", 1));
    sites.settle();
    expect(folds(sites)).toBe(1);
    expect(sites.numbers("u1", "n")).toEqual([9]);
  });

  it("counts once even if a log takes both", () => {
    const sites = started();
    sites.log("eu").dropsDuplicates = false;
    const add = { amount: 1, id: undefined, settled: undefined };
    for (let i = 0; i < 7; i++) sites.ask("e1", updateOf("n", "", { add }), "writeReply");
    for (const name of ["e1", "e2"]) sites.request(name, updateOf("n", "", { add }));
    sites.settle();
    expect(folds(sites)).toBeGreaterThan(1);
    for (let i = 0; i < 20; i++) sites.ask("e2", updateOf("n", "", { add }), "writeReply");
    sites.heal();
    for (const name of ["e1", "u1"]) expect(sites.numbers(name, "n")).toEqual([29]);
  });

  it.each([
    ["all additions", undefined, []],
    ["some additions", "what it had read", [1]],
  ])("brings nothing back if a delete of %s comes first", (_what, context, left) => {
    const sites = started();
    for (let i = 0; i < 7; i++) sites.ask("e1", additionOf("n", 1), "writeReply");
    const { clock } = sites.ask("e2", readOf(["n"]), "readReply");
    sites.request("e1", additionOf("n", 1));
    sites.publish("e1");
    sites.deliver("e1", "eu");
    expect(sites.worker("e1").published).toMatchObject([{ id: expect.stringMatching("^fold ") }]);
    const seen = context && CausalContext.of(clock);
    sites.request("e2", { ...updateOf("n", "", { context: seen || undefined }), type: "delete" });
    sites.publish("e2");
    sites.heal();
    for (const name of ["e1", "e2", "u1"]) expect(sites.numbers(name, "n")).toEqual(left);
  });

  it("forgets the ids that no client sends again", () => {
    const sites = started();
    let settled: string | undefined;
    for (let i = 0; i < 300; i++) {
      const id = `addition ${String(i).padStart(8, "0")}`;
      sites.ask("e1", additionOf("n", 1, { id, ...(settled && { settled }) }), "writeReply");
      settled = id;
    }
    const [largest] = inspectContainer(sites.worker("e1").disk, "n")
      .flatMap(({ value }) => interpret(value) ?? [])
      .flatMap((found) => (found.type === "part" ? [found.part] : []))
      .toSorted((a, b) => b.recent.size - a.recent.size);
    expect(largest?.recent.size).toBeLessThan(80);
    expect(sites.numbers("e1", "n")).toEqual([300]);
  });
});
