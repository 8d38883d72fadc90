/**
 * Tables as their tools write them. PostgreSQL, SQLite, pandas and R have written the files in
 * `testdata/records/tools`.
 */
import { fuzz } from "@vclock/toolkit/fuzz";
import { describe, expect, it, onTestFinished, vi } from "vitest";

import { type Flags, plan, records, sample } from "../../../test/support/tables.js";
import { CliError } from "../../cli/errors.js";

const DUE = new Date("2031-12-31T00:00:00Z");
const ids = async (file: string | Buffer, flags?: Flags) =>
  (await records(file, flags)).map(({ id }) => id);
const notes = async (file: string | Buffer, flags?: Flags) =>
  (await plan(file, flags)).notes.join();

describe("PostgreSQL", () => {
  const type = "ok:boolean price:number m:number f:number tags:list nums:list at:date doc:json";

  it.each<[string, Flags]>([
    ["postgres.csv", {}],
    ["postgres.tsv", { backslashes: true }],
  ])("%s has its values", async (name, flags) => {
    const [full, empty] = await records(sample(`tools/${name}`), {
      type: type.split(" "),
      ...flags,
    });
    expect(full).toMatchObject({
      name: 'a "b",\tc\nd\\e',
      ok: true,
      price: 1.5,
      m: 1_234.5,
      f: Number.NaN,
      tags: ["red", "dark blue", 'a"b', null, "NULL"],
      nums: [
        ["1", "2"],
        ["3", "4"],
      ],
      at: new Date("2031-12-31T09:00:00.123Z"),
      doc: { a: 1 },
    });
    expect(empty).toEqual({
      id: "2",
      name: "",
      ok: false,
      m: -3,
      f: -Infinity,
      tags: [],
      nums: [],
    });
  });

  it("an array is a list, and that type is suggested", async () => {
    expect(await records(sample("database.csv"), { type: ["tags:list"] })).toEqual([
      { id: "1", tags: ["red", "dark blue"] },
      { id: "2", tags: [] },
    ]);
    expect([...(await plan(sample("database.csv"))).likelyTypes]).toEqual([["tags", "list"]]);
  });

  it.each(["psql-unaligned.txt", "sqlite.txt", "sqlite.csv"])("%s has two rows", async (name) => {
    expect(await records(sample(`tools/${name}`), { type: ["ok:boolean"] })).toMatchObject([
      { id: "1", ok: true },
      { id: "2", ok: false },
    ]);
  });
});

it("the escapes of MySQL are read in a file without a header", async () => {
  const flags = { backslashes: true, columns: "id,a" };
  const wanted = [{ id: "1", a: 'x\n"y",\t' }, { id: "2" }];
  expect(await records('1\tx\\\n"y",\\\t\n2\t\\N\n', flags)).toEqual(wanted);
  expect(await records('1,"x\\\n\\"y\\",\t"\n2,\\N\n', flags)).toEqual(wanted);
});

describe("mongoexport", () => {
  it("has ids, numbers and dates in Extended JSON", async () => {
    expect(await records(sample("documents.jsonl"))).toEqual([
      { id: "0123456789abcdef01234567", size: 7, at: DUE },
      { id: "x", size: 8, at: DUE },
    ]);
  });

  it.each<[unknown, unknown]>([
    [{ $numberLong: "9007199254740993" }, 9_007_199_254_740_993n],
    [
      [{ b: { $numberDouble: "1.5" } }, { $numberDouble: "-Infinity" }],
      [{ b: 1.5 }, -Infinity],
    ],
    [{ $numberDecimal: "0.10" }, "0.10"],
    [{ $date: { $numberLong: "-1" } }, new Date(-1)],
    [{ $binary: { base64: "AQ==", subType: "00" } }, Uint8Array.of(1)],
    [
      { $binary: { base64: "AAECAwQFBgcICQoLDA0ODw==", subType: "04" } },
      "00010203-0405-0607-0809-0a0b0c0d0e0f",
    ],
  ])("has %j", async (json, a) => {
    expect(await records(JSON.stringify({ _id: 1, a: json }))).toEqual([{ id: "1", a }]);
  });

  it("wraps the ids of CSV", async () => {
    expect(await ids(`_id,a\nObjectId(${"a".repeat(24)}),x`)).toEqual(["a".repeat(24)]);
  });

  it("is not seen in our own export of such data", async () => {
    const record = { id: "1", _id: { $oid: "a" } };
    expect(await records(JSON.stringify([record]))).toEqual([record]);
  });
});

