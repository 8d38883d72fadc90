/**
 * The files that npm publishes, in another folder: without the repository around them, and first
 * without dependencies.
 */
import { spawn } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, it } from "vitest";

import { COMMANDS } from "../src/index.js";
import { sharedCluster } from "./support/cluster.js";
import { Documents, finished, freePorts, type Finished } from "./support/processes.js";

const ROOT = join(import.meta.dirname, "..");
/** Prints the files that were loaded when the process ends. */
const REPORT = join(import.meta.dirname, "support/loaded.cjs");

const dir = mkdtempSync(join(tmpdir(), "vc-package-"));
const bin = join(dir, "bin/run.js");

beforeAll(() => {
  // The test of the packed package, in the long run, proves that npm takes the same files.
  const { files } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  const published: string[] = files.filter((name: string) => !name.startsWith("!"));
  for (const name of [...published, "package.json"]) {
    if (existsSync(join(ROOT, name))) {
      cpSync(join(ROOT, name), join(dir, name), { recursive: true });
    }
  }
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function start(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  return spawn(process.execPath, args, {
    cwd: dir,
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
}

function run(args: readonly string[], env?: Readonly<Record<string, string>>): Promise<Finished> {
  return finished(start([bin, ...args], env));
}

it("in a clone that is not built: says how to build it", async () => {
  const clone = join(dir, "clone");
  cpSync(join(ROOT, "bin"), join(clone, "bin"), { recursive: true });
  const { code, stderr } = await finished(start([join(clone, "bin/run.js"), "--help"]));
  expect(code).toBe(1);
  expect(stderr).toMatchInlineSnapshot(`
    "error: vc is not built yet.
      To build it:  npm run build
      To build it and start three servers:  npm start
    "
  `);
});

it("tells its version", async () => {
  const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  const stdout = `@vclock/cli/${version} ${process.platform}-${process.arch} node-${process.version}\n`;
  expect(await run(["--version"])).toEqual({ code: 0, stdout, stderr: "" });
  expect(await run(["-V"])).toEqual({ code: 0, stdout, stderr: "" });
});

it("loads every command by its name", async () => {
  const { loaders } = createRequire(import.meta.url)(join(ROOT, "bundle/vc.cjs"));
  const names = Object.entries(COMMANDS).flatMap(([name, { aliases }]) => aliases.concat(name));
  expect(Object.keys(loaders).sort()).toEqual(names.sort());
  for (const [name, { summary }] of Object.entries(COMMANDS)) {
    expect((await loaders[name]()).default.summary).toBe(summary);
  }
});

it("talks to servers without its dependencies, and loads only what a command needs", async () => {
  const { env } = await sharedCluster();
  expect(await run(["update", "packed", "blue"], env)).toMatchObject({ code: 0 });
  expect(await run(["trace", "--key", "packed"], env)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("update packed"),
  });
  // On a machine where development mode has run, `vc` needs a hash to look for it.
  const fresh = { ...env, XDG_STATE_HOME: join(dir, "state") };
  const read = await finished(start(["--require", REPORT, bin, "read", "packed"], fresh));
  expect(read).toMatchObject({ code: 0, stdout: "blue\n" });
  const { files, ofNode } = JSON.parse(read.stderr.trimEnd().split("\n").at(-1) ?? "") as {
    files: string[];
    ofNode: string[];
  };
  // The bundler decides which parts get a file of their own.
  expect(files.length).toBeLessThan(30);
  for (const never of ["node_modules", "serve.cjs", "trace.cjs", "seldom", "prompts", "lmdb"]) {
    expect(files.filter((path) => path.includes(never))).toEqual([]);
  }
  expect(ofNode).toContain("NativeModule net");
  expect(ofNode.filter((name) => /^NativeModule (?:crypto|https?|tls)$/.test(name))).toEqual([]);
});

it("reports errors, and with DEBUG their place in the source", async () => {
  const wrong = ["read", "a", "--timeout", "soon"];
  const { code, stderr } = await run(wrong, { DEBUG: "" });
  expect(code).toBe(2);
  expect(stderr).toMatch(/^error: --timeout: .*\n {2}For help: {2}(?:npx )?vc read --help\n$/);
  const debug = await run(wrong, { DEBUG: "vc" });
  expect(debug.stderr).toMatch(/\n {4}at \S+ \(.*\/src\/settings\/settings\.ts:\d+:\d+\)\n/);
});

it("has a manual page, and the licences of what is bundled", () => {
  const { man } = JSON.parse(readFileSync(join(dir, "package.json"), "utf8"));
  // npm links only the pages of a list.
  expect(man).toEqual(["man/vc.1"]);
  expect(readFileSync(join(dir, man[0]), "utf8")).toContain('.SS "vc doctor"');
  const licences = readFileSync(join(dir, "bundle/LICENCES.txt"), "utf8");
  for (const name of ["@oclif/core", "@clack/prompts", "msgpackr"]) {
    expect(licences).toMatch(new RegExp(`^${name} \\d.*: MIT\\n\\n.*(?:MIT|Copyright)`, "m"));
  }
});

it("with its dependencies: helps, completes, suggests, and starts servers", async () => {
  symlinkSync(join(ROOT, "node_modules"), join(dir, "node_modules"));
  const help = await run(["help"]);
  expect(help).toMatchObject({ code: 0, stderr: "" });
  for (const part of ["KEYS\n", "  doctor ", "TOPICS\n"]) expect(help.stdout).toContain(part);
  expect((await run(["help", "settings"])).stdout).toMatch(/vclock\.json[^]*VC_SERVERS/);
  const command = await run(["doctor", "--help"]);
  expect(command.stdout).toMatch(/--strict[^]*SEE ALSO\n {2}vc status, vc serve/);
  expect((await run(["help", "json", "doctor"])).stdout).toMatch(/ {2}doctor [^]*\n {2}errors /);
  expect((await run(["completion", "bash"])).stdout).toContain("doctor");
  expect(await run(["docter"])).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/Did you mean this\?\n {4}(?:npx )?vc doctor/),
  });

  const flags = ["--json", "--memory", "--admin-ports", "none", "--ports", ...(await freePorts(1))];
  const serving = new Documents(start([bin, "serve", ...flags]));
  await serving.find(({ event }) => event === "ready");
  serving.child.kill("SIGTERM");
  expect(await serving.ended).toMatchObject({ code: 0 });
  expect(serving.all.at(-1)).toEqual({ event: "stopped" });
});
