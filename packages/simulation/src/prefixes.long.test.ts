/**
 * Clients that follow a prefix get all of its changes, in clusters and sites, and the
 * simulator finds replicas that skip some.
 */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import type { Store } from "@vclock/replica";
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

function seeing(change: (disk: SimulatedDisk) => Parameters<typeof showing>[1]): System {
  const shown = (disk: Store): Store =>
    showing(disk as SimulatedDisk, change(disk as SimulatedDisk));
  return {
    ...REPLICA,
    open: (config, store) => REPLICA.open(config, shown(store)),
    site: { ...SITE_REPLICA, open: (config, store) => SITE_REPLICA.open(config, shown(store)) },
  };
}

/** Only a search reads the containers of a prefix, and single entries of the index. */
const KEYS_MISSED = seeing((disk) => ({
  range: (range) =>
    range.to.length > 1 && tableOf(range.to) === "containers" ? [] : disk.range(range),
}));
const DELETES_MISSED = seeing((disk) => ({
  get: (key) => (tableOf(key) === "deletes" ? undefined : disk.get(key)),
}));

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

describe.each([
  ["a cluster", false, 3n],
  ["sites", true, 2n],
])("in %s", (_, sites, knownSeed) => {
  it("a follower of a prefix gets all of its changes", { timeout: 300_000 }, () => {
    for (let seed = 1n; seed <= RUNS; seed++)
      expect(simulatePrefixes(seed, sites).violation?.message, `seed ${seed}`).toBeUndefined();
  });

  it.each<[what: string, system: () => System]>([
    ["search misses keys", () => KEYS_MISSED],
    ["search misses deletes", () => DELETES_MISSED],
    ["idle requests miss their change", neverWoken],
  ])("the simulator finds a replica whose %s", { timeout: 300_000 }, (_what, system) => {
    let message: string | undefined;
    for (let seed = knownSeed; message === undefined && seed <= SEEDS_MAX; seed++)
      message = simulatePrefixes(seed, sites, system()).violation?.message;
    expect(message).toContain("has sent all changes up to");
  });
});
