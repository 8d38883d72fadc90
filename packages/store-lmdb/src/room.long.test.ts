import { statSync } from "node:fs";
import { join } from "node:path";

import { expect, it } from "vitest";

import { Environment } from "./environment.js";
import { DATA_FILE } from "./survey.js";
import { pagesNeeded, Room, type Claim } from "./room.js";
import { Sealer } from "./seal.js";
import { freshDirectoryInMemory } from "../test/support/directory.js";
import { generator } from "../test/support/random.js";

const ENTRIES = [1, 8, 128, 3_000];
const VALUE_BYTES = [0, 20, 300, 1_800, 9_000];

it.each(Array.from({ length: process.env["FULL"] === undefined ? 1 : 30 }, (_, seed) => seed))(
  "a batch takes no more pages than it has asked for: seed %i",
  async (seed) => {
    const next = generator(seed);
    const random = (below: number): number => Math.floor(next() * below);
    const pick = <T>(values: readonly T[]): T => values[random(values.length)] as T;
    const environment = new Environment(freshDirectoryInMemory(), 2 ** 30);
    const database = environment.database();
    const known: Buffer[] = [];
    for (let round = 0; round < 60; round++) {
      const isSequential = random(2) === 0;
      const keyBytes = pick([8, 30, 400]);
      const valueBytes = pick(VALUE_BYTES);
      const isMixed = random(3) === 0;
      const puts = Array.from({ length: pick(ENTRIES) }, (_, at) => {
        const number = isSequential ? round * 10_000 + at : random(2 ** 31);
        const key = Buffer.alloc(keyBytes);
        key.writeUInt32BE(number);
        known.push(key);
        return [key, Buffer.alloc(isMixed ? pick(VALUE_BYTES) : valueBytes)] as const;
      });
      const deletes = random(2) === 0 ? [] : known.splice(random(known.length), pick(ENTRIES));
      database.resetReadTxn();
      const before = database.getStats();
      const batch = { puts, deletes };
      const sealer = new Sealer(puts);
      await database.batch(() => {
        for (const key of deletes) database.remove(key);
        for (const [key, value] of puts) database.put(key, sealer.seal(key, value));
      });
      database.resetReadTxn();
      const taken = database.getStats().lastPageNumber - before.lastPageNumber;
      expect(taken).toBeLessThanOrEqual(pagesNeeded(batch, before));
    }
    await environment.close();
  },
);

it("is ample only where there is nothing to do", async () => {
  const directory = freshDirectoryInMemory();
  const environment = new Environment(directory, 2 ** 30);
  const database = environment.database();
  await database.batch(() => database.put(Buffer.from("key"), Buffer.from("value")));
  const path = join(directory, DATA_FILE);
  const room = await Room.of(path, 2 ** 22, database);
  const claims: readonly Claim[] = ["ordinary", "reserve", "freeing", "owed"];
  // The first makes the file longer, the second asks what file system it is on.
  for (let i = 0; i < 2; i++) await room.expect(0, "ordinary");
  const { size } = statSync(path);
  const isAmple = (bytes: number): boolean => room.isAmple(bytes);
  const ample = Array.from({ length: 64 }, (_, at) => at * 2 ** 14).filter(isAmple);
  expect(ample.length).toBeGreaterThan(0);
  expect(ample.length).toBeLessThan(64);
  for (const bytes of ample) {
    for (const claim of claims) await room.expect(bytes, claim);
    expect(statSync(path).size, `${bytes} bytes`).toBe(size);
  }
  room.refused();
  expect(isAmple(0), "after a refused batch, it has to be asked").toBe(false);
  await room.expect(0, "ordinary");
  expect(isAmple(0)).toBe(true);
  await room.close();
  await environment.close();
});
