/**
 * Follows "Offline apps" in Chromium, with its commands and files. In place of the guide's first
 * step, which needs a registry, the project gets links to the packages of this repository.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";

import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts } from "@vclock/toolkit/ports";
import type { Locator } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";

import { root } from "../src/documents.js";

const guide = readFileSync(join(root, "docs/guides/offline.md"), "utf8");
const run = promisify(execFile);
const patience = { timeout: 60_000 };

/** The packages of the project, by the folder that depends on them. */
const PACKAGES = {
  "packages/local": ["@tanstack/react-db", "zod"],
  "examples/shared-list": [
    "@types/react",
    "@types/react-dom",
    "@vclock/local",
    "jose",
    "react",
    "react-dom",
    "vite",
  ],
};

/** The parts of Vite's template that matter, with the demo issuer among the plugins. */
const TEMPLATE = {
  "package.json": '{ "type": "module" }',
  "index.html": '<div id="root"></div><script type="module" src="/src/main.tsx"></script>',
  "vite.config.ts": `import { demoIssuer } from "./issuer.ts";
    // Vite would reload the page when a later step imports this package.
    const optimizeDeps = { include: ["@tanstack/react-db"] };
    export default { plugins: [demoIssuer], optimizeDeps };`,
  "src/main.tsx": `import { StrictMode } from "react";
    import { createRoot } from "react-dom/client";
    import App from "./App.tsx";
    createRoot(document.getElementById("root")!).render(<StrictMode><App /></StrictMode>);`,
  "tsconfig.json": JSON.stringify({
    include: ["src"],
    compilerOptions: {
      allowImportingTsExtensions: true,
      jsx: "react-jsx",
      module: "preserve",
      noEmit: true,
      noUnusedLocals: true,
      skipLibCheck: true,
      strict: true,
      target: "es2023",
      types: ["vite/client"],
      verbatimModuleSyntax: true,
    },
  }),
};

