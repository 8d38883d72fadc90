import { Flags } from "@oclif/core";
import { type HistoryValue, isolationLevels, transactionFormats } from "@vclock/checker";
import { checkFile, type CheckFileOptions } from "../check/check.js";
import type { CheckedFile } from "../check/outcome.js";
import { checkedFileReport, checkJson, checkJunit, checkSummary } from "../check/report.js";
import { type InputProblem, InputSyntaxError, UsageError } from "../errors.js";
import { driver } from "../report/call.js";
import { isViolated } from "../report/verdict.js";
import { DriverCommand, examples, reportFlags } from "./base.js";
import { ExitCode } from "./report-error.js";

const ALL = "all";

export class Check extends DriverCommand {
  static override summary = "Check histories of what clients did and saw.";
  static override description = `A history of vclock has one operation per line, as \`record\`, \`chaos\` and \`simulate --history\` write it. The checker finds \
lost updates, false conflicts, invented values, deleted values that return, broken sessions, violations of causal consistency, servers that do not \
converge, and metadata that grows.

Histories of single-value registers and of transactions, in the formats of other tools, are checked for levels of isolation: \
${isolationLevels.join(", ")}.

Each FILE is checked separately; - reads standard input.

Exit codes: 0 no violation, 1 a violation, 2 wrong usage or a file that cannot be read.`;
  static override usage = "check FILE... [FLAGS]";
  static override strict = false;
  static override examples = examples({
    "Check what was recorded": "check vc-history.jsonl",
    "Check a history of another database, whose keys start with the value 0":
      "check history.edn --level causal --initial 0",
    "Check what the clients of a simulated cluster saw":
      "check vc-simulation-42/history.jsonl --junit results.xml",
  });
  static override flags = {
    format: Flags.option({
      summary: "The format of the files, if it is not recognised.",
      options: ["auto", "multi-value", ...transactionFormats] as const,
      default: "auto" as const,
    })(),
    level: Flags.option({
      summary: "A level that transactions must reach. Can be given several times.",
      options: [ALL, ...isolationLevels] as const,
      multiple: true,
      multipleNonGreedy: true,
    })(),
    initial: Flags.string({
      summary: "The value of registers before the first write, as JSON or as text.",
      helpValue: "VALUE",
    }),
    servers: Flags.integer({
      summary: "The number of servers: the most entries that a clock can have.",
      min: 1,
    }),
    "lost-disks": Flags.boolean({
      summary:
        "Servers lost their disks, so updates that only one of them acknowledged may be gone.",
    }),
    "restored-disks": Flags.boolean({
      summary: "Old disks were restored or copied, so rules that rely on dots are skipped.",
    }),
    findings: Flags.integer({
      summary: "How many violations of each rule to show.",
      default: 3,
      min: 1,
    }),
    ...reportFlags,
  };

  async run(): Promise<void> {
    const { flags, argv } = await this.parse(Check);
    const files = argv as readonly string[];
    checkNames(files);
    const startMs = performance.now();
    const levels = flags.level ?? [ALL];
    const options: CheckFileOptions = {
      format: flags.format === "auto" ? undefined : flags.format,
      levels: levels.flatMap((level) => (level === ALL ? isolationLevels : [level])),
      initial: flags.initial === undefined ? undefined : parseValue(flags.initial),
      servers: flags.servers,
      lostDisks: flags["lost-disks"] || undefined,
      restoredDisks: flags["restored-disks"] || undefined,
      findingsMax: flags.findings,
    };
    const status = this.status(flags);
    const checked: CheckedFile[] = [];
    const problems: InputProblem[] = [];
    for (const file of files) {
      status.current(`checking ${file}`);
      try {
        const one = await checkFile(file, options);
        checked.push(one);
        status.clear();
        const isShown = !flags.quiet || isViolated(one.verdict);
        if (isShown && !flags.json) this.log(checkedFileReport(one, this.paint, flags.quiet));
      } catch (error) {
        if (!(error instanceof InputSyntaxError)) throw error;
        problems.push(...error.problems);
        status.clear();
      }
    }
    const elapsedMs = Math.round(performance.now() - startMs);
    this.report(flags, {
      hasFailed: checked.some(({ verdict }) => isViolated(verdict)),
      isAlwaysShown: true,
      json: () => checkJson(checked, problems, elapsedMs),
      junit: () => checkJunit(checked, problems, elapsedMs),
      text: (paint) => (checked.length > 0 ? checkSummary(checked, elapsedMs, paint) : undefined),
    });
    if (problems.length === 0) return;
    if (!flags.json) this.logToStderr(new InputSyntaxError(problems).message);
    process.exitCode = ExitCode.usage;
  }
}

function checkNames(files: readonly string[]): void {
  if (files.length === 0) throw new UsageError(`Missing argument: ${driver()} check FILE...`);
  const twice = files.find((file, index) => files.indexOf(file) < index);
  if (twice !== undefined) throw new UsageError(`${twice} is named twice.`);
}

function parseValue(text: string): HistoryValue {
  try {
    return JSON.parse(text) as HistoryValue;
  } catch {
    return text;
  }
}
