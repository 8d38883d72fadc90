/** SPEC.md R-22: under every fault, the sums on a disk are those of its versions. */
import { type Batch, Replica, type Store } from "@vclock/replica";
import { inspect } from "@vclock/replica/inspect";
import { SiteReplica } from "@vclock/replica/site";
import { expect, it } from "vitest";
import { simulate } from "./run.js";
import { SITE_REPLICA } from "./sites/system.js";
import type { System } from "./system.js";

interface Stepping<I, E> {
  step(nowMs: number, inputs: readonly I[]): E;
}

/**
 * Replicas whose requests come from three users. Every fourth process does not count, like an
 * earlier release.
 */
function withUsers(change: (batch: Batch) => Batch = (batch) => batch) {
  const stores = new Set<Store>();
  let starts = 0;
  const named = <I extends { type: string }, E extends { batch: Batch | undefined }>(
    replica: Stepping<I, E>,
    store: Store,
  ): void => {
    const step = replica.step.bind(replica);
    let requests = 0;
    stores.add(store);
    replica.step = (nowMs, inputs) => {
      const effects = step(
        nowMs,
        inputs.map((one) =>
          one.type === "request" ? { ...one, user: `u${++requests % 3}` } : one,
        ),
      );
      return { ...effects, batch: effects.batch && change(effects.batch) };
    };
  };
  const system: System = {
    dataTypes: true,
    open: (config, store) => {
      const replica = Replica.open({ ...config, countsUsage: ++starts % 4 > 0 }, store);
      named(replica, store);
      return replica;
    },
    site: {
      ...SITE_REPLICA,
      open: (config, store) => {
        const replica = SiteReplica.open({ ...config, countsUsage: ++starts % 4 > 0 }, store);
        named(replica, store);
        return replica;
      },
    },
  };
  return { system, hasSums: () => [...stores].some((store) => inspect(store)?.usage?.size) };
}

/** Keeps the record of a user whose last version is gone. */
function keepingEmptySums({ puts, deletes }: Batch): Batch {
  const isSum = (key: Uint8Array): boolean => String.fromCharCode(...key).startsWith("musage/");
  return { puts, deletes: deletes.filter((key) => !isSum(key)) };
}

const SEEDS = Array.from({ length: 8 }, (_, at) => BigInt(at));
const RUNS = process.env["FULL"] === undefined ? 3 : SEEDS.length;

it.each([
  ["clusters", {}],
  ["clusters with a small disk", { smallDisk: true }],
  ["sites", { sites: true }],
])("the sums are exact in %s", { timeout: 300_000 }, (_, options) => {
  const counted = SEEDS.slice(0, RUNS).filter((seed) => {
    const { system, hasSums } = withUsers();
    expect(simulate(seed, { ...options, system }).violation, `seed ${seed}`).toBeUndefined();
    return hasSums();
  });
  expect(counted.length).toBeGreaterThan(RUNS / 2);
});

it.each([false, true])("a canary keeps the sum of a user who has nothing; sites: %s", (sites) => {
  const isCaught = (seed: bigint): boolean =>
    simulate(seed, { sites, system: withUsers(keepingEmptySums).system }).violation?.rule ===
    "R-22";
  expect(SEEDS.some(isCaught)).toBe(true);
});