describe("pandas and R", () => {
  it("a first column without a name has the ids, or is left out", async () => {
    expect(await records(sample("notebook.csv"))).toEqual([
      { id: "0", town: "Northby", area: "1.5" },
      { id: "1", town: "Southby", area: "12.0" },
    ]);
    expect(await records(",id,a\n0,x,y")).toEqual([{ id: "x", a: "y" }]);
    expect(await notes(",id,a\n0,x,y")).toContain("row numbers were not imported");
  });

  it("pandas writes the values of Python", async () => {
    const type = ["n:number", "ok:boolean", "tags:list", "f:number"];
    expect(await records(sample("tools/pandas.csv"), { type })).toMatchObject([
      { n: 1, ok: true, tags: ["a", "it's", 1, null, true], f: Infinity },
      { ok: false, tags: [], f: 1e-7 },
    ]);
  });

  it("--table takes one array of an object", async () => {
    const file = sample("tools/pandas-table.txt");
    expect(await ids(file, { table: "data", id: "town" })).toEqual(["N", "it's"]);
    expect(await notes(file, { table: "data" })).toContain('not imported: "schema"');
  });

  it.each<[string, Flags]>([
    ["r.csv", {}],
    ["r2.csv", {}],
    ["r.tsv", { backslashes: true }],
    ["r.txt", { backslashes: true, separator: " " }],
  ])("%s tells NA from the text NA", async (name, flags) => {
    const type = ["n:number", "ok:boolean", "due:date", "f:number"];
    const file = sample(`tools/${name}`);
    expect(await records(file, { ...flags, type, null: ["NA"] })).toEqual([
      { id: "1", town: "NA", n: 1.5, ok: true, due: DUE, f: Infinity },
      { id: "2" },
      { id: "3", town: 'a"b', n: 1e5, ok: false, f: 1e15 },
    ]);
    expect((await records(file, { ...flags, type }))[1]).toEqual({ id: "2", town: "NA" });
    const { likelyNulls, likelyTypes } = await plan(file, flags);
    expect([[...likelyNulls], likelyTypes.get("n")]).toEqual([["NA"], "number"]);
  });
});

it.each(["UTC", "Pacific/Kiritimati", "America/Los_Angeles"])(
  "a day is midnight UTC in the zone %s",
  async (zone) => {
    vi.stubEnv("TZ", zone);
    onTestFinished(() => void vi.unstubAllEnvs());
    const file = `${sample("dates.csv").toString()}4,31 Dec 2031\n5,01.02.2031\n`;
    const dates = (await records(file, { type: ["due:date"] })).map(({ due }) => due);
    expect(dates).toEqual([DUE, DUE, DUE, DUE, new Date("2031-02-01T00:00:00Z")]);
  },
);

it.each<[string, unknown[]]>([
  ["id,a:date\n1,1/2/2031\n2,12/31/2031", [new Date("2031-01-02"), DUE]],
  ["id,a:date-dmy\n1,1/2/2031 2:30 PM", [new Date(2031, 1, 1, 14, 30)]],
  ["id,a:date-mdy\n1,1/2/2031", [new Date("2031-01-02")]],
  ["id,a:date-seconds\n1,1956441600", [DUE]],
  ["id,a:date-ms\n1,1956441600000", [DUE]],
  ["id;a:number\n1;1.234,50 €\n2;(3,00 €)\n3;#N/A", [1_234.5, -3, undefined]],
  ["id;a:percent\n1;1,1 %", [0.011]],
  ["id;a:boolean\n1;WAHR\n2;N", [true, false]],
  ['id,a\n1,="01234"\n2,"=""007"""', ["01234", "007"]],
  ['id,a:list\n1,"{a}, {b}"\n2,NA\n3,[draft]', [["{a}", "{b}"], ["NA"], ["[draft]"]]],
  ["id,a:json\n1,\"{'k': [None, '\\xe9']}\"", [{ k: [null, "é"] }]],
  [",,\n,id,a\n,1,x", ["x"]],
  ["a\nx;y\n2", ["x;y", "2"]],
  ["a\nx\n\ny;z", ["x", "y;z"]],
  ["a\nx|y\n1|2", ["x|y", "1|2"]],
])("reads %j", async (file, values) => {
  expect((await records(file)).map((record) => record["a"])).toEqual(values);
});

