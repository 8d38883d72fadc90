/** The two halves of `vc recover`: the preview, and the writes that it has shown. */
import { count } from "@vclock/toolkit/text";

import type { RequestScope } from "../base/command.js";
import { sentence, toCliError } from "../base/failure.js";
import { interrupted, RequestFailedError, UsageError } from "../cli/errors.js";
import { Writes } from "../keys/bulk-writes.js";
import { contextOfAll } from "../keys/context-of-all.js";
import { apply, noProgress, type Progress } from "./apply.js";
import { banQuestion, checkAuthors, checkNotEmpty, scopeWarnings, whyForeign } from "./checks.js";
import { compare } from "./compare.js";
import type { Plan } from "./plan.js";
import type { Preview } from "./report.js";
import { withSource } from "./open-source.js";
import { Summary } from "./summary.js";

const AGAIN = "To finish, run the same command again.";

export interface Task {
  readonly backup: string;
  readonly prefix: string;
  readonly isDryRun: boolean;
  readonly deletesNew: boolean;
  readonly changesMembers: boolean;
  readonly includesBanned: boolean;
  readonly keepsAuthors: boolean;
  readonly allowsForeign: boolean;
  readonly httpPorts: readonly string[] | undefined;
}

/**
 * Fills the plan, and changes nothing.
 *
 * @returns also a token of the servers' clock
 */
export function prepare(
  { client, settings, signal, progress }: RequestScope,
  task: Task,
  plan: Plan,
): Promise<Preview & { readonly token: string }> {
  const { prefix, keepsAuthors, changesMembers } = task;
  return withSource(task.backup, prefix, signal, async (source) => {
    checkNotEmpty(source, prefix);
    // After these reads, the server that lists the keys has all that were acknowledged.
    const contexts = [];
    for (const { start, isOneKey } of source.scope)
      if (!isOneKey) contexts.push(await contextOfAll(client, start, "list", signal));
    const context = contexts.at(-1) ?? (await client.read(prefix, { signal })).context;
    const foreign = whyForeign(source, settings.cluster, context.ceiling());
    if (foreign !== undefined && !task.isDryRun && !task.allowsForeign)
      throw new UsageError(
        `${foreign} Nothing was changed.`,
        "To use it anyway, add --any-cluster.",
      );

    const isUndo = source.type === "undo";
    const deletesNew = task.deletesNew || isUndo;
    const summary = new Summary(prefix, isUndo);
    const options = {
      deletesNew,
      keepsAuthors,
      changesMembers,
      isBanned: task.includesBanned ? undefined : banQuestion(settings, task.httpPorts, signal),
      signal,
      progress: (keys: number) => progress(`comparing: ${count(keys, "key")}`),
    };
    await compare(client, source, { plan, summary }, options);
    if (keepsAuthors && !task.isDryRun && plan.firstKey !== undefined)
      await checkAuthors(client, plan.firstKey, settings);
    const warnings = [
      ...(foreign === undefined ? [] : [foreign]),
      ...scopeWarnings(source, prefix),
    ];
    const { path } = source;
    const { writes } = plan;
    return { path, prefix, summary, deletesNew, writes, warnings, token: context.toToken() };
  });
}

/**
 * @param undo how to take the changes back, for errors
 * @throws RequestFailedError that says how far it got
 */
export async function carryOut(
  { client, settings, signal, progress: show }: RequestScope,
  { keepsAuthors }: Task,
  plan: Plan,
  undo: string,
): Promise<Progress> {
  const progress = noProgress();
  const writes = new Writes();
  const done = (): string =>
    `${progress.written.toLocaleString("en-US")} of ${count(plan.writes, "key")}`;
  const report = (): void => show(`writing: ${done()}`);
  try {
    await apply(client, plan, progress, { keepsAuthors, writes, signal, report });
    if (signal.aborted) throw interrupted();
    return progress;
  } catch (error) {
    const cause = signal.aborted ? interrupted() : error;
    const { code, exitCode, message, hint } = toCliError(cause, {
      ifUnknown: "",
      security: settings.security,
    });
    const details = { cause, applied: writes.applied };
    const text = `${sentence(message)} Recovered so far: ${done()}.${writes.caveat}`;
    const hints = [hint, writes.howToFinish(exitCode, AGAIN), writes.applied === "no" ? "" : undo];
    throw new RequestFailedError(code, exitCode, text, hints, details);
  }
}
