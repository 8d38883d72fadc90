// Checks the shape of the manual: its pages are in the contents, those for apps avoid the terms of
// the internals, and what has one place is said nowhere else. A long page only gets a warning.
// Under a hard limit, authors compress a page or split it at the wrong place.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { pathToFileURL } from "node:url";

import { listFiles, publicPackages, root } from "../lib.mjs";

const PAGE_WORDS_MAX = 1_500;
const README_WORDS_MAX = 400;

const CONTENTS = "docs/README.md";
const PAGE = /^docs\/(?:start|apps|services|operate|reference|internals)\//;
/** These folders have their own contents. */
const COLLECTION = /^docs\/internals\/(?:clocks|decisions)\/(?!README)/;
const FOR_APPS = /^(?:docs\/apps\/|docs\/start\/(?!first-cluster)|packages\/(?:local|dev)\/README)/;
const FOR_USERS = /^(?:docs\/(?!internals|guides)|(?:packages|apps)\/[^/]+\/README|README)/;
const ABOUT_RELEASES = new Set([
  "docs/apps/upgrades.md",
  "docs/operate/upgrades.md",
  "docs/reference/compatibility.md",
]);

/** Text that some files must not have. */
const MISPLACED = [
  {
    pattern: /\b(?:dot|cut|receipt)s?\b/i,
    isChecked: (file) => FOR_APPS.test(file),
    reason: "app developers should not need this term",
  },
  {
    pattern: /\bon npm yet\b/,
    isChecked: (file) => file !== "docs/start/install.md",
    reason: "only docs/start/install.md says this",
  },
  {
    pattern: /\b(?:c742ba8|727507a|403efd15|0f7aec17|c9607f31|456d6ca8)\b/,
    isChecked: (file) => FOR_USERS.test(file) && !ABOUT_RELEASES.has(file),
    reason: "earlier releases belong in docs/operate/upgrades.md",
  },
];

/** Counts the words of text and code. The lines of a table are not words. */
export function countWords(markdown) {
  return markdown.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
}

/**
 * The problems of one Markdown file, as messages.
 *
 * @param manual `listed` has the paths that the contents link to, and `readmes` those of the
 * published packages' READMEs
 */
export function checkPage(file, markdown, { listed, readmes }) {
  const problems = [];
  const words = countWords(markdown);
  if (readmes.has(file) && words > README_WORDS_MAX) {
    problems.push(`${file}: has ${words} words. Move the details into the manual`);
  }
  if (PAGE.test(file) && !COLLECTION.test(file) && !listed.has(file)) {
    problems.push(`${file}: is missing in ${CONTENTS}`);
  }
  for (const { pattern, isChecked, reason } of MISPLACED) {
    const [found] = pattern.exec(markdown) ?? [];
    if (found !== undefined && isChecked(file)) problems.push(`${file}: has "${found}": ${reason}`);
  }
  return problems;
}

/** Advice on one Markdown file, as messages. It does not fail the check. */
export function warningsOf(file, markdown) {
  const words = countWords(markdown);
  if (!PAGE.test(file) || words <= PAGE_WORDS_MAX) return [];
  return [`${file}: has ${words} words. Split it if it covers two tasks, and do not compress it`];
}

function checkManual() {
  const read = (file) => readFileSync(join(root, file), "utf8");
  const links = read(CONTENTS).matchAll(/\]\(([^)\s#]+)/g);
  const manual = {
    listed: new Set(Array.from(links, ([, link]) => posix.join("docs", link))),
    readmes: new Set(publicPackages().map(({ dir }) => `${dir}/README.md`)),
  };
  const files = listFiles().filter((file) => file.endsWith(".md") && !file.endsWith(".api.md"));
  const warnings = files.flatMap((file) => warningsOf(file, read(file)));
  const problems = files.flatMap((file) => checkPage(file, read(file), manual));
  for (const warning of warnings) console.warn(`warning: ${warning}`);
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) checkManual();
