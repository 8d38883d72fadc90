/** Devices whose cluster moves into a site. `VC_MOVE_SEEDS=1000-1999` runs other seeds. */
import { isReceiptKey } from "@vclock/protocol/internal";
import type { Batch } from "@vclock/replica";
import { it } from "vitest";
import { Moving } from "./moving.js";
import { simulateDevices } from "./run.js";
import { expectCanary, testSeeds } from "./seeds.js";

const SEEDS = { variable: "VC_MOVE_SEEDS", long: "1-4", full: "1-200" };

function simulate(seed: number, inherit?: (record: Batch) => Batch) {
  return simulateDevices(seed, {
    servers: (random, faults) => new Moving(random, faults.has("disks"), inherit),
  });
}

testSeeds("devices keep their promises through a move", SEEDS, (seed) => simulate(seed));

/** Deletes the containers of receipts, and their entries in the indexes. */
function withoutReceipts({ puts }: Batch): Batch {
  const isReceipt = (bytes: Uint8Array): boolean => isReceiptKey(new TextDecoder().decode(bytes));
  const found = puts.filter(([key, value]) => isReceipt(key.subarray(1)) || isReceipt(value));
  return { puts: [], deletes: found.map(([key]) => key) };
}

it("finds the canary of S-16: the receipts stay behind", { timeout: 1_200_000 }, () =>
  expectCanary({
    first: 8,
    check: "reset|applied twice|returned|false conflict",
    withCanary: (seed) => simulate(seed, withoutReceipts),
    without: (seed) => simulate(seed),
  }),
);
