// Bundles the source into bundle/, which `bin/run.js` loads, so that a command loads few files. It
// is CommonJS, because Node's loader of ES modules takes longer to start than reading a key takes.
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { rolldown } from "rolldown";

const dir = join(import.meta.dirname, "..");
const out = join(dir, "bundle");

/** `const x_1 = require("y")`, as TypeScript writes an import. */
const imported = /^const (\w+) = ((?:__import(?:Default|Star)\()?require\("[^"]+"\)\)?);$/gm;

/**
 * oclif loads all of itself at the start, although a command needs only the parser. This plugin
 * delays each `require` until its module is used.
 */
const requireLate = {
  name: "require-late",
  transform(code, id) {
    if (!id.includes(join("@oclif", "core", "lib"))) return undefined;
    const names = [];
    let late = code.replaceAll(imported, (_, name, required) => {
      names.push(name);
      return `let ${name}$; const ${name} = () => (${name}$ ??= ${required});`;
    });
    for (const name of names) {
      late = late
        .replaceAll(new RegExp(`\\bnew ${name}((?:\\.\\w+)+)`, "g"), `new (${name}()$1)`)
        .replaceAll(new RegExp(`\\b${name}(?=[.)\\],;])`, "g"), `${name}()`);
    }
    return { code: late, map: null };
  },
};

/** Adds to the entry point a table that loads each command of the manifest when it is used. */
const commandLoaders = {
  name: "command-loaders",
  transform(code, id) {
    if (id !== join(dir, "src/start.ts")) return undefined;
    const { commands } = JSON.parse(readFileSync(join(dir, "oclif.manifest.json"), "utf8"));
    const rows = Object.values(commands).flatMap(({ id, aliases }) => {
      const load = `() => import("./commands/${id.replace(":", "/")}.js")`;
      return [id.replace(":", " "), ...aliases].map((name) => `"${name}": ${load}`);
    });
    return { code: `${code}\nexport const loaders = { ${rows.join(", ")} };`, map: null };
  },
};

/**
 * What oclif needs only for help, plugins and spinners: the beginnings of paths. It is larger than
 * all that a command uses of it.
 */
const SELDOM = [
  ...["help/command", "help/formatter", "help/index", "ux/", "module-loader", "performance"].map(
    (part) => `@oclif/core/lib/${part}`,
  ),
  "ansi",
  "brace-expansion/",
  "cli-spinners/",
  "color-",
  "ejs/",
  "emoji-regex/",
  "fdir/",
  "lilconfig/",
  "minimatch/",
  "picomatch/",
  "tinyglobby/",
  "wrap-ansi/",
];

function isSeldom(id) {
  const path = id.replaceAll("\\", "/").split("/node_modules/").at(-1);
  return SELDOM.some((begin) => path.startsWith(begin));
}

/** The files of this package that `vc read` loads. Most other commands need them, too. */
const common = new Set();
const findCommon = {
  name: "find-common",
  buildEnd() {
    for (const file of ["commands/read.ts", "cli/bare-config.ts"])
      common.add(join(dir, "src", file));
    for (const id of common) {
      for (const other of this.getModuleInfo(id)?.importedIds ?? []) {
        if (other.startsWith(join(dir, "src"))) common.add(other);
      }
    }
  },
};

/**
 * Each file begins with this. It loads large modules that most commands do not need when one of
 * their exports is first used.
 */
const LOAD_LATE = `{
  const load = require;
  const late = ["./seldom.cjs", "node:crypto", "node:http", "node:https", "node:tls"];
  const standIn = (id) => new Proxy({}, { get: (_, name) => load(id)[name] });
  require = Object.assign((id) => (late.includes(id) ? standIn(id) : load(id)), load);
}`;

/** The licences of the packages in the bundle. */
function licences(moduleIds) {
  const folders = new Set(
    moduleIds.flatMap((id) => {
      const found = /^(.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+)[\\/]/.exec(id)?.[1];
      return found === undefined ? [] : [found];
    }),
  );
  const texts = [...folders].map((folder) => {
    const { name, version, license } = JSON.parse(
      readFileSync(join(folder, "package.json"), "utf8"),
    );
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    const text = file === undefined ? "" : `\n\n${readFileSync(join(folder, file), "utf8").trim()}`;
    return `${name} ${version}: ${license}${text}\n`;
  });
  return texts.sort().join(`\n${"-".repeat(80)}\n\n`);
}

rmSync(out, { recursive: true, force: true });
const bundle = await rolldown({
  cwd: dir,
  input: { vc: "src/start.ts" },
  platform: "node",
  // Servers run in their own processes, oclif reads the installed packages, only one command makes
  // certificates, and none uses a WebSocket.
  external: [
    /^@vclock\/server(?!\/access|\/internal\/(?:origins|rename))/,
    /^@vclock\/dev\/internal$/,
    "@oclif/core/execute",
    "@peculiar/x509",
    "@vclock/nats",
    "reflect-metadata",
    "ws",
  ],
  resolve: {
    conditionNames: ["@vclock/source"],
    extensionAlias: { ".js": [".ts", ".js"] },
    // Without the native part, which takes longer to load than it saves.
    alias: { msgpackr: "msgpackr/pack" },
  },
  plugins: [requireLate, commandLoaders, findCommon],
  preserveEntrySignatures: "allow-extension",
  // Timings depend on how busy the machine is. The groups below decide the chunks.
  checks: { bundlerTimings: false, ineffectiveChunkOptimization: false },
  onLog(level, log) {
    throw new Error(log.message);
  },
});
const { output } = await bundle.write({
  dir: out,
  format: "cjs",
  // For stack traces only. The sources are in src/ and in other packages.
  sourcemap: true,
  sourcemapExcludeSources: true,
  minify: { compress: true, mangle: false, codegen: true },
  intro: LOAD_LATE,
  entryFileNames: "[name].cjs",
  chunkFileNames: "[name].cjs",
  // One file for what most commands use, instead of one for each set of commands that share a part
  // of it.
  codeSplitting: {
    includeDependenciesRecursively: false,
    groups: [
      { name: "seldom", test: isSeldom },
      { name: "common", test: (id) => common.has(id) },
    ],
  },
});
await bundle.close();
const moduleIds = output.flatMap((chunk) => (chunk.type === "chunk" ? chunk.moduleIds : []));
writeFileSync(join(out, "LICENCES.txt"), licences(moduleIds));
