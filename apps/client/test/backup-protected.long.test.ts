/**
 * Data that was served with an access file stays protected in a backup, and after a restore on
 * another machine.
 */
import { existsSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { startTestServer } from "@vclock/server";
import { beforeEach, expect, it, onTestFinished } from "vitest";

import { runCommand } from "./support/in-process.js";

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-backup-"));
  return () => rmSync(dir, { recursive: true, force: true });
});

it.each([[[]], [["--compress"]]])(
  "a restored server needs its access file: %j",
  async (flags: string[]) => {
    const accessFile = join(dir, "access.json");
    const added = await runCommand(["access add", "admin", "--all", "--access-file", accessFile]);
    const dataDir = join(dir, "data/s1");
    const server = await startTestServer({ dataDir, accessFile, admin: { port: 0 } });
    const env = { VC_SERVERS: `s1=${server.address}`, VC_TOKEN: added.stdout.trim() };
    const backup = ["backup", join(dir, "monday"), "--admin-ports", `${server.adminPort}`];
    expect(await runCommand([...backup, ...flags], env)).toMatchObject({ code: 0 });
    await server.stop();

    symlinkSync(join(dir, "monday/s1"), join(dir, "latest"));
    const restore = ["restore", join(dir, "latest"), "--data", join(dir, "new")];
    expect(await runCommand(restore, env)).toMatchObject({ code: 0 });
    await expect(startTestServer({ dataDir: join(dir, "new/s1") })).rejects.toThrow(
      "was served with an access file",
    );
  },
);

it.each([
  ["says that it is open", "false", { VC_TOKEN: `vc_${"a".repeat(43)}` }, false],
  ["is older, and gets a token", undefined, { VC_TOKEN: `vc_${"a".repeat(43)}` }, true],
  ["is older, and gets none", undefined, {}, false],
])("the backup of a server that %s", async (_, said, token, isProtected) => {
  const source = await startTestServer({ dataDir: join(dir, "data/s1"), admin: { port: 0 } });
  onTestFinished(() => source.stop());
  const answer = await fetch(`http://127.0.0.1:${source.adminPort}/v1/backup`);
  expect(answer.headers.get("vclock-protected")).toBe("false");
  const copy = Buffer.from(await answer.arrayBuffer());
  const headers = { "vclock-server": "s1", ...(said && { "vclock-protected": said }) };
  const server = createServer((_, response) => response.writeHead(200, headers).end(copy));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const env = { VC_SERVERS: `s1=${source.address}`, ...token };
  const saved = await runCommand(["backup", join(dir, "monday"), "--admin-ports", `${port}`], env);
  expect(saved).toMatchObject({ code: 0 });
  expect(existsSync(join(dir, "monday/s1/protected"))).toBe(isProtected);
});
