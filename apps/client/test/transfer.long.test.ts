/**
 * `vc export` and `vc import` with three real servers.
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { type Client, type KeyEntry, raw } from "@vclock/sdk";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";

import { Importer } from "../src/import/importer.js";
import type { FileRecord } from "../src/import/formats/record.js";
import { type Commands, sharedCluster } from "./support/cluster.js";
import { MemoryCluster } from "./support/memory-cluster.js";
import { finished, startVc, until } from "./support/processes.js";

const dir = mkdtempSync(join(tmpdir(), "vc-transfer-"));
let cluster: Commands;
let client: Client;
beforeAll(async () => {
  cluster = await sharedCluster();
  client = await cluster.connect();
});
afterAll(async () => {
  await client.close();
  rmSync(dir, { recursive: true });
});

function file(name: string, content: string): string {
  const path = join(dir, name);
  writeFileSync(path, content);
  return path;
}

async function exported(prefix: string): Promise<string> {
  const { code, stdout, stderr } = await cluster.vc("export", prefix);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}
const withoutHeader = (text: string): string => text.slice(text.indexOf("\n") + 1);

async function removeAll(prefix: string): Promise<void> {
  for await (const { key } of client.keys(prefix)) await client.delete(key);
}

it("all values, conflicts and types come back, and a second import changes nothing", async () => {
  await client.update("x:date", { at: new Date(5), big: 5n });
  await client.update("x:bytes", Uint8Array.of(0, 255));
  await client.update("x:own", raw(7, Uint8Array.of(1)));
  await client.update("x:conflict", "a", { context: "none" });
  await client.update("x:conflict", "b", { context: "none" });
  await client.update("x:deleted", 1);
  await client.delete("x:deleted");
  const before = await exported("x:");
  const [header, ...lines] = before.trimEnd().split("\n");
  expect(JSON.parse(header ?? "")).toEqual({
    vclock: "export",
    version: 1,
    prefix: "x:",
    token: expect.stringMatching(/^vc1\./),
    keys: 4,
    conflicts: 1,
  });
  expect(lines).toHaveLength(4);

  const path = file("all.jsonl", before);
  const same = await cluster.vc("import", path);
  expect(same.stdout).toMatchInlineSnapshot(`
    "imported 0 keys, 4 had the same values
    "
  `);
  await removeAll("x:");
  expect(await cluster.vc("import", path)).toEqual({
    code: 0,
    stdout: "imported 4 keys\n",
    stderr: expect.stringMatching(/^1 imported key is in conflict\./),
  });
  const sorted = (text: string): unknown[] =>
    withoutHeader(text)
      .trimEnd()
      .split("\n")
      .map((line) => {
        const { key, values } = JSON.parse(line) as { key: string; values: unknown[] };
        return { key, values: values.toSorted((a, b) => String(a).localeCompare(String(b))) };
      });
  expect(sorted(await exported("x:"))).toEqual(sorted(before));
});

it.each([
  ["keep", { written: 1, unchanged: 1, kept: 1, conflicts: 0 }, ["new"]],
  ["replace", { written: 2, unchanged: 1, kept: 0, conflicts: 0 }, ["old"]],
  ["add", { written: 2, unchanged: 1, kept: 0, conflicts: 1 }, ["new", "old"]],
])("--existing %s", async (existing, counts, values) => {
  const prefix = `e:${existing}:`;
  await client.update(`${prefix}other`, "new");
  await client.update(`${prefix}same`, "1");
  const rows = `${prefix}other,old\n${prefix}same,1\n${prefix}absent,1\n`;
  const path = file(`${existing}.csv`, rows);
  const { document } = await cluster.json("import", path, "--existing", existing);
  expect(document).toMatchObject(counts);
  const read = await client.read(`${prefix}other`);
  expect(read.versions.map((version) => version.type === "value" && version.value)).toEqual(values);
  const again = await cluster.json("import", path, "--existing", existing);
  expect(again.document.written).toBe(0);
});

it("--existing replace keeps what a client writes during the import", async () => {
  await client.update("replaced:late", "old");
  async function* records(): AsyncGenerator<FileRecord, void> {
    yield { key: "replaced:first", values: ["file"], line: 1 };
    await expect.poll(async () => (await client.read("replaced:first")).type).toBe("value");
    const { context } = await client.read("replaced:late");
    await client.update("replaced:late", "client", { context });
    yield { key: "replaced:late", values: ["file"], line: 2 };
    yield { key: "replaced:twice", values: ["one"], line: 3 };
    yield { key: "replaced:twice", values: ["two"], line: 4 };
  }
  await client.update("replaced:twice", "old");
  await new Importer(client, "replace").run(records(), new AbortController().signal);
  const { versions } = await client.read("replaced:late");
  const values = versions.map((version) => version.type === "value" && version.value);
  expect(values.map(String).toSorted()).toEqual(["client", "file"]);
  expect(await client.read("replaced:twice")).toMatchObject({ type: "value", value: "two" });
});

it("a key that cannot be stored is reported, and the others are imported", async () => {
  const rows = `key,value\nr:1,a\n${"k".repeat(1_025)},b\nr:2,c\n`;
  const { code, stdout, stderr } = await cluster.spawn(["import", "-"], rows);
  expect({ code, stdout }).toEqual({ code: 6, stdout: "imported 2 keys\n" });
  expect(stderr).toContain("line 3: kkk");
});

it("an invalid file changes nothing, and an invalid pipe says what it has changed", async () => {
  const rows = "l:1,a\nl:2\n";
  const error = 'error: line 2: "l:2" has no value.';
  const fromFile = await cluster.vc("import", file("short.csv", rows));
  expect(fromFile).toMatchObject({ code: 2, stdout: "" });
  expect(fromFile.stderr).toContain(`${error} Nothing was imported.\n`);
  expect(fromFile.stderr).not.toContain("again");
  expect((await client.read("l:1")).type).toBe("absent");
  const fromPipe = await cluster.spawn(["import", "-"], rows);
  expect(fromPipe.stderr).toContain(`${error} Until then, 1 key was imported.\n`);
  expect(fromPipe.stderr).toContain("import all of the input again, from its beginning");
});

it("an export that was cut off says what was imported: nothing from a file, the present keys from a pipe", async () => {
  const cut = '{"vclock":"export","version":1,"keys":2}\n{"key":"l:cut","values":[1]}\n';
  const error = "error: The file is incomplete: it has 1 of 2 keys.";
  const fromFile = await cluster.vc("import", file("cut.jsonl", cut));
  expect(fromFile.stderr).toContain(`${error} Nothing was imported.\n  Export the keys again.`);
  const fromPipe = await cluster.spawn(["import", "-"], cut);
  expect(fromPipe.stderr).toContain(`${error} Until then, 1 key was imported.\n  Export the keys`);
});

it("a file that cannot be read is named", async () => {
  const missing = await cluster.vc("import", join(dir, "none.csv"));
  expect(missing).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/none\.csv: it does not/),
  });
  expect((await cluster.vc("import", dir)).stderr).toContain(`Cannot read ${dir}: it is a folder`);
});

it("a key that the file has twice, with other values, is reported", async () => {
  const { code, stdout, stderr } = await cluster.vc(
    "import",
    file("twice.csv", "t:1,a\nt:2,b\nt:1,c\nt:2,b\n"),
  );
  expect({ code, stdout }).toEqual({
    code: 6,
    stdout: "imported 2 keys\n",
  });
  expect(stderr).toContain("line 3: t:1: line 1 has this key, too. Remove one of the two lines.");
  expect(await client.read("t:1")).toMatchObject({ type: "value", value: "a" });
  const again = await cluster.vc("import", join(dir, "twice.csv"));
  expect(again.stdout).toMatchInlineSnapshot(`
    "imported 0 keys, 2 had the same values
    "
  `);
});

it("an export during updates is a causally consistent cut", async () => {
  // More keys than a server sends at once.
  const keys = 3_000;
  const zeros = Object.fromEntries(Array.from({ length: keys }, (_, i) => [`c:${i}`, 0]));
  expect((await cluster.vc("import", file("zeros.json", JSON.stringify(zeros)))).code).toBe(0);
  const end = new AbortController();
  let n = 0;
  const writing = (async () => {
    // Each update has seen the one before. In turn, a key is near the beginning and the end of an
    // export.
    while (!end.signal.aborted && n < keys) {
      n += 1;
      await client.update(`c:${n % 2 === 0 ? n : keys - n}`, n, { consistency: "one" });
    }
  })();
  try {
    const rounds = process.env["FULL"] === undefined ? 4 : 9;
    for (let least = 10; least <= 10 * rounds; least += 10) {
      await until(() => n > least);
      const text = withoutHeader(await exported("c:"));
      const values = Array.from(text.matchAll(/\[(\d+)\]/g), ([, value]) => Number(value));
      const updated = values.filter((value) => value > 0).toSorted((a, b) => a - b);
      expect(values).toHaveLength(keys);
      expect(updated.length).toBeGreaterThanOrEqual(least);
      expect(updated).toEqual(updated.map((_, i) => i + 1));
    }
  } finally {
    end.abort();
    await writing;
  }
}, 60_000);

it("two imports at the same time lose no value", async () => {
  async function* records(value: string): AsyncGenerator<FileRecord, void> {
    for (let i = 0; i < 500; i += 1) yield { key: `twice:${i}`, values: [value], line: i };
  }
  const imports = ["a", "b"].map(async (value) => {
    const importer = new Importer(client, "keep");
    await importer.run(records(value), new AbortController().signal);
    return importer;
  });
  const importers = await Promise.all(imports);
  const written = importers.map(({ counts }) => counts.written);
  let siblings = 0;
  for await (const key of client.keys("twice:")) siblings += key.siblings;
  expect(siblings).toBe(written.reduce((a, b) => a + b, 0));
  expect(siblings).toBeGreaterThan(500);
  // The import that ends last sees all conflicts.
  expect(Math.max(...importers.map(({ conflicts }) => conflicts))).toBe(siblings - 500);
});

it("two imports of the same file at the same time leave each value once", async () => {
  async function* records(): AsyncGenerator<FileRecord, void> {
    for (let i = 0; i < 500; i += 1) yield { key: `same:${i}`, values: [i], line: i + 1 };
    // A conflict of equal values is not a copy.
    yield { key: "same:conflict", values: ["x", "x"], line: 501 };
  }
  const other = await cluster.connect(cluster.ports.toReversed());
  try {
    const { signal } = new AbortController();
    const imports = [client, other].map((each) => new Importer(each, "keep"));
    await Promise.all(imports.map((importer) => importer.run(records(), signal)));
    expect(imports.reduce((sum, { counts }) => sum + counts.written, 0)).toBeGreaterThan(501);
  } finally {
    await other.close();
  }
  const conflicts: KeyEntry[] = [];
  for await (const entry of client.keys("same:", { conflictsOnly: true })) conflicts.push(entry);
  expect(conflicts).toEqual([{ key: "same:conflict", siblings: 2 }]);
});

it.each([
  ["SIGINT", 130],
  ["SIGTERM", 143],
] as const)(
  "after %s, the same command imports the rest",
  async (signal, exitCode) => {
    // Servers in this process: the import cannot run ahead while the test waits for the CPU.
    const own = await MemoryCluster.start();
    onTestFinished(() => own.stop());
    await using reader = await own.connect();
    const prefix = `i:${signal}:`;
    const rows = Array.from({ length: 3_000 }, (_, i) => `${prefix}${i},${i}\n`).join("");
    const path = file("many.csv", rows);
    const child = startVc(["import", path], own.env);
    const ended = finished(child);
    await until(async () => (await reader.read(`${prefix}100`)).type === "value");
    child.kill(signal);
    const { code, stderr } = await ended;
    expect(code).toBe(exitCode);
    const [, part = ""] = /Until then, ([\d,]+) keys were imported/.exec(stderr) ?? [];
    const { document } = await own.json("import", path);
    const { written, unchanged } = document;
    expect(unchanged).toBe(Number(part.replaceAll(",", "")));
    expect(written + unchanged).toBe(3_000);
  },
  60_000,
);

it("an export leaves no temporary file, and says if it cannot write one", async () => {
  const own = mkdtempSync(join(dir, "tmp-"));
  // Since version 22, Node would keep compiled code there.
  const env = { ...cluster.env, TMPDIR: own, NODE_DISABLE_COMPILE_CACHE: "1" };
  expect((await finished(startVc(["export"], env))).code).toBe(0);
  expect(readdirSync(own)).toEqual([]);
  const missing = await finished(startVc(["export"], { ...env, TMPDIR: join(own, "none") }));
  expect(missing).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining("TMPDIR") });
});

it("says how many of the imported keys are in conflict", async () => {
  await client.update("clash:a", "new");
  const path = file("clash.csv", "clash:a,old\nclash:b,1\n");
  const { code, stdout, stderr } = await cluster.vc("import", path, "--existing", "add");
  expect({ code, stdout }).toEqual({ code: 0, stdout: "imported 2 keys\n" });
  expect(stderr).toMatch(/^1 imported key is in conflict\.\n.* keys --conflicts\n$/);
});
