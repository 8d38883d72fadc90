/**
 * Clients that follow a prefix get all of its changes, in clusters and sites, and the
 * simulator finds replicas that skip some.
 */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply, ClientReply, ClientRequest } from "@vclock/protocol";
import type { Effects, Store } from "@vclock/replica";
import { describe, expect, it } from "vitest";
import { broken, showing } from "../test/support/canaries/broken.js";
import { brokenSite } from "../test/support/canaries/sites.js";
import { tableOf } from "../test/support/canaries/store-keys.js";
import { simulatePrefixes } from "../test/support/watched.js";
import type { SimulatedDisk } from "./cluster/disk.js";
import { SITE_REPLICA } from "./sites/system.js";
import { REPLICA, type System } from "./system.js";

const RUNS = process.env["FULL"] === undefined ? 3 : 40;
/** A canary must be found within so many seeds. */
const SEEDS_MAX = 100;
const MISSED = /has sent all changes up to/;

function seeing(change: (disk: SimulatedDisk) => Parameters<typeof showing>[1]): System {
  const shown = (disk: Store): Store =>
    showing(disk as SimulatedDisk, change(disk as SimulatedDisk));
  return {
    ...REPLICA,
    open: (config, store) => REPLICA.open(config, shown(store)),
    site: { ...SITE_REPLICA, open: (config, store) => SITE_REPLICA.open(config, shown(store)) },
  };
}

/** Only a build, or the listing of a small prefix, reads the containers of a prefix. */
const KEYS_MISSED = seeing((disk) => ({
  range: (range) =>
    range.to.length > 1 && tableOf(range.to) === "containers" ? [] : disk.range(range),
}));

function unread(table: ReturnType<typeof tableOf>): System {
  return seeing((disk) => ({
    range: (range) => (tableOf(range.from) === table ? [] : disk.range(range)),
  }));
}

/** Changes the effects of every step, in clusters and sites. */
function changing(effects: <E extends Effects>(all: E) => E): System {
  return { ...broken(() => ({ effects })), site: brokenSite({ effects }) };
}

function replying(change: Partial<ChangesReply>): System {
  return changing((all) => ({
    ...all,
    replies: all.replies.map(({ reply, ...rest }) => ({
      ...rest,
      reply: reply.type === "changesReply" ? { ...reply, ...change } : reply,
    })),
  }));
}

function unwritten(table: ReturnType<typeof tableOf>): System {
  return changing((all) => ({
    ...all,
    batch: all.batch && {
      ...all.batch,
      puts: all.batch.puts.filter(([key]) => tableOf(key) !== table),
    },
  }));
}

/** A request that has waited gets the new clock, but not the change that should have woken it. */
function neverWoken(): System {
  const waits = new Set<number>();
  const request = (asked: ClientRequest): ClientRequest => {
    if (asked.type === "changes" && asked.waitMs > 0) waits.add(asked.id);
    return asked;
  };
  const seen = new Set<number>();
  const reply = (given: ClientReply): ClientReply =>
    given.type === "changesReply" && seen.has(given.id) ? { ...given, changes: [] } : given;
  const effects = <E extends { replies: readonly { reply: ClientReply }[] }>(all: E): E => {
    const replies = all.replies.map((each) => ({ ...each, reply: reply(each.reply) }));
    for (const id of waits) seen.add(id);
    waits.clear();
    return { ...all, replies };
  };
  const site = brokenSite({
    input: (input) =>
      input.type === "request" ? { ...input, request: request(input.request) } : input,
    effects,
  });
  return { ...broken(() => ({ request, effects })), site };
}

it.each([710223n, 710469n])("a wait may time out at an earlier cut (seed %s)", (seed) => {
  expect(simulatePrefixes(seed, false).violation?.message).toBeUndefined();
});

it.each([78100339n, 78100612n])("a follower may still wait after healing (seed %s)", (seed) => {
  expect(simulatePrefixes(seed, false).violation?.message).toBeUndefined();
});

it("a follower that changes sites gets a delete that both sites have made", () => {
  expect(simulatePrefixes(78204300n, true).violation?.message).toBeUndefined();
});

describe.each([
  ["a cluster", false],
  ["sites", true],
])("in %s", (_, sites) => {
  it("a follower of a prefix gets all of its changes", { timeout: 300_000 }, () => {
    for (let seed = 1n; seed <= RUNS; seed++)
      expect(simulatePrefixes(seed, sites).violation?.message, `seed ${seed}`).toBeUndefined();
  });

  it.each<[what: string, system: () => System, fault: RegExp]>([
    ["build misses keys", () => KEYS_MISSED, /R-25|has sent all changes up to/],
    ["index does not store its versions", () => unwritten("prefixVersions"), /R-25/],
    ["index does not store its deletes", () => unwritten("prefixDeletes"), /R-25|has sent all/],
    ["replies miss the kept deletes", () => unread("prefixDeletes"), MISSED],
    ["digests are wrong", () => replying({ digest: 1 }), /has a wrong digest/],
    ["idle requests miss their change", neverWoken, MISSED],
  ])("the simulator finds a replica whose %s", { timeout: 300_000 }, (_what, system, fault) => {
    expect(search(system, sites, fault)).toMatch(fault);
  });
});

// Workers seldom forget a delete.
it.each([
  ["floor is too low", { floor: VersionVector.empty }],
  ["gaps name too few prefixes", { gaps: ["z"] }],
])("the simulator finds a server whose %s", { timeout: 300_000 }, (_what, change) => {
  expect(search(() => replying(change), false, MISSED)).toMatch(MISSED);
});

function search(system: () => System, sites: boolean, fault: RegExp): string {
  let message = "";
  for (let seed = 1n; seed <= SEEDS_MAX && !fault.test(message); seed++)
    message = simulatePrefixes(seed, sites, system()).violation?.message ?? "";
  return message;
}
