// Shared by the scripts of this folder. No dependencies: setup.mjs runs before they are installed.
import childProcess from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, dirname, join, resolve, sep } from "node:path";

/** The repository's root folder. */
export const root = resolve(import.meta.dirname, "..");

/** @returns {any} the parsed JSON file at `path`, below the root */
export function readJson(...path) {
  return JSON.parse(readFileSync(join(root, ...path), "utf8"));
}

/**
 * The folders of all workspace packages, below the root: `packages/clock`, …, `examples/…`,
 * `bench`.
 */
export function workspaceDirs() {
  const below = (parent) => readdirSync(join(root, parent)).map((name) => `${parent}/${name}`);
  return [...below("packages"), ...below("apps"), ...below("examples"), "bench"].filter((dir) =>
    existsSync(join(root, dir, "package.json")),
  );
}

/** The packages that are published: folder below the root, and `package.json`, of each. */
export function publicPackages() {
  return workspaceDirs()
    .map((dir) => ({ dir, manifest: readJson(dir, "package.json") }))
    .filter(({ manifest }) => manifest.private !== true);
}

/**
 * The environment without the variables that npm adds for scripts, for programs that behave
 * differently under npm.
 */
export function plainEnv() {
  const added = /^npm_(?!config_)|^npm_config_(?:call|package|prefix|local_prefix|global_prefix)$/i;
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !added.test(name)));
}

/**
 * The environment for the workspace's tools. They come first on PATH, where turbo looks for pnpm.
 * `VCLOCK_NODE` makes turbo's cached results valid for one version of Node.
 */
export function toolEnv() {
  return {
    ...process.env,
    PATH: `${join(root, "node_modules/.bin")}${delimiter}${process.env.PATH}`,
    VCLOCK_NODE: process.version,
    TURBO_TELEMETRY_DISABLED: "1",
    TURBO_NO_UPDATE_NOTIFIER: "1",
    OCLIF_SKIP_NEW_VERSION_CHECK: "true",
  };
}

/**
 * On Windows, the tools in node_modules/.bin are batch files, which Node's own functions do not
 * run. The replacement is loaded late, because it may not be installed yet.
 *
 * @returns {Pick<typeof childProcess, "spawn" | "spawnSync">}
 */
export function processes() {
  if (process.platform !== "win32") return childProcess;
  const { spawn, sync } = createRequire(import.meta.url)("cross-spawn");
  return { spawn, spawnSync: sync };
}

/** A path as git, globs and our lists write it: with `/`, on Windows too. */
export function withSlashes(path) {
  return path.replaceAll(sep, "/");
}

/** Runs one of the workspace's tools in the root. */
export function tool(name, args, options = {}) {
  return processes().spawnSync(name, args, {
    cwd: root,
    env: toolEnv(),
    encoding: "utf8",
    ...options,
  });
}

/** Runs a tool that must succeed. @returns {string} its standard output */
export function runTool(name, args, options = {}) {
  const { status, stdout, stderr, error } = tool(name, args, options);
  if (status === 0) return stdout;
  const output = `${stdout ?? ""}${stderr ?? ""}${error?.message ?? ""}`;
  throw new Error(`${name} ${args.join(" ")} failed:\n${output}`);
}

/** Tracked and new files; without git (an unpacked archive), all files that are not built. */
export function listFiles() {
  const git = tool("git", ["ls-files", "--cached", "--others", "--exclude-standard"]);
  if (git.status === 0)
    return git.stdout.split("\n").filter((file) => file !== "" && existsSync(join(root, file)));
  const skipped = new Set(["node_modules", "dist", "coverage", ".git", ".turbo", ".vclock"]);
  const walk = (dir) =>
    readdirSync(join(root, dir), { withFileTypes: true })
      .filter((entry) => !skipped.has(entry.name))
      .flatMap((entry) =>
        entry.isDirectory() ? walk(join(dir, entry.name)) : [join(dir, entry.name)],
      );
  return walk("").map(withSlashes);
}

/** Copies all files that are not built into a new git repository. */
export function copyRepository(target) {
  for (const file of listFiles()) {
    mkdirSync(dirname(join(target, file)), { recursive: true });
    copyFileSync(join(root, file), join(target, file));
  }
  const as = ["-c", "user.name=copy", "-c", "user.email=copy@localhost"];
  const git = (...args) => runTool("git", args, { cwd: target });
  git("init", "--quiet", "--initial-branch=main");
  git("add", "--all");
  git(...as, "commit", "--quiet", "--message=Copy");
}
