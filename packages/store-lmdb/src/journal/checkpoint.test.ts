/**
 * Bringing a journal into LMDB, left at any moment, for want of room or by a crash, and done again.
 */
import { mkdirSync } from "node:fs";

import { StoreFullError, type Batch, type Range } from "@vclock/replica";
import { describe, expect, it, onTestFinished } from "vitest";

import type { Tree } from "../tree.js";
import { freshDirectoryInMemory } from "../../test/support/directory.js";
import { bytes, pairsOf, text, type Model } from "../../test/support/model.js";
import { Checkpoint } from "./checkpoint.js";
import { NODE_EXTRA_BYTES } from "./overlay.js";
import { Segment } from "./segment.js";
import { statePair } from "./state.js";

const STATE = { applied: 3, seed: 7 };
const [STATE_KEY, STATE_VALUE] = statePair(STATE);

/**
 * Stands for LMDB: takes so many batches, of at most so many entries, and then there is no room.
 */
class Pairs {
  readonly model: Model;
  readonly sizes: number[] = [];
  putBytes = 0;
  isDone = false;

  constructor(
    pairs: Model,
    private commits: number = Infinity,
    private readonly entriesMax: number = Infinity,
  ) {
    this.model = new Map(pairs);
  }

  has(key: Uint8Array): boolean {
    return this.model.has(text(key));
  }

  range({ from }: Range): [Uint8Array][] {
    const keys = [...this.model.keys()].filter((key) => key >= text(from));
    return keys.sort().map((key) => [bytes(key)]);
  }

  async commit({ puts, deletes }: Batch): Promise<void> {
    const entries = puts.length + deletes.length;
    if (this.commits-- <= 0 || entries > this.entriesMax) throw new StoreFullError("no room");
    this.sizes.push(entries);
    expect(this.isDone, "nothing comes after the record that says that all is there").toBe(false);
    for (const key of deletes) {
      expect(this.has(key), "only what is there is deleted").toBe(true);
      this.model.delete(text(key));
    }
    for (const [key, value] of puts) {
      if (key === STATE_KEY) expect(Buffer.from(value)).toEqual(STATE_VALUE);
      else this.putBytes += key.length + value.length + NODE_EXTRA_BYTES;
      if (key === STATE_KEY) this.isDone = true;
      else this.model.set(text(key), text(value));
    }
  }
}

async function bring(segment: Segment, pairs: Pairs, next?: Segment): Promise<void> {
  const checkpoint = new Checkpoint({
    tree: pairs as unknown as Tree,
    segment,
    next: next ?? (await emptySegment()),
    seed: STATE.seed,
  });
  const before = pairs.putBytes;
  for (let done = 0; !checkpoint.isDone; done = checkpoint.progress) {
    expect(checkpoint.progress).toBeGreaterThanOrEqual(done);
    await checkpoint.advance();
    expect(checkpoint.writtenBytes, "what needs no more room").toBe(pairs.putBytes - before);
  }
}

async function emptySegment(): Promise<Segment> {
  const directory = freshDirectoryInMemory();
  mkdirSync(directory);
  await Segment.make({ directory, storeId: "a store", seed: 1 }, 0, 256 * 1024);
  const segment = (await Segment.open({ directory, storeId: "a store", seed: 1 }, 0)) as Segment;
  onTestFinished(() => segment.close());
  return segment;
}

/**
 * Puts a thousand keys, changes a third of them, and deletes a quarter and as many that LMDB has.
 */
