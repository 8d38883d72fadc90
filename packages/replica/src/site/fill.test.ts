/** SPEC.md S-9: new workers start with copies of others, of different clocks. */
import { CausalContext } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { additionOf, readOf, updateOf } from "../../test/support/changes.js";
import { keyIn, PART_COUNT, Sites } from "../../test/support/sites.js";
import { TestDisk } from "../../test/support/test-disk.js";
import { InvalidConfigError } from "../errors.js";
import { inspect } from "../inspect.js";
import type { Batch, Store } from "../store.js";
import { StoreFiller, fillStore, storedParts, storeRecords } from "./fill.js";

const [low, high] = [keyIn(0), keyIn(3)];
const all = { count: PART_COUNT, first: 0, last: PART_COUNT - 1 };

/** e1 and e2 have one half each. */
function started(): Sites {
  const sites = new Sites({ eu: ["e1", "e2", "new"], us: ["u1"] }, { e1: [0, 1], e2: [2, 3] });
  sites.heal();
  return sites;
}

describe("a new worker", () => {
  it("takes each part from the newest copy that has it, and the rest from the logs", async () => {
    const sites = started();
    sites.ask("e1", updateOf(low, "old"), "writeReply");
    const older = sites.worker("e1").disk.clone();
    sites.ask("e1", updateOf(low, "new", { ttlMs: 900_000 }), "writeReply");
    sites.ask("e1", updateOf(low, "sibling", { context: undefined }), "writeReply");
    const first = sites.worker("e1").disk.clone();
    sites.ask("e2", updateOf(high, "a"), "writeReply");
    sites.ask("e2", { ...updateOf(high, ""), type: "delete" }, "writeReply");
    sites.ask("u1", updateOf(high, "b"), "writeReply");
    sites.heal();
    const second = sites.worker("e2").disk.clone();
    sites.ask("e1", updateOf(low, "latest"), "writeReply");
    await sites.refill("new", [older, first, second]);
    expect(storedParts(sites.worker("new").disk)).toEqual(all);
    expect(inspect(sites.worker("new").disk)).toMatchObject({
      cut: { keys: 2, conflicts: 0, deletes: 1 },
      versions: [{ key: low }, { key: high }],
    });
    expect(sites.values("new", low)).toEqual(["latest"]);
    expect(sites.values("new", high)).toEqual(["b"]);
    expect(sites.ends).toEqual([]);
  });

  it("does not serve before all parts are at one clock, and applies no entry twice", async () => {
    const sites = started();
    const first = sites.worker("e1").disk.clone();
    for (let i = 0; i < 3; i++) sites.ask("e2", additionOf(high, 1), "writeReply");
    const second = sites.worker("e2").disk.clone();
    sites.ask("e1", updateOf(low, "a"), "writeReply");
    await sites.refill("new", [first, second]);
    // The same again after a crash.
    for (let i = 0; i < 3; i++) sites.turn("new");
    sites.restart("new");
    const client = sites.request("new", readOf([high, low]));
    expect(sites.worker("new").replica?.status(0).phase).toBe("catching-up");
    sites.settle();
    expect(sites.answer(client)).toMatchObject({ versions: [{}], others: [{ versions: [{}] }] });
    expect(sites.numbers("new", high)).toEqual([3]);
  });

  it("with a copy from another site waits for what that site had", async () => {
    const sites = started();
    sites.ask("e1", updateOf(low, "a"), "writeReply");
    sites.heal();
    sites.cut.add("us>eu");
    sites.ask("u1", updateOf(high, "b"), "writeReply");
    const copy = sites.worker("u1").disk.clone();
    sites.ask("e1", updateOf(low, "c"), "writeReply");
    await sites.refill("new", [copy, sites.worker("e1").disk.clone()]);
    const client = sites.request("new", readOf([high, low]));
    sites.settle();
    expect(sites.answer(client)).toBeUndefined();
    sites.cut.clear();
    sites.settle();
    expect(sites.answer(client)).toMatchObject({ versions: [{}], others: [{ versions: [{}] }] });
  });

  it("replaces one with a damaged value on its disk", async () => {
    const sites = started();
    sites.ask("e1", updateOf(low, "a"), "writeReply");
    sites.heal();
    sites.crash("e1");
    sites.worker("e1").disk.damage(low);
    sites.start("e1");
    sites.settle();
    expect(sites.ends).toEqual([]);
    sites.request("e1", readOf([low]));
    expect(sites.ends).toMatchObject([{ worker: "e1", end: { type: "new-life" } }]);
    await sites.refill("e1", [sites.worker("new").disk.clone()]);
    expect(sites.values("e1", low)).toEqual(["a"]);
  });

  it("reads a part that no copy has from the beginning of the logs", async () => {
    const sites = started();
    sites.ask("e1", updateOf(low, "a"), "writeReply");
    sites.ask("e2", updateOf(high, "b"), "writeReply");
    await sites.refill("new", [sites.worker("e1").disk.clone()]);
    expect([low, high].map((key) => sites.values("new", key))).toEqual([["a"], ["b"]]);
  });

  it("keeps what it has when its parts change", async () => {
    const sites = started();
    sites.ask("e1", updateOf(low, "a"), "writeReply");
    const worker = sites.worker("e1");
    const old = worker.disk;
    sites.crash("e1");
    expect(() => sites.start("e1", { parts: all })).toThrow("the store has the parts 0 to 1 of 4");
    expect(storedParts(old)).toEqual({ count: 4, first: 0, last: 1 });
    worker.disk = new TestDisk();
    worker.parts = all;
    await fillStore(worker.disk, [old, sites.worker("e2").disk.clone()], sites.config("e1"));
    sites.start("e1");
    expect(sites.values("e1", low)).toEqual(["a"]);
  });
});