describe("dates", () => {
  it("can have years of two digits, with a note", async () => {
    const file = `${sample("short-dates.csv").toString()}d,1-1-69\ne,31 Dec 68\n`;
    expect((await records(file)).map(({ due }) => due)).toEqual([
      new Date(2031, 3, 25, 15, 1),
      new Date(2024, 8, 15, 18, 42),
      new Date("2025-12-05"),
      new Date("1969-01-01"),
      new Date("2068-12-31"),
    ]);
    expect(await notes(file)).toBe("Years of two digits were read as 1969 to 2068.");
  });

  it.each([
    "2031-06-02 11:30 (UTC+05:30)",
    "2 Jun 2031 3:00am (-03)",
    "2031-06-02 06:00 (UTC)",
    "2031-06-02 08:00+02:00 (GMT+1)",
    "Mon Jun 02 2031 08:00:00 GMT+0200 (Central European Summer Time)",
  ])("have their zone: %s", async (cell) => {
    vi.stubEnv("TZ", "Asia/Tokyo");
    onTestFinished(() => void vi.unstubAllEnvs());
    const file = `${sample("zone.csv").toString()}b,${cell}`;
    const at = new Date("2031-06-02T06:00:00Z");
    expect(await records(file)).toMatchObject([{ at }, { at }]);
    expect(await notes(file)).toBe("");
  });

  it.each(["2031-06-02 08:00 CEST", "2031-06-02T08:00+02:00[Europe/Berlin]"])(
    "are refused with a hint about the zone: %s",
    async (cell) => {
      await expect(plan(`id,at:date\na,${cell}`)).rejects.toMatchObject({
        hint: expect.stringContaining("as an offset"),
      });
    },
  );

  it("get a note for a zone that has only a name", async () => {
    expect(await notes("id,at:date\na,2031-06-02 08:00 (CEST)")).toContain("times are local");
  });
});

it("a second table is named by its line", async () => {
  const file = sample("two-tables.csv");
  await expect(plan(file)).rejects.toThrow("line 6: a second table");
  await expect(plan("a,b\n1,2\n,\nTitle,\na,c\n3,4")).rejects.toThrow("line 5: a second table");
  expect(await ids(file, { footer: "3" })).toHaveLength(2);
  expect(await ids(file, { footer: "0" })).toHaveLength(5);
  expect(await notes("a,b\n1,2\n\nc,d\n3,4")).toContain("Line 4 may start a second table");
  expect(await notes("name,town\nAnn,Rome\n\nBob,town")).not.toContain("second table");
});

it("--table takes a table of phpMyAdmin, and a note says so", async () => {
  const file = sample("wrapped.json").toString();
  expect(await notes(file)).toMatch(/^Line 2 .* wrappers were imported .* --table "tools"$/);
  expect(await records(file, { table: "tools" })).toEqual([
    { id: "1", name: "saw" },
    { id: "2", name: "drill" },
  ]);
  await expect(plan(file.slice(0, -8), { table: "tools" })).rejects.toThrow("--table");
});

it("--null applies to cells in quotes, and must name the quotes of a string", async () => {
  const file = '"id","a","n:number"\n"1","-","-"';
  expect(await records(file, { null: ["-"] })).toEqual([{ id: "1", a: "-" }]);
  expect([...(await plan(file, { null: ["-"] })).likelyNulls]).toEqual(['"-"']);
  expect(await records(file, { null: ['"-"'] })).toEqual([{ id: "1" }]);
});

