// Installs `vc` for Windows, and runs story.mjs: on Windows itself, or on Linux under Wine.
import { execFile, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { expect, it, onTestFinished } from "vitest";

import { plainEnv, readJson, root, runTool } from "../lib.mjs";
import { writeStandalone } from "../package/standalone.mjs";

/** Where .ci/install puts it. */
const NODE_FOR_WINDOWS = "/usr/local/lib/vclock/node.exe";
const STORY = ["--test-reporter=tap", "--test-reporter-destination=story.tap", "story.mjs"];
const STORY_MS_MAX = 480_000;
/** Wine's folder has thousands of files. */
const CLEAN_MS_MAX = 120_000;

const isWindows = process.platform === "win32";
const hasWine = existsSync(NODE_FOR_WINDOWS) && spawnSync("wine", ["--version"]).status === 0;
const execute = promisify(execFile);

/** A project with the built packages, and the native ones for Windows. */
function install(): string {
  const dir = mkdtempSync(join(tmpdir(), "vclock-windows-"));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true, maxRetries: 5 }), CLEAN_MS_MAX);
  const { dependencies } = readJson("package.json");
  writeFileSync(join(dir, "package.json"), JSON.stringify({ dependencies }));
  const flags = ["--os=win32", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund"];
  runTool("npm", ["install", ...flags], { cwd: dir, env: plainEnv() });
  writeStandalone("@vclock/cli", join(dir, "vc"), mkdtempSync(join(dir, "packed-")));
  for (const name of ["story.mjs", "wine-gaps.cjs"])
    cpSync(join(import.meta.dirname, name), join(dir, name));
  cpSync(join(root, "scripts/lib.mjs"), join(dir, "scripts/lib.mjs"));
  return dir;
}

/** @returns how Node ended */
async function runStory(cwd: string): Promise<string> {
  const env: NodeJS.ProcessEnv = { ...plainEnv(), XDG_STATE_HOME: "state", NODE_ENV: undefined };
  const options = { cwd, env, timeout: STORY_MS_MAX };
  const outcomeOf = (run: Promise<unknown>) => run.then(() => "ok", String);
  if (isWindows) return outcomeOf(execute(process.execPath, STORY, options));

  Object.assign(env, {
    WINEPREFIX: join(cwd, "wine"),
    WINEDEBUG: "-all",
    // Without these, Wine offers to download .NET and a browser, and adds entries to the user's
    // menu.
    WINEDLLOVERRIDES: "mscoree,mshtml,winemenubuilder.exe=",
    NODE_OPTIONS: "--require ./wine-gaps.cjs",
    LC_ALL: "C.UTF-8",
  });
  // Ends the processes of this prefix only.
  onTestFinished(() => void spawnSync("wineserver", ["--kill"], { env }), CLEAN_MS_MAX);
  // Node for Windows cannot use a pipe of Linux as its output.
  const script = 'exec > wine.log 2>&1 < /dev/null; wine winecfg -v win10 && wine "$@"';
  return outcomeOf(execute("sh", ["-c", script, "sh", NODE_FOR_WINDOWS, ...STORY], options));
}

it.runIf(isWindows || hasWine)(
  "vc, development mode and a device work on Windows, or under Wine",
  { timeout: STORY_MS_MAX + 120_000 },
  async () => {
    const dir = install();
    const outcome = await runStory(dir);
    const logs = ["story.tap", "wine.log"].map((name) => join(dir, name)).filter(existsSync);
    const said = logs.map((path) => readFileSync(path, "utf8")).join("\n");
    expect(outcome, said).toBe("ok");
    expect(said).toContain("# pass 6");
  },
);