function section(heading: string): string {
  const text = guide.split(/^## /m).find((each) => each.startsWith(`${heading}\n`));
  if (text === undefined) throw new Error(`The guide has no section "${heading}"`);
  return text;
}

/** A folder `list` with the template and its packages, beside a link to this repository. */
function createProject(): string {
  const parent = realpathSync(mkdtempSync(join(tmpdir(), "vclock-offline-guide-")));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const dir = join(parent, "list");
  symlinkSync(root, join(parent, "vclock"));
  mkdirSync(join(dir, "src"), { recursive: true });
  for (const [file, text] of Object.entries(TEMPLATE)) writeFileSync(join(dir, file), text);
  for (const [folder, names] of Object.entries(PACKAGES)) {
    for (const name of names) {
      const link = join(dir, "node_modules", name);
      mkdirSync(dirname(link), { recursive: true });
      symlinkSync(join(root, folder, "node_modules", name), link);
    }
  }
  return dir;
}

/** Starts a command, and returns a function that stops it. */
function start(command: string, cwd: string): () => Promise<unknown> {
  const child = spawn("sh", ["-c", `exec ${command}`], { cwd, stdio: "ignore" });
  const exited = once(child, "exit");
  const stop = () => (child.kill(), exited);
  onTestFinished(async () => void (await stop()));
  return stop;
}

/** Clicks a button, answers its prompt, and returns the text that the prompt has offered. */
async function answer(within: Locator, name: string, text: string): Promise<string> {
  const asked = within.page().waitForEvent("dialog");
  const clicked = within.getByRole("button", { name, exact: true }).first().click();
  const dialog = await asked;
  await dialog.accept(text);
  await clicked;
  return dialog.defaultValue();
}

const expectTitles = (within: Locator, titles: readonly string[]) =>
  expect.poll(() => within.locator("li span").allInnerTexts(), patience).toEqual(titles);

describe.skipIf(chromiumPath === undefined)(`Offline apps${skipped}`, () => {
  it("leads to records, queries and sharing", { timeout: 240_000 }, async () => {
    const cwd = createProject();
    const [vitePort, httpPort, clientPort] = await freePorts(3);
    const commandsOf = (heading: string): string =>
      (/^```sh\n(.*?)\n```/ms.exec(section(heading))?.[1] ?? "")
        .replaceAll("npx vc", `"${process.execPath}" ../vclock/apps/client/bin/run.js`)
        .replaceAll(":5173", `:${vitePort}`)
        .replaceAll("9990", `${clientPort}`)
        .replaceAll(":8990", `:${httpPort}`);
    const writeFilesOf = (heading: string): void => {
      const files = section(heading).matchAll(/`(src\/\w+\.tsx)`:\n\n```tsx\n(.*?)^```/gms);
      for (const [, file = "", code = ""] of files) writeFileSync(join(cwd, file), code);
    };
    const checkTypes = async (): Promise<void> => {
      const tsc = join(root, "node_modules/.bin/tsc");
      const { stdout } = await run(tsc, [], { cwd }).catch((error: { stdout: string }) => error);
      expect(stdout).toBe("");
    };

    await run("sh", ["-ec", commandsOf("Add sign-in")], { cwd });
    writeFilesOf("Store records");
    await checkTypes();
    const page = `http://localhost:${vitePort}`;
    start(`"${process.execPath}" node_modules/vite/bin/vite.js --port ${vitePort}`, cwd);
    await expect.poll(async () => (await fetch(`${page}/demo/jwks`)).ok, patience).toBe(true);

    const commands = commandsOf("Start a server").split("\n");
    const serve = `${commands.pop()} --http-ports ${httpPort}`;
    await run("sh", ["-ec", commands.join("\n")], { cwd });
    const stopServer = start(serve, cwd);

    const browser = await launch();
    onTestFinished(() => browser.close());
    const open = async (user: string): Promise<Locator> => {
      const tab = await browser.newPage();
      tab.setDefaultTimeout(patience.timeout);
      await tab.goto(`${page}/?user=${user}`);
      await tab.getByText("Online", { exact: true }).waitFor();
      return tab.locator("main");
    };

    const first = await open("ann");
    await answer(first, "Add", "bread");
    await expectTitles(first, ["bread"]);
    await answer(first, "Add", "milk");
    await expectTitles(first, ["milk", "bread"]);
    const token = readFileSync(join(cwd, "../admin.token"), "utf8").trim();
    const headers = { authorization: `Bearer ${token}` };
    const keys = async () =>
      (await fetch(`http://localhost:${httpPort}/v1/keys`, { headers })).text();
    await expect.poll(async () => (await keys()).match(/\/title"/g), patience).toHaveLength(2);
    await first.page().close();

    writeFilesOf("Query them");
    writeFilesOf("Share a list");
    const [, line = "", element = "", end = ""] =
      /add `(import .*?)`, and put `(.*?)` before `(.*?)`/.exec(section("Share a list")) ?? [];
    const app = join(cwd, "src/App.tsx");
    writeFileSync(app, `${line}\n${readFileSync(app, "utf8").replace(end, element + end)}`);
    await checkTypes();

    const ann = await open("ann");
    await expectTitles(ann, ["bread", "milk"]);
    await ann.getByRole("button", { name: "Done" }).first().click();
    await expectTitles(ann, ["milk"]);

    const bob = await open("bob");
    const [annList, bobList] = [ann.locator("section"), bob.locator("section")];
    await ann.getByRole("button", { name: "New shared list" }).click();
    await answer(annList, "Add", "tent");
    const link = await answer(annList, "Invite", "");
    await expect.poll(keys, patience).toContain("/invitations/");
    await answer(bob, "Join", link);
    await expectTitles(bobList, ["tent"]);
    await annList.getByText("demo:bob is online").waitFor();

    await stopServer();
    await answer(annList, "Rename", "red tent");
    await answer(bobList, "Rename", "blue tent");
    start(serve, cwd);
    await annList.getByRole("button", { name: "Keep blue tent (demo:bob)" }).waitFor();
    await bobList.getByRole("button", { name: "Keep red tent (demo:ann)" }).click();
    await annList.getByRole("button", { name: "Keep blue tent" }).waitFor({ state: "detached" });
    await expectTitles(annList, ["red tent"]);

    await annList.getByRole("button", { name: "Remove demo:bob" }).click();
    await bobList.getByText("You were removed").waitFor();
  });
});
