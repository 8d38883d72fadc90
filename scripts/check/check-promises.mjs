// Checks that `npm test` has a story for each promise of the specification. Without one, a change
// could break a promise, and only the long run would notice.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { root } from "../lib.mjs";
import { LONG_ONLY } from "./schedule.mjs";

const PROMISES = "spec/promises.md";
const PROMISE_ROW = /^\| (P-\d+) /gm;
const STORY_ROW = /^\| (P-[-P\d, ]+)\| `([^`\s]+\.test\.ts)` +\|$/gm;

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

function isQuick(file) {
  const isLeftOut = LONG_ONLY.some((dir) => file.startsWith(`${dir.replace("/*", "")}/`));
  return !isLeftOut && !file.endsWith(".long.test.ts");
}

function checkSpecification() {
  const read = (file) =>
    existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : undefined;
  const problems = checkPromises(readFileSync(join(root, PROMISES), "utf8"), read);
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) checkSpecification();
