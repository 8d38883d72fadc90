/**
 * `vc resolve` replaces only what the user has seen: with a context, and with the commands that it
 * suggests.
 */
import { beforeAll, describe, expect, it } from "vitest";

import { splitWords } from "../src/shell/words.js";
import { startAlone } from "./support/alone.js";
import { type Commands, sharedCluster } from "./support/cluster.js";

let cluster: Commands;
beforeAll(async () => {
  cluster = await sharedCluster();
});

/** Writes conflicting values, given as JSON. */
async function conflict(key: string, ...values: readonly string[]): Promise<void> {
  for (const value of values) {
    await cluster.vc("update", key, value, "--parse", "--context", "none");
  }
}

const valuesOf = async (key: string): Promise<unknown> =>
  (await cluster.json("read", key)).document.values;

it("keeps the time of a value that expires", async () => {
  for (const value of ["a", "b"])
    await cluster.vc("update", "r:ttl", value, "--ttl", "1h", "--context", "none");
  await cluster.vc("resolve", "r:ttl", "--keep", "1");
  const { versions } = (await cluster.json("read", "r:ttl")).document;
  expect(versions).toEqual([expect.objectContaining({ value: "a", ttlMs: expect.any(Number) })]);
  expect(versions[0].ttlMs).toBeLessThanOrEqual(3_600_000);
});

describe("with a context", () => {
  it.each([
    [
      ["--keep", "DOT"],
      ["c", "b"],
    ],
    [
      ["--keep", "JSON"],
      ["c", "b"],
    ],
    [
      ["--value", "d"],
      ["c", "d"],
    ],
    [["--delete"], ["c"]],
  ])("%j leaves a later value alone", async (how, values) => {
    const key = `r:${how.join(":")}`;
    await conflict(key, '"a"', '"b"');
    const { context, versions } = (await cluster.json("read", key)).document;
    await conflict(key, '"c"');
    const { dot } = versions[1];
    const named = { DOT: `${dot.node}:${dot.counter}`, JSON: JSON.stringify(dot) };
    const flags = how.map((word) => named[word as keyof typeof named] ?? word);
    const { code, document } = await cluster.json("resolve", key, ...flags, "--context", context);
    expect({ code, left: document.values }).toEqual({ code: 0, left: values });
    expect(await valuesOf(key)).toEqual(values);
  });

  it("takes no number, which can stand for another value by now", async () => {
    await conflict("r:n", '"a"', '"b"');
    const { context } = (await cluster.json("read", "r:n")).document;
    await conflict("r:n", '"c"');
    const third = await cluster.vc("resolve", "r:n", "--keep", "1", "--context", context);
    expect(third).toMatchObject({ code: 2, stderr: expect.stringContaining("vc read r:n\n") });
    expect(await valuesOf("r:n")).toHaveLength(3);
  });

  it("that covers no value changes nothing", async () => {
    await conflict("r:none", '"a"', '"b"');
    const none = await cluster.vc("resolve", "r:none", "--value", "c", "--context", "none");
    expect(none).toMatchObject({ code: 2, stdout: "" });
    expect(none.stderr).toContain("The context covers none of the 2 conflicting values.");
    expect(await valuesOf("r:none")).toEqual(["a", "b"]);
  });
});

it.each([
  ["--keep", ["[3]", "[1]"]],
  ["--value", ["[3]", "[9]"]],
])("the suggested command with %s replaces only the listed values", async (flag, values) => {
  const key = `r:suggested:${flag.slice(2)}`;
  await conflict(key, "[1]", "[2]");
  const { stderr } = await cluster.vc("resolve", key);
  await conflict(key, "[3]");
  const [, line = ""] = new RegExp(`vc (resolve .*${flag} .*)`).exec(stderr) ?? [];
  expect(line).not.toBe("");
  const words = splitWords(line).map((word) => (word === "JSON" ? "[9]" : word));
  expect((await cluster.vc(...words)).code).toBe(0);
  expect(await valuesOf(key)).toEqual(values.map((value) => JSON.parse(value) as unknown));
});

describe("a key with a merge rule", () => {
  it("takes any number of updates, and is resolved to the merged value", async () => {
    const alone = await startAlone({ "tags:": "union" });
    const client = await alone.connect();
    for (let i = 1; i <= 65; i++) await client.update("tags:7", [i], { context: "none" });
    await client.close();
    const { document } = await alone.json("resolve", "tags:7");
    expect(document).toMatchObject({ conflict: false, kept: null, replaced: { length: 2 } });
    expect(document.values[0]).toHaveLength(65);
  });

  it("can be a counter after the command that the error suggests", async () => {
    const alone = await startAlone({ "high:": "largest" });
    for (const value of ["3", "5"])
      await alone.vc("update", "high:ann", value, "--parse", "--context", "none");
    const { stderr } = await alone.vc("add", "high:ann");
    expect(stderr).toMatch(/vc resolve high:ann$/m);
    await alone.vc("resolve", "high:ann");
    expect(await alone.vc("add", "high:ann")).toMatchObject({ code: 0, stdout: "6\n" });
  });

  it("is resolved as the flags say, with the dot and the context of a read with --versions", async () => {
    const alone = await startAlone({ "high:": "largest" });
    const write = (value: string) =>
      alone.vc("update", "high:ann", value, "--parse", "--context", "none");
    for (const value of ["3", "5"]) await write(value);
    const { versions, context } = (await alone.json("read", "high:ann", "--versions")).document;
    await write("4");
    const { node, counter } = versions[0].dot;
    const unknown = await alone.vc("resolve", "high:ann", "--keep", "9");
    expect(unknown.stderr).toMatch(/vc read high:ann --versions$/m);
    const flags = ["--keep", `${node}:${counter}`, "--context", context];
    expect(await alone.vc("resolve", "high:ann", ...flags)).toMatchObject({ code: 0 });
    const left = (await alone.json("read", "high:ann", "--versions")).document.values;
    expect(left).toEqual([4, 3]);
  });
});
