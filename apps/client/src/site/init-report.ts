/** What `vc site init` prints. */
import type { InitReport, InitStep } from "@vclock/nats";
import { columns, count, type Cell } from "@vclock/toolkit/text";

import { ExitCode } from "../cli/errors.js";
import { asSentence } from "../base/failure.js";
import { commandLine } from "../cli/suggestions.js";
import type { Report } from "../cli/report.js";
import type { View } from "../cli/style.js";

const TO_DO: Partial<Record<InitStep["state"], string>> = { missing: "create", outdated: "change" };

/** What is there, and what to do. */
export function planText({ steps }: InitReport, { out }: View): string {
  const rows = steps.map(({ name, what, state, replicas }): Cell[] => [
    { text: TO_DO[state] ?? state, style: state === "exists" ? out.dim : out.yellow },
    { text: name, style: out.bold },
    { text: `${what}, ${count(replicas, "replica")}` },
  ]);
  return columns(rows);
}

/** Whether an existing site has just started to copy the log of another site. */
function hasNewCopy([own, ...others]: readonly InitStep[]): boolean {
  return (
    own?.state === "exists" &&
    others.some(({ what, state }) => state === "created" && what.startsWith("copy"))
  );
}

/** The result for a dry run is the plan. */
export function initReport(name: string, report: InitReport, view: View): Report {
  const { site: id, parts, patterns, steps, warnings, unchecked } = report;
  const { err, call } = view;
  const next = commandLine(call, "serve");
  const isReady = steps.every(({ state }) => TO_DO[state] === undefined);
  return {
    document: {
      site: name,
      id: isReady ? id : null,
      parts,
      patterns,
      steps,
      warnings,
      unchecked,
      next,
    },
    text: isReady ? `site ${name} is ready` : planText(report, view),
    notes: [
      ...warnings.map(
        ({ message, hint }) =>
          `${err.yellow("warning:")} ${asSentence(message)} ${asSentence(hint)}`,
      ),
      ...(unchecked ? [`${asSentence(unchecked.message)} ${asSentence(unchecked.hint)}`] : []),
      ...(hasNewCopy(steps)
        ? [`Restart the workers of site ${name}, so that they read the copy.`]
        : []),
    ],
    remarks: isReady
      ? [`To start a worker, which serves the keys of the site:  ${err.bold(next)}`]
      : ["Nothing was changed. To make these changes, leave out --dry-run."],
    exitCode: ExitCode.done,
  };
}
