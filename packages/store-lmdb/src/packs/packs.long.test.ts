/** Format 7 in a store on disk: when it is used, and what copies and damage make of it. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { DamagedValueError, StoreReadError } from "@vclock/replica";
import { expect, it, onTestFinished } from "vitest";

import { usedBytes } from "../../test/support/data-file.js";
import { freshDirectory } from "../../test/support/directory.js";
import { bytes, pairsIn, pairsOf, text } from "../../test/support/model.js";
import {
  compact,
  fieldKey,
  packedRows,
  records,
  rowsOf,
  storeOfRecords,
} from "../../test/support/records.js";
import { loadCopy } from "../copy/load.js";
import { verifyStore } from "../copy/verify.js";
import { DirectoryDamagedError } from "../errors.js";
import { openLmdbStore } from "../open.js";

async function opened(directory: string) {
  const store = await openLmdbStore({ directory });
  onTestFinished(() => store.close());
  return store;
}

/** Replaces every occurrence of a string in the data file, including those in free pages. */
function damage(directory: string, from: string, to: string) {
  const path = join(directory, "data.mdb");
  const content = readFileSync(path, "latin1");
  expect(content).toContain(from);
  writeFileSync(path, content.replaceAll(from, to), "latin1");
}

it("moves to format 7 with the first record that a batch allows it for", async () => {
  const store = await opened(freshDirectory());
  await store.write(records(0, 1));
  await store.write({ ...records(1, 2), formatLimit: 6 });
  await store.write(compact({ puts: [[bytes("ccolor"), bytes("blue")]], deletes: [] }));
  expect(store.format).toBe(1);
  await store.write(compact(records(2, 3)));
  expect(store.format).toBe(7);
});

it("takes less than half of the room for records", async () => {
  const [plain, packed] = [freshDirectory(), freshDirectory()];
  await storeOfRecords(plain, 3_000, 6);
  await storeOfRecords(packed, 3_000, 7);
  expect(rowsOf(packed)).toBe(packedRows(3_000));
  expect(usedBytes(join(packed, "data.mdb"))).toBeLessThan(usedBytes(join(plain, "data.mdb")) / 2);
});

it.each([
  [6, { version: 1 }, 1],
  [7, { version: 6, compact: true }, 7],
])(
  "a copy at the limit %i has the header %j, and loads as format %i",
  async (limit, fields, format) => {
    const [directory, loaded] = [freshDirectory(), freshDirectory()];
    const model = await storeOfRecords(directory, 1_000, limit);
    const store = await opened(directory);
    const stream = store.copy();
    const { value: header } = await stream.next();
    await stream.return();
    expect(JSON.parse(text(header!))).toEqual({
      format: "vclock-copy",
      seed: expect.any(Number),
      ...fields,
    });
    await loadCopy(loaded, store.copy());
    expect(rowsOf(loaded)).toBeLessThanOrEqual(rowsOf(directory));
    const copy = await opened(loaded);
    expect(copy.format).toBe(format);
    expect(pairsIn(copy)).toEqual(pairsOf(model));
  },
);

it("reports a damaged value of a pack until it is replaced, and reads the others", async () => {
  const directory = freshDirectory();
  const model = await storeOfRecords(directory, 20, 7);
  const [key, other] = [fieldKey(13, "/due"), fieldKey(13, "/title")];
  const first = await opened(directory);
  await first.write({ puts: [[bytes(key), bytes("tomorrow")]], deletes: [] });
  await first.close();
  damage(directory, "tomorrow", "tomorrov");
  await expect(verifyStore(directory)).rejects.toThrow(DirectoryDamagedError);

  const second = await opened(directory);
  expect(text(second.get(bytes(other))!)).toBe(model.get(other));
  await second.write({ puts: [], deletes: [bytes(other)] });
  await second.close();
  model.delete(other);

  const third = await opened(directory);
  for (const read of [() => third.get(bytes(key)), () => pairsIn(third)])
    expect(read).toThrow(
      expect.objectContaining({ name: DamagedValueError.name, key: new Uint8Array(bytes(key)) }),
    );
  await third.write({ puts: [[bytes(key), bytes(model.get(key)!)]], deletes: [] });
  await third.close();
  await verifyStore(directory);
  expect(pairsIn(await opened(directory))).toEqual(pairsOf(model));
});

it("lists the other records if the key of a pack's row is damaged", async () => {
  const directory = freshDirectory();
  const model = await storeOfRecords(directory, 10, 7);
  const [head, wrong] = [fieldKey(3, ""), fieldKey(3, "").replace("{3}", "{4}")];
  damage(directory, `\x02${head}`, `\x02${wrong}`);
  const store = await opened(directory);
  const range = (from: string, to: string) => pairsIn(store, { from: bytes(from), to: bytes(to) });
  expect(() => range("c", "d")).toThrow(DamagedValueError);
  const later = pairsOf(model).filter(([key]) => key > `${wrong}0` && key < "d");
  expect(range(`${wrong}0`, "d")).toEqual(later);
});

it("never takes the keys of an unreadable pack for absent", async () => {
  const directory = freshDirectory();
  await storeOfRecords(directory, 1, 7);
  damage(directory, "}/updatedAt", "}/updatedAx");
  const store = await opened(directory);
  expect(() => store.get(bytes(fieldKey(0, "/title")))).toThrow(StoreReadError);
  expect(() => pairsIn(store)).toThrow(/the pack \w+ is damaged/);
});
