/** Runs the examples of the guides for apps as readers do: in a folder of their own, on builds. */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, realpath, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { withAssertions } from "@vclock/toolkit/examples";
import { afterAll, beforeAll, expect, it } from "vitest";

const PACKAGE = join(import.meta.dirname, "..");
const ROOT = join(PACKAGE, "../..");
const INSTALLED = [
  "@testing-library/react",
  "@types/node",
  "@types/react",
  "@vclock/local",
  "@vclock/sdk",
  "fractional-indexing",
  "jsdom",
  "react",
  "vitest",
  "zod",
];
const compilerOptions = {
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  module: "nodenext",
  target: "es2022",
  lib: ["esnext", "dom"],
  jsx: "react-jsx",
};

/** The `js` blocks of each of these guides are the steps of one program. */
const PROGRAMS = [
  "records",
  "queries",
  "forms-and-conflicts",
  "merging",
  "deletes",
  "relations",
  "moving",
  "manual-order",
  "schemas",
  "record-size",
  "keys",
  "status",
  "../reference/local-keys",
  "../reference/local-alternatives",
];
/** What those blocks take for granted. The devices are offline until a comment says otherwise. */
const GIVEN = `
const { expect: __expect } = await import("vitest");
const { z } = await import("zod");
const { collection } = await import("@vclock/local/records");
const app = await (await import("@vclock/dev/testing")).startTestApp();
const devices = [await app.device("ann"), await app.device("bob")];
const [local, bobsLocal] = devices.map((device) => device.local);
const space = await app.createSpace(devices[0], { bob: "writer" });
const Todo = z.object({ title: z.string(), done: z.boolean().default(false) });
const todos = collection(local, space.prefix + "todos/", { schema: Todo });
const bobsTodos = collection(bobsLocal, todos.prefix, { schema: Todo });
// Node 20 lacks it.
Array.fromAsync ??= async (items) => {
  const all = [];
  for await (const item of items) all.push(item);
  return all;
};
async function sync() {
  for (const device of devices) await device.online();
  for (const device of devices) await device.offline();
}
`;
/** For the guides that edit a record which both devices have. */
const GIVEN_RECORD = `const { id } = await todos.insert({ title: "bread" });`;
const GIVEN_BY_GUIDE: Record<string, string> = {
  "forms-and-conflicts": GIVEN_RECORD,
  deletes: GIVEN_RECORD,
  moving: "const workshop = await app.createSpace(devices[0], {});",
};

let folder = "";

/** Each block is a scope inside the previous one, so it can use or redeclare that one's names. */
function programOf(guide: string, text: string): string {
  const blocks = Array.from(text.matchAll(/^```js\n([^]*?)^```/gm), ([, code = ""]) =>
    withAssertions(code)
      .replaceAll(/^import (.*) from (.*);$/gm, "const $1 = await import($2);")
      .replaceAll("// Both devices sync.", "await sync();")
      .replaceAll("// The device is online.", "await devices[0].online();")
      .replaceAll("// Bob's device is online.", "await devices[1].online();")
      // The later of two edits is shown, and a busy machine can delay the time of the first.
      .replaceAll(/^await bobsTodos/gm, "await new Promise((end) => setTimeout(end, 2000)); $&"),
  );
  expect(blocks).not.toEqual([]);
  const steps = blocks.reduceRight((inner, block) => `{\n${block}${inner}}\n`, "");
  return `${GIVEN}${GIVEN_BY_GUIDE[guide] ?? ""}\nawait sync();\n${steps}await app.close();\n`;
}

async function install(name: string, source: string): Promise<void> {
  const path = join(folder, "node_modules", name);
  await mkdir(dirname(path), { recursive: true });
  await symlink(await realpath(source), path, "junction");
}

/** Resolves when the process has ended by itself, so it has left no handle open. */
function node(...args: string[]): Promise<{ hasFailed: boolean; output: string }> {
  const env = { PATH: process.env["PATH"], NO_COLOR: "1" };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: folder, env, timeout: 80_000 }, (error, out, err) =>
      resolve({ hasFailed: error !== null, output: out + err }),
    );
  });
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "vclock-guides-"));
  await install("@vclock/dev", PACKAGE);
  for (const name of INSTALLED) await install(name, join(PACKAGE, "node_modules", name));
  await writeFile(join(folder, "package.json"), JSON.stringify({ type: "module" }));
  await writeFile(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  for (const guide of ["testing", "backends", "react", "../reference/local-alternatives"]) {
    const text = await readFile(join(ROOT, `docs/apps/${guide}.md`), "utf8");
    for (const block of text.split("```")) {
      const [, first = "", ...code] = block.split("\n");
      if (first.startsWith("// ")) await writeFile(join(folder, first.slice(3)), code.join("\n"));
    }
  }
});

afterAll(() => rm(folder, { recursive: true, force: true }));

it("the examples compile", async () => {
  const result = await node(join(ROOT, "node_modules/typescript/bin/tsc"));
  expect(result).toEqual({ hasFailed: false, output: "" });
});

it("await using compiles with the libraries of Vite's template", async () => {
  const code = `import { startTestApp } from "@vclock/dev/testing";
await using app = await startTestApp();`;
  const options = { ...compilerOptions, lib: ["es2023", "dom"], types: [] };
  const config = { compilerOptions: options, files: ["using.ts"] };
  await writeFile(join(folder, "using.ts"), code);
  await writeFile(join(folder, "template.json"), JSON.stringify(config));
  const result = await node(join(ROOT, "node_modules/typescript/bin/tsc"), "-p", "template.json");
  expect(result).toEqual({ hasFailed: false, output: "" });
});

it("the examples pass in Vitest, also under jsdom, without a warning", async () => {
  const { hasFailed, output } = await node(
    "node_modules/vitest/vitest.mjs",
    "run",
    ".test.ts",
    "--testTimeout=60000",
    "--maxWorkers=2",
  );
  expect(output).toContain("Tests  4 passed (4)");
  expect(output).not.toContain("stderr");
  expect(hasFailed).toBe(false);
});

it("the example for node:test passes, and its process ends", async () => {
  const result = await node("status.test.mjs");
  expect(result).toEqual({ hasFailed: false, output: expect.stringContaining("pass 1") });
});

it.each(PROGRAMS)("the examples of %s.md give the results that they show", async (guide) => {
  const text = await readFile(join(ROOT, `docs/apps/${guide}.md`), "utf8");
  const file = `${basename(guide)}.mjs`;
  await writeFile(join(folder, file), programOf(guide, text));
  const { hasFailed, output } = await node(file);
  expect(hasFailed ? output : "").toBe("");
  expect(hasFailed).toBe(false);
});
