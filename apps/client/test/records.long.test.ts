/** Records in `vc read`, `vc records`, `vc import` and `vc export`, beside an app. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { collection, type CollectionOptions } from "@vclock/local/records";
import type { Client } from "@vclock/sdk";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";

import { runCommand } from "./support/in-process.js";
import { MemoryCluster } from "./support/memory-cluster.js";
import type { Finished } from "./support/processes.js";
import { ProtectedCluster } from "./support/protected.js";

type Fields = Record<string, any>;

const SAMPLES = join(import.meta.dirname, "../testdata/records");
const SPACE = "spaces/{app:ann/k3}/";
const TIME = /\d{4}-\d\d-\d\d(?:[ T]\d\d:\d\d:\d\dZ?)?/g;

const dir = mkdtempSync(join(tmpdir(), "vc-records-"));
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

function app(prefix: string, options: Partial<CollectionOptions<Fields>> = {}, store = client) {
  const validate = (value: unknown) => ({ value });
  const schema = { "~standard": { version: 1, vendor: "test", validate } } as const;
  return collection<Fields>(store, prefix, { schema, ...options });
}

async function all(prefix: string): Promise<Fields[]> {
  const records = [];
  for await (const record of app(prefix).list()) records.push({ ...record });
  return records;
}

function file(text: string): string {
  const path = join(mkdtempSync(join(dir, "file-")), "table");
  writeFileSync(path, text);
  return path;
}

/** Runs a command as on a terminal of 50 columns. */
async function onTerminal(args: readonly string[], env = cluster.env): Promise<Finished> {
  const streams = [process.stdout, process.stderr];
  const before = streams.map(({ isTTY, columns }) => ({ isTTY, columns }));
  for (const stream of streams) Object.assign(stream, { isTTY: true, columns: 50 });
  try {
    const run = await runCommand(args, { ...env, NO_COLOR: "1" });
    return { ...run, stdout: run.stdout.replaceAll(TIME, "TIME") };
  } finally {
    for (const [at, stream] of streams.entries()) Object.assign(stream, before[at]);
  }
}

it("vc spaces shows a terminal its first page, and a pipe all spaces", async () => {
  const start = "paged/{app:ann/";
  const client = await cluster.connect();
  await client.updateMany(Array.from({ length: 101 }, (_, at) => [`${start}${at}}/title`, "x"]));
  await client.close();
  const page = await onTerminal(["spaces", start]);
  expect(page.stdout.trim().split("\n")).toHaveLength(1 + 100);
  expect(page.stderr).toContain("There are more");
  expect((await cluster.vc("spaces", start)).stdout.trim().split("\n")).toHaveLength(1 + 101);
  expect((await onTerminal(["spaces", start, "--limit", "101"])).stderr).toContain("101 spaces");
});

