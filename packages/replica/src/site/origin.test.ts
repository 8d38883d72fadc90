/** SPEC.md S-16: a site whose first snapshot is the store of a cluster. */
import { CausalContext } from "@vclock/clock";
import { isReceiptKey } from "@vclock/protocol/internal";
import { expect, it } from "vitest";
import { groupOf, updateOf, writerOf } from "../../test/support/changes.js";
import { Cluster, expectType } from "../../test/support/cluster.js";
import { keyIn, PART_COUNT, Sites } from "../../test/support/sites.js";
import { TestDisk } from "../../test/support/test-disk.js";
import { inspect } from "../inspect.js";
import { userOf } from "../values/stamp.js";
import { storeRecords } from "./fill.js";
import { allPartsRecord, inheritedRecord } from "./origin.js";

const DAY_MS = 86_400_000;
const [LEFT, RIGHT] = [keyIn(0), keyIn(3)];
const WORKERS = ["left", "right"];

/** Ann's device writes keys of two parts. */
const PUSH = {
  ...groupOf({ [LEFT]: "a", [RIGHT]: "b" }),
  writer: writerOf({ number: 7, handled: CausalContext.empty, isRepeat: true }),
};

async function moved() {
  const { world } = new Cluster(1);
  world.crash("s1");
  world.start("s1", world.names, { stamps: true });
  world.heal(3);
  const client = world.request("s1", PUSH, "ann");
  world.request("s1", updateOf("brief", "x", { ttlMs: 60_000 }));
  world.heal(3);
  const first = expectType(world.answer(client)!, "writeReply");
  const snapshot = new TestDisk();
  for (const record of storeRecords(world.disk("s1"))) snapshot.commit(inheritedRecord(record));
  snapshot.commit(allPartsRecord({ count: PART_COUNT }));
  const sites = new Sites({ eu: [...WORKERS, "all"] }, { left: [0, 1], right: [2, 3] });
  sites.nowMs = world.nowMs;
  for (const name of [...WORKERS, "all"]) await sites.refill(name, [snapshot]);
  sites.heal();
  return { sites, first, snapshot: world.disk("s1") };
}

function receiptsOn(disk: TestDisk) {
  const containers = [...(inspect(disk)?.containers ?? [])];
  return containers.flatMap(([key, versions]) => (isReceiptKey(key) ? versions : []));
}

it("answers the repeat of a push that the cluster has applied, whatever its parts", async () => {
  const { sites, first } = await moved();
  sites.ask("left", updateOf(LEFT, "later", { context: first.context }), "writeReply");
  expect(sites.ask("left", PUSH, "writeReply").receipt).toEqual(first.receipt);
  expect(sites.values("left", LEFT)).toEqual(["later"]);
  const older = { ...updateOf(RIGHT, "c"), writer: { ...PUSH.writer, number: 6 } };
  expect(sites.ask("right", older, "errorReply").detail).toBe("id-reused");
  sites.ask("right", { ...older, writer: { ...PUSH.writer, number: 8 } }, "writeReply");
});

it("keeps each receipt once at every worker, without its user", async () => {
  const { sites, snapshot } = await moved();
  const users = (disk: TestDisk) => receiptsOn(disk).map(({ value }) => userOf(value));
  expect(users(snapshot)).toEqual(["ann"]);
  const halves = WORKERS.map((name) => sites.worker(name).disk);
  await sites.refill("all", halves);
  for (const disk of [...halves, sites.worker("all").disk]) {
    expect(users(disk)).toEqual([undefined]);
    expect(inspect(disk)?.cut.receipts).toBe(1);
  }
});

it("deletes the cluster's values and receipts when they expire", async () => {
  const { sites } = await moved();
  const { entries } = sites.log("eu");
  const stored = (name: string) => inspect(sites.worker(name).disk);
  // A worker that has just started has not had the values for their whole TTL.
  const restartAfter = (ms: number): void => {
    for (const name of sites.workers.keys()) sites.crash(name);
    sites.pass(ms);
    sites.heal();
  };
  restartAfter(60_000);
  expect(stored("all")?.containers.has("brief")).toBe(false);
  const before = entries.length;
  restartAfter(90 * DAY_MS);
  for (const name of WORKERS)
    expect(stored(name)).toMatchObject({ expiries: [], cut: { keys: 1 } });
  expect(entries.length).toBe(before);
});