describe("a report", () => {
  const TABLE = "id,item,count\na,rope,3\nb,nails,200\n";

  it.each([
    sample("report.csv").toString(),
    `Stock\n${TABLE}`,
    `Stock,,\nMay,,\n,,\n${TABLE}`,
    `Stock, May\nCreated:,2031-05-31\n\n${TABLE}`,
    `Stock, May\n\n${TABLE.replaceAll(",", ";")}`,
  ])("loses its title, with a note: %j", async (file) => {
    expect(await ids(file)).toEqual(["a", "b"]);
    expect(await notes(file)).toMatch(/^The title above the header in line \d was skipped\.$/);
  });

  it.each([
    "Total,,203",
    ",Sum:,203.00",
    ",,\nGrand Total,,203\n\nPrinted on 31 May,,",
    "Total,203",
    "Total: 2 items",
    "(2 rows)",
    "\nSource: our shop",
  ])("loses %j, with a note", async (footer) => {
    expect(await ids(TABLE + footer)).toEqual(["a", "b"]);
    expect(await notes(TABLE + footer)).toMatch(
      / below the table, .* in line \d, \w+ not imported/,
    );
  });

  it.each([
    "Total,,999",
    ",,203",
    "Yhteensä,,203",
    "Total for May,,203",
    "Total,EUR,203",
    "Total,2 items,203",
    "EUR,Total,203",
    "\nSource: our shop,,",
    "Total,,203\nAverage,,101.5",
  ])("needs --footer for %j", async (footer) => {
    await expect(plan(TABLE + footer)).rejects.toThrow("may start a record, or a total");
    const rows = footer.trim().split("\n").length;
    expect(await ids(TABLE + footer, { footer: String(rows) })).toEqual(["a", "b"]);
    expect(await ids(TABLE + footer, { footer: "0" })).toHaveLength(2 + rows);
  });

  it.each([
    `${TABLE}Total,petrol,204`,
    `${TABLE}Total,petrol,`,
    `${TABLE}c,,7`,
    `${TABLE}c,,`,
    "id,count\na,3\nb,4\nc,7",
    "id,count\na,3\nb,4\nTotal,8",
    "id,count:number\na,3\nb,4\ntotal,7",
    "id\na\nb\nTotal",
  ])("keeps the last record of %j", async (file) => {
    expect(await ids(file)).toHaveLength(3);
  });

  it("names a subtotal that became a record", async () => {
    expect(await notes(`${TABLE}Subtotal,,203\nc,glue,1`)).toContain("Line 4 looks like a total");
  });

  it.each(["Total,EUR,203\nc,glue,1", "Total,EUR,999"])("names the record %j", async (rows) => {
    expect(await notes(TABLE + rows)).toContain("Line 4 looks like a total");
  });

  it("takes its header from flags", async () => {
    const flags = { header: "2", columns: "id,n" };
    expect(await records("Stock,May\n,\u00a0x\na,3", flags)).toEqual([{ id: "a", n: "3" }]);
  });

  it("has the same new ids with --footer and --null, so that a second import repairs it", async () => {
    const file = "item,count\nNA,3\nnails,200\nTotal,203";
    const [first, second] = await ids(file, { footer: "0" });
    expect(await ids(file, { null: ["NA"] })).toEqual([first, second]);
  });
});

describe("a first row that may not be the header", () => {
  it.each([
    ["--columns", "10115,Berlin\n01234,Altdorf"],
    ["--columns", "1|Ann"],
    ["--columns", "2000,Sydney\n3000,Melbourne"],
    ["--columns", "ann@example.com,Ann\nbob@example.com,Bob"],
    ["--header 2", "Kundenliste;Stand;31.12.2030\nid;name;plz\n1;A;01234"],
    ["--header 3", "Kunden;Stand;31.12.2030\nFiliale;Nord;Seite 1\nid;name;plz\n1;A;01234"],
  ])("stops the import, which names %s: %j", async (flag, file) => {
    const hint = expect.arrayContaining([expect.stringContaining(flag)]);
    await expect(plan(file)).rejects.toMatchObject({ hint });
    expect(await notes(file, { header: "1" })).toBe("");
  });

  it.each([
    ["--columns", "Ann,30\nBob,25"],
    ["--columns", "Ann,1985\nBob,1990"],
    ["--columns", "Ann,2031-01-31\nBob,2031-02-01"],
    ["--columns", "Ann,Berlin\nBob,Berlin"],
    ["--columns", "0,1,label\n5,6,x"],
    ["--header 2", "Customers,North,Draft\nname,town,zip\nA,B,01234"],
    ["--header 2", "Customers,Draft\nid,name\na,Ann"],
  ])("gets a note that names %s: %j", async (flag, file) => {
    expect(await notes(file)).toContain(flag);
  });

  it.each([
    "id,2030,2031\na,1200,1300",
    "town,2030,2031\nA,1,2",
    "name,age\nAnn,NA\nBob,3",
    "name,town\nAnn,Berlin\nBob,Rome",
    "code,name\nde,German\nid,Indonesian",
  ])("is not seen in %j", async (file) => {
    expect(await notes(file)).toBe("");
  });
});