describe("vc read", () => {
  it("prints a record with its merged fields, and keeps the JSON of the key", async () => {
    const cards = app("read/", { merge: { labels: "set" } });
    await cards.insert({ id: "1", title: "a", labels: ["bug"] });
    await cards.update("1", { labels: ["bug", "ui"] });
    const record = { id: "1", labels: ["bug", "ui"], title: "a" };
    expect(JSON.parse((await cluster.vc("read", "read/{1}")).stdout)).toEqual(record);
    const { document } = await cluster.json("read", "read/{1}");
    expect(document).toMatchObject({ found: true, values: [true], conflict: false, record });
    expect((await cluster.vc("read", "read/{1}", "--raw")).stdout).toBe("true");
    const shell = await cluster.spawn(["shell"], "read read/{1}\n");
    expect(JSON.parse(shell.stdout)).toEqual(record);

    await client.update("read/{1}/title", "b", { context: "none" });
    expect((await cluster.vc("read", "read/{1}")).code).toBe(0);
    for (const flags of [[], ["--json"], ["--raw"], ["--versions"]])
      expect((await cluster.vc("read", "read/{1}", "--fail-on-conflict", ...flags)).code).toBe(3);
  });

  it("says that a record is deleted", async () => {
    await app("read/").insert({ id: "2", title: "a" });
    await app("read/").delete("2");
    const { stdout, stderr } = await cluster.vc("read", "read/{2}");
    expect(JSON.parse(stdout)).toMatchObject({ id: "2", title: "a", $deleted: {} });
    expect(stderr).toMatch(/^This record is deleted .*\nIt can be restored until /);
  });

  it.each([
    ["plain/{a}", "text", "text"],
    ["plain/{b}", true, "true"],
    ["user:{1}", { name: "ann" }, '{"name":"ann"}'],
  ])("prints the plain key %s as its value", async (key, value, text) => {
    await client.update(key, value);
    expect((await onTerminal(["read", key])).stdout).toBe(`${text}\n`);
    expect((await cluster.json("read", key)).document).not.toHaveProperty("record");
  });

  it("gives a program the value of a record that is one key", async () => {
    await app("one/", { oneKey: true }).insert({ id: "1", title: "a" });
    expect((await cluster.vc("read", "one/{1}")).stdout).toBe('{"title":"a"}\n');
    expect((await onTerminal(["read", "one/{1}"])).stdout).toBe("id     1\ntitle  a  (TIME)\n");
  });

  it("names the authors of a conflict, and prints the head for a user who may not list", async () => {
    const secured = await ProtectedCluster.start({
      ann: { read: [""], write: [""], list: [""] },
      bob: { read: ["c/{1}"], write: [""] },
      cards: { read: ["c/"], list: ["c/"] },
    });
    onTestFinished(() => secured.stop());
    const ann = await secured.connect("ann");
    const bob = await secured.connect("bob");
    await app("c/", {}, ann).insert({ id: "1", title: "a\u001b[31m", votes: 2 });
    await bob.update("c/{1}/title", "b", { context: "none" });
    await Promise.all([ann.close(), bob.close()]);
    const read = ["read", "c/{1}", "--fail-on-conflict", ...secured.flags.slice(0, -4)];
    const ofAnn = await onTerminal(read, { VC_TOKEN: secured.token("ann") });
    expect(ofAnn.stdout.split("\n")).toEqual([
      "id     1",
      "title  2 conflicting values; apps show the first:",
      "       - b  (by bob, TIME)",
      String.raw`       - a\x1b[31m  (by ann, TIME)`,
      "votes  2  (by ann, TIME)",
      "",
    ]);
    expect(ofAnn.stderr).toContain("vc resolve 'c/{1}/title'");
    expect(await runCommand(read, { VC_TOKEN: secured.token("bob") })).toMatchObject({
      code: 0,
      stdout: "true\n",
      stderr: expect.stringContaining("its fields were not checked for conflicts"),
    });
    const plain = await runCommand(read.toSpliced(2, 1), { VC_TOKEN: secured.token("bob") });
    expect(plain.stderr).toContain("its fields cannot be shown");
    const records = (user: "bob" | "cards") =>
      runCommand(["records", ...read.slice(3)], { VC_TOKEN: secured.token(user) });
    expect(await records("cards")).toMatchObject({ code: 0, stdout: "c/\n" });
    expect(await records("bob")).toMatchObject({
      code: 6,
      stderr: expect.not.stringContaining("{"),
    });
  });
});

describe("vc records", () => {
  const prefix = `${SPACE}cards/`;
  const ids = async (...flags: string[]): Promise<string[]> => {
    const { stdout } = await cluster.vc("records", prefix, "--json", ...flags);
    return stdout.split("\n").flatMap((line) => (line === "" ? [] : JSON.parse(line).id));
  };

  beforeAll(async () => {
    await app(prefix).insertMany([
      {
        id: "1",
        title: "日本語".repeat(10),
        labels: ["Bug"],
        x: "a".repeat(20),
        y: "a".repeat(20),
        zz: "b".repeat(20),
      },
      { id: "2", title: "x" },
      { id: "3", title: "gone" },
    ]);
    await app(prefix).delete("3");
    await client.update(`${prefix}{2}/title`, "a\n\u001b[31m", { context: "none" });
  });

  it("fits a terminal, and marks conflicts", async () => {
    const { stdout, stderr } = await onTerminal(["records", prefix, "--fields", "title,labels"]);
    expect(stdout.split("\n")).toEqual([
      "id   title                                 labels",
      '1    日本語日本語日本語日本語日本語日本…   ["Bug"]',
      String.raw`! 2  ! a\n\x1b[31m`,
      "",
    ]);
    expect(stderr).toContain(`vc read '${prefix}{2}'`);
    expect((await onTerminal(["records", prefix])).stderr).toContain("Not shown: zz.");
  });

  it("selects records", async () => {
    expect(await ids()).toEqual(["1", "2"]);
    expect(await ids("--limit", "1")).toEqual(["1"]);
    expect(await ids("--search", "bUG")).toEqual(["1"]);
    expect(await ids("--search", "x", "--conflicts")).toEqual(["2"]);
    expect(await ids("--deleted")).toEqual(["3"]);
    expect(await cluster.vc("records", prefix, "--fields", "labels,tilte", "--limit=1")).toEqual({
      code: 0,
      stdout: 'id\tlabels\ttilte\n1\t["Bug"]\t\n',
      stderr: "These records have no field tilte.\n",
    });
  });

  it("leads from spaces to collections", async () => {
    expect((await cluster.vc("records", "spaces")).stdout).toBe(`${SPACE}\n`);
    expect((await cluster.json("records", SPACE)).document).toEqual({ collection: prefix });
    expect(await cluster.vc("records", SPACE, "--search", "x")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--search needs the prefix of one collection"),
    });
    expect((await cluster.vc("read", prefix)).stderr).toContain(`vc records '${prefix}'`);
    expect((await onTerminal(["keys", prefix])).stderr).toContain(`vc records '${prefix}'`);
  });
});

