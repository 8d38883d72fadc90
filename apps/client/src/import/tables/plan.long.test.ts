import type { Data } from "@vclock/sdk";
import fc from "fast-check";
import { describe, expect, it } from "vitest";

import { type Flags, plan, records, sample } from "../../../test/support/tables.js";
import { CsvTable, exactJson } from "../../export/csv-table.js";
import { RowReader } from "../formats/csv-rows.js";

describe("sample files", () => {
  it("an object of tables has a collection for each", async () => {
    const { collections } = await plan(sample("tables.json"));
    expect(collections.map(({ prefix }) => prefix)).toEqual(["t/plants/", "t/beds/"]);
    expect(await records(sample("tables.json"))).toEqual([
      { id: "1", name: "fern", height: 0.4 },
      { id: "2", name: "ivy", height: null },
      { id: "n", sunny: false },
    ]);
  });

  it("rows without ids get the same new ones in every release, in their order", async () => {
    expect(await records(sample("no-ids.json"))).toEqual([
      { id: "00rbqbtpfhgpih000000", Name: "fern", "Height (m)": 0.4, tags: ["shade"] },
      { id: "00rbqbtpfhgpih000001", Name: "ivy", "Height (m)": null, tags: [] },
    ]);
  });

  it("cells are strings, unless the user asks for a type", async () => {
    expect(await records(sample("towns.csv"), { id: "code", type: ["area:number"] })).toEqual([
      { id: "NA", town: "Altdorf", postcode: "01234", area: 1.5 },
      { id: "B/2", town: "Neu; West", area: 12 },
    ]);
    const { likelyTypes } = await plan(sample("towns.csv"), { id: "code" });
    expect([...likelyTypes]).toEqual([["area", "number"]]);
  });
});

it("new ids depend on the cells and on --copy, but not on types and line ends", async () => {
  const ids = async (file: string, flags?: Flags) =>
    (await records(file, flags)).map((r) => r["id"]);
  const first = await ids("n\n1\n1\n");
  expect(new Set(first).size).toBe(2);
  expect(await ids("n\r\n1\r\n1", { type: ["n:number"] })).toEqual(first);
  expect(await ids("n\n1\n2\n")).not.toContain(first[0]);
  expect(await ids("n\n1\n1\n", { copy: "2" })).not.toContain(first[0]);
});

it.each<[string, unknown[]]>([
  ['id,a\n1,\n2,""\n3, x ', [undefined, "", " x "]],
  ['ID, a\n1, "x, y"', ["x, y"]],
  ["sep=;\nid;a\n1;x,y", ["x,y"]],
  ["id\ta\t\n\n1\tx\t\nid\ta\t\n2\ty", ["x", "y"]],
  ["id,a:number\n1,1.234\n2,-2e3\n3,null\n4, ", [1.234, -2_000, null, undefined]],
  ["id;a:number\n1;1.234\n2;0,5\n3;1 000,25", [1_234, 0.5, 1_000.25]],
  ['id,a:number\n1,"1,234"\n2,"1,234.5"', [1_234, 1_234.5]],
  ["id;a:number-comma\n1;1,234", [1.234]],
  ["id,a:number\n1,6.02E+23\n2,1.5e+12", [6.02e23, 1.5e12]],
  ["id,a:number-point\n1,1.5E+12", [1.5e12]],
  ["id,a:boolean\n1,TRUE\n2,no\n3,1", [true, false, true]],
  ["id,a:date\n1,2031-01-31", [new Date("2031-01-31T00:00:00Z")]],
  ['id,a:list\n1,"bug, ui"\n2,\n3,"[""a,b""]"', [["bug", "ui"], [], ["a,b"]]],
  ['id,a:json\n1,"{""$binary"":""AQ==""}"', [Uint8Array.of(1)]],
  ['id,a:any\n1,ann\n2,null\n3,"""5"""', ["ann", null, "5"]],
  ['{"id":1,"a":{"$bigint":"9007199254740993"}}\n{"id":2}', [9_007_199_254_740_993n, undefined]],
  ["[]", []],
])("reads %j", async (file, values) => {
  expect((await records(file)).map((record) => record["a"])).toEqual(values);
});

it("--type converts the strings of JSON, too", async () => {
  const file = '[{"id":1,"due":"2031-01-31T12:00:00Z"},{"id":2,"due":null}]';
  expect(await records(file, { type: ["due:date"] })).toEqual([
    { id: "1", due: new Date("2031-01-31T12:00:00Z") },
    { id: "2", due: null },
  ]);
});

const large = "x".repeat(700_000);
const names = Array.from({ length: 999 }, (_, i) => `c${i}`).join();

