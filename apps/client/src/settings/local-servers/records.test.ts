import { execFile } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterEach, beforeEach, describe, expect, it } from "vitest";

import { hintText, vc } from "../../cli/hint.js";
import { DEFAULT_CALL } from "../../cli/suggestions.js";
import { resolveSettings, type ClusterFlags } from "../settings.js";
import { dataElsewhere, formerData } from "./former-data.js";
import { readRecords, RECORDS_MAX, writeRecords, type LocalServer } from "./records.js";
import { startOf } from "./start-call.js";

let dir: string;
let env: Readonly<Record<string, string>>;
beforeEach(() => {
  dir = fs.mkdtempSync(join(tmpdir(), "vc-records-"));
  env = { XDG_STATE_HOME: dir };
});
afterEach(() => fs.rmSync(dir, { recursive: true }));

const server = (port: number, data = "/srv"): LocalServer => ({
  cluster: "vclock",
  name: "s1",
  address: `localhost:${port}`,
  data,
});
const files = (): string[] =>
  fs.readdirSync(join(dir, "vclock/servers")).map((name) => join(dir, "vclock/servers", name));

it("a later start replaces the record, and comes first", () => {
  const later = { ...server(1), mergeRules: { "n:": "largest" } };
  for (const each of [server(1), server(2), later]) writeRecords([each], env);
  expect(readRecords(env)).toEqual([later, server(2)]);
});

it("the oldest records are removed", () => {
  writeRecords([server(0)], env);
  const later = Array.from({ length: RECORDS_MAX }, (_, i) => server(i + 1));
  writeRecords(later, env);
  expect(files()).toHaveLength(RECORDS_MAX);
  expect(readRecords(env)).not.toContainEqual(server(0));
});

it.each([
  ["is cut off", (text: string) => text.slice(0, 30)],
  ["has a later format", (text: string) => text.replace('"format": 1', '"format": 2')],
  ["has a number as its folder", (text: string) => text.replace('"/srv"', "7")],
  ["has an empty site", (text: string) => text.replace('"/srv"', '"/srv", "site": null')],
])("a record that %s is left out, and stays", (_, change) => {
  writeRecords([server(1)], env);
  const [path = ""] = files();
  fs.writeFileSync(path, change(fs.readFileSync(path, "utf8")));
  writeRecords([server(2)], env);
  expect(readRecords(env)).toEqual([server(2)]);
  expect(files()).toContain(path);
});

it("processes that write at the same time lose no record", async () => {
  const built = new URL("../../../dist/settings/local-servers/records.js", import.meta.url);
  const script = (first: number): string => `
    const { readRecords, writeRecords } = await import(${JSON.stringify(built)});
    const server = ${JSON.stringify(server(0))};
    writeRecords([{ ...server, address: "localhost:${first}" }]);
    while (readRecords().length < 2);
    for (let i = 1; i < 50; i += 1) writeRecords([{ ...server, address: "localhost:" + (${first} + i) }]);`;
  const run = (first: number): Promise<unknown> =>
    promisify(execFile)(process.execPath, ["--input-type=module", "-e", script(first)], {
      env,
      timeout: 20_000,
    });
  await Promise.all([run(100), run(200)]);
  expect(readRecords(env)).toHaveLength(100);
}, 30_000);

/**
 * The release wrote the fixtures, in /srv/vc, after these calls of `vc serve`:
 *
 *     --ports 60799 58945 --cluster 'my shop' --data a --access-file access.json --cluster-secret-file secret --merge …
 *     --ports 60799 58945 --cluster 'my shop'
 *     --ports 46865 --data b --config conf/vclock.json
 *     --nats … --site us --worker 1/2 --data w --json
 *     --nats … --site us --worker 2/2 --memory
 */
describe("the files of release 727507a", () => {
  const SHOP = { ports: ["60799", "58945"], cluster: "my shop" };
  const NAMES = ["s1", "s2"];
  const settings = (flags: ClusterFlags) => resolveSettings(flags, {}, dir);
  const start = (flags: ClusterFlags): string =>
    hintText(vc("serve"), startOf(DEFAULT_CALL, settings(flags), readRecords(env)).call)
      .split(dir)
      .join("");

  beforeEach(() => {
    const fixtures = join(import.meta.dirname, "../../../testdata/727507a-state");
    fs.mkdirSync(join(dir, "vclock"));
    for (const file of fs.readdirSync(fixtures)) {
      const text = fs.readFileSync(join(fixtures, file), "utf8");
      fs.writeFileSync(join(dir, "vclock", file), text.replaceAll("/srv/vc", dir));
    }
    for (const folder of ["a/s1", "a/s2", "b/s1", "w/us/s1"]) {
      fs.mkdirSync(join(dir, folder), { recursive: true });
      fs.writeFileSync(join(dir, folder, "data.mdb"), "");
    }
  });

  it("have data folders, protection and merge rules", () => {
    expect(start({ ...SHOP, data: "new" })).toBe(
      "vc serve --data /a --cluster-secret-file /secret --access-file /access.json --merge tags:=union a=b:=largest",
    );
    expect(start({ ports: ["46865"] })).toBe("vc serve --data /b --config /conf/vclock.json");
  });

  it("have the start that may have been a mistake", () => {
    const records = readRecords(env);
    expect(formerData(settings(SHOP), NAMES, records)).toBeUndefined();
    expect(dataElsewhere(settings(SHOP), NAMES, records)?.dir).toBe(join(dir, "a"));
  });

  it("have workers", () => {
    const worker =
      "VC_SERVERS=localhost:56435,localhost:44239 vc serve --nats nats://localhost:44695 --site us --worker";
    expect(start({ ports: ["56435", "44239"] }).split("\nIn another terminal:  ")).toEqual([
      `${worker} 1/2 --admin-ports none --log-level warn --data /w`,
      `${worker} 2/2 --memory --admin-ports none --log-level warn`,
    ]);
  });

  it("count only for servers without a newer record", () => {
    writeRecords(
      [46865, 56435].map((port) => server(port, join(dir, "b"))),
      env,
    );
    expect(start({ ports: ["46865"] })).toBe("vc serve --data /b");
    expect(start({ ports: ["56435"] })).toBe("vc serve --data /b");
    expect(start({ ports: ["44239"] })).toContain("--worker 2/2");
  });

  it("may be damaged", () => {
    fs.writeFileSync(join(dir, "vclock/workers.json"), '{"56435": "{", "44239": "{}"}');
    expect(start({ ports: ["56435", "44239"] })).toBe("vc serve");
  });
});