describe("vc import --records", () => {
  it.each(["tables.json", "no-ids.json", "towns.csv"])("is suggested for %s", async (name) => {
    expect((await cluster.vc("import", join(SAMPLES, name))).stderr).toContain("--records PREFIX");
  });

  it.each([
    ["--id", "a"],
    ["--type", "a:date"],
    ["--copy", "2"],
  ])("is needed by %s", async (...flag) => {
    const { code, stderr } = await cluster.vc("import", file("a,b"), ...flag);
    expect([code, stderr]).toEqual([2, expect.stringContaining("needs --records")]);
  });

  it("writes nothing if the last row of a pipe is bad", async () => {
    const rows = Array.from({ length: 5_000 }, (_, i) => `{"id":${i}}\n`).join("");
    const run = await cluster.spawn(["import", "-", "--records", "bad/"], `${rows}{"id":7}`);
    expect(run.stderr).toContain('line 5001: line 8 has the id "7", too. Nothing was imported.');
    expect(await all("bad/")).toEqual([]);
  });

  it("continues without duplicates, and adds a copy only on request", async () => {
    const rows = Array.from({ length: 250 }, (_, n) => ({ n }));
    const command = ["import", file(JSON.stringify(rows)), "--records", "again"];
    await cluster.vc(...command);
    const records = await all("again/");
    expect(records).toMatchObject(rows);
    // As after an interruption, some records are missing.
    for (const { id } of records.slice(-3)) await app("again/").delete(id, { forever: true });
    expect((await cluster.json(...command)).document).toMatchObject({ written: 3, unchanged: 247 });
    expect(await all("again/")).toEqual(records);
    expect((await cluster.vc(...command)).stderr).toContain("--records again --copy 2");
    await cluster.vc(...command, "--copy", "2");
    expect(await all("again/")).toHaveLength(500);
  });

  it.each([false, true])("keeps, adds to or replaces a record (one key: %s)", async (oneKey) => {
    const prefix = `existing-${oneKey}/`;
    const cards = app(prefix, { oneKey });
    await cards.insertMany([
      { id: "1", a: "old", b: "old", c: "stays" },
      { id: "2", a: "gone" },
    ]);
    await cards.delete("2");
    const path = file("id,a,b\n1,new,\n2,back,\n");
    const counts = async (existing: string) =>
      (await cluster.json("import", path, "--records", prefix, "--existing", existing)).document;
    expect(await counts("keep")).toMatchObject({ written: 0, kept: 2 });
    expect(await counts("add")).toMatchObject({ written: 1, kept: 1 });
    expect(await counts("add")).toMatchObject({ written: 0, unchanged: 1 });
    expect(await all(prefix)).toMatchObject([
      { $conflicts: { a: [{ value: "new" }, { value: "old" }] } },
    ]);
    expect(await counts("replace")).toMatchObject({ written: 2 });
    expect(await all(prefix)).toEqual([
      { id: "1", a: "new", c: "stays" },
      { id: "2", a: "back" },
    ]);
    expect(await counts("replace")).toMatchObject({ written: 0, unchanged: 2 });
  });
});

describe("vc import --records --existing replace", () => {
  const replace = async (prefix: string, table: string) =>
    (await cluster.json("import", file(table), "--records", prefix, "--existing", "replace"))
      .document;

  it("keeps an empty string, whose quotes a spreadsheet drops", async () => {
    await app("blank/").insert({ id: "1", title: "a", note: "" });
    expect(await replace("blank/", "id,note,title\r\n1,,a\r\n")).toMatchObject({ unchanged: 1 });
    await replace("blank/", "id,note,title\r\n1,,b\r\n");
    expect(await all("blank/")).toEqual([{ id: "1", title: "b", note: "" }]);
    await replace("blank/", "id,note:number\n1,\n");
    expect(await all("blank/")).toEqual([{ id: "1", title: "b" }]);
  });

  it("comes with a warning where a note suggests it", async () => {
    const { stderr } = await cluster.vc("import", file("id,n\na,1\n"), "--records", "warned/");
    expect(stderr).toMatch(/To convert them: .* --existing replace\n.*also overwrites/);
  });

  it("brings a deleted record back with its fields that have no column", async () => {
    await app("back/").insert({ id: "1", title: "a", votes: 1, note: "x" });
    await app("back/").delete("1");
    await replace("back/", "id,title,note\n1,b,\n");
    expect(await all("back/")).toEqual([{ id: "1", title: "b", votes: 1 }]);
  });

  it("changes the members of a set that an app has edited", async () => {
    const cards = app("sets/", { merge: { labels: "set" } });
    await cards.insert({ id: "1", labels: ["a", "b"] });
    await cards.update("1", { labels: ["a", "b", "c"] });
    await replace("sets/", 'id,labels:list\n1,"b, d"\n');
    expect(await cards.get("1")).toEqual({ id: "1", labels: ["b", "d"] });
  });
});

