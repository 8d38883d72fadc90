/**
 * Runs the commands of the pages for services as they are printed there, one after the other, on a
 * new cluster.
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { type RunningServer, startServer } from "@vclock/server";
import { freePorts } from "@vclock/toolkit/ports";
import { afterAll, beforeAll, expect, it } from "vitest";

import { root } from "../src/documents.js";
import { readGuide, runbooksOf } from "./runbooks.js";

const dir = mkdtempSync(join(tmpdir(), "vc-data-guide-"));
let servers: readonly RunningServer[] = [];
let list = "";

beforeAll(async () => {
  mkdirSync(join(dir, "bin"));
  symlinkSync(join(root, "apps/client/bin/run.js"), join(dir, "bin/vc"));
  const ports = await freePorts(3);
  list = ports.map((port) => `127.0.0.1:${port}`).join();
  const members = ports.map((port, index) => ({ name: `s${index + 1}`, host: "127.0.0.1", port }));
  const mergeRules = { "tags:": "union", "best:": "largest" } as const;
  const options = { members, mergeRules, admin: null, dataDir: null, logLevel: "silent" } as const;
  servers = await Promise.all(members.map(({ name }) => startServer({ ...options, name })));
  await Promise.all(servers.map((server) => server.untilServing()));
});
afterAll(async () => {
  await Promise.all(servers.map((server) => server.stop()));
  rmSync(dir, { recursive: true });
});

const pages = [
  "import-and-export",
  "migrate",
  "expiry",
  "data-types",
  "conflicts",
  "scripts",
  "tables",
  "table-formats",
];
const blocks = pages.flatMap((page) =>
  [...runbooksOf(readGuide(`services/${page}.md`))].flatMap(([title, all]) =>
    all.map((block) => ({ page, title, ...block })),
  ),
);

it.skipIf(process.platform === "win32").each(blocks)(
  "$page: $title",
  async ({ commands, output }) => {
    const env = { PATH: `${join(dir, "bin")}:${process.env["PATH"]}`, VC_SERVERS: list };
    const run = await promisify(execFile)("bash", ["-e", "-c", commands], { cwd: dir, env });
    expect(run.stdout.replace(/^(updated \S+ {2}).*$/gm, "$1…")).toBe(output);
  },
);
