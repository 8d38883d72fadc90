/**
 * Files of other tools, and files that could mean two things: what `vc import` stores, and what it
 * says.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, expect, it } from "vitest";

import { startAlone } from "./support/alone.js";
import type { Commands } from "./support/cluster.js";

const FILES = join(import.meta.dirname, "../testdata/import");
const PNG = { $binary: "iVBORw==" };

const dir = mkdtempSync(join(tmpdir(), "vc-import-"));
afterAll(() => rmSync(dir, { recursive: true }));

interface Outcome {
  /** Default: 0. */
  readonly code?: number;
  readonly values?: Readonly<Record<string, unknown>>;
  /** Until when keys live, as a time or as seconds after the import. All others stay. */
  readonly expires?: Readonly<Record<string, Date | number>>;
  readonly stderr: RegExp;
}

const OUTCOMES: Readonly<Record<string, Outcome>> = {
  "consul-export.json": {
    values: { "app/mode": "fast", "app/port": "8080" },
    stderr: /^The file was read as an export of Consul.*\n$/,
  },
  "etcd-first-page.json": { values: { a: "1" }, stderr: /only 1 of 3 keys/ },
  "etcd-one-binary-key.json": {
    code: 6,
    values: { a: "1" },
    stderr: /line 1: .*The key is not UTF-8 text\. In the file, it is "Yv8="/,
  },
  "expires-column.csv": {
    values: { session: "abc" },
    expires: { session: new Date("2031-01-01T00:00:00Z") },
    stderr: /^1 key has expired/,
  },
  "expires-not-iso.jsonl": { code: 2, stderr: /line 1: .*"3600" is not a valid date/ },
  "first-key-empty.csv": {
    code: 6,
    values: { colour: "blue", size: "L" },
    stderr: /1 key could not be imported:\n {2}line 2: .*it is empty.*\n$/,
  },
  "keys-in-braces.csv": { values: { "{user1}:name": "Ann", "{user1}:town": "Bath" }, stderr: /^$/ },
  "lists.env": { code: 2, stderr: /looks like a \.env file/ },
  "npm-redis-dump.json": {
    values: { greeting: "hello", session: "abc" },
    expires: { session: 598 },
    stderr: /read as a dump of Redis[^]*count from this import/,
  },
  "one-record-number-key.jsonl": { code: 2, stderr: /line 1: .* has no string named "key"/ },
  "own-export-large-number.jsonl": {
    values: { event: { atNanos: 1.7123456789012344e18 }, note: "hi" },
    stderr: /^$/,
  },
  "own-json-with-type.jsonl": { values: { icon: PNG }, stderr: /not imported: "type"\n$/ },
  "plain.env": { code: 2, stderr: /looks like a \.env file/ },
  "quote-at-start.tsv": { code: 2, stderr: /line 1: after the quotes of "Fresh"/ },
  "rdbtools-keys-named-key-and-value.json": { code: 2, stderr: /has a key named "key"/ },
  "rdbtools-two-databases.json": { code: 2, stderr: /several databases of Redis/ },
  "riot-json-long-id.json": {
    code: 2,
    stderr: /line 2: .*9007199254740993 would be rounded.*\n.*change its "type"/,
  },
  "title-with-two-cells.csv": { code: 2, stderr: /line 2: this looks like a header/ },
  "wrangler-bulk.json": {
    values: { logo: PNG, session: "abc" },
    expires: { session: 600 },
    stderr: /count from this import\.\n1 key has expired/,
  },
};

async function stored(server: Commands) {
  const lines = (await server.vc("export")).stdout.trimEnd().split("\n").slice(1);
  const all = lines.map((line) => JSON.parse(line));
  const timed = all.filter(({ expires }) => expires !== undefined);
  return {
    values: Object.fromEntries(
      all.map(({ key, values }) => [key, values.length === 1 ? values[0] : values]),
    ),
    expiresMs: new Map(timed.map(({ key, expires }) => [key, Date.parse(expires[0])])),
  };
}

it.each(readdirSync(FILES))("%s", async (name) => {
  const { code = 0, values = {}, expires = {}, stderr } = OUTCOMES[name] as Outcome;
  const server = await startAlone();
  const startMs = Date.now();
  const finished = await server.vc("import", join(FILES, name));
  expect(finished).toMatchObject({ code, stderr: expect.stringMatching(stderr) });
  const found = await stored(server);
  expect(found.values).toEqual(values);
  expect([...found.expiresMs.keys()]).toEqual(Object.keys(expires));
  for (const [key, time] of Object.entries(expires)) {
    const expectedMs = typeof time === "number" ? startMs + time * 1000 : time.getTime();
    const offMs = Math.abs((found.expiresMs.get(key) ?? 0) - expectedMs);
    expect(offMs).toBeLessThanOrEqual(Date.now() - startMs + 1_000);
  }
});

it("a file whose TTLs count from the import is the same file minutes later", async () => {
  const server = await startAlone();
  const path = join(FILES, "npm-redis-dump.json");
  await server.vc("update", "session", "abc", "--ttl", "1m");
  const { document } = await server.json("import", path, "--existing", "add");
  expect(document).toMatchObject({ written: 1, unchanged: 1, conflicts: 0 });
});

it("--json has the notes, too", async () => {
  const server = await startAlone();
  const { document } = await server.json("import", join(FILES, "etcd-first-page.json"));
  expect(document.notes).toEqual([
    expect.stringContaining("1 of 3 keys"),
    'These fields of the file were not imported: "version"',
  ]);
});

it.skipIf(process.platform === "win32")("the suggested command converts a .env file", async () => {
  const server = await startAlone();
  const { stderr } = await server.vc("import", join(FILES, "plain.env"));
  const [command = ""] = /node -p .*/.exec(stderr) ?? [];
  writeFileSync(join(dir, ".env"), readFileSync(join(FILES, "plain.env")));
  spawnSync("sh", ["-c", `${command} > env.json`], { cwd: dir });
  await server.vc("import", join(dir, "env.json"));
  expect((await stored(server)).values).toEqual({ NAME: "Corner Bakery", PORT: "8080" });
});
