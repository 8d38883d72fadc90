// Builds the published packages, and prints one line on standard error.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { root, tool, workspaceDirs } from "../lib.mjs";

const stampFile = join(root, "node_modules/.vclock-build");
const dirs = workspaceDirs().filter((dir) => !/^(?:bench$|apps\/site$|examples\/)/.test(dir));

const PACKAGE_INPUTS = ["package.json", "tsconfig.build.json", "src", "build"];
const PAGE_INPUTS = ["index.html", "public", "tsconfig.json", "vite.config.ts"];
const INPUTS = [
  "tsconfig.base.json",
  "pnpm-lock.yaml",
  "scripts/build",
  ...dirs.flatMap((dir) => PACKAGE_INPUTS.map((name) => `${dir}/${name}`)),
  ...PAGE_INPUTS.map((name) => `apps/dashboard/${name}`),
];

/** A hash of the path, size and time of every file that the build reads. */
function fingerprint() {
  const hash = createHash("sha256");
  const add = (path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined || /(?:\.test\.ts|__snapshots__)$/.test(path)) return;
    if (stats.isDirectory()) {
      for (const name of readdirSync(path)) add(join(path, name));
    } else {
      hash.update(`${path}\0${stats.size}\0${stats.mtimeMs}\0`);
    }
  };
  for (const path of INPUTS) add(join(root, path));
  return hash.digest("hex");
}

/** Runs turbo's build, or ends this process with its errors. */
function build(...flags) {
  const built = fingerprint();
  const ends = ["cli", "driver", "keyv", "local", "nats", "unstorage"];
  const args = ["run", "build", ...ends.map((name) => `--filter=@vclock/${name}`), ...flags];
  const { status, stdout, stderr, error } = tool("turbo", [...args, "--output-logs=errors-only"]);
  if (status !== 0) {
    process.stderr.write(
      `${stdout ?? ""}${stderr ?? ""}${error?.message ?? ""}\nThe build failed.\n`,
    );
    process.exit(1);
  }
  writeFileSync(stampFile, built);
}

/**
 * Brings the build up to date, to run it. A stamp holds the fingerprint of the last build, so an
 * up-to-date one costs milliseconds. When the stamp differs, turbo builds what has changed.
 */
export function ensureBuilt() {
  const isBuilt = dirs.every((dir) => existsSync(join(root, dir, "dist")));
  if (isBuilt && existsSync(stampFile) && readFileSync(stampFile, "utf8") === fingerprint()) return;
  console.error("Building; the first time takes about half a minute.");
  build();
}

/**
 * Builds from nothing, for packages that users get. Turbo restores cached files without removing
 * others, so its cache would add files of any version that was once built in this clone.
 */
export function rebuild() {
  console.error("Building; this takes about half a minute.");
  rmSync(stampFile, { force: true });
  // Each output outside dist/ is replaced as a whole by the step that writes it.
  for (const dir of dirs) rmSync(join(root, dir, "dist"), { recursive: true, force: true });
  build("--force");
}
