// Installs the dependencies when needed, with the pnpm version that package.json pins. After a
// clone, `npm test` and `npm start` need only Node and npm. A stamp in node_modules/ records the
// last installation, so an up-to-date one costs milliseconds. Prints on standard error only: the
// standard output belongs to `npm run vc`.
import "./check-node.mjs";

import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { readJson, root, workspaceDirs } from "./lib.mjs";

const stampFile = join(root, "node_modules/.vclock-setup");

function fingerprint() {
  const hash = createHash("sha256").update(process.version);
  const manifests = ["", ...workspaceDirs()].map((dir) => join(dir, "package.json"));
  for (const file of [...manifests, "pnpm-lock.yaml", "pnpm-workspace.yaml", ".pnpmfile.cjs"]) {
    hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  }
  return hash.digest("hex");
}

const wanted = fingerprint();
const installed = existsSync(stampFile) ? readFileSync(stampFile, "utf8") : "";
if (installed !== wanted) {
  const { name, version } = readJson("package.json").devEngines.packageManager;
  const command = `npx --yes ${name}@${version} install --frozen-lockfile`;
  const env = { ...process.env, CI: "true" };
  // Set when npm itself was started by `npx -c`; our npx would take them for its own arguments.
  delete env.npm_config_call;
  delete env.npm_config_package;
  console.error(`Installing dependencies: ${command}`);
  const { status, error } = spawnSync(command, {
    cwd: root,
    stdio: ["ignore", 2, 2],
    // On Windows, npx is a batch file.
    shell: true,
    env,
  });
  if (status !== 0) {
    console.error(error?.message ?? "The installation failed; its output is above.");
    process.exit(1);
  }
  writeFileSync(stampFile, wanted);
}

// Scripts such as `npm start` begin with `exec`, so that signals reach Node and not a shell.
// Windows has no such command, so this one runs its arguments.
const exec = join(root, "node_modules/.bin/exec.cmd");
if (process.platform === "win32" && !existsSync(exec)) writeFileSync(exec, "@%*\r\n");
