/**
 * Follows "Your first app" and "Go to production" in Chromium, with their commands and files. In
 * place of the first step, which needs a registry, the project gets links to the packages of this
 * repository.
 */
import { execFile } from "node:child_process";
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
import {
  click,
  envOf,
  expectTitles,
  FILE,
  MAIN,
  patience,
  section,
  startVite,
  VITE,
  writeSection,
} from "./first-app.js";

const run = promisify(execFile);

/** The packages of the project, by the folder that depends on them. */
const PACKAGES = {
  "apps/client": ["@vclock/dev"],
  "packages/local": ["zod"],
  "examples/shared-list": [
    "@types/react",
    "@types/react-dom",
    "@vclock/local",
    "react",
    "react-dom",
    "vite",
  ],
};

/** The parts of Vite's template that matter, and what the guide leaves to the reader. */
const TEMPLATE = {
  "package.json": '{ "type": "module" }',
  "index.html": '<div id="root"></div><script type="module" src="/src/main.tsx"></script>',
  // Vite compiles JSX by itself. It would reload the page when it finds this import late.
  "node_modules/@vitejs/plugin-react/index.js": `const include = ["react/jsx-dev-runtime"];
    module.exports = () => ({ name: "react", config: () => ({ optimizeDeps: { include } }) });`,
  "src/auth.ts": 'export const signIn = async () => ({ user: "u1", token: async () => "jwt" });',
  "src/main.tsx": MAIN,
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

/** A folder `list` with the template and its packages, beside a link to this repository. */
function createProject(): string {
  const parent = realpathSync(mkdtempSync(join(tmpdir(), "vclock-offline-guide-")));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const dir = join(parent, "list");
  symlinkSync(root, join(parent, "vclock"));
  for (const [file, text] of Object.entries(TEMPLATE)) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  for (const [folder, names] of Object.entries(PACKAGES)) {
    for (const name of names) {
      const link = join(dir, "node_modules", name);
      mkdirSync(dirname(link), { recursive: true });
      symlinkSync(join(root, folder, "node_modules", name), link);
    }
  }
  return dir;
}

/** Follows a section, and checks the types of the result. */
async function follow(heading: string, cwd: string): Promise<void> {
  writeSection(heading, cwd);
  const tsc = join(root, "node_modules/.bin/tsc");
  const { stdout } = await run(tsc, [], { cwd }).catch((error: { stdout: string }) => error);
  expect(stdout).toBe("");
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

it("has a first app of under 50 lines", () => {
  const files = [...section("Share a list").matchAll(FILE)].map(([, , code]) => code);
  expect(files).toHaveLength(3);
  expect(files.join("").match(/\n/g)?.length).toBeLessThan(50);
});

describe.skipIf(chromiumPath === undefined)(`Your first app${skipped}`, () => {
  it("leads from one command to a production build", { timeout: 240_000 }, async () => {
    const cwd = createProject();
    const shell = (script: string) => {
      const vc = `"${process.execPath}" ../vclock/apps/client/bin/run.js`;
      return run("sh", ["-ec", script.replaceAll("npx vc", vc)], { cwd, env: envOf(cwd) });
    };
    const [port = 0] = await freePorts(1);
    await follow("Share a list", cwd);
    let vite = await startVite(cwd, port);

    const browser = await launch();
    onTestFinished(() => browser.close());
    // The tabs share their storage, as in the guide.
    const profile = await browser.newContext();
    profile.setDefaultTimeout(patience.timeout);
    const open = async (address: string): Promise<Locator> => {
      const tab = await profile.newPage();
      await tab.goto(address);
      return tab.locator("body");
    };
    const keys = async () => (await shell("npx vc keys")).stdout;

    const ann = await open(`http://localhost:${port}/?user=ann`);
    const bob = await open(`http://localhost:${port}/?user=bob`);
    await bob.getByText("Join").waitFor();
    await click(ann, "New list");
    await answer(ann, "Add", "tent");
    const link = await answer(ann, "Invite", "");
    await expect.poll(keys, patience).toContain("/invitations/");
    await answer(bob, "Join", link);
    await expectTitles(bob, ["tent"]);
    await answer(bob, "Add", "rope");
    await expectTitles(ann, ["tent", "rope"]);

    const dashboard = await open(vite.dashboard);
    await dashboard.getByRole("button", { name: "Sign out" }).waitFor();
    expect(new URL(dashboard.page().url()).hash).toBe("#/data");
    await dashboard.page().close();

    await follow("Edit offline", cwd);
    for (const tab of [ann, bob]) await tab.getByText("Rename").first().waitFor();
    await vite.stop();
    await answer(ann, "Rename", "red tent");
    await answer(bob, "Rename", "blue tent");
    await expectTitles(ann, ["red tent", "rope"]);
    await expectTitles(bob, ["blue tent", "rope"]);
    await follow("Manage members", cwd);
    await follow("Query records", cwd);
    vite = await startVite(cwd, port);
    // Vite reloads a page when it is back.
    for (const tab of [ann, bob]) await tab.getByText("Still to do").waitFor();
    await ann.getByRole("button", { name: "Keep blue tent (demo:bob)" }).waitFor();
    await click(bob, "Keep red tent (demo:ann)");
    await ann.getByRole("button", { name: "Keep blue tent" }).waitFor({ state: "detached" });
    await ann.getByText("Still to do: red tent, rope").waitFor();
    await click(bob, "Done");
    await ann.getByText("Still to do: rope").waitFor();
    await ann.getByText("demo:bob is online").first().waitFor();
    await click(ann, "Remove demo:bob");
    await bob.getByText("You were removed").waitFor();
    await expectTitles(bob, []);
    await vite.stop();

    const build = () => shell(`"${process.execPath}" ${VITE} build`);
    await expect(build()).rejects.toThrow("This build contains demoSignIn()");
    await shell(/^```sh\n(.*?)\n```/ms.exec(section("Set up the server"))?.[1] ?? "false");
    const { issuers } = JSON.parse(readFileSync(join(cwd, "../access.json"), "utf8"));
    expect(issuers.app.rules).toEqual({ "settings/": { role: "admin" } });
    await follow("Replace the demo sign-in", cwd);
    await build();
  });
});
