// The repository's own rules for the tarballs of published packages. check-package.mjs applies
// them; publint and attw, which it runs too, have the general rules.
import { join } from "node:path";

const site = "https://github.com/vclock/vclock";

/** The files that a tarball may have. */
const belongs = [
  /^(?:package\.json|README\.md|CHANGELOG\.md|LICENSE|oclif\.manifest\.json)$/,
  /^dist\/.+\.(?:js|d\.ts)(?:\.map)?$/,
  /^src\/.+\.ts$/,
];
/**
 * The conditions of an entry point, in order. Only this repository's own tools use
 * `@vclock/source`.
 */
const conditions = ["@vclock/source", "types", "default"];
const neverBelongs = /\.(?:test|bench)\.|__snapshots__|(?:^|\/)\.|node_modules/;

/**
 * @typedef {object} Tarball
 * @property {string} dir the package's folder in the repository
 * @property {string} node the versions of Node that the repository asks for
 * @property {any} manifest its package.json, as packed
 * @property {ReadonlyMap<string, string>} files text of each file, by its path in the package
 * @property {string} licence the text of the repository's licence
 */

/** Names, links and promises in package.json. */
function checkManifest({ dir, node, manifest, files }) {
  const equal = (what, is, should) =>
    JSON.stringify(is) === JSON.stringify(should)
      ? []
      : [`${what} is ${JSON.stringify(is)}; it should be ${JSON.stringify(should)}`];
  const at = (path) => path.replace(/^\.\//, "");
  const missing = (what, path) => (files.has(at(path)) ? [] : [`${what}: ${path} is not packed`]);
  const bins = Object.entries(manifest.bin ?? {});
  const entries = Object.entries(manifest.exports ?? {});
  const ranges = ["dependencies", "peerDependencies", "optionalDependencies"].flatMap((kind) =>
    Object.entries(manifest[kind] ?? {}),
  );
  return [
    ...(/^@vclock\/[a-z-]+$/.test(manifest.name) ? [] : [`name: ${manifest.name}`]),
    ...((manifest.description ?? "").length >= 40 ? [] : ["description: say what it is for"]),
    ...((manifest.keywords ?? []).length >= 3 ? [] : ["keywords: at least three"]),
    ...equal("license", manifest.license, "MIT"),
    ...equal("author", manifest.author, "vclock contributors"),
    ...equal("homepage", manifest.homepage, `${site}/tree/main/${dir}#readme`),
    ...equal("bugs", manifest.bugs, `${site}/issues`),
    ...equal("repository", manifest.repository, {
      type: "git",
      url: `git+${site}.git`,
      directory: dir,
    }),
    ...equal("type", manifest.type, "module"),
    ...equal("engines", manifest.engines, { node }),
    ...equal("publishConfig", manifest.publishConfig, { access: "public", provenance: true }),
    ...(manifest.private === undefined ? [] : ["private: it would not be published"]),
    ...["preinstall", "install", "postinstall"]
      .filter((script) => script in (manifest.scripts ?? {}))
      .map((script) => `scripts.${script}: nothing runs when it is installed`),
    ...ranges
      .filter(([, range]) => /^(?:workspace|catalog|file|link):/.test(range))
      .map(([name, range]) => `${name}: ${range} means nothing outside this repository`),
    ...ranges
      .filter(([name, range]) => !name.startsWith("@vclock/") && /^\d/.test(range))
      .map(([name, range]) => `${name}: ${range} keeps patch releases from users; write ~${range}`),
    ...equal("exports of package.json", manifest.exports?.["./package.json"], "./package.json"),
    ...entries.flatMap(([path, entry]) =>
      typeof entry === "string"
        ? missing(path, entry)
        : equal(`conditions of ${path}`, Object.keys(entry), conditions).concat(
            Object.values(entry).flatMap((target) => missing(path, target)),
          ),
    ),
    ...bins.flatMap(([name, path]) => missing(name, path)),
    ...bins
      .filter(([, path]) => files.get(at(path))?.startsWith("#!/usr/bin/env node\n") === false)
      .map(([, path]) => `${path}: its first line names no Node`),
  ];
}

/** Nothing left over, and nothing forgotten. */
function checkFiles({ manifest, files, licence }) {
  // What package.json lists by name besides code: scenarios, the page, what a shell completes with.
  const listed = (manifest.files ?? []).filter(
    (entry) => !entry.startsWith("!") && !["dist", "src"].includes(entry),
  );
  const isListed = (path) =>
    listed.some((entry) => path === entry || path.startsWith(`${entry.replace(/\/$/, "")}/`));
  // Helpers for tests belong only if the package offers them.
  const isForTests = (path) => path.includes("/testing/") && !manifest.exports?.["./testing"];
  const readme = files.get("README.md") ?? "";
  const links = [...readme.replaceAll(/^```[^]*?^```/gm, "").matchAll(/\]\(([^)\s]+)\)/g)];
  return [
    ...[...files.keys()]
      .filter(
        (path) =>
          neverBelongs.test(path) ||
          isForTests(path) ||
          (!isListed(path) && !belongs.some((pattern) => pattern.test(path))),
      )
      .map((path) => `${path} was left over`),
    ...(files.get("LICENSE") === licence ? [] : ["LICENSE is not that of the repository"]),
    ...(readme.startsWith(`# \`${manifest.name}\`\n`) || readme.startsWith(`# ${manifest.name}\n`)
      ? []
      : ["README.md: its heading is the package's name"]),
    ...links
      .filter(([, link]) => !/^(?:https?:|#)/.test(link))
      .map(([, link]) => `README.md: ${link} does not work on npm; write ${site}/blob/main/…`),
  ];
}

/** A file that only passes on what others have. */
const passesOn = (text) =>
  text.split("\n").every((line) => /^(?:(?:im|ex)port (?:\{.*|"[^"]+");)?$/.test(line));

/**
 * Each built file with code has a map, and maps lead to sources that a debugger, or an editor,
 * finds: either packed too, or in the map itself.
 */
function checkMaps({ files }) {
  const mapOf = (path) => {
    const url = /^\/\/# sourceMappingURL=(.+)$/m.exec(files.get(path))?.[1];
    return url === undefined ? undefined : join(path, "..", url);
  };
  const paths = [...files.keys()];
  return [
    ...paths
      .filter((path) => /^dist\/.+\.(?:js|d\.ts)$/.test(path) && !files.has(mapOf(path)))
      .filter((path) => !passesOn(files.get(path)))
      .map((path) => `${path}: it has no source map`),
    ...paths
      .filter((path) => path.endsWith(".map"))
      .flatMap((path) => {
        const { sources, sourcesContent, sourceRoot = "" } = JSON.parse(files.get(path));
        return sources.flatMap((name, at) => {
          const source = join(path, "..", sourceRoot, name);
          const isHeld = typeof sourcesContent?.[at] === "string";
          if (files.has(source)) return isHeld ? [`${path}: it repeats ${source}`] : [];
          // The maps of a command's bundle are only for stack traces.
          if (isHeld || path.startsWith("bundle/")) return [];
          return [`${path}: there is no ${source}; remove dist/ and build again`];
        });
      }),
  ];
}

/**
 * The problems of a package as it would be published, as messages.
 *
 * @param {Tarball} tarball
 */
export function checkTarball(tarball) {
  return [...checkManifest(tarball), ...checkFiles(tarball), ...checkMaps(tarball)];
}
