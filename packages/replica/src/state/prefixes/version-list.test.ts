import { nodeId } from "@vclock/clock";
import fc from "fast-check";
import { expect, it } from "vitest";
import { TestDisk } from "../../../test/support/test-disk.js";
import { StoreDamagedError } from "../../errors.js";
import { Table, tableRange } from "../layout/keyspace.js";
import { VersionList } from "./version-list.js";
import { decodeRow, encodeRow } from "./version-row.js";

const ROW_SIZE = 8;

it("has the versions of a plain map, in rows that are neither long nor short", () => {
  const counter = fc.oneof(
    { arbitrary: fc.integer({ min: 1, max: 120 }), weight: 20 },
    fc.integer({ min: 1, max: 2 ** 52 }),
  );
  const hash = fc.option(fc.integer({ min: 0, max: 2 ** 52 - 1 }), { nil: undefined, freq: 2 });
  const batches = fc.array(fc.array(fc.tuple(counter, hash), { size: "medium" }));
  fc.assert(
    fc.property(batches, fc.nat(120), (all, after) => {
      const disk = new TestDisk();
      const list = new VersionList(disk, 1, nodeId("s1~a"));
      const model = new Map<number, number | undefined>();
      let count = 0;
      for (const changes of all) {
        const batch = { puts: [] as [Uint8Array, Uint8Array][], deletes: [] as Uint8Array[] };
        count += list.change(new Map(changes), ROW_SIZE, (key, value) =>
          value ? batch.puts.push([key, value]) : batch.deletes.push(key),
        );
        disk.commit(batch);
        for (const change of changes) model.set(...change);
      }
      const live = [...model].filter((each) => each[1] !== undefined).sort((a, b) => a[0] - b[0]);
      const found = [...list.after(after)]
        .flatMap((row) => row.rest())
        .filter((each) => each.counter > after);
      expect(found.map(Object.values)).toEqual(live.filter((each) => each[0] > after));
      expect(count).toBe(live.length);
      const sizes = [...disk.range(tableRange(Table.prefixVersions))].map(
        ([, row]) => decodeRow(row).length,
      );
      expect(Math.max(...sizes)).toBeLessThanOrEqual(ROW_SIZE);
      expect(Math.min(...sizes.slice(0, -1))).toBeGreaterThanOrEqual(ROW_SIZE / 4);
    }),
  );
});

it("a row has these bytes, and is damaged without its last", () => {
  const row = encodeRow([
    { counter: 300, hash: 0xa_bcde_f012_3456 },
    { counter: 301, hash: 1 },
  ]);
  expect(Buffer.from(row).toString("hex")).toBe("0abcdef0123456ac0210000000000001");
  expect(() => decodeRow(row.subarray(0, -1))).toThrow(StoreDamagedError);
});
