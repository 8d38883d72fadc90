import * as Args from "@oclif/core/args";
import * as Flags from "@oclif/core/flags";
import type { Execution } from "@vclock/trace";
import { count, escapeInLine, list } from "@vclock/toolkit/text";

import type { ClusterFlags } from "../settings/settings.js";
import { examples, REQUEST_EXITS } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { UsageError } from "../cli/errors.js";
import { clusterFlags, jsonFlag, requestFlags, signInFlags } from "../cli/flags.js";
import { withProgress } from "../cli/progress.js";
import { wantsColour } from "../cli/style.js";
import { whileRead } from "../cli/while-read.js";
import { separateValues, type OutputPlan, planOutput } from "../trace/plan.js";
import { type Between, between } from "../trace/between.js";
import { checkReport } from "../trace/check-report.js";
import { betweenDocument, traceDocument } from "../trace/documents.js";
import { type FilterFlags, filterOf, filterSource, onlyEvents } from "../trace/filter.js";
import { followServers } from "../trace/follow.js";
import { type Drawing, FORMATS, write } from "../trace/formats.js";
import { readServers } from "../trace/live.js";
import { newestThatFit } from "../trace/newest.js";
import { printPieces, writePieces } from "../trace/output.js";
import { LOG_FORMATS, type LogFlags, readLogFiles } from "../trace/read-log.js";
import { labelsOf, summaryOf, warningsOf } from "../trace/remarks.js";
import { type Source, eventCount } from "../trace/source.js";
import { parseDuration } from "../trace/times.js";

const OUTPUT = { helpGroup: "OUTPUT" };
const LOG = { helpGroup: "LOG" };