it("commands that read do not write back a record whose edit has outlived a delete", async () => {
  // An app that read this record would, because both writes are over a minute old.
  const updates = [
    ["edited/{1}", { $deleted: { title: "a", votes: 1 } }],
    ["edited/{1}/title", "b"],
  ];
  await (client as Fields)["updateAged"](updates, "edited", [120_000, 120_000]);
  const before = await cluster.vc("keys", "edited/");
  // The shell stays connected, as other commands do while they read a large collection.
  const { stdout } = await cluster.spawn(["shell"], "read edited/{1}\n".repeat(5));
  expect(stdout).toContain('"title":"b","votes":1');
  await cluster.vc("records", "edited/");
  await cluster.vc("export", "edited/", "--records");
  expect(await cluster.vc("keys", "edited/")).toEqual(before);
});

describe("vc export --records", () => {
  beforeAll(async () => {
    const special = JSON.parse('{"__proto__": {"__proto__": 1}, "constructor": "c"}');
    await app("out/").insertMany([
      { id: "={1", title: "Köln;=1", votes: -2, due: new Date(5), labels: ["a"], by: null },
      { id: "{2", title: "", big: 2n ** 60n, icon: Uint8Array.of(1), by: "ann", ...special },
    ]);
  });

  it.each(["--csv", "--json"])("%s is imported as the same records", async (flag) => {
    const { stdout, stderr } = await cluster.vc("export", "out", "--records", flag);
    const run = await cluster.vc("import", file(stdout), "--records", `in${flag}/`);
    expect([stderr, run.stderr]).toEqual(["", ""]);
    const entries = async (prefix: string) => JSON.stringify((await all(prefix)).map(Object.keys));
    expect(await all(`in${flag}/`)).toEqual(await all("out/"));
    expect(await entries(`in${flag}/`)).toContain("__proto__");
    expect(stdout.startsWith("\uFEFF")).toBe(flag === "--csv");
  });

  it("says what the table lacks", async () => {
    await app("lacks/").insert({ id: "1", a: "old" });
    await client.update("lacks/{1}/a", "new", { context: "none" });
    await client.update("lacks/{2}/a", "without a head");
    const { stdout, stderr } = await cluster.vc("export", "lacks/", "--records", "--csv");
    expect(stdout).toBe("id,a\n1,new\n");
    expect(stderr).toMatch(/latest values of 1 record in conflict[^]*lacks 1 record/);
    expect(await cluster.vc("export", "", "--records")).toMatchObject({ code: 2, stdout: "" });
  });
});

it("a user with access to a part is told so, and gets only commands that work", async () => {
  const part = ["cust/a/"];
  const secured = await ProtectedCluster.start({
    ann: { read: [""], write: [""], list: [""], watch: [""] },
    bob: { read: part, list: part },
  });
  onTestFinished(() => secured.stop());
  const vc = (user: string, ...args: string[]) =>
    runCommand([...args, ...secured.flags.slice(0, -4)], { VC_TOKEN: secured.token(user) });
  const note = "You may list only some of the keys";
  expect((await vc("bob", "records")).stderr).toContain(note);
  expect((await vc("bob", "export", "cust/", "--records")).stderr).toContain(note);

  await vc("ann", "import", file("id,a\n1,x\n"), "--records", "cust/a/");
  expect((await vc("ann", "records")).stderr).toBe("");
  expect((await vc("bob", "records", "cust/a/")).stderr).toBe("");
  expect((await vc("ann", "export", "cust/", "--records")).stderr).toContain("vc export cust/ ");
  const { stderr } = await vc("bob", "export", "cust/", "--records");
  expect(stderr).toContain("vc records cust/");
  expect(stderr).not.toContain("vc export cust/ ");
});
