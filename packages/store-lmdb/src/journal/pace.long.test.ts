/**
 * The size of segments, and how much of a checkpoint a batch waits for if LMDB gets on only while a
 * batch waits.
 */
import { mkdirSync } from "node:fs";
import { totalmem } from "node:os";
import { setImmediate } from "node:timers/promises";

import { expect, it, onTestFinished, vi } from "vitest";

import type { Tree } from "../tree.js";
import { freshDirectoryInMemory } from "../../test/support/directory.js";
import { bytes } from "../../test/support/model.js";
import { Journal } from "./journal.js";
import { grownBytes } from "./pace.js";
import { Segment } from "./segment.js";
import { NEW_JOURNAL } from "./state.js";

vi.mock("node:os", { spy: true });

const MIB = 1024 * 1024;
const SEGMENT_BYTES = MIB;
/** So many entries fill a hundredth of a segment. A checkpoint has 64 transactions. */
const ENTRIES_PER_PERCENT = 327;

const SMALL_STORE = SEGMENT_BYTES;
const LARGE_STORE = 100 * SEGMENT_BYTES;

/** What a batch has waited for, and how full its segment was before it. */
interface Wait {
  transactions: number;
  zeroings: number;
  fullness: number;
}

const isAmple = vi.fn((_bytes: number) => true);

/** Returns a function that writes a batch of new keys, of so many percent of a segment. */
async function slowJournal(bytesInUse: number): Promise<(percent: number) => Promise<Wait>> {
  let waiting: Wait | undefined;
  let isSlow = false;
  const isStuck = (): boolean => isSlow && waiting === undefined;
  const step = async (kind: "transactions" | "zeroings"): Promise<void> => {
    if (!isSlow) return;
    do await setImmediate();
    while (isStuck());
    if (waiting !== undefined) waiting[kind]++;
  };
  const { append, prepare } = Segment.prototype;
  vi.spyOn(Segment.prototype, "prepare").mockImplementation(async function (this: Segment) {
    await step("zeroings");
    await prepare.call(this);
  });
  vi.spyOn(Segment.prototype, "append").mockImplementation(function (this: Segment, ...all) {
    (waiting as Wait).fullness = this.fullness;
    waiting = undefined;
    return append.apply(this, all);
  });
  const tree = {
    directory: freshDirectoryInMemory(),
    room: { bytesInUse, isAmple, canSpare: () => Promise.resolve(false) },
    commit: () => step("transactions"),
  } as unknown as Tree;
  mkdirSync(tree.directory);
  const parts = { tree, storeId: "a store", segmentBytes: SEGMENT_BYTES };
  const journal = await Journal.open(parts, NEW_JOURNAL);
  onTestFinished(async () => {
    isSlow = false;
    await journal.close();
    vi.restoreAllMocks();
  });
  let keys = 0;
  const write = async (percent: number): Promise<Wait> => {
    const puts = Array.from(
      { length: percent * ENTRIES_PER_PERCENT },
      () => [bytes(String(keys++).padStart(8, "0")), new Uint8Array(18)] as const,
    );
    const wait = (waiting = { transactions: 0, zeroings: 0, fullness: 0 });
    await journal.write({ puts, deletes: [] });
    return wait;
  };
  await write(1);
  isSlow = true;
  return write;
}

async function waitsOf(bytesInUse: number, percents: readonly number[]): Promise<Wait[]> {
  const write = await slowJournal(bytesInUse);
  const waits: Wait[] = [];
  for (const percent of percents) waits.push(await write(percent));
  return waits;
}

function shortBatches(count: number): number[] {
  return Array.from({ length: count }, () => 1);
}

it("spreads the checkpoint of a large store evenly over the batches", async () => {
  const waits = await waitsOf(LARGE_STORE, shortBatches(210));
  expect(Math.max(...waits.map(({ transactions }) => transactions))).toBe(1);
  expect(waits.filter(({ transactions }) => transactions > 0)).toHaveLength(64);
});

it("lets no batch of a small store wait before its segment is three quarters full", async () => {
  const waits = await waitsOf(SMALL_STORE, shortBatches(210));
  const held = waits.find(({ transactions, fullness }) => transactions > 0 && fullness > 0);
  expect(held?.fullness).toBeCloseTo(0.75, 1);
  expect(Math.max(...waits.map(({ transactions }) => transactions))).toBeLessThan(6);
});

it("lets no batch wait for the zeros of a segment that it does not need", async () => {
  const waits = await waitsOf(LARGE_STORE, shortBatches(210));
  expect(waits.filter(({ zeroings }) => zeroings > 0)).toEqual([
    { transactions: 0, zeroings: 1, fullness: 0 },
  ]);
});

it("reserves room for all that waits, but not for what the checkpoint has written", async () => {
  isAmple.mockClear();
  const waits = await waitsOf(LARGE_STORE, shortBatches(210));
  const reserved = isAmple.mock.calls.flat().slice(-waits.length);
  // A pair takes about 1.3 times as many bytes in LMDB as in a segment.
  for (const [at, { fullness }] of waits.entries())
    expect(reserved[at]).toBeGreaterThan(fullness * SEGMENT_BYTES);
  expect(Math.max(...reserved)).toBeLessThan(1.75 * SEGMENT_BYTES);
});

it.each([30, 60, 90])(
  "lets a batch of %i percent of a segment, and the next one, wait for no more than their share",
  async (percent) => {
    const waits = await waitsOf(LARGE_STORE, [...shortBatches(150), percent, 1]);
    for (const { transactions } of waits.slice(-2))
      expect(transactions).toBeLessThanOrEqual(percent);
  },
);

it.each([
  { segment: 4, store: 1, memory: 8192, grown: 16 },
  { segment: 4, store: 9999, memory: 8192, grown: 16 },
  { segment: 16, store: 127, memory: 8192, grown: 16 },
  { segment: 16, store: 128, memory: 8192, grown: 32 },
  { segment: 16, store: 256, memory: 8192, grown: 64 },
  { segment: 64, store: 9999, memory: 8192, grown: 64 },
  { segment: 64, store: 1, memory: 8192, grown: 64 },
  { segment: 16, store: 9999, memory: 1024, grown: 32 },
  { segment: 4, store: 9999, memory: 256, grown: 16 },
])(
  "makes $segment MiB into $grown, in a store of $store with $memory of memory",
  ({ segment, store, memory, grown }) => {
    vi.mocked(totalmem).mockReturnValue(2 ** 40);
    const limit = vi.spyOn(process, "constrainedMemory").mockReturnValue(memory * MIB);
    onTestFinished(() => limit.mockRestore());
    expect(grownBytes(4 * MIB, segment * MIB, store * MIB) / MIB).toBe(grown);
  },
);