/** `vc trace [FILE]` */
export default class Trace extends VcCommand {
  static override summary = "Draw events and their causal order, from the cluster or from a log.";
  static override description =
    "Prints a space–time diagram: a line for each host, an arrow for each message, and time from top to bottom. Without FILE, it shows the latest events of the servers. FILE is a log with vector timestamps, as ShiViz, GoVector, TSViz and TLC write it, or JSON lines; the format is detected. Several files are read as one log. Filters hide events, and the order of the others stays the same.";
  static override examples = examples({
    "Show what the servers did lately": "vc trace",
    "Draw a log": "vc trace shiviz.log",
    "Draw the logs of two processes together": "vc trace alice-Log.txt bob-Log.txt",
    "Write a picture, and a page with search": "vc trace shiviz.log --svg run.svg --html run.html",
    "Check whether the clocks of a log are consistent": "vc trace shiviz.log --check",
    "Show which of two events came first, and how it can have caused the other":
      "vc trace shiviz.log --between alice:3 bob:7",
    "Export the last minute of one key for ShiViz":
      "vc trace --key color --since 1m --format shiviz",
    "Read a log from standard input": "vc trace - --check < govector.log",
  });
  static override exits = [
    { code: 1, when: "with --check: a clock is inconsistent, or the log has no events" },
    ...REQUEST_EXITS,
  ];
  static override documents = {
    "--json":
      '{"source", "format", "totals", "skipped", "problems", "executions": [{"label", "hosts", "events": [{"host", "index", "clock", "event", "fields", "line"?}]}]}; for servers remarks instead of format to problems',
    "--check": '{"ok", "source", …, "violations"}',
    "--between": '{"a", "b", "order": "before"|"after"|"concurrent"|"equal", "path"}',
    "--follow": "an event per line",
  };
  static override synonyms = ["log"];
  static override related = ["watch", "status"];
  static override args = {
    file: Args.string({
      ignoreStdin: true,
      multiple: true,
      description: "files of a log; - reads standard input [default: the running cluster]",
    }),
  };
  static override flags = {
    ...clusterFlags,
    ...signInFlags,
    server: requestFlags.server,
    timeout: Flags.string({
      helpGroup: "CLUSTER",
      helpValue: "MS",
      description: "time limit for each server, in milliseconds [default: 5000]",
    }),
    key: Flags.string({ helpValue: "KEY", description: "show only events of this key" }),
    host: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: "HOST",
      description: "show only events of this host; can be repeated",
    }),
    since: Flags.string({
      helpValue: "DURATION",
      description:
        "show only events of the last 30s, 5m or 2h; in a log, counted back from its newest event",
    }),
    search: Flags.string({
      helpValue: "TEXT",
      description: "show only events that contain this text, in upper or lower case",
    }),
    execution: Flags.string({
      helpValue: "N|LABEL",
      description: "show only this execution of the log: its number, from 1, or its label",
    }),
    all: Flags.boolean({
      description: "show all events on a terminal, not only the newest",
    }),
    follow: Flags.boolean({
      description: "continue with new events of the servers until Ctrl-C",
    }),
    check: Flags.boolean({
      description: "list inconsistent clocks, and exit with code 1 if there are any",
    }),
    between: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: "A B",
      description: "show which of two events came first, and the events that connect them",
    }),
    svg: Flags.string({
      ...OUTPUT,
      helpValue: "[FILE.svg]",
      description: "write a picture to this file, or to standard output",
    }),
    html: Flags.string({
      ...OUTPUT,
      helpValue: "[FILE.html]",
      description: "write a page with search to this file, or to standard output",
    }),
    format: Flags.string({
      ...OUTPUT,
      options: [...FORMATS],
      description: "format to print [default: text]",
    }),
    fold: Flags.boolean({
      ...OUTPUT,
      allowNo: true,
      description: "draw a stretch without messages as one item [default: only in text]",
    }),
    width: Flags.integer({
      ...OUTPUT,
      min: 20,
      max: 100_000,
      helpValue: "N",
      description: "width in characters, or in pixels for pictures [default: what fits]",
    }),
    ascii: Flags.boolean({ ...OUTPUT, description: "draw with ASCII characters only" }),
    ...jsonFlag,
    parser: Flags.string({
      ...LOG,
      helpValue: "NAME|REGEX",
      description: `format of the log: ${LOG_FORMATS.join(", ")}, or a regular expression for one event with the named groups host, clock and event [default: detected]`,
    }),
    delimiter: Flags.string({
      ...LOG,
      helpValue: "REGEX",
      description:
        "regular expression for the text between two executions; its named group trace is the label",
    }),
    partial: Flags.boolean({
      ...LOG,
      description: "the log lacks events at its beginning and end: do not report them as missing",
    }),
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Trace, separateValues(this.argv));
    const { ui } = this;
    const output = planOutput(flags);
    const drawing: Drawing = {
      highlight: [],
      fold: flags.fold,
      width: flags.width,
      columns: ui.view.columns,
      color: wantsColour(process.stdout, process.env),
      unicode: !flags.ascii,
    };
    const names = args.file ?? [];
    if (flags.follow) {
      await this.follow(flags, followFormat(output, names), drawing);
      return;
    }
    const whole = names.length === 0 ? await this.servers(flags) : await this.files(names, flags);
    const chosen = chooseExecution(whole, flags.execution);
    if (output.print === "check") this.print(checkReport(chosen, ui.view));
    else if (!ui.json) this.introduce(chosen);
    const found =
      flags.between === undefined ? undefined : between(chosen.executions, flags.between);
    const source = found === undefined ? chosen : { ...chosen, executions: [found.execution] };
    const shown = filterSource(source, flags).filter(({ size }) => size > 0);
    if (output.print !== "check" && shown.length === 0 && !isEmptyList(output, source)) {
      throw noEvents(source);
    }
    const highlighted = { ...drawing, highlight: found?.path ?? [] };
    for (const { format, file } of output.files) {
      await writePieces(write(shown, format, highlighted), file);
      if (!ui.json) ui.remark(`Wrote ${escapeInLine(file)}`);
    }
    const { print } = output;
    if (print === undefined || print === "check") return;
    if (print === "document") await printPieces(traceDocument(source, shown), ui);
    else if (print === "between") {
      if (found !== undefined) await this.explain(found, source, drawing);
    } else if (print === "text" && !flags.all && ui.view.terminal)
      await this.newest(shown, highlighted);
    else {
      if (found !== undefined) ui.note(found.text);
      await printPieces(write(shown, print, highlighted), ui);
    }
  }

  private async servers(flags: ClusterFlags): Promise<Source> {
    const result = await this.request(
      this.settings(flags),
      "asking all servers",
      ({ client, signal }) => readServers(client, { signal, nowMs: Date.now() }),
    );
    return result;
  }

  private async follow(
    flags: ClusterFlags & FilterFlags,
    format: "text" | "jsonl",
    drawing: Drawing,
  ): Promise<void> {
    const { since } = flags;
    const sinceMs = since === undefined ? undefined : Date.now() - parseDuration(since, "--since");
    const fits = filterOf(flags, sinceMs);
    await this.request(this.settings(flags), "asking all servers", ({ client, signal, quiet }) => {
      quiet();
      return whileRead(this.ui, signal, (whileSignal) =>
        followServers(client, this.ui, { format, fits, drawing, signal: whileSignal }),
      );
    });
  }

  private async files(names: readonly string[], flags: LogFlags): Promise<Source> {
    const signal = this.interruptSignal();
    return withProgress(`reading ${list(names.map(escapeInLine))}`, process.stderr, () =>
      readLogFiles(names, flags, { stdin: process.stdin, signal }),
    );
  }

  /** Reports what was read, and what may be wrong with it. */
  private introduce(source: Source): void {
    const { ui } = this;
    const { executions, log } = source;
    if (log !== undefined) ui.remark(ui.view.err.dim(summaryOf(executions, log)));
    for (const warning of warningsOf(source, ui.view.err)) ui.note(warning);
  }

  /** Shows as many events as fit on a terminal. */
  private async newest(shown: readonly Execution[], drawing: Drawing): Promise<void> {
    const newest = newestThatFit(shown, process.stdout.rows);
    await printPieces(write(newest, "text", drawing), this.ui);
    const hidden = eventCount(shown) - eventCount(newest);
    if (hidden === 0) return;
    this.ui.note(`${count(hidden, "older event")} not shown. To show all events, add --all.`);
  }

  private async explain(found: Between, { files }: Source, drawing: Drawing): Promise<void> {
    const { ui } = this;
    if (ui.json) {
      ui.line(JSON.stringify(betweenDocument(found, files)));
      return;
    }
    const { execution, a, b, path, text } = found;
    ui.line(`${text}\n`);
    const connected = onlyEvents(execution, path.length > 0 ? path : [a, b]);
    await printPieces(write([connected], "text", { ...drawing, fold: false }), ui);
  }
}

