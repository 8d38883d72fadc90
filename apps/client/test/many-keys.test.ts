/**
 * `vc read` and `vc delete` with `--prefix`, and values in files.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, it } from "vitest";

import { resolveSettings } from "../src/settings/settings.js";
import { listToDelete, deleteKeys } from "../src/keys/delete-keys.js";
import { type Commands, sharedCluster } from "./support/cluster.js";

const dir = mkdtempSync(join(tmpdir(), "vc-keys-"));
const { signal } = new AbortController();
let cluster: Commands;
beforeAll(async () => {
  cluster = await sharedCluster();
});
afterAll(() => rmSync(dir, { recursive: true }));

describe("vc read", () => {
  it("--prefix prints keys with values, and conflicts only where none is mistaken for a value", async () => {
    await cluster.vc("update", "many-p:a", "1");
    await cluster.vc("update", "many-p:b", "2");
    await cluster.vc("update", "many-p:b", "3", "--context", "none");
    expect(await cluster.vc("read", "--prefix", "many-p:")).toMatchObject({
      code: 3,
      stdout: "many-p:a\t1\n",
      stderr: expect.stringContaining("many-p:b has 2 conflicting values"),
    });
    const { code, stdout } = await cluster.vc("read", "--prefix", "many-p:", "--json");
    const documents = stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(code).toBe(0);
    expect(documents).toMatchObject([
      { key: "many-p:a", values: ["1"] },
      { key: "many-p:b", values: ["2", "3"] },
    ]);
    const one = await cluster.vc("read", "many-p:a", "--prefix", "many-p:");
    expect(one).toMatchObject({ code: 2, stderr: expect.stringContaining("many-p:a") });
  });

  it("-o saves the bytes, and leaves the file alone if there is no value", async () => {
    const path = join(dir, "value");
    await cluster.vc("update", "many-o:a", "text");
    expect(await cluster.vc("read", "many-o:a", "-o", path)).toEqual({
      code: 0,
      stdout: "",
      stderr: "",
    });
    expect((await cluster.vc("read", "many-o:none", "-o", path)).code).toBe(4);
    expect(readFileSync(path, "utf8")).toBe("text");
    expect(readdirSync(dir)).toEqual(["value"]);
    writeFileSync(path, "kept");
    const folder = await cluster.vc("read", "many-o:a", "-o", join(path, "x"));
    expect(folder).toMatchObject({ code: 1, stderr: expect.stringContaining(path) });
  });

  it("--quiet prints only the value", async () => {
    expect(await cluster.vc("read", "many-q:none", "--quiet")).toEqual({
      code: 4,
      stdout: "",
      stderr: "",
    });
  });
});

describe("vc delete --prefix", () => {
  it("needs --yes without a terminal, and says what it would delete", async () => {
    for (const key of ["many-d:1", "many-d:2", "many-d:3", "many-d:4"])
      await cluster.vc("update", key, "1");
    const { code, stderr } = await cluster.vc("delete", "--prefix", "many-d:");
    expect(code).toBe(2);
    expect(stderr).toContain(
      "This deletes 4 keys: many-d:1, many-d:2, many-d:3 and 1 more. Nothing was deleted",
    );
    expect(stderr).toContain("vc delete --prefix many-d: --yes");
    expect((await cluster.vc("delete", "--prefix", "many-d:", "--yes")).stdout).toBe(
      "deleted 4 keys\n",
    );
    expect((await cluster.vc("keys", "many-d:")).stdout).toBe("");
    expect((await cluster.vc("delete", "--prefix", "many-d:", "--yes")).code).toBe(4);
  });

  it("is not necessary for --yes: a single key is deleted without a question", async () => {
    await cluster.vc("update", "many-y", "1");
    expect(await cluster.vc("delete", "many-y", "--yes")).toMatchObject({ code: 0 });
  });

  it("keeps what is written after the keys were listed", async () => {
    const client = await cluster.connect();
    try {
      await client.update("many-w:1", "old");
      await client.update("many-w:2", "old");
      const listed = await listToDelete(client, "many-w:", signal);
      await client.update("many-w:2", "new");
      await client.update("many-w:3", "new");
      const scope = { client, signal, settings: resolveSettings({}, {}, dir) };
      expect(await deleteKeys(scope, listed, () => undefined)).toEqual({ deleted: 1, kept: 1 });
      const left = await cluster.vc("read", "--prefix", "many-w:");
      expect(left.stdout).toBe("many-w:2\tnew\nmany-w:3\tnew\n");
    } finally {
      await client.close();
    }
  });
});