async function journalAndOutcome(): Promise<{ segment: Segment; before: Model; after: Model }> {
  const segment = await emptySegment();
  const name = (i: number): string => `key ${String(i).padStart(4, "0")}`;
  const numbers = Array.from({ length: 1000 }, (_, i) => i);
  const before: Model = new Map(numbers.map((i) => [`${name(i)} old`, "old"]));
  const after: Model = new Map(before);
  const batch = (puts: [string, string][], deletes: string[]): Batch => {
    for (const key of deletes) after.delete(key);
    for (const [key, value] of puts) after.set(key, value);
    return {
      puts: puts.map(([key, value]) => [bytes(key), bytes(value)]),
      deletes: deletes.map(bytes),
    };
  };
  const every = (n: number): number[] => numbers.filter((i) => i % n === 0);
  await segment.append(
    batch(
      numbers.map((i) => [name(i), "1"]),
      every(4).map((i) => `${name(i)} old`),
    ),
    1,
  );
  await segment.append(
    batch(
      every(3).map((i) => [name(i), "2"]),
      [],
    ),
    2,
  );
  await segment.append(batch([], every(4).map(name)), 3);
  return { segment, before, after };
}

describe("a checkpoint", { timeout: 60_000 }, () => {
  it("writes of each key only what is left, in transactions of bounded size", async () => {
    const { segment, before, after } = await journalAndOutcome();
    const pairs = new Pairs(before);
    await bring(segment, pairs);
    expect(pairsOf(pairs.model)).toEqual(pairsOf(after));
    expect(pairs.isDone).toBe(true);
    // 750 that stay and 250 deletes, of 1,250 keys; those that came and went are not written.
    expect(pairs.sizes.reduce((a, b) => a + b)).toBe(1000 + 1);
    expect(pairs.sizes.length).toBeGreaterThan(1);
    expect(Math.max(...pairs.sizes)).toBeLessThan(520);
  });

  it("leaves out what the next segment has, apart from its last batch", async () => {
    const put = (...keys: string[]): Batch => ({
      puts: keys.map((key) => [bytes(key), bytes("new")]),
      deletes: [],
    });
    const segment = await emptySegment();
    await segment.append(
      { puts: ["a", "b", "c", "d"].map((key) => [bytes(key), bytes("old")]), deletes: [] },
      3,
    );
    const next = await emptySegment();
    await next.append(put("a", "c"), 4);
    await next.append({ puts: [], deletes: [bytes("d")] }, 5);
    await next.append(put("b", "c"), 6);
    const pairs = new Pairs(new Map());
    await bring(segment, pairs, next);
    // Without batch 6, the journal would still have "a" and "d", but neither "b" nor the "c" of
    // batch 4.
    expect(pairsOf(pairs.model)).toEqual([
      ["b", "old"],
      ["c", "old"],
    ]);
    expect(pairs.isDone).toBe(true);
  });

  it("says that it is done in the last transaction only, and may be left after any", async () => {
    const { segment, before, after } = await journalAndOutcome();
    for (let commits = 0; ; commits++) {
      const pairs = new Pairs(before, commits);
      const isFull = await bring(segment, pairs).then(
        () => false,
        (error: unknown) => error instanceof StoreFullError,
      );
      expect(pairs.isDone).toBe(!isFull);
      if (!isFull) break;
      // What is read meanwhile is the journal first, and it is brought in again.
      const again = new Pairs(pairs.model);
      await bring(segment, again);
      expect(pairsOf(again.model)).toEqual(pairsOf(after));
    }
  });

  it("says that it is done if no key is left", async () => {
    const segment = await emptySegment();
    await segment.append({ puts: [[bytes("a"), bytes("1")]], deletes: [] }, 2);
    await segment.append({ puts: [], deletes: [bytes("a")] }, 3);
    const pairs = new Pairs(new Map());
    await bring(segment, pairs);
    expect(pairs.isDone).toBe(true);
    expect(pairs.sizes).toEqual([1]);
  });

  it("makes its transactions smaller where there is little room", async () => {
    const { segment, before, after } = await journalAndOutcome();
    const pairs = new Pairs(before, Infinity, 9);
    await bring(segment, pairs);
    expect(pairsOf(pairs.model)).toEqual(pairsOf(after));
    expect(Math.max(...pairs.sizes)).toBeLessThan(10);
  });
});
