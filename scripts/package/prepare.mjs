// Makes the package that `npm install git+https://…` installs: builds `vc`, and writes it into
// dist/vc with all it needs of this repository, and entry points for the libraries. npm runs this
// in a clone of its own as `prepare`, pnpm as `prepack`.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { plainEnv, readJson, root } from "../lib.mjs";

const {
  npm_lifecycle_event: event,
  npm_command: command,
  npm_execpath: manager = "",
} = process.env;
// In a developer's checkout, pnpm runs `prepare` after each installation, and `npm run pack` runs
// `prepack`. For a package from git, npm runs `prepare` twice: the first time, with this variable,
// after it has installed the dependencies in its clone. The user agent does not tell npm from pnpm,
// because an npm that a pnpm script starts takes it over.
const isEarly = !/np[mx]-cli\.js$/.test(manager) || process.env._PACOTE_NO_PREPARE_ !== undefined;
const isForPackage = event === "prepare" ? !isEarly : command !== "run-script";

// With `npm install --global`, the tools that this starts would install globally, too.
const { npm_config_global: _, npm_config_location: _location, ...env } = plainEnv();
for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];

if (isForPackage || event === "prepack") await import("../setup.mjs");
if (isForPackage) {
  const { rebuild } = await import("../build/build.mjs");
  const { GIT_PACKAGES, writeStandalone } = await import("./standalone.mjs");
  rebuild();
  const temporary = mkdtempSync(join(tmpdir(), "vclock-pack-"));
  rmSync(join(root, "dist/vc"), { recursive: true, force: true });
  writeStandalone(GIT_PACKAGES, join(root, "dist/vc"), temporary);
  // The target of an export cannot be in node_modules.
  mkdirSync(join(root, "dist/vc/local"));
  const local = Object.keys(readJson("packages/local/package.json").exports)
    .filter((path) => path !== "./package.json")
    .map((path) => `local${path.slice(1)}`);
  for (const entry of ["sdk", ...local])
    for (const file of [`${entry}.js`, `${entry}.d.ts`])
      writeFileSync(join(root, "dist/vc", file), `export * from "@vclock/${entry}";\n`);
  rmSync(temporary, { recursive: true });
}
