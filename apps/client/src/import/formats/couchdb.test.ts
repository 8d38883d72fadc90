import { expect, it } from "vitest";

import { Notes } from "./notes.js";
import { readRecords } from "./read-records.js";

async function read(file: string): Promise<{ entries: unknown[]; notes: string }> {
  async function* chunks(): AsyncGenerator<Uint8Array, void> {
    yield Buffer.from(file);
  }
  const [entries, notes] = [[] as unknown[], new Notes()];
  for await (const { key, values } of readRecords(chunks(), notes)) entries.push([key, ...values]);
  return { entries, notes: notes.all.join("\n") };
}

const tides = { _id: "book:1", _rev: "1-aa", title: "Tides", key: "T", at: { $date: "spring" } };
const moss = { _id: "book:2", _rev: "3-bb", title: "Moss" };
const rowOf = (doc: { _id: string; _rev: string }) => ({
  id: doc._id,
  key: doc._id,
  value: { rev: doc._rev },
  doc,
});
const lines = (...all: object[]): string => all.map((each) => JSON.stringify(each)).join("\n");

it.each([
  ["_all_docs", lines({ total_rows: 2, offset: 0, rows: [rowOf(tides), rowOf(moss)] })],
  ["pages without a total", lines({ rows: [rowOf(tides)] }, { rows: [rowOf(moss)] })],
  ["an array of rows", lines([rowOf(tides), rowOf(moss)])],
  ["_find and _bulk_docs", lines({ docs: [tides, moss], bookmark: "g1" })],
  ["a document per line", lines(tides, moss)],
  ["an array per line", lines([tides], [moss])],
  [
    "_find up to its empty page",
    lines({ docs: [tides, moss], bookmark: "g1" }, { docs: [], bookmark: "g1" }),
  ],
  [
    "couchbackup, which was resumed",
    lines(
      { name: "@cloudant/couchbackup", version: "2.11.9", mode: "full" },
      [tides],
      { marker: "@cloudant/couchbackup:resume" },
      [moss],
    ),
  ],
])("reads the documents of %s", async (_, file) => {
  expect((await read(file)).entries).toEqual([
    ["book:1", tides],
    ["book:2", moss],
  ]);
});

it.each([
  [{ _rev: "10-aa" }, { _rev: "9-bb" }],
  [{ _rev: "2-bb" }, { _rev: "2-aa" }],
  [{ _rev: "2-aa" }, { _rev: "3-bb", _deleted: true }],
])("prefers the revision %j to %j", async (first, second) => {
  const [winner, loser] = [
    { _id: "a", ...first },
    { _id: "a", ...second },
  ];
  for (const leaves of [
    [winner, loser],
    [loser, winner],
  ]) {
    const { entries, notes } = await read(lines([...leaves, moss]));
    expect(entries).toEqual([
      ["a", winner],
      ["book:2", moss],
    ]);
    expect(notes).toMatch(/only the winning revision|Deleted/);
  }
});

it("says that a page of _find may not be the last", async () => {
  expect((await read(lines({ docs: [moss], bookmark: "g1" }))).notes).toContain("all pages");
  expect((await read(lines({ docs: [moss] }))).notes).not.toContain("all pages");
});

it("reads a document with the fields key and value as a document", async () => {
  const setting = { ...moss, key: "theme", value: "dark" };
  expect((await read(lines(setting))).entries).toEqual([["book:2", setting]]);
});

it("suggests an export that shows conflicts", async () => {
  await expect(read(lines({ results: [], last_seq: 1 }))).rejects.toMatchObject({
    hint: expect.stringMatching(/conflicts=true.*conflicts: true/) as unknown,
  });
});

it("says what it leaves out, and what the file lacks", async () => {
  const attached = { ...moss, _attachments: { "a.png": { stub: true } }, _conflicts: ["3-cc"] };
  const rows = [
    rowOf({ _id: "_design/books", _rev: "1-dd" }),
    { id: "gone", key: "gone", value: { rev: "2-ee", deleted: true }, doc: null },
    { key: "never", error: "not_found" },
    rowOf(attached),
  ];
  const { entries, notes } = await read(lines({ total_rows: 9, rows }));
  expect(entries).toEqual([["book:2", attached]]);
  for (const word of ["Design", "Deleted", "only some", "attachments", "conflicts"])
    expect(notes).toContain(word);
});

it.each([
  [{ total_rows: 1, rows: [{ ...rowOf(moss), doc: undefined }] }, /do not include their documents/],
  [{ results: [{ id: "book:2", doc: moss }], last_seq: 1 }, /log of changes/],
  [{ version: "1.2.6", db_type: "leveldb", db_info: {} }, /log of changes/],
  [{ formatName: "dexie", formatVersion: 1, data: { tables: [], data: [] } }, /export of Dexie/],
])("rejects %j", async (content, problem) => {
  await expect(read(lines(content))).rejects.toThrow(problem);
});

it("leaves keys with such names alone", async () => {
  const content = { rows: [{ id: "a", value: 1 }], docs: ["a"], results: 3, _id: "x" };
  expect((await read(lines(content))).entries).toEqual(Object.entries(content));
});
