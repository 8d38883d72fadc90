/** SPEC.md R-19: servers write only the formats that all of them accept. */
import type { ClientReply } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { additionOf, updateOf, writerOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { Sites } from "../../test/support/sites.js";
import type { TestDisk } from "../../test/support/test-disk.js";
import { formatCapability } from "../cluster/members/member-formats.js";
import { FORMAT_MAX, formatOf, FORMATS } from "./layout/format.js";
import { Table, textKey } from "./layout/keyspace.js";

/** A store in memory has no layout, so the tests of servers on disk cover that format. */
const PAIR_FORMATS = Object.values(FORMATS).filter((format) => format !== FORMATS.compact);

const withId = (id: string) => updateOf("k", "a", { writer: writerOf({ id }) });

/** Together, these create every kind of data. Add a request for each new kind. */
const REQUESTS = [
  updateOf("plain", "a"),
  updateOf("expiring", "a", { ttlMs: 3_600_000 }),
  additionOf("counter", 1),
  withId("w"),
  updateOf("spaces/{app:ann/a}/members/.deleted", "app:ann"),
];

function formatOfDisk(disk: TestDisk): number {
  const pairs = [...disk.range({ from: Uint8Array.of(), to: Uint8Array.of(255) })];
  return Math.max(...pairs.map(([key, record]) => formatOf(key, record)));
}

function restart({ world }: Cluster, name: string, holdFormat?: number): void {
  world.crash(name);
  world.capabilitiesOf.set(name, ["full", "stamps", formatCapability(holdFormat ?? FORMAT_MAX)]);
  world.start(name, world.names, { stamps: true, holdFormat });
}

/** Three upgraded servers, of which only s3 is held. */
function heldAt(holdFormat: number | undefined): Cluster {
  const cluster = new Cluster(3);
  for (const name of ["s1", "s2"]) restart(cluster, name);
  restart(cluster, "s3", holdFormat);
  cluster.world.heal();
  return cluster;
}

/** Restarts s1, and sends it a write with an id while the others are away. */
function answerAfterRestart(cluster: Cluster): ClientReply | undefined {
  const { world } = cluster;
  restart(cluster, "s1");
  world.pass(world.tuning.confirmMs);
  world.settle();
  // Alone, it has taken a new id.
  const freshNode = world.node("s1");
  world.crash("s1");
  world.start("s1", world.names, { stamps: true, freshNode });
  world.settle();
  const client = world.request("s1", withId("w"));
  world.settle();
  return world.answer(client);
}

describe("a cluster", () => {
  it.each([2, ...PAIR_FORMATS.filter((format) => format !== FORMATS.batches)])(
    "reaches format %i and no newer one, if one member is held there",
    (format) => {
      const { world } = heldAt(format);
      for (const name of world.names) for (const each of REQUESTS) world.request(name, each);
      world.heal();
      for (const name of world.names) expect(formatOfDisk(world.disk(name))).toBe(format);
    },
  );

  it.each([
    [4, { detail: "no-receipts", applied: "no" }],
    [undefined, { type: "writeReply" }],
  ])("remembers the hold %s of a member that is away", (holdFormat, reply) => {
    expect(answerAfterRestart(heldAt(holdFormat))).toMatchObject(reply);
  });

  it.each([
    ["727507a", [], { detail: "no-receipts" }],
    ["403efd15", [[textKey(Table.meta, "stamping"), Uint8Array.of(1)]], { type: "writeReply" }],
  ] as const)("assumes that absent members still run %s", (_, puts, reply) => {
    const cluster = heldAt(undefined);
    cluster.world.disk("s1").commit({ puts, deletes: [textKey(Table.meta, "format")] });
    expect(answerAfterRestart(cluster)).toMatchObject(reply);
  });
});

describe("a site", () => {
  it.each([2, ...PAIR_FORMATS])("reaches format %i and no newer one", (holdFormat) => {
    const sites = new Sites({ eu: ["e1"] });
    sites.settle();
    sites.crash("e1");
    sites.start("e1", { holdFormat });
    sites.step("e1", { type: "batches", bytesMax: 1_000_000 }, { type: "stamps", isOn: true });
    sites.settle();
    sites.requests("e1", 3, () => updateOf("batched", "a"));
    for (const request of REQUESTS) sites.request("e1", request);
    sites.settle();
    expect(formatOfDisk(sites.worker("e1").disk)).toBe(holdFormat);
  });
});