/**
 * Whether a program gets an empty list instead of an error. A log without any events is an error: it was probably read in the wrong
 * format.
 */
function isEmptyList({ print, files }: OutputPlan, { executions, log }: Source): boolean {
  const isForProgram = print === "document" || print === "jsonl";
  return isForProgram && files.length === 0 && (log === undefined || executions.length > 0);
}

function noEvents({ executions, name }: Source): UsageError {
  return executions.length === 0
    ? new UsageError(
        `${name} has no events.`,
        "To see what is in it, add --check. To choose how it is read, add --parser.",
      )
    : new UsageError("No events match.", "Try removing a filter.");
}

/** @throws UsageError for an output that cannot grow line by line */
function followFormat({ print, files }: OutputPlan, names: readonly string[]): "text" | "jsonl" {
  const format = print === "document" ? "jsonl" : print;
  if ((format === "text" || format === "jsonl") && files.length === 0 && names.length === 0) {
    return format;
  }
  throw new UsageError(
    "--follow prints only events of the running cluster, as text or JSON lines.",
    "Remove FILE, --check, --between, --svg and --html. For a program, add --format jsonl.",
  );
}

/** @throws UsageError when there is no such execution */
function chooseExecution(source: Source, wanted: string | undefined): Source {
  if (wanted === undefined) return source;
  const { executions } = source;
  const chosen =
    executions.find(({ label }) => label === wanted) ??
    (/^\d+$/.test(wanted) ? executions[Number(wanted) - 1] : undefined);
  if (chosen !== undefined) return { ...source, executions: [chosen] };
  throw new UsageError(
    `--execution: unknown execution ${JSON.stringify(wanted)}`,
    `The log has: ${labelsOf(executions)}.`,
  );
}
