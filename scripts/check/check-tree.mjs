// Keeps the shape of the repository: files stay short, and imports follow the allowed arrows.
//
//   clock <- protocol <- replica <- store-lmdb <- server <- cli, driver
//                     <- sdk     <-----------------------/
//                        replica <- simulation <- driver
//   clock <- checker <- simulation, driver
//   clock <- trace <- server, cli, driver, dashboard
//   replica <- nats
//   sdk <- keyv, local, unstorage
//   sdk, local <- cli, dashboard
//   local, sdk, server <- dev <- cli
//   toolkit <- cli, driver, dashboard; tests of all
//
// Examples import what is published, whatever it is, and nothing imports them. What a package
// publishes may import what its arrows allow; its tests also what devDependencies name. And every
// environment variable that a test reads is part of the key of its cached results.
import { readFileSync } from "node:fs";
// Git lists files with `/`, on Windows too.
import { dirname, join, relative } from "node:path/posix";
import { pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";

import { parse } from "yaml";

import { listFiles, readJson, root, workspaceDirs } from "../lib.mjs";
import { closureOf, externalsOf, GIT_PACKAGES } from "../package/standalone.mjs";

/** A longer file has more than one job. */
const linesMax = 600;
/** A folder with more source files needs subfolders. oclif wants all commands in one. */
const filesMax = 20;
const foldersWithMax =
  /^(?:apps\/(?:server|client)|packages\/(?:sdk|protocol|replica))\/src(?!\/commands$)/;

/** Which workspace packages the code of each may import. `bench` may import anything. */
const allowed = {
  // Private. Apps copy what they use of it into their dist/ (embed-toolkit.mjs).
  "@vclock/toolkit": [],
  "@vclock/clock": [],
  "@vclock/trace": ["@vclock/clock"],
  "@vclock/checker": ["@vclock/clock"],
  "@vclock/protocol": ["@vclock/clock"],
  "@vclock/replica": ["@vclock/clock", "@vclock/protocol"],
  "@vclock/store-lmdb": ["@vclock/clock", "@vclock/protocol", "@vclock/replica"],
  "@vclock/nats": ["@vclock/clock", "@vclock/protocol", "@vclock/replica"],
  "@vclock/sdk": ["@vclock/clock", "@vclock/protocol"],
  "@vclock/keyv": ["@vclock/sdk"],
  "@vclock/local": ["@vclock/clock", "@vclock/protocol", "@vclock/sdk"],
  "@vclock/unstorage": ["@vclock/sdk"],
  "@vclock/simulation": ["@vclock/checker", "@vclock/clock", "@vclock/protocol", "@vclock/replica"],
  "@vclock/server": [
    "@vclock/clock",
    "@vclock/nats",
    "@vclock/protocol",
    "@vclock/replica",
    "@vclock/store-lmdb",
    "@vclock/trace",
  ],
  "@vclock/dev": ["@vclock/local", "@vclock/sdk", "@vclock/server", "@vclock/trace"],
  "@vclock/cli": [
    "@vclock/clock",
    "@vclock/dev",
    "@vclock/local",
    "@vclock/nats",
    "@vclock/protocol",
    "@vclock/sdk",
    "@vclock/server",
    "@vclock/toolkit",
    "@vclock/trace",
  ],
  // Built into the files that the server publishes. It bundles the sources of these, because some
  // are built after the server. So turbo.json lists them as its inputs.
  "@vclock/dashboard": [
    "@vclock/clock",
    "@vclock/local",
    "@vclock/protocol",
    "@vclock/sdk",
    "@vclock/toolkit",
    "@vclock/trace",
  ],
  // Made of the documents and docstrings of all others; its tests import some of them.
  "@vclock/site": [],
  "@vclock/driver": [
    "@vclock/checker",
    "@vclock/clock",
    "@vclock/protocol",
    "@vclock/sdk",
    "@vclock/simulation",
    "@vclock/server",
    "@vclock/toolkit",
    "@vclock/trace",
  ],
};

/**
 * The folders of a package's sources, from the top. Each may import those after it, and the files
 * beside them may import all.
 */
const layers = {
  "apps/client/src": [
    "commands",
    "help",
    "shell",
    "ask",
    "recover",
    "move",
    "spaces",
    "access",
    "migrate",
    "import",
    "export",
    "dev",
    "serve",
    "site",
    "doctor",
    "status",
    "certs",
    "backup",
    "files",
    "keys",
    "records",
    "trace",
    "values",
    "base",
    "settings",
    "cli",
  ],
  "apps/server/src": [
    "http",
    "peers",
    "backup",
    "site",
    "usage",
    "clients",
    "net",
    "access",
    "incarnation",
    "trust",
    "telemetry",
    "config",
    "log",
    "errors",
  ],
  "packages/local/src": [
    "records",
    "files",
    "spaces",
    "presence",
    "text",
    "foundation",
    "sync",
    "query",
    "storage",
    "rules",
    "device",
  ],
  "packages/protocol/src": [
    "spaces",
    "records",
    "devices",
    "connection",
    "codec",
    "legacy",
    "containers",
    "schema",
    "values",
    "msgpack",
    "base",
    "messages",
  ],
  "packages/replica/src": [
    "restore",
    "cluster",
    "site",
    "requests",
    "members",
    "state",
    "time",
    "values",
    "bytes",
  ],
  "packages/sdk/src": [
    "device",
    "collections",
    "streams",
    "keys",
    "routing",
    "options",
    "connection",
    "values",
    "time",
    "platform",
    "transport",
    "api",
  ],
};

/** Here, the files beside the folders are also what all folders share, such as errors. */
const sharedAtTop = new Set(["packages/local/src", "packages/replica/src"]);

const unpublished = new Set(["@vclock/dashboard", "@vclock/site", "@vclock/toolkit"]);

/**
 * Which workspace packages the code of one may import; `undefined` for those that are not held to
 * anything.
 */
function arrowsOf(name) {
  const isExample = name.startsWith("@vclock/example-");
  return isExample
    ? Object.keys(allowed).filter((other) => !unpublished.has(other))
    : allowed[name];
}

/** The names of the modules a source text imports or re-exports, types included. */
export function importsOf(source) {
  const code = source.replaceAll(/^\s*(?:\/\/|\*|\/\*).*$/gm, "");
  const pattern =
    /(?:\bfrom\s*|\bimport\s*\(\s*|^\s*import\s+)(["'])(?<name>[^"'\n]+)\1|\brequire\(\s*(["'])(?<required>[^"'\n]+)\3/gm;
  return [...code.matchAll(pattern)].map(({ groups }) => groups.name ?? groups.required);
}

/** True for files that are never published. */
export function isTestFile(file) {
  return /\.(?:test|bench)\.tsx?$|\/(?:test|testing)\/|\/(?:vitest|vite)\.config\.ts$/.test(file);
}

/**
 * What is wrong with one file, as messages.
 *
 * @param pkg the package the file is in: `name`, `dir`, and the `devDependencies` names its tests
 *   may use
 */
export function checkFile(file, source, pkg) {
  const problems = [];
  const lines = source.split("\n").length - 1;
  if (lines > linesMax) problems.push(`${file}: ${lines} lines; at most ${linesMax}`);
  const arrows = pkg === undefined ? undefined : arrowsOf(pkg.name);
  if (arrows === undefined) return problems;
  const mayImport = new Set([
    pkg.name,
    ...arrows,
    ...(isTestFile(file) ? pkg.devDependencies : []),
  ]);
  for (const name of importsOf(source)) {
    const target = /^@vclock\/[^/]+/.exec(name)?.[0];
    if (target !== undefined && !mayImport.has(target)) {
      problems.push(`${file}: ${pkg.name} must not import ${target}`);
    }
    const leaves = name.startsWith(".") && !join(file, "..", name).startsWith(`${pkg.dir}/`);
    if (leaves && !file.endsWith("/vitest.config.ts")) {
      problems.push(`${file}: ${name} leaves the package; import other packages by name`);
    }
  }
  return problems;
}

/** The imports of one file that run upwards between the folders of its package, as messages. */
export function checkLayers(file, source) {
  const base = Object.keys(layers).find((each) => file.startsWith(`${each}/`));
  if (base === undefined || isTestFile(file)) return [];
  const order = [".", ...layers[base]];
  const folderOf = (path) => dirname(relative(base, path)).split("/")[0];
  const own = folderOf(file);
  if (!order.includes(own))
    return [`${file}: add ${own} to the layers in scripts/check/check-tree.mjs`];
  return importsOf(source)
    .map((name) =>
      name.startsWith("#") ? relative(dirname(file), `${base}/${name.slice(1)}/node`) : name,
    )
    .filter((name) => name.startsWith("."))
    .map((name) => folderOf(join(file, "..", name)))
    .filter((target) => target !== "." || !sharedAtTop.has(base))
    .filter((target) => order.indexOf(target) < order.indexOf(own))
    .map((target) => `${file}: ${own}/ must not import ${target}/, which is above it`);
}

const deviceLayers = ["records", "text", "files", "spaces", "presence"];
/** These files may use every layer. */
const layerAdapters = new Set(["react.ts", "react-hook-form.ts", "tanstack.ts"]);

/** All that the layers of a device may import of their package, apart from their own folder. */
const forDeviceLayers = new Set([
  "foundation/index.js",
  "api.js",
  "check-options.js",
  "synced-event.js",
  "use-until-unmount.js",
]);

/** The imports by which the layers of a device get round the foundation, as messages. */
export function checkFoundation(file, source) {
  const base = "packages/local/src";
  const [own] = relative(base, file).split("/");
  const usable = layerAdapters.has(own)
    ? deviceLayers
    : deviceLayers.filter((each) => each === own);
  if (usable.length === 0 || isTestFile(file)) return [];
  return importsOf(source)
    .filter((name) => name.startsWith("."))
    .map((name) => relative(base, join(file, "..", name)))
    .filter((target) => !usable.includes(target.split("/")[0]) && !forDeviceLayers.has(target))
    .map((target) => `${file}: a layer must use foundation/index.js, not ${target}`);
}

/** The files of the protocol that have the rules of records and spaces. */
const modelFiles = /^packages\/protocol\/src\/(?:records\/|spaces\/|base\/space-key\.ts$)/;

/** The names that a source text declares and exports. */
export function exportedNames(source) {
  const pattern = /^export (?:async |abstract )?(?:function\*?|const|class|interface|type) (\w+)/gm;
  return [...source.matchAll(pattern)].map(([, name]) => name);
}

/**
 * The rules of records and spaces that a file of the device imports from other packages, as
 * messages. `checkLayers` keeps it from importing its own package's `rules/`.
 *
 * @param modelNames all that the protocol's `modelFiles` export
 */
export function checkDevice(file, source, modelNames) {
  if (!file.startsWith("packages/local/src/device/") || isTestFile(file)) return [];
  // With `*`, a file could use any name.
  return [...source.matchAll(/^(?:import|export) ([^;"]*) from "@vclock\//gm)]
    .flatMap(([, names]) => names.match(/\*|(?<!\bas )\b\w+/g) ?? [])
    .filter((name) => name === "*" || modelNames.has(name))
    .map((name) => `${file}: the device must not import ${name}; use a hook of device/rules.ts`);
}

/** The folders that have too many source files, as messages. */
export function checkFolders(files) {
  const counts = new Map();
  for (const folder of files.filter((file) => !isTestFile(file)).map((file) => dirname(file)))
    counts.set(folder, (counts.get(folder) ?? 0) + 1);
  return [...counts]
    .filter(([folder, count]) => count > filesMax && foldersWithMax.test(folder))
    .map(([folder, count]) => `${folder}: ${count} source files; group them by job`);
}

/**
 * With `UPDATE_…`, tests write files: turbo does not pass it on. The others say how a program is
 * run, not what it does.
 */
const unkeyed = /^(?:UPDATE_.*|PATH|NODE_ENV)$/;

/**
 * The environment variables whose change would not run a test again, as messages.
 *
 * @param env the names that turbo.json has for this package's tests; `*` at the end of one stands
 *   for any text
 */
export function checkVariables(file, source, env) {
  const isKeyed = (name) =>
    env.some((key) => key === name || (key.endsWith("*") && name.startsWith(key.slice(0, -1))));
  return [...source.matchAll(/\bprocess\.env(?:\.|\[")(\w+)/g)]
    .map(([, name]) => name)
    .filter((name) => !unkeyed.test(name) && !isKeyed(name))
    .map((name) => `${file}: reads ${name}; add it to "env" of these tests in turbo.json`);
}

/** What a package.json declares beyond the arrows, as messages. */
function checkManifest(dir, manifest) {
  const arrows = arrowsOf(manifest.name);
  if (arrows === undefined) {
    return dir === "bench" ? [] : [`${dir}: name its arrows in scripts/check/check-tree.mjs`];
  }
  return Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies })
    .filter((name) => name.startsWith("@vclock/"))
    .filter((name) => !arrows.includes(name) || unpublished.has(name))
    .map((name) => `${dir}/package.json: ${manifest.name} must not depend on ${name}`);
}

/**
 * `npm install git+https://…` reads the root's package.json, and installs `dependencies` beside
 * `vc`.
 */
function checkRoot() {
  const { catalog } = parse(readFileSync(`${root}/pnpm-workspace.yaml`, "utf8"));
  const externals = externalsOf(closureOf(GIT_PACKAGES).map(({ manifest }) => manifest));
  const wanted = Object.fromEntries(
    Object.entries(externals).map(([name, range]) => [
      name,
      range === "catalog:" ? catalog[name] : range,
    ]),
  );
  const { dependencies, devDependencies } = readJson("package.json");
  return [
    ...(devDependencies === undefined
      ? []
      : ["package.json: list tools under toolDependencies, because npm cannot read catalog:"]),
    ...(isDeepStrictEqual(dependencies, wanted)
      ? []
      : [`package.json: "dependencies" should be ${JSON.stringify(wanted, undefined, 2)}`]),
  ];
}

function checkTree() {
  const packages = workspaceDirs().map((dir) => {
    const manifest = readJson(dir, "package.json");
    const devDependencies = Object.keys(manifest.devDependencies ?? {});
    return { dir, name: manifest.name, manifest, devDependencies };
  });
  const { tasks } = readJson("turbo.json");
  const envOf = (pkg) =>
    tasks[pkg === undefined ? "//#test:scripts" : `${pkg.name}#test`]?.env ?? tasks.test.env;
  const sources = listFiles().filter((file) => /\.tsx?$/.test(file));
  const modelNames = new Set(
    sources
      .filter((file) => modelFiles.test(file) && !isTestFile(file))
      .flatMap((file) => exportedNames(readFileSync(`${root}/${file}`, "utf8"))),
  );
  const problems = [
    ...checkRoot(),
    ...checkFolders(sources),
    ...packages.flatMap(({ dir, manifest }) => checkManifest(dir, manifest)),
    ...sources.flatMap((file) => {
      const pkg = packages.find(({ dir }) => file.startsWith(`${dir}/`));
      const source = readFileSync(`${root}/${file}`, "utf8");
      const variables = isTestFile(file) ? checkVariables(file, source, envOf(pkg)) : [];
      return checkFile(file, source, pkg).concat(
        checkLayers(file, source),
        checkFoundation(file, source),
        checkDevice(file, source, modelNames),
        variables,
      );
    }),
  ];
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) checkTree();
