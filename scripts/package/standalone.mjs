// Packs a published package so that it installs by itself, from a file or from git: the packages of
// this repository that it needs are in its node_modules. On npm, they are packages of their own.
// The adapters are the exception: they use the SDK of the project.
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { join, relative } from "node:path";

import { publicPackages, root, runTool, withSlashes } from "../lib.mjs";

/**
 * A program shares clients and errors with these, and npm never merges a bundled copy of the SDK
 * with the program's. `@vclock/local` cannot be one: it needs the same copy of `@vclock/clock` as
 * its SDK.
 */
const adapters = new Set(["@vclock/keyv", "@vclock/unstorage"]);

/** What `npm install git+https://…` installs. */
export const GIT_PACKAGES = ["@vclock/cli", "@vclock/local"];

/**
 * Packages and those of this repository that they need, directly or not.
 *
 * @param {string | string[]} names
 * @returns {{ dir: string, manifest: any }[]} it starts with the first of `names`
 */
export function closureOf(names, packages = publicPackages()) {
  const found = new Map();
  const add = (wanted) => {
    const entry = packages.find(({ manifest }) => manifest.name === wanted);
    if (entry === undefined || found.has(wanted)) return;
    found.set(wanted, entry);
    Object.keys(entry.manifest.dependencies ?? {}).forEach(add);
  };
  [names].flat().forEach(add);
  return [...found.values()];
}

/** What a closure needs from npm: versions by name, sorted. */
export function externalsOf(manifests) {
  const own = new Set(manifests.map(({ name }) => name));
  const all = manifests.flatMap(({ dependencies = {} }) => Object.entries(dependencies));
  return Object.fromEntries(all.filter(([name]) => !own.has(name)).sort());
}

/**
 * Packs a package of the workspace as for npm, unless `cache` has it, and copies its files into
 * `target`.
 * @returns its package.json
 */
function copyPacked({ dir, manifest: { name } }, target, cache) {
  const unpacked = join(cache, name);
  if (!existsSync(unpacked)) {
    const tarballs = mkdtempSync(join(cache, "pack-"));
    runTool("pnpm", ["pack", "--pack-destination", tarballs], { cwd: join(root, dir) });
    mkdirSync(unpacked, { recursive: true });
    const tarball = join(tarballs, readdirSync(tarballs)[0] ?? "");
    // The tar of Git for Windows would take the drive of an absolute path for a host.
    const archive = withSlashes(relative(unpacked, tarball));
    runTool("tar", ["-xzf", archive, "--strip-components=1"], { cwd: unpacked });
  }
  cpSync(unpacked, target, { recursive: true });
  return JSON.parse(readFileSync(join(target, "package.json"), "utf8"));
}

function writeManifest(folder, manifest) {
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);
}

/**
 * Writes a package into the folder `target`, with the packages of this repository that it needs.
 *
 * @param {string | string[]} names the package, and any others to put into its node_modules
 * @param cache a temporary folder, which several calls can share
 * @returns its version
 */
export function writeStandalone(names, target, cache) {
  const [self, ...others] = closureOf(names);
  if (self === undefined) throw new Error(`There is no published package ${String(names)}`);
  const manifest = copyPacked(self, target, cache);
  if (adapters.has(manifest.name)) {
    const { dependencies, devDependencies: _, peerDependencies, ...rest } = manifest;
    writeManifest(target, { ...rest, peerDependencies: { ...peerDependencies, ...dependencies } });
    return manifest.version;
  }
  const folderOf = ({ name }) => join(target, "node_modules", name);
  const bundled = others.map((other) => copyPacked(other, folderOf(other.manifest), cache));
  const externals = externalsOf([manifest, ...bundled]);
  for (const packed of bundled) {
    // npm takes what a bundled package depends on for bundled, too, and does not install it. With
    // `--global`, that includes its peers.
    const peers = Object.entries(packed.peerDependencies ?? {});
    writeManifest(folderOf(packed), {
      ...packed,
      dependencies: undefined,
      devDependencies: undefined,
      peerDependencies: Object.fromEntries(peers.filter(([name]) => !(name in externals))),
    });
  }
  writeManifest(target, {
    ...manifest,
    dependencies: {
      ...externals,
      ...Object.fromEntries(bundled.map((other) => [other.name, other.version])),
    },
    devDependencies: undefined,
    bundleDependencies: bundled.map((other) => other.name),
  });
  return manifest.version;
}
