// `npm run pack`: writes a tarball of each published package into dist/. `npm install FILE`
// installs it anywhere. `--skip-build` packs the build as it is, for tests that share it.
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";

import { rebuild } from "../build/build.mjs";
import { publicPackages, root, runTool } from "../lib.mjs";
import { writeStandalone } from "./standalone.mjs";

const { values } = parseArgs({
  options: {
    out: { type: "string", default: join(root, "dist") },
    "skip-build": { type: "boolean" },
  },
});

if (!values["skip-build"]) rebuild();
mkdirSync(values.out, { recursive: true });
for (const name of readdirSync(values.out)) {
  if (/^vclock-.+\.tgz$/.test(name)) rmSync(join(values.out, name));
}
const temporary = mkdtempSync(join(tmpdir(), "vclock-pack-"));
for (const { manifest } of publicPackages()) {
  const { name } = manifest;
  const folder = join(temporary, "alone", name);
  const version = writeStandalone(name, join(folder, "package"), temporary);
  const tarball = join(values.out, `${name.slice(1).replace("/", "-")}-${version}.tgz`);
  // The tar of Git for Windows would take the drive of an absolute path for a host.
  runTool("tar", ["-czf", "package.tgz", "package"], { cwd: folder });
  copyFileSync(join(folder, "package.tgz"), tarball);
  console.log(relative(process.cwd(), tarball));
}
rmSync(temporary, { recursive: true });
