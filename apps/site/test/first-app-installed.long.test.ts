/**
 * "Your first app" as a reader gets it: from the files of `npm run pack`, installed by npm. Here
 * the React Compiler compiles it, and it runs in Chromium, Firefox and WebKit.
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";

import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { drive } from "@vclock/toolkit/browsers/driven-page";
import { type BrowserKind, OTHER_BROWSERS } from "@vclock/toolkit/browsers/other-browsers";
import { OBEY } from "@vclock/toolkit/browsers/remote-page";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";

import { root } from "../src/documents.js";
import {
  click,
  expectTitles,
  MAIN,
  patience,
  section,
  startVite,
  writeSection,
} from "./first-app.js";

const run = promisify(execFile);

/** Reads `NAME@VERSION` from this repository's catalog. */
function fromCatalog(name: string): string {
  const lines = readFileSync(join(root, "pnpm-workspace.yaml"), "utf8").replaceAll('"', "");
  return `${name}@${lines.split(`\n  ${name}: `)[1]?.split("\n")[0]}`;
}

/** What Vite's template and the compiler need. */
const PACKAGES = [
  "@vitejs/plugin-react@6.4.0",
  ...["@babel/core", "babel-plugin-react-compiler", "react", "react-dom", "vite"].map(fromCatalog),
];

const TEMPLATE = {
  "package.json": '{ "private": true, "type": "module" }',
  // The test answers each prompt with `answer`, and reads its default from `offered`.
  "index.html": `${OBEY}<script>prompt = (_, text) => ((window.offered = text), window.answer);</script>
    <div id="root"></div><script type="module" src="/src/main.tsx"></script>`,
  "src/main.tsx": MAIN,
  // Vite's own plugin for Babel needs Node 22.
  "compiled.config.ts": `import { transformAsync } from "@babel/core";
    import { mergeConfig } from "vite";
    import config from "./vite.config.ts";
    const babel = {
      plugins: [["babel-plugin-react-compiler", { panicThreshold: "all_errors" }]],
      parserOpts: { plugins: ["jsx", "typescript"] },
    };
    const transform = (code, filename) =>
      filename.endsWith(".tsx") ? transformAsync(code, { ...babel, filename }) : undefined;
    export default mergeConfig(config, {
      plugins: [{ name: "compiler", enforce: "pre", transform }],
      optimizeDeps: { include: ["react/compiler-runtime"] },
    });`,
};

const COMPONENTS = { "App.tsx": 2, "Item.tsx": 1, "Members.tsx": 1, "Next.tsx": 1 };

let parent: string;
let cwd: string;

async function install(): Promise<void> {
  parent = realpathSync(mkdtempSync(join(tmpdir(), "vclock-first-app-")));
  cwd = join(parent, "list");
  for (const [file, text] of Object.entries(TEMPLATE)) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  }
  const pack = [join(root, "scripts/package/pack.mjs"), "--skip-build"];
  await run(process.execPath, [...pack, "--out", join(parent, "vclock/dist")]);
  const [command = "false"] = /^npm install .*/m.exec(section("Create the project")) ?? [];
  const flags = "--prefer-offline --no-audit --no-fund";
  // These would make npm install into this repository, if npm has started the tests.
  const env = { ...process.env, npm_config_prefix: undefined, npm_config_local_prefix: undefined };
  await run("bash", ["-c", `${command} ${PACKAGES.join(" ")} ${flags}`], { cwd, env });
  for (const heading of ["Share a list", "Edit offline", "Manage members", "Query records"])
    writeSection(heading, cwd);
}

/** Starts a browser. @returns opens a tab. The tabs share their storage, as in the guide */
type Start = (origin: string, onError: (error: Error) => void) => Promise<() => Promise<Page>>;

const startChromium: Start = async (baseURL, onError) => {
  const browser = await launch();
  onTestFinished(() => browser.close());
  const profile = await browser.newContext({ baseURL });
  profile.setDefaultTimeout(patience.timeout);
  return async () => (await profile.newPage()).on("pageerror", onError);
};