it.each([
  ["Rows without values, such as line 3,", "a,b\n1,x\n,\n2,y"],
  ["Line 4 counts 2 rows, but the table has 1 with values", "a|b\n1|x\n|\n(2 rows)"],
  ["Line 4 counts 2 rows, but the table has 1 with values", "a\nx\n\n(2 rows)"],
  ['"1234567890123456.78", which was rounded', "id,a:number\n1,1234567890123456.78"],
  ['"0,99999999999999999999", which was rounded', "id;a:number-comma\n1;0,99999999999999999999"],
  ['"1234567890123456.78", which was rounded', '[{"id":1,"a":1234567890123456.78}]'],
])("notes a loss: %s", async (note, file) => {
  expect(await notes(file)).toContain(note);
});

it.each(["0.30000000000000004", "0.10000000000000001", "1.500000000000000000", "5e-324"])(
  "the number %s has no digit to lose",
  async (number) => {
    expect(await notes(`id,a:number\n1,${number}`)).toBe("");
  },
);

it.each<[string, string | Buffer, Flags?]>([
  ["drawn with lines", "id  name \n--  -----\n1   Ann B\n"],
  ["drawn with lines", "abc\n---\n1  \n"],
  ["drawn with lines", "id,name\n--,----\n1,Ann\n"],
  ["drawn with lines", "┌───┐\n│ a │\n├───┤\n│ 1 │\n└───┘\n"],
  ["would be rounded", "id,a:number\n1,12345678901234567.89"],
  ["drawn with lines", sample("tools/psql-aligned.txt")],
  ["drawn with lines", "| id | a |\n| --- | --- |\n| 1 | x |"],
  ["a line of text above its JSON", '// towns\n{"id":1}'],
  ["this file has escapes", sample("tools/postgres.tsv")],
  ["are arrays, and not objects", sample("tools/pandas-split.txt")],
  ["may be one record, or hold several", sample("tools/pandas.txt")],
  ["its cells are no row numbers", ",id\nFiat,1"],
  ['"01.02.2031" is not a date with one meaning', "id,a:date\n1,01.02.2031"],
  ['"12/31/31" is not a date with one meaning', "id,a:date\n1,12/31/31"],
  ['"12/31/31" does not start with the day', "id,a:date-dmy\n1,12/31/31"],
  ['"30.02.31" is not a date', "id,a:date-dmy\n1,30.02.31"],
  ["does not start with the day", "id,a:date\n1,31/12/2031\n2,12/31/2031"],
  ['"€5" is not in $', "id,a:number\n1,$5\n2,€5"],
  ['"5%" is not a number', "id,a:number\n1,5%"],
  ["is not JSON", "id,a:list\n1,['a' 'b']"],
  ["rounded the id", "id,a\n1.23457E+19,x"],
  ["--header: no row starts in line 2", "id\n\n1", { header: "2" }],
  ["--footer does not apply", "[]", { footer: "1" }],
  ["--table does not apply", "id\n1", { table: "a" }],
  ['with an array "b"', '{"a":[]}', { table: "b" }],
  ["too many cells", `id,a\nx${",".repeat(100_000)}`],
  ["this JSON document is too large", `{"id":1,"a":"${"x".repeat(9_000_000)}"}`],
])("refuses a file: %s", async (message, file, flags) => {
  await expect(plan(file, flags)).rejects.toThrow(message);
});

it("survives fuzzing", { timeout: 300_000 }, async () => {
  const samples = [
    "Stock\n\n,id,n\n0,a,$1.5\n1,b,2\n,Total,3.5",
    'id,t:list,d:date,n:number\na,"{a,""b""}",13.2.2031,(1)\nb,[\'x\'],NA,1e3',
    '{"a":[{"_id":{"$oid":"a"},"d":{"$date":{"$numberLong":"1"}}}],"b":[]}',
  ];
  const fragments = ["{n},x\n", "Total,{n}\n"];
  const rounds = process.env["FULL"] === undefined ? 60 : 200;
  await fuzz((text) => records(text), { samples, fragments, errors: [CliError], rounds });
});
