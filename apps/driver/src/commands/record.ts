import { Flags } from "@oclif/core";
import { checkFile } from "../check/check.js";
import { checkedFileReport } from "../check/report.js";
import { ServersUnreachedError, UsageError } from "../errors.js";
import { serverAddresses } from "../record/address.js";
import { record, type Recorded } from "../record/record.js";
import { recordJson, recordReport } from "../record/report.js";
import { driver } from "../report/call.js";
import { isViolated } from "../report/verdict.js";
import { DriverCommand, examples, reportFlags, type ReportFlags } from "./base.js";
import { durationFlag } from "./duration.js";
import { interruptible } from "./interrupt.js";
import { reportError } from "./report-error.js";

const AGREE_HOURS_MAX = 1;

export class Record extends DriverCommand {
  static override summary = "Record what a program does with the servers, and check it.";
  static override description = `Starts a proxy in front of each server and runs COMMAND with VC_SERVERS set to the proxies, which \`vc\` and many programs read. \
Each read, update and delete becomes a line of the history, and each connection a session. \
When COMMAND has ended and all servers agree, every key that it used is read again at each server. Then the history is checked, as with \`check\`.

All clients that write the same keys must go through the proxies. Otherwise their values look invented.

Exit codes: that of COMMAND unless it is 0; otherwise 0 no violation, 1 a violation, 2 wrong usage or no server answered, 130 interrupted before COMMAND started.`;
  static override usage = "record [FLAGS] -- COMMAND...";
  static override strict = false;
  static override examples = examples({
    "Record your own tests on the servers of VC_SERVERS, or of this machine": "record -- npm test",
    "Record a session at the terminal":
      "record --servers localhost:9990 --servers localhost:9980 -- vc shell",
  });
  static override flags = {
    servers: Flags.string({
      summary: "host:port or name=host:port of each server. [default: VC_SERVERS, or localhost]",
      multiple: true,
      multipleNonGreedy: true,
      helpValue: "SERVER",
    }),
    cluster: Flags.string({
      summary: "The cluster's name. [default: vclock]",
      env: "VC_CLUSTER",
      helpValue: "NAME",
    }),
    out: Flags.string({
      summary: "The file for the history. [default: vc-history-TIME.jsonl]",
      helpValue: "FILE",
    }),
    check: Flags.boolean({
      summary: "Check the history when COMMAND has ended.",
      default: true,
      allowNo: true,
    }),
    final: Flags.boolean({
      summary: "Read every key again at every server when COMMAND has ended.",
      default: true,
      allowNo: true,
    }),
    agree: Flags.string({
      summary: "How long to wait until all servers agree. A bare number means seconds.",
      default: "30s",
      helpValue: "TIME",
    }),
    json: Flags.boolean({
      summary: "Print one JSON document. The output of COMMAND goes to standard error.",
    }),
    quiet: reportFlags.quiet,
  };

  async run(): Promise<void> {
    const { flags, argv } = await this.parse(Record);
    const { cluster, final, json } = flags;
    const command = commandOf(this.argv);
    if (argv.length > command.length) {
      throw new UsageError(`Unexpected argument: ${String(argv[0])}\nPut the command after --.`);
    }
    const agreeMs = durationFlag("--agree", flags.agree, AGREE_HOURS_MAX);
    const servers = serverAddresses(flags.servers, process.env["VC_SERVERS"]);
    const status = this.status(flags);
    const recorded = await interruptible((signal) =>
      record({
        servers,
        cluster,
        out: flags.out ?? defaultName(new Date()),
        command,
        final,
        agreeMs,
        usesStderr: json,
        signal,
        log: (text) => status.line(text),
      }),
    );
    if (recorded.unreached === undefined) await this.#report(recorded, flags);
    else {
      const why = recorded.unreached.replace(/\.$/, "");
      const hint = "To say where the servers are, use --servers or VC_SERVERS.";
      reportError(new ServersUnreachedError(`Nothing was recorded: ${why}.\n${hint}`), json);
    }
    if (recorded.code !== 0) process.exitCode = recorded.code;
  }

  async #report(
    recorded: Recorded,
    flags: ReportFlags & { readonly check: boolean },
  ): Promise<void> {
    const { file, counts, incomplete } = recorded;
    const checked = flags.check ? await checkFile(file, {}) : undefined;
    const isEmpty = counts.operations === 0;
    this.report(flags, {
      hasFailed: checked !== undefined && isViolated(checked.verdict),
      isAlwaysShown: isEmpty || incomplete !== undefined,
      json: () => recordJson(recorded, checked),
      text: (paint) => {
        const text = recordReport(recorded, paint);
        if (isEmpty || checked === undefined) return text;
        return `${checkedFileReport(checked, paint, flags.quiet)}\n${text}`;
      },
    });
  }
}

/** The words after `--`. */
function commandOf(argv: readonly string[]): readonly string[] {
  const end = argv.indexOf("--");
  const command = end < 0 ? [] : argv.slice(end + 1);
  if (command.length > 0) return command;
  throw new UsageError(`Missing argument: ${driver()} record [FLAGS] -- COMMAND...`);
}

function defaultName(now: Date): string {
  return `vc-history-${now.toISOString().slice(0, 19).replaceAll(":", "-")}.jsonl`;
}
