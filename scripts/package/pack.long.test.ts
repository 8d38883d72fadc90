// Runs the real scripts and turbo in a tiny workspace, whose dashboard is a single file.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import { readJson, root, toolEnv } from "../lib.mjs";

/** Like Vite, it empties its folder, and names its output after the content. */
const BUILD_PAGE = "rm -rf dist && mkdir dist && cp public/page dist/$(cat public/page).js";
const BUILD_SERVER = "node ../../scripts/build/copy-page.mjs";
const MANIFESTS = {
  dashboard: { private: true, scripts: { build: BUILD_PAGE } },
  server: { files: ["public"], scripts: { build: BUILD_SERVER } },
  cli: { private: true, dependencies: { "@vclock/server": "*" } },
  driver: { private: true },
  keyv: { private: true },
  local: { private: true },
  nats: { private: true },
  unstorage: { private: true },
};

function createWorkspace() {
  const dir = mkdtempSync(join(tmpdir(), "vclock-cache-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  };
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: dir, env: toolEnv(), encoding: "utf8", stdio: "pipe" });

  for (const path of ["scripts", "turbo.json", "tsconfig.base.json", ".gitignore"]) {
    cpSync(join(root, path), join(dir, path), { recursive: true });
  }
  for (const folder of ["packages", "examples", "node_modules"]) mkdirSync(join(dir, folder));
  const { devEngines } = readJson("package.json");
  write("package.json", JSON.stringify({ name: "workspace", devEngines }));
  write(
    "pnpm-workspace.yaml",
    "packages: [apps/*]\nlinkWorkspacePackages: true\nverifyDepsBeforeRun: false\n",
  );
  write("pnpm-lock.yaml", "lockfileVersion: '9.0'\nimporters: {}\n");
  for (const [name, fields] of Object.entries(MANIFESTS)) {
    const manifest = { name: `@vclock/${name}`, version: "1.0.0", ...fields };
    write(`apps/${name}/package.json`, JSON.stringify(manifest));
    write(`apps/${name}/src/index.ts`, "");
    mkdirSync(join(dir, "apps", name, "dist"));
  }
  run("git", "init", "--quiet");
  run("git", "add", "--all");
  run("git", "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "--message=All");
  return { write, run };
}

it("a tarball has no file of another version that was built in the same clone", () => {
  const { write, run } = createWorkspace();
  for (const version of ["wanted", "other"]) {
    write("apps/dashboard/public/page", version);
    run("turbo", "run", "build");
  }
  write("apps/dashboard/public/page", "wanted");
  run(process.execPath, "scripts/package/pack.mjs");
  const files = run("tar", "-tzf", "dist/vclock-server-1.0.0.tgz").split("\n");
  expect(files.filter((file) => file.endsWith(".js"))).toEqual(["package/public/wanted.js"]);
});

it("a bundled package has no peer that the tarball needs, which npm -g would leave empty", () => {
  const { write, run } = createWorkspace();
  const manifests = {
    cli: { dependencies: { "@vclock/local": "*", lmdb: "3.0.0" } },
    local: { peerDependencies: { lmdb: "*", react: "*" } },
  };
  for (const [name, fields] of Object.entries(manifests)) {
    const manifest = { name: `@vclock/${name}`, version: "1.0.0", ...fields };
    write(`apps/${name}/package.json`, JSON.stringify(manifest));
  }
  run(process.execPath, "scripts/package/pack.mjs", "--skip-build");
  const path = "package/node_modules/@vclock/local/package.json";
  const bundled = JSON.parse(run("tar", "-xzOf", "dist/vclock-cli-1.0.0.tgz", path));
  expect(bundled.peerDependencies).toEqual({ react: "*" });
});

it("the build of `npm start` notices a change outside src/", () => {
  const { write, run } = createWorkspace();
  const build = '(await import("./scripts/build/build.mjs")).ensureBuilt()';
  for (const version of ["old", "newer"]) {
    write("apps/dashboard/public/page", version);
    run(process.execPath, "--input-type=module", "--eval", build);
  }
  expect(run("ls", "apps/server/public")).toBe("newer.js\n");
});
