import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { nodeId, parseDot, VersionVector } from "@vclock/clock";
import { afterAll, beforeEach, expect, it } from "vitest";

import { MigrationRecord } from "./migration-record.js";

const SITE = nodeId("eu~aaaaaaaaaaaaaaaa");
const dir = mkdtempSync(join(tmpdir(), "vc-record-"));
const path = join(dir, "migration.jsonl");
beforeEach(() => rmSync(path, { force: true }));
afterAll(() => rmSync(dir, { recursive: true }));

const open = () => MigrationRecord.open(path, SITE);
const [first, second, third] = ["s1:1", "s1:2", "s1:7"].map(parseDot) as [any, any, any];
const written = parseDot(`${SITE}:5000`);

it("knows after a crash what was copied", async () => {
  const record = await open();
  expect(record).toMatchObject({ isNew: true, isInterrupted: true });
  await record.begin();
  record.close();
  // The site may have keys that were written before the first line.
  expect(await open()).toMatchObject({ isNew: false, isInterrupted: true });
  await record.begin();
  record.add([first], [written]);
  record.add([third], []);
  record.close();
  appendFileSync(path, '[["s1:2"],["eu~');

  const next = await open();
  expect(next).toMatchObject({ isNew: false, isInterrupted: true });
  expect([first, second, third].map((dot) => next.hasCopied(dot))).toEqual([true, false, true]);
  expect(next.hasWritten(written)).toBe(true);
  expect(next.hasWritten(parseDot(`${SITE}:6000`))).toBe(false);
  expect(next.since).toEqual(VersionVector.of({ s1: 1 }));
  expect(next.seen).toEqual(VersionVector.of({ s1: 7 }));
});

it("continues after the last complete copy, and remembers what was rejected", async () => {
  const record = await open();
  await record.begin();
  await record.reached(VersionVector.of({ s1: 7 }), [second]);
  expect(record.since).toEqual(VersionVector.of({ s1: 7 }));
  await record.finish();
  const next = await open();
  expect(next.isInterrupted).toBe(false);
  expect(next.since).toEqual(record.since);
  expect([first, second, third].map((dot) => next.hasCopied(dot))).toEqual([true, false, true]);
  await next.begin();
  await next.reached(VersionVector.of({ s1: 7 }), []);
  expect(next.hasCopied(second)).toBe(false);
  next.add([parseDot("s1:8")], []);
  expect(next.hasCopied(parseDot("s1:8"))).toBe(true);
  next.close();
});

it("remembers the counters that the first copy was told", async () => {
  const record = await open();
  await record.begin(["n/"]);
  await record.finish();
  const next = await open();
  await next.begin(["late/"]);
  await next.finish();
  expect((await open()).prefixes).toEqual(["n/"]);
});

it("is for one process and one site", async () => {
  const record = await open();
  await record.begin();
  record.close();
  const other = MigrationRecord.open(path, nodeId("us~aaaaaaaaaaaaaaaa"));
  await expect(other).rejects.toThrow("the record of another site: eu~aaaaaaaaaaaaaaaa");
  const text = readFileSync(path, "utf8");
  writeFileSync(path, text.replace(`"pid":${process.pid}`, `"pid":${process.ppid}`));
  await expect(open()).rejects.toThrow(`in use by process ${process.ppid}`);
});

it.each(["", "color,blue\n", '{"vclock":"export","version":1}\n'])(
  "is no other file: %j",
  async (text) => {
    writeFileSync(path, text);
    await expect(open()).rejects.toThrow("is not the record of a migration");
    expect(readFileSync(path, "utf8")).toBe(text);
  },
);
