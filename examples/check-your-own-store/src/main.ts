/**
 * Records what clients do with two stores, and checks both histories. Given a folder, it also saves
 * the histories there.
 */
import assert from "node:assert";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { checkHistory, parseHistory, type CheckedRule, type Verdict } from "@vclock/checker";

import { LastWriterWins } from "./last-writer-wins.js";
import { record } from "./record.js";
import { Siblings } from "./siblings.js";

const SEED = 20;
const [folder] = process.argv.slice(2);

const histories = {
  "last-writer-wins": record((name, now) => new LastWriterWins(name, now), SEED),
  siblings: record((name) => new Siblings(name), SEED),
};

for (const [store, text] of Object.entries(histories)) {
  const parsed = parseHistory(text);
  assert(parsed.model === "multi-value"); // the header says so; the checker also takes histories of transactions
  console.log(`${store}, seed ${SEED}:`);
  for (const line of describe(checkHistory(parsed.history))) console.log(`  ${line}`.trimEnd());
  if (folder === undefined) continue;
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, `${store}.jsonl`), text);
}

function describe({ operations, rules, findings }: Verdict): string[] {
  const having = (wanted: CheckedRule["result"]) => rules.filter(({ result }) => result === wanted);
  const holds = having("holds");
  const violated = having("violated");
  const skipped = having("skipped");
  const lines = [
    `${operations} operations; ${holds.length} rules hold, ${violated.length} violated, ${skipped.length} lack data`,
    ...violated.map(({ rule, note }) => `✖ ${rule}: ${note}`),
  ];
  const [first] = findings;
  if (first !== undefined) {
    lines.push("", `${first.message}:`); // followed by the fewest operations that show it
    for (const { line, text, role } of first.evidence) {
      lines.push(`  line ${String(line).padEnd(2)}  ${role.padEnd(28)} ${text}`);
    }
    lines.push("");
  }
  return lines;
}