describe("a copy of a store that changed while it was copied", () => {
  const pairsOf = (store: Store) => [...storeRecords(store)].flatMap(({ puts }) => puts);

  /** The records of a copy that began in one state and ended in the other. */
  function copyOf(first: Store, last: Store): Batch[] {
    const deletes = pairsOf(first).flatMap(([key]) => (last.get(key) ? [] : [key]));
    return [...storeRecords(first), { puts: pairsOf(last).toReversed(), deletes }];
  }

  it("gives the same store as a copy of its last state, and leaves the parts of others alone", async () => {
    const sites = started();
    const middle = keyIn(2);
    const change = (key: string) =>
      sites.ask("new", updateOf(key, "x", { ttlMs: 900_000 }), "writeReply");
    for (const key of [low, middle, high, keyIn(1)]) change(key);
    sites.ask("new", updateOf(middle, "sibling", { context: CausalContext.empty }), "writeReply");
    sites.heal();
    const first = sites.worker("new").disk.clone();
    for (const key of [low, middle]) change(key);
    sites.ask("new", { ...updateOf(high, ""), type: "delete" }, "writeReply");
    const last = sites.worker("new").disk.clone();
    const fill = async (records: Iterable<Batch>) => {
      const disk = new TestDisk();
      const filler = new StoreFiller(disk, sites.config("new"));
      const copies = [[[0, 1], storeRecords(first)] as const, [[2, 3], records] as const];
      for (const [parts, copy] of copies) {
        for (const batch of filler.begin(new Set(parts))) await disk.write(batch);
        for (const record of copy) for (const batch of filler.add(record)) await disk.write(batch);
      }
      for (const batch of filler.finish()) await disk.write(batch);
      return disk;
    };
    const changed = await fill(copyOf(first, last));
    expect(pairsOf(changed)).toEqual(pairsOf(await fill(storeRecords(last))));
    expect(inspect(changed)?.cut).toMatchObject({ keys: 3, conflicts: 0, deletes: 1 });
    expect(inspect(await fill(copyOf(last, first)))?.cut).toMatchObject({
      keys: 4,
      conflicts: 1,
      deletes: 0,
    });
  });
});

describe("a store", () => {
  it("that was not filled completely has no parts, and is rejected", async () => {
    const sites = started();
    sites.ask("e1", updateOf(low, "a"), "writeReply");
    const disk = new TestDisk();
    let batches = 0;
    disk.write = async (batch) => {
      if (++batches > 1) throw new Error("the process is gone");
      disk.commit(batch);
    };
    const copies = [sites.worker("e1").disk.clone()];
    await expect(fillStore(disk, copies, sites.config("new"))).rejects.toThrow("gone");
    expect(storedParts(disk)).toBeUndefined();
    sites.crash("new");
    sites.worker("new").disk = disk;
    expect(() => sites.start("new")).toThrow("not filled completely");
    await expect(fillStore(disk, copies, sites.config("new"))).rejects.toThrow(InvalidConfigError);
  });

  it("of another cluster, site or number of parts is rejected", async () => {
    const sites = started();
    const { disk } = sites.worker("e1");
    sites.crash("e1");
    expect(() => sites.start("e1", { cluster: "other" })).toThrow("belongs to cluster test");
    expect(() => sites.start("e1", { site: sites.log("us").id })).toThrow("belongs to site eu~");
    const config = sites.config("new", { parts: { count: 8, first: 0, last: 7 } });
    await expect(fillStore(new TestDisk(), [disk], config)).rejects.toThrow("4 parts, not 8");
    await expect(fillStore(new TestDisk(), [new TestDisk()], config)).rejects.toThrow("copies");
    const shop = sites.config("new", { cluster: "shop" });
    await expect(fillStore(new TestDisk(), [disk], shop)).rejects.toThrow(
      "the site belongs to the cluster test, not to shop",
    );
  });

  it("is neither opened nor copied under other patterns", async () => {
    const sites = started();
    const parts = { ...all, patterns: ["users/*/"] };
    const config = sites.config("new", { parts });
    const plain = sites.worker("new").disk;
    await expect(fillStore(new TestDisk(), [plain], config)).rejects.toThrow("other patterns");
    const disk = new TestDisk();
    await fillStore(disk, [], config);
    expect(storedParts(disk)).toEqual(parts);
    sites.crash("new");
    sites.worker("new").disk = disk;
    expect(() => sites.start("new")).toThrow("other patterns (users/*/) than this one (none)");
    expect(() => sites.start("new", { parts })).not.toThrow();
  });
});

it.each([
  [{ logs: [] }, "logs"],
  [{ run: "short" }, "run"],
  [{ parts: { count: 3, first: 0, last: 1 } }, "parts.count"],
  [{ parts: { count: 4, first: 2, last: 4 } }, "parts"],
])("the configuration %j is rejected", (more, field) => {
  const sites = started();
  sites.crash("e1");
  expect(() => sites.start("e1", more)).toThrow(field);
});