it.each<[string, string, Flags?]>([
  ['line 4: line 2 has the id "1", too', 'id,a\n1,"x\ny"\n1,z'],
  ['line 2: the id "a}" contains "}"', "id\na}"],
  ['line 1: "$a" starts with "$"', "id,$a\n1,x"],
  ['line 1: two columns have the name "a"', "id,a,a\n1,x,y"],
  ["line 2: column 2 has no name in line 1", "id,,b\n1,x,y"],
  ["line 2: this row has 3 cells, but the header in line 1 has 2", "id,a\n1,x,y"],
  ["line 3: this row has 1 cell", "id,a\n1,x\n2"],
  ["2 rows cannot be imported:\n  line 2: this row has 2 cells", "name\nSmith, Ann\nDoe, Bob"],
  ['Each row could be split at "," or ";"', "a;b,c\n1;2,3"],
  ['line 2: column "a": "1.234" could be 1.234 or 1234', "id;a:number\n1;1.234"],
  ['line 3: column "a": "2.5" does not have', "id;a:number\n1;1,5\n2;2.5"],
  ['line 2: column "a": the number "9007199254740993" would', "id,a:number\n1,9007199254740993"],
  ['line 2: column "a": a spreadsheet seems to have rounded', "id,a:number\n1,1.76712E+12"],
  ['line 2: column "a": a spreadsheet seems to have rounded', "id;a:number\n1;1,76712E+12"],
  ['line 2: column "a": "01/02/2031" is not a date', "id,a:date\n1,01/02/2031"],
  ['line 2: column "a": "x" is not a boolean', "id,a:boolean\n1,x"],
  ['line 2: column "a": "[1," is not JSON', 'id,a:json\n1,"[1,"'],
  ['line 2: column "id": ', `id\n${"i".repeat(1_024)}`],
  ['line 2: column "a": Value too large', `id,a\n1,${large}${large}`],
  ["line 2: this row has 1.3 MiB", `id,a,b\n1,${large},${large}`],
  ["line 2: this row has 999 fields", `${names}\n${names.replaceAll("c", "v")}`],
  ["line 3: the number 9007199254740993 would", '[\n{"id":1},\n{"id":9007199254740993}]'],
  ['line 2: column "a": A string with half a surrogate', '{"id":1}\n{"id":2,"a":"\\ud800"}'],
  ["line 5: the id is neither", '{"2":[\n{"id":"]"}],\n"1":\n[{"id":1},\n{"id":[]}]}'],
  ["line 3: this is not JSON", '{"a":[\n{"id":1},\n{"id":2,}]}'],
  ['line 1: "data" is a table, but "total" is not', '{"data":[{"id":1}],"total":1}'],
  ["line 1: this object may be one record, or hold several", '{"a":{"n":1},"b":{"n":2}}'],
  ["line 1: this is an export of keys", '{"vclock":"export","version":1}'],
  ['line 1: with --id, a field cannot be named "id"', "id,a\n1,x", { id: "a" }],
  ['line 2: this row has no "a"', "a,b\n,x", { id: "a" }],
  ['--id: the file has no column "b"', "a\n1", { id: "b" }],
  ['--type: the file has no column "b"', "a\n1", { type: ["b:date"] }],
  ["--copy is for rows without ids", "id\n1", { copy: "2" }],
  ["--records is empty", "id\n1", { records: "" }],
  ["holds the members", '{"members":[{"id":1}]}', { records: "spaces/{app:ann/k3}/" }],
])("rejects a file with %j", async (message, file, flags) => {
  await expect(plan(file, flags)).rejects.toThrow(message);
});

describe("an export", () => {
  const characters = Array.from("=+-@＝'\";,\t\r\n \0\u001b\u00a0\uFEFFa5é");
  const pieces = [...characters, "null", "true", "[]", ":date"];
  const text = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 4 });
  const scalar = fc.oneof(
    text,
    fc.double(),
    fc.constantFrom(null, true, -5, 2 ** 60, 2n ** 60n, Uint8Array.of(0, 1), { $date: "x" }),
    fc.date({ noInvalidDate: true }),
  );
  const name = fc.constantFrom("a", "=b", " c", "d;-e", "f:number", "__proto__");
  const fields = fc.array(fc.tuple(name, fc.oneof(scalar, text, fc.array(scalar))), {
    maxLength: 4,
  });
  const id = text.filter((each) => each !== "");
  const tables = fc
    .uniqueArray(fc.tuple(id, fields), { selector: ([each]) => each, maxLength: 3 })
    .map((rows) => rows.map(([each, rest]) => new Map<string, Data>([["id", each], ...rest])));

  function csvOf(rows: readonly ReadonlyMap<string, Data>[]): string {
    const table = new CsvTable();
    for (const row of rows) table.learn(row);
    return table.header() + rows.map((row) => table.row(row)).join("");
  }

  it("is imported with the same values and types, from CSV and from JSON", async () => {
    const property = fc.asyncProperty(tables, async (rows) => {
      const wanted = rows.map((row) => Object.fromEntries(row));
      expect(await records(csvOf(rows))).toEqual(wanted);
      expect(await records(exactJson(wanted))).toEqual(wanted);
      expect((await plan(csvOf(rows))).likelyTypes.size).toBe(0);
    });
    await fc.assert(property, { numRuns: 300 });
  });

  it("has no formula, whichever separator a spreadsheet expects", () => {
    const isFormula = (cell: string): boolean => /^["\s]*[=+\-@＝]/.test(cell);
    const property = fc.property(tables, (rows) => {
      const csv = csvOf(rows);
      const cells = [...new RowReader(",").add(csv, true)].flatMap(({ content }) => content);
      expect(cells.filter((cell) => isFormula(cell) && Number.isNaN(Number(cell)))).toEqual([]);
      expect(csv.split(/[;\t\r\n]/).filter(isFormula)).toEqual([]);
    });
    fc.assert(property, { numRuns: 300 });
  });

  it("keeps negative numbers as numbers", () => {
    const row = new Map<string, Data>(Object.entries({ id: "-1", n: -5, s: "-5" }));
    expect(csvOf([row])).toBe("id,n:number,s:string\n'-1,-5,'-5\n");
  });
});
