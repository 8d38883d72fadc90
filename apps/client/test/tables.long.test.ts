/** `vc import --records` with files that a spreadsheet has saved, and with large ones. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import type { Client } from "@vclock/sdk";
import { programVersion } from "@vclock/toolkit/programs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

import { listRecords, openCollection } from "../src/records/open.js";
import { MemoryCluster } from "./support/memory-cluster.js";
import { runVc } from "./support/processes.js";

const dir = mkdtempSync(join(tmpdir(), "vc-tables-"));
let cluster: MemoryCluster;
let client: Client;

beforeAll(async () => {
  cluster = await MemoryCluster.start();
  client = await cluster.connect();
});
afterAll(async () => {
  await client.close();
  await cluster.stop();
  rmSync(dir, { recursive: true });
});

function file(content: string | Uint8Array): string {
  const path = join(mkdtempSync(join(dir, "file-")), "table.csv");
  writeFileSync(path, content);
  return path;
}

async function all(prefix: string): Promise<object[]> {
  const records = [];
  for await (const record of listRecords(openCollection(client, prefix)))
    records.push({ ...record });
  return records;
}

const replace = (prefix: string, table: string, ...flags: string[]) =>
  cluster.vc("import", file(table), "--records", prefix, "--existing", "replace", ...flags);

describe("a file with _id", () => {
  const OBJECT_ID = "ObjectId(0123456789abcdef01234567)";
  const TWICE = "_id,n\na,1\na,2";
  const run = (prefix: string, table: string, ...flags: string[]) =>
    cluster.vc("import", file(table), "--records", prefix, ...flags);

  // The importer of 456d6ca8 has made these ids and fields.
  it.each([
    [
      `_id,n\n${OBJECT_ID},1\nb,2`,
      "00q8gcosovtklk",
      [
        { _id: OBJECT_ID, n: "1" },
        { _id: "b", n: "2" },
      ],
    ],
    [
      '[{"_id":{"$oid":"a"},"n":{"$numberInt":"1"}},{"_id":"b"}]',
      "00ro4rnd89ghe3",
      [{ _id: { $oid: "a" }, n: { $numberInt: "1" } }, { _id: "b" }],
    ],
    [
      TWICE,
      "00k5kgrn50aon9",
      [
        { _id: "a", n: "1" },
        { _id: "a", n: "2" },
      ],
    ],
  ])("continues an import of 456d6ca8: %j", async (table, stem, rows) => {
    const prefix = `${stem}/`;
    const records = rows.map((row, at) => ({ ...row, id: `${stem}00000${at}` }));
    await openCollection(client, prefix).insertMany(records.slice(1));
    expect((await run(prefix, table)).stdout).toContain("1 had the same values");
    expect((await replace(prefix, table)).stdout).toContain("2 had the same values");
    expect(await all(prefix)).toEqual(records);
    expect((await replace(prefix, "_id,n\nb,3")).stderr).toContain("may now be there twice");
    for (const { id } of records) await openCollection(client, prefix).delete(id);
    expect((await replace(prefix, "_id,n\nb,3")).stderr).not.toContain("twice");
  });

  it("gets new ids if two rows have the same one", async () => {
    expect((await run("twice/", "_id,n\nz,0")).stderr).not.toContain("_id");
    expect((await run("twice/", TWICE)).stderr).toContain('Several rows have the same "_id"');
    expect((await run("twice/", TWICE)).stdout).toContain("2 had the same values");
    expect(await all("twice/")).toMatchObject([{ _id: "a" }, { _id: "a" }, { id: "z" }]);
    expect((await run("strict/", TWICE, "--id", "_id")).stderr).toContain('the id "a", too');
  });

  it("otherwise has its ids there, except in a copy", async () => {
    const table = "_id,n\na,1\n,2";
    await run("mongo/", table);
    expect((await run("mongo/", table)).stdout).toContain("2 had the same values");
    expect(await all("mongo/")).toMatchObject([{ n: "2" }, { id: "a", n: "1" }]);
    expect((await run("mongo/", TWICE)).stderr).toContain('has the id "a", too');
    await run("mongo/", table, "--copy", "2");
    expect(await all("mongo/")).toHaveLength(4);
  });
});

it("an import warns of a space that does not exist", async () => {
  await client.update("spaces/{app:ann/k3}/name", "Depot");
  const into = async (id: string) => (await replace(`spaces/{app:ann/${id}}/t/`, "id\n1")).stderr;
  expect(await into("k3")).not.toContain("The space");
  expect(await into("k4")).toContain("The space spaces/{app:ann/k4}/ did not exist");
});

it.each([
  ["spaces/{ann/abc}/cards/", true],
  ["spaces/app:ann/abc/cards/", true],
  ["spaces/{app:ann/abc}cards/", true],
  ["teams/{ann/abc}/cards/", true],
  ["spaces/", false],
  ["users/ann/cards/", false],
])("an import into %s warns of a mistyped space: %s", async (prefix, warns) => {
  expect((await replace(prefix, "id\n1")).stderr.includes("is not in a space")).toBe(warns);
});

it("an import gives the command for a null in quotes", async () => {
  const { stderr } = await replace("nulls/", 'id,s\na,"NULL"', "--null", "NULL");
  expect(stderr).toContain('Cells with "NULL" in quotes were imported as strings.');
  expect(stderr).toContain(`--records nulls/ --null NULL --null '"NULL"' --existing replace`);
});

// On macOS, .ci/install leaves LibreOffice out.
const isMissing = programVersion("soffice") === undefined;
const skipped = isMissing && process.platform === "linux" ? ", SKIPPED: no LibreOffice" : "";

describe.skipIf(isMissing)(`an export that LibreOffice has saved${skipped}`, () => {
  /** With commas, quotes, UTF-8 and a language. The last option finds dates and percentages. */
  const filter = (findsDates: boolean, language: number): string =>
    `--infilter=CSV:44,34,76,1,,${language},false,${findsDates}`;
  const ENGLISH = 1033;
  const GERMAN = 1031;
  const FIELDS = {
    zip: "01234",
    account: "12345678901234567890",
    version: "1.10",
    share: "5%",
    day: "3/4/2031",
    time: "9:05",
    word: "true",
    phone: "+49301234",
    town: "Köln",
    month: "Jan 2031",
    hour: "10 AM",
    debit: "12.5-",
    lines: "a\tb\r\nc",
    kg: 1.234,
    grams: 0.123,
    sum: 0.1 + 0.2,
    small: 1.23456789012e-7,
    at: new Date(5),
  };

  async function resaved(prefix: string, findsDates: boolean, language = ENGLISH): Promise<string> {
    const { stdout } = await cluster.vc("export", prefix, "--records", "--csv");
    const profile = `-env:UserInstallation=${pathToFileURL(join(dir, "profile")).href}`;
    const conversion = [
      "--convert-to",
      "csv:Text - txt - csv (StarCalc):44,34,76",
      "--outdir",
      dir,
    ];
    const args = [profile, "--headless", filter(findsDates, language), ...conversion, file(stdout)];
    await promisify(execFile)("soffice", args);
    return readFileSync(join(dir, "table.csv"), "utf8");
  }

  it.each([
    [false, ENGLISH],
    [true, ENGLISH],
    [false, GERMAN],
  ])("changes only the edited cell (finds dates: %s, in %d)", async (findsDates, language) => {
    const prefix = `cells-${findsDates}-${language}/`;
    await openCollection(client, prefix).insert({ id: "a", title: "old", ...FIELDS });
    const saved = await resaved(prefix, findsDates, language);
    expect(saved).not.toContain("01234\n");
    const { stderr } = await replace(prefix, saved.replace("old", "new"));
    expect(await all(prefix)).toEqual([{ id: "a", title: "new", ...FIELDS }]);
    expect(stderr).toContain("--no-resaved");
  });

  it("adds no records for the ids that it has changed", async () => {
    const ids = ["007", "12345678901234567890", "8"];
    await openCollection(client, "ids/").insertMany(ids.map((id) => ({ id, title: "old" })));
    const edited = (await resaved("ids/", false)).replaceAll("old", "new");
    expect(await replace("ids/", edited)).toMatchObject({ code: 2, stdout: "" });
    expect(await all("ids/")).toEqual(ids.map((id) => ({ id, title: "old" })));
    await replace("ids/", edited, "--resaved");
    expect(await all("ids/")).toEqual(ids.map((id) => ({ id, title: "new" })));
  });
});

