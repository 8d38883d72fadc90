/** What can go wrong with a compressed backup. `backup.long.test.ts` tests both forms. */
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

import { connect } from "@vclock/sdk";
import { startTestServer } from "@vclock/server";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";

import { runCommand, runJson } from "./support/in-process.js";
import { freePorts } from "./support/processes.js";
import { unpacked } from "./support/released.js";

vi.setConfig({ testTimeout: 120_000 });

let dir: string;
let env: Record<string, string>;
beforeEach(async () => {
  dir = fs.mkdtempSync(join(tmpdir(), "vc-backup-"));
  const [port] = await freePorts(1);
  env = { VC_SERVERS: `s1=127.0.0.1:${port}` };
  return () => fs.rmSync(dir, { recursive: true, force: true });
});

it.each([
  ["cut off", (file: Buffer) => file.subarray(0, -1)],
  ["damaged", (file: Buffer) => file.fill(0, 200, 210)],
  ["too long", (file: Buffer) => Buffer.concat([file, Buffer.from("\n")])],
])("every command refuses one that is %s, and leaves the data alone", async (_, damage) => {
  const backup = unpacked("compressed-backup");
  const path = join(backup, "backup.br");
  fs.writeFileSync(path, damage(fs.readFileSync(path)));
  const data = dirname(unpacked("c742ba8-stopped"));
  const intact = unpacked("727507a-backup");
  for (const words of [
    ["verify", backup],
    ["export", "--backup", backup],
    ["restore", backup, "--data", data],
    ["restore", intact, "--data", data, "--members-from", backup],
  ]) {
    const { code, stderr } = await runCommand(words, env);
    expect([code, stderr], words.join(" ")).toEqual([1, expect.stringMatching(/damaged|cut off/)]);
    expect(fs.readdirSync(data)).toEqual(["s1"]);
  }
});

it.each(["compressed-backup", "compressed-site-backup"])(
  "vc verify reports the size of %s without compression",
  async (name) => {
    const backup = unpacked(name);
    const files = fs.readdirSync(backup).filter((file) => file !== "site.json");
    const storedBytes = files.reduce((sum, file) => sum + fs.statSync(join(backup, file)).size, 0);
    const { document } = await runJson(["verify", backup]);
    expect(document.uncompressedBytes).toBeGreaterThan(storedBytes);
  },
);

it("a server does not start in its folder", async () => {
  const dataDir = unpacked("compressed-backup");
  await expect(startTestServer({ dataDir })).rejects.toThrow("backup.br");
  expect(fs.readdirSync(dataDir)).toEqual(["backup.br"]);
});

it.each(["compressed-backup", "727507a-backup"])(
  "a restore of %s removes what a killed restore has unpacked",
  async (name) => {
    fs.mkdirSync(join(dir, "s1.restoring.incomplete"));
    fs.writeFileSync(join(dir, "s1.restoring.incomplete/data.mdb"), "half");
    const restored = await runCommand(["restore", unpacked(name), "--data", dir], env);
    expect(restored).toMatchObject({ code: 0 });
    expect(fs.readdirSync(dir)).toEqual(["s1"]);
  },
);

it("needs room only for the compressed data, and leaves nothing on a full disk", async ({
  skip,
}) => {
  const disk = fs.mkdtempSync(join(tmpdir(), "vc-disk-"));
  onTestFinished(() => fs.rmdirSync(disk));
  const { status } = spawnSync("mount", ["-t", "tmpfs", "-o", "size=512k", "tmpfs", disk]);
  skip(status !== 0, "only root can mount a small disk");
  onTestFinished(() => void spawnSync("umount", ["-l", disk]));
  await using server = await startTestServer({ dataDir: join(dir, "s1"), admin: { port: 0 } });
  await using client = await connect({ servers: server.address });
  const backUp = (name: string) =>
    runCommand(["backup", join(disk, name), "--compress", "--http-ports", `${server.adminPort}`], {
      VC_SERVERS: `s1=${server.address}`,
    });
  const full = { code: 1, stderr: expect.stringMatching(/disk is full|no room/) };

  await client.update("zeros", new Uint8Array(900_000));
  expect(await backUp("monday")).toMatchObject({ code: 0 });
  await client.update("photo", randomBytes(900_000));
  expect(await backUp("tuesday")).toMatchObject(full);
  expect(fs.readdirSync(disk)).toEqual(["monday"]);
  const restore = ["restore", join(disk, "monday"), "--data", disk];
  expect(await runCommand(restore, env)).toMatchObject(full);
  expect(fs.readdirSync(disk)).toEqual(["monday"]);
});
