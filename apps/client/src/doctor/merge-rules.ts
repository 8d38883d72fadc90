/**
 * Whether all servers merge conflicts by the same rules, as far as they tell.
 */
import { escapeInLine, list, shellWord } from "@vclock/toolkit/text";

import { advice, vc } from "../cli/hint.js";
import { withFlag, type Call } from "../cli/suggestions.js";
import type { ServerMergeRules } from "./ask-page.js";
import { findingsOf, type Finding } from "./finding.js";
import type { PageReport } from "./pages.js";

const finding = findingsOf("cluster");

export function checkMergeRules(pages: readonly PageReport[]): Finding[] {
  const servers = new Map<string, string[]>();
  for (const { name, mergeRules } of pages) {
    if (mergeRules === undefined) continue;
    const rules = textOf(mergeRules);
    servers.set(rules, [...(servers.get(rules) ?? []), name]);
  }
  const [rules = "none"] = servers.keys();
  if (servers.size > 1) {
    const each = [...servers].map(([theirs, names]) => `${theirs} (${list(names)})`);
    const complete = servers.get(textOf(allRules(pages) ?? {})) ?? [];
    const others = [...servers.values()].flat().filter((name) => !complete.includes(name));
    return [
      finding(
        "merge-rules",
        "warning",
        `The servers have different merge rules, so clients can read different values: ${each.join("; ")}.`,
        others.map(
          (name) =>
            advice`To give ${name} all rules, stop it, and run:  ${vc("serve", "--only", name)}`,
        ),
      ),
    ];
  }
  return rules === "none" ? [] : [finding("merge-rules", "ok", `Merge rules: ${rules}`)];
}

/** The same call, which starts servers with the rules of those that run. */
export function withRunningRules(call: Call, pages: readonly PageReport[]): Call {
  const rules = allRules(pages);
  if (rules === undefined) return call;
  const values = Object.entries(rules).map((rule) => escapeInLine(rule.join("=")));
  return withFlag(call, "merge", ...values);
}

/** The rules of all servers together. `undefined` if none of them tells its rules. */
function allRules(pages: readonly PageReport[]): ServerMergeRules | undefined {
  const known = pages.filter(({ mergeRules }) => mergeRules !== undefined);
  if (known.length === 0) return undefined;
  return Object.fromEntries(known.flatMap(({ mergeRules = {} }) => Object.entries(mergeRules)));
}

/** As the flags of `vc serve` have them. */
function textOf(rules: ServerMergeRules): string {
  const flags = Object.entries(rules).map((rule) => shellWord(rule.join("=")));
  return list(flags.sort());
}