describe("cells that a spreadsheet may have changed", () => {
  it("make no conflict, and are written with --no-resaved", async () => {
    await replace("zip/", "id,zip\na,01234");
    await cluster.vc("import", file("id,zip\na,1234"), "--records", "zip/", "--existing", "add");
    expect(await all("zip/")).toEqual([{ id: "a", zip: "01234" }]);
    await replace("zip/", "id,zip\na,1234", "--no-resaved");
    expect(await all("zip/")).toEqual([{ id: "a", zip: "1234" }]);
  });

  it("stop the import if they are ids, unless the file also has the stored id", async () => {
    await replace("agents/", "id\n007");
    expect((await replace("agents/", "id\n7")).stderr).toContain('changed the id "007" to "7"');
    await replace("agents/", "id\n007\n7");
    expect(await all("agents/")).toEqual([{ id: "007" }, { id: "7" }]);
  });

  it.each([
    ["1.23457E+19", "a spreadsheet saves both"],
    ["2.23457E+19", "no record fits"],
  ])("are not matched on a guess: %s", async (id, message) => {
    await replace("long/", "id\n12345678901234567890\n12345678901234567891");
    expect((await replace("long/", `id\n${id}`, "--resaved")).stderr).toContain(message);
    expect(await all("long/")).toHaveLength(2);
  });
});

it("--encoding reads the CSV of Excel, as records and as keys", async () => {
  const path = file(Buffer.from("key;value\r\nK\xf6ln;5 \x80\r\n", "latin1"));
  expect((await cluster.vc("import", path)).stderr).toContain("--encoding windows-1252");
  await cluster.vc("import", path, "--encoding", "windows-1252");
  await cluster.vc("import", path, "--encoding", "windows-1252", "--records", "e/", "--id", "key");
  expect(await client.get("Köln")).toBe("5 €");
  expect(await all("e/")).toEqual([{ id: "Köln", value: "5 €" }]);
  expect((await cluster.vc("import", path, "--encoding", "excel")).code).toBe(2);
});

// A fifth of the rows in a fifth of 512 MB. The last row is bad, which saves the time of the
// writes.
it.each([
  ["CSV", "id,a,b,c,d\n", (id: string) => `${id},Zoë — ${id},x,1.5,2031-12-31\n`],
  ["JSON", "", (id: string) => `{"id":"${id}","a":"Zoë — ${id}","b":"x","c":1.5,"d":[]}\n`],
])("200,000 rows of %s are checked in a heap of 100 MB", async (_, header, row) => {
  const ids = Array.from({ length: 200_000 }, (_each, at) => String(at).padStart(36, "x"));
  const env = { ...cluster.env, NODE_OPTIONS: "--max-old-space-size=100" };
  const table = header + [...ids, ids[0] ?? ""].map(row).join("");
  const { code, stderr } = await runVc(["import", "-", "--records", "large/"], env, table);
  expect([code, stderr]).toEqual([2, expect.stringContaining("too. Nothing was imported.")]);
});