function starterOf(kind: BrowserKind): Start {
  return async (origin, onError) => {
    const browser = await kind.launch();
    onTestFinished(() => browser.close());
    return async () => {
      const remote = await browser.newPage();
      remote.on("pageerror", onError);
      return drive(remote, origin);
    };
  };
}

const BROWSERS = [
  { name: `Chromium${skipped}`, isInstalled: chromiumPath !== undefined, start: startChromium },
  ...OTHER_BROWSERS.map((kind) => ({
    name: kind.name,
    isInstalled: kind.isInstalled,
    start: starterOf(kind),
  })),
];

async function answer(page: Page, button: string, text: string): Promise<void> {
  await page.evaluate(`window.answer = ${JSON.stringify(text)}`);
  await click(page, button);
}

/** The compiler gives each component a cache. */
async function countCompiled(origin: string, file: string): Promise<number> {
  const code = await (await fetch(`${origin}/src/${file}`)).text();
  return code.match(/const \$ = _c\(\d+\)/g)?.length ?? 0;
}

describe.runIf(BROWSERS.some((each) => each.isInstalled))(
  "Your first app, installed and compiled",
  () => {
    beforeAll(install, 600_000);
    afterAll(() => rmSync(parent, { recursive: true }));

    for (const [at, { name, isInstalled, start }] of BROWSERS.entries())
      it.runIf(isInstalled)(`runs in ${name}`, { timeout: 300_000 }, async () => {
        const [port = 0] = await freePorts(1);
        const origin = `http://${LOOPBACK}:${port}`;
        const flags = ["--host", LOOPBACK, "--config", "compiled.config.ts"];
        const vite = await startVite(cwd, port, flags);
        for (const [file, count] of Object.entries(COMPONENTS))
          expect(await countCompiled(origin, file), file).toBe(count);

        const uncaught: string[] = [];
        const newTab = await start(origin, ({ message }) => uncaught.push(message));
        // The server keeps the data of the other browsers' users.
        const [annName, bobName] = [`ann${at}`, `bob${at}`];
        const open = async (user: string): Promise<Page> => {
          const tab = await newTab();
          await tab.goto(`/?user=${user}`);
          await tab.getByText("Join").waitFor();
          return tab;
        };
        const ann = await open(annName);
        const bob = await open(bobName);
        await click(ann, "New list");
        await answer(ann, "Add", "tent");
        await click(ann, "Invite");
        await expect.poll(() => ann.evaluate("window.offered"), patience).toContain("#join=");
        await ann.evaluate(
          `import("/src/sync.ts").then(({ local }) => local.synced()).then(() => {})`,
        );
        await answer(bob, "Join", await ann.evaluate<string>("window.offered"));
        await expectTitles(bob, ["tent"]);
        await answer(bob, "Add", "rope");
        await expectTitles(ann, ["tent", "rope"]);

        await vite.stop();
        await answer(ann, "Rename", "red tent");
        await answer(bob, "Rename", "blue tent");
        await expectTitles(ann, ["red tent", "rope"]);
        await expectTitles(bob, ["blue tent", "rope"]);
        await startVite(cwd, port, flags);
        // Vite would reload a tab by itself, but only while it is visible.
        for (const tab of [ann, bob]) await tab.reload();
        await ann.getByRole("button", { name: `Keep blue tent (demo:${bobName})` }).waitFor();
        await click(bob, `Keep red tent (demo:${annName})`);
        await ann.getByRole("button", { name: "Keep blue tent" }).waitFor({ state: "detached" });
        await ann.getByText("Still to do: red tent, rope").waitFor();
        await click(bob, "Done");
        await ann.getByText("Still to do: rope").waitFor();
        await ann.getByText(`demo:${bobName} is online`).first().waitFor();
        await click(ann, `Remove demo:${bobName}`);
        await bob.getByText("You were removed").waitFor();
        await expectTitles(bob, []);
        expect(uncaught).toEqual([]);
      });
  },
);
