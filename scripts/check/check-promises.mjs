// Checks that the specification is tied to the code. `npm test` has a story for each promise.
// Without one, a change could break a promise, and only the long run would notice. And each rule
// links to its code and to a test. check-docs.mjs checks that these links have a target.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { root } from "../lib.mjs";
import { LONG_ONLY } from "./schedule.mjs";

const PROMISES = "spec/promises.md";
const PROMISE_ROW = /^\| (P-\d+) /gm;
const STORY_ROW = /^\| (P-[-P\d, ]+)\| `([^`\s]+\.test\.ts)` +\|$/gm;
const RULE_HEADING = /^#+ ([A-Z]-\d+) /;
const LINK = /\]\(([^)\s]+)\)/g;

/**
 * @param {string} spec
 * @param {(file: string) => string | undefined} read returns `undefined` for a missing file
 * @returns {string[]} the problems, as messages
 */
export function checkPromises(spec, read) {
  const stories = [...spec.matchAll(STORY_ROW)].flatMap(([, promises, file]) =>
    promises.split(",").map((promise) => ({ promise: promise.trim(), file })),
  );
  const problems = [];
  for (const promise of new Set(Array.from(spec.matchAll(PROMISE_ROW), ([, name]) => name))) {
    if (!stories.some((story) => story.promise === promise))
      problems.push(`${PROMISES}: lists no quick story of ${promise}`);
  }
  for (const { promise, file } of stories) {
    const title = new RegExp(String.raw`^ *(?:it|test|describe)\(".*\(${promise}\)"`, "m");
    if (!isQuick(file)) problems.push(`${file}: has the story of ${promise}, but is a long test`);
    else if (!title.test(read(file) ?? ""))
      problems.push(`${file}: has no test whose name ends with (${promise})`);
  }
  return problems;
}

/**
 * @param {string} file a part of the specification
 * @param {string} markdown
 * @returns {string[]} the problems, as messages
 */
export function checkRules(file, markdown) {
  const problems = [];
  for (const section of markdown.split(/^(?=#+ )/m)) {
    const [, rule] = RULE_HEADING.exec(section) ?? [];
    if (rule === undefined) continue;
    if (linksAfter("**Enforced by**", section).length === 0)
      problems.push(`${file}: ${rule} needs "**Enforced by**" with a link to its code`);
    if (!linksAfter("**Tested by**", section).some((link) => link.endsWith(".test.ts")))
      problems.push(`${file}: ${rule} needs "**Tested by**" with a link to a test`);
  }
  return problems;
}

/** The targets of the links in the paragraph that starts with a label. */
function linksAfter(label, section) {
  const paragraph = section.split("\n\n").find((each) => each.startsWith(label)) ?? "";
  return Array.from(paragraph.matchAll(LINK), ([, link]) => link);
}

function isQuick(file) {
  const isLeftOut = LONG_ONLY.some((dir) => file.startsWith(`${dir.replace("/*", "")}/`));
  return !isLeftOut && !file.endsWith(".long.test.ts");
}

function checkSpecification() {
  const read = (file) =>
    existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : undefined;
  const parts = readdirSync(join(root, "spec")).map((name) => `spec/${name}`);
  const problems = [
    ...checkPromises(readFileSync(join(root, PROMISES), "utf8"), read),
    ...parts.flatMap((file) => checkRules(file, readFileSync(join(root, file), "utf8"))),
  ];
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) checkSpecification();
