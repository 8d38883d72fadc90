/** Whether all servers merge conflicts by the same rules, as far as they report their rules. */
import { escapeInLine, list, shellWord } from "@vclock/toolkit/text";

import { advice, vc } from "../cli/hint.js";
import { withFlag, type Call } from "../cli/suggestions.js";
import { findingsOf, groupsText, type Finding } from "../status/finding.js";
import { groupBy } from "../values/group-by.js";
import type { PageReport } from "./pages.js";

const finding = findingsOf("cluster");

export function checkMergeRules(pages: readonly PageReport[]): Finding[] {
  const known = pages.filter(({ mergeRules }) => mergeRules !== undefined);
  const groups = groupBy(known, ({ mergeRules }) => formatRules(mergeRules));
  const [rules = "none"] = groups.keys();
  if (groups.size <= 1) {
    return rules === "none" ? [] : [finding.ok("merge-rules", `Merge rules: ${rules}`)];
  }
  const message = `The servers have different merge rules, so clients can read different values: ${groupsText(groups)}.`;
  groups.delete(formatRules(allRules(pages)));
  const hints = [...groups.values()]
    .flat()
    .map(
      ({ name }) =>
        advice`To give ${name} all rules, stop it, and run:  ${vc("serve", "--only", name)}`,
    );
  return [finding.warning("merge-rules", message, hints)];
}

/** The same call, which starts servers with the rules of those that run. */
export function withRunningRules(call: Call, pages: readonly PageReport[]): Call {
  const rules = allRules(pages);
  if (rules === undefined) return call;
  const values = Object.entries(rules).map((rule) => escapeInLine(rule.join("=")));
  return withFlag(call, "merge", ...values);
}

/** The rules of all servers together. `undefined` if none of them tells its rules. */
function allRules(pages: readonly PageReport[]): PageReport["mergeRules"] {
  const known = pages.filter(({ mergeRules }) => mergeRules !== undefined);
  if (known.length === 0) return undefined;
  return Object.fromEntries(known.flatMap(({ mergeRules = {} }) => Object.entries(mergeRules)));
}

/** Formats merge rules as `PREFIX=RULE`, as the flags of `vc serve` take them. */
function formatRules(rules: PageReport["mergeRules"] = {}): string {
  const flags = Object.entries(rules).map((rule) => shellWord(rule.join("=")));
  return list(flags.sort());
}
