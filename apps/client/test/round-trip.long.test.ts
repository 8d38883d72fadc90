/** Any value that the SDK can store survives `vc export` and `vc import`. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { raw, type Storable } from "@vclock/sdk";
import fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";

import { startAlone } from "./support/alone.js";
import type { Commands } from "./support/cluster.js";

const text = fc.oneof(fc.string({ unit: "binary" }), fc.string(), fc.bigInt().map(String));
/** Names that mean something in a file, or to JavaScript. */
const name = fc.constantFrom(
  ..."$binary $bigint $number $date $raw $object key value values __proto__ toJSON".split(" "),
);
const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, true, false),
    fc.double(),
    // JSON has these without an exponent, and with other digits than their exact ones.
    fc.double({ min: 2 ** 53, max: 1e21 }).chain((large) => fc.constantFrom(large, -large)),
    fc.bigInt({ min: -(2n ** 63n), max: 2n ** 64n - 1n }),
    text,
    fc.uint8Array(),
    fc.date({ noInvalidDate: true }),
    fc.array(tie("data"), { maxLength: 4 }),
    fc.dictionary(fc.oneof(name, text), tie("data"), { maxKeys: 3 }),
  ),
}));
const storable = fc.oneof(
  { weight: 9, arbitrary: data },
  {
    weight: 1,
    arbitrary: fc.tuple(fc.nat(255), fc.uint8Array()).map(([tag, bytes]) => raw(tag, bytes)),
  },
);
const EXTREMES = [
  Array.from({ length: 128 }).reduce((inner) => ({ $object: inner }), 1),
  '"'.repeat(1_000_000) + "1".repeat(16),
  new Date(8.64e15),
  new Date(-8.64e15),
];

async function contents(server: Commands, keys: readonly string[]): Promise<unknown[]> {
  const client = await server.connect();
  onTestFinished(() => client.close());
  const reads = await Promise.all(keys.map((key) => client.read(key)));
  return reads.map(({ versions }) =>
    versions.map((version) => (version.type === "value" ? version.value : version.raw)),
  );
}

const seed = Number(process.env["VC_TEST_SEED"] ?? Math.floor(Math.random() * 2 ** 31));

it(`random values and keys, with VC_TEST_SEED=${seed}`, async () => {
  const values = [...EXTREMES, ...fc.sample(storable, { seed, numRuns: 500 })];
  const keys = fc.sample(text, { seed, numRuns: values.length }).map((key, i) => `${key}:${i}`);
  const [source, target] = await Promise.all([startAlone(), startAlone()]);
  const client = await source.connect();
  onTestFinished(() => client.close());
  await Promise.all(keys.map((key, i) => client.update(key, values[i] as Storable)));

  const dir = mkdtempSync(join(tmpdir(), "vc-round-trip-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, "keys.jsonl");
  writeFileSync(path, (await source.vc("export")).stdout);
  const { document } = await target.json("import", path);
  expect(document).toMatchObject({ written: keys.length, notes: [] });
  expect(await contents(target, keys)).toStrictEqual(await contents(source, keys));
  expect((await source.json("import", path)).document).toMatchObject({ unchanged: keys.length });
});
