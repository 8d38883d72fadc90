// Checks the documents against the repository: links have a target, the source files, scripts and
// scenarios that they name exist, decision 8 lists the dependencies, all of them and no others, and
// the promises and the checker's page know each of its rules. Links that programs print have a
// target too.
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";

import { listFiles, readJson, root, workspaceDirs } from "../lib.mjs";

const dependenciesFile = "docs/internals/decisions/0008-dependencies.md";
const rulesFile = "packages/checker/src/multi-value/rules.ts";
const ruleFiles = ["spec/promises.md", "docs/internals/packages/checker.md"];

const ours = "https://github.com/vclock/vclock/blob/main/";

/** The anchor that GitHub gives a heading. */
export function anchorOf(heading) {
  const plain = heading.toLowerCase().replaceAll(/[^\p{L}\p{N}\s_-]/gu, "");
  return plain.trim().replaceAll(" ", "-");
}

const anchorsOf = (markdown) =>
  [...markdown.matchAll(/^#+ (.*)$/gm)].map(([, heading]) => anchorOf(heading));

const hasTarget = (markdown, anchor) =>
  markdown !== undefined && (anchor === undefined || anchorsOf(markdown).includes(anchor));

/**
 * The links of a source file that lead nowhere, as messages. A link is a whole address, or an
 * anchor after a constant that holds one.
 */
export function checkSource(file, source, { read }) {
  const constants = new Map(
    Array.from(source.matchAll(/\bconst (\w+) =\s+"(https:[^"]+)"/g), ([, name, url]) => [
      name,
      url,
    ]),
  );
  const expanded = source.replaceAll(/\$\{(\w+)\}#/g, (all, name) =>
    constants.has(name) ? `${constants.get(name)}#` : all,
  );
  return expanded
    .split(ours)
    .slice(1)
    .flatMap((rest) => /^[\w/-]+\.md(?:#[\w-]+)?/.exec(rest) ?? [])
    .filter((link) => {
      const [path, anchor] = link.split("#");
      return !hasTarget(read(path), anchor);
    })
    .map((link) => `${file}: ${link} has no target`);
}

/**
 * The problems of one document, as messages.
 *
 * @param repository `read(path)` returns a file's text, `""` for a folder, undefined when there is
 *   neither; `names` are the names of all source files and scenarios, `scripts` those of
 *   package.json
 */
export function checkDocument(file, markdown, { read, names, scripts }) {
  const problems = [];
  const prose = markdown.replaceAll(/^```[^]*?^```/gm, "");
  for (const [, link] of prose.matchAll(/\]\(([^)\s]+)\)/g)) {
    // npm shows the READMEs of packages, so they have full links to this repository.
    const isOurs = link.startsWith(ours);
    if (!isOurs && /^[a-z]+:/.test(link)) continue;
    const [path, anchor] = (isOurs ? link.slice(ours.length) : link).split("#");
    const target = path === "" ? markdown : read(isOurs ? path : join(file, "..", path));
    if (!hasTarget(target, anchor)) problems.push(`${file}: ${link} has no target`);
  }
  for (const [, path] of markdown.matchAll(/`([\w./-]+\.(?:ts|mjs))`/g)) {
    if (!names.has(basename(path))) problems.push(`${file}: there is no ${path}`);
  }
  for (const [, list] of markdown.matchAll(/\bscenarios? ((?:`[\w-]+`(?:, )?)+)/g)) {
    for (const [, name] of list.matchAll(/`([\w-]+)`/g)) {
      if (!names.has(name)) problems.push(`${file}: there is no scenario ${name}`);
    }
  }
  for (const [, name] of markdown.matchAll(/\bnpm run ([\w:-]+)/g)) {
    if (!name.startsWith("-") && !(name in scripts)) {
      problems.push(`${file}: there is no script ${name}`);
    }
  }
  return problems;
}

/** Names that only one of the two has: `listed` in the first column of a table, `wanted`. */
export function checkTable(file, markdown, wanted) {
  const rows = [...markdown.matchAll(/^\| +(\w[\w/-]*|@[\w/-]+) +\|/gm)].map(([, name]) => name);
  const listed = rows.slice(1);
  return [
    ...wanted.filter((name) => !listed.includes(name)).map((name) => `${file}: ${name} is missing`),
    ...listed
      .filter((name) => !wanted.includes(name))
      .map((name) => `${file}: ${name} is not used`),
  ];
}

/** Names that the document never says in `backticks`. */
export function checkNamed(file, markdown, wanted) {
  return wanted
    .filter((name) => !markdown.includes(`\`${name}\``))
    .map((name) => `${file}: ${name} is missing`);
}

/** The names of the checker's rules: the keys of its table. */
const rulesOf = (source) =>
  [...source.matchAll(/^ {2}"?([\w-]+)"?: \{$/gm)].map(([, name]) => name);

function checkDocs() {
  const files = listFiles();
  const scenarios = files.filter((file) => file.startsWith("apps/driver/scenarios/"));
  const names = new Set([
    ...files.map((file) => basename(file)),
    ...scenarios.map((file) => basename(file, ".yaml").replace(/^\d+-/, "")),
  ]);
  const read = (path) => {
    if (!existsSync(join(root, path))) return undefined;
    return path.endsWith(".md") ? readFileSync(join(root, path), "utf8") : "";
  };
  const { scripts } = readJson("package.json");
  const documents = files.filter((file) => file.endsWith(".md"));
  const sources = files.filter((file) => /\/src\/.*(?<!\.test)\.tsx?$/.test(file));
  const dependencies = workspaceDirs()
    .flatMap((dir) => Object.keys(readJson(dir, "package.json").dependencies ?? {}))
    .filter((name) => !name.startsWith("@vclock/"));
  const rules = rulesOf(readFileSync(join(root, rulesFile), "utf8"));
  const problems = [
    ...(rules.length === 0 ? [`${rulesFile}: no rule was found`] : []),
    ...ruleFiles.flatMap((file) => checkNamed(file, read(file), rules)),
    ...documents.flatMap((file) => checkDocument(file, read(file), { read, names, scripts })),
    ...sources.flatMap((file) =>
      checkSource(file, readFileSync(join(root, file), "utf8"), { read }),
    ),
    ...checkTable(dependenciesFile, read(dependenciesFile), [...new Set(dependencies)]),
  ];
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) checkDocs();
