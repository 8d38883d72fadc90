import { availableParallelism } from "node:os";
import { Flags } from "@oclif/core";
import { writeReport } from "../files.js";
import { historyText, traceText } from "../simulate/evidence.js";
import { examine } from "../simulate/examine.js";
import { firstSeed, replayFlags, replaySource } from "../simulate/flags.js";
import { SeedProgress } from "../simulate/progress.js";
import { replayJson, replayReport } from "../simulate/replay.js";
import {
  failedSeedReport,
  simulationJson,
  simulationJunit,
  simulationSummary,
} from "../simulate/report.js";
import { runSeeds } from "../simulate/seeds.js";
import { simulationOptions, systemUrl } from "../simulate/system.js";
import { DriverCommand, examples, reportFlags } from "./base.js";
import { durationFlag } from "./duration.js";
import { interruptible } from "./interrupt.js";
import { ExitCode } from "./report-error.js";

const HOURS_MAX = 7 * 24;
const SEEDS = 200;
const FAILURES_MAX = 3;
const JOBS_MAX = 256;
const ACTIONS_MAX = 100_000;

export class Simulate extends DriverCommand {
  static override summary = "Run simulated clusters with faults, each from a seed.";
  static override description = `A cluster runs the real code of the replica on a simulated network, with simulated disks, clocks and clients. \
Its seed decides everything, including the faults, so the same seed always gives the same run. \
While there are faults, no guarantee may be violated. Then everything heals, and all servers must agree. \
A model and the history checker verify this independently.

A failing seed is reduced to fewer servers, keys, faults and actions. The folder vc-simulation-SEED gets a space–time diagram of \
the reduced run, and the command that repeats it.

Exit codes: 0 no seed failed, 1 a seed failed, 2 wrong usage, 130 interrupted.`;
  static override usage = "simulate [FLAGS]";
  static override examples = examples({
    [`Run ${SEEDS} clusters`]: "simulate",
    "Run clusters with new seeds for ten minutes": "simulate --from random --minutes 10",
    "Show what a seed does": "simulate --replay 42",
    "Run the reduced schedule of a failing seed":
      "simulate --replay vc-simulation-42/shrunk.schedule",
  });
  static override flags = {
    seeds: Flags.integer({
      summary: `How many seeds to run. [default: ${SEEDS}]`,
      min: 1,
      exclusive: ["minutes", "replay"],
    }),
    minutes: Flags.string({
      summary: "How long to run seeds: minutes, or a time such as 90s or 2h.",
      helpValue: "TIME",
      exclusive: ["replay"],
    }),
    from: Flags.string({
      summary:
        "The first seed: decimal, or hexadecimal with 0x, or `random`. The others follow it.",
      default: "1",
      helpValue: "SEED",
    }),
    jobs: Flags.integer({
      summary: "How many clusters to run at a time. [default: the number of processors]",
      min: 1,
      max: JOBS_MAX,
    }),
    actions: Flags.integer({
      summary: "Number of random actions before everything heals.",
      min: 1,
      max: ACTIONS_MAX,
    }),
    sites: Flags.boolean({
      summary: "Simulate sites, whose workers replicate through logs, instead of clusters.",
    }),
    system: Flags.string({
      summary: "Simulate the default export of this module instead of the replica.",
      helpValue: "MODULE",
    }),
    bail: Flags.boolean({ summary: "Stop after the first seed that fails." }),
    "keep-going": Flags.boolean({
      summary: `Run all seeds. Without it, ${FAILURES_MAX} failing seeds end the run.`,
      exclusive: ["bail"],
    }),
    folder: Flags.string({
      summary: "Where to create the folders of failing seeds.",
      default: ".",
      helpValue: "FOLDER",
    }),
    replay: Flags.string({
      summary: "Run one seed, or the schedule in a file, and show everything that happens.",
      helpValue: "SEED|FILE",
    }),
    trace: Flags.string({
      summary: "Write the trace of the replay to this file, one entry per line.",
      helpValue: "FILE",
      dependsOn: ["replay"],
    }),
    history: Flags.string({
      summary: "Write what the clients of the replay did and saw to this file.",
      helpValue: "FILE",
      dependsOn: ["replay"],
    }),
    ...reportFlags,
    junit: Flags.string({
      summary: "Also write a JUnit report to this file.",
      helpValue: "FILE",
      exclusive: ["replay"],
    }),
  };

  async run(): Promise<void> {
    const { flags } = await this.parse(Simulate);
    const { actions, from, history, json, minutes, replay, seeds = SEEDS, trace } = flags;
    // Loaded here before the threads load it, so that a mistake in it is reported at once.
    const system = flags.system === undefined ? undefined : systemUrl(flags.system);
    const settings = { actions, system, sites: flags.sites };
    const options = await simulationOptions(settings);
    if (replay !== undefined) {
      const source = replaySource(replay);
      const name = typeof source === "bigint" ? `seed ${source}` : replay;
      const replayed = { name, ...examine(source, { ...options, trace: true }) };
      const result = replayed.run?.result;
      const recorded = result?.history ?? { servers: undefined, operations: [] };
      if (trace !== undefined) writeReport("trace", trace, traceText(result?.trace ?? []));
      if (history !== undefined) writeReport("history", history, historyText(recorded));
      this.report(flags, {
        hasFailed: replayed.failure !== undefined,
        json: () => replayJson(replayed),
        text: (paint) => replayReport(replayed, paint),
      });
      return;
    }
    const first = firstSeed(from);
    const forMs = minutes === undefined ? undefined : durationFlag("--minutes", minutes, HOURS_MAX);
    const status = this.status(flags);
    const goal = { seeds: forMs === undefined ? seeds : Number.MAX_SAFE_INTEGER, forMs };
    const progress = new SeedProgress(status, goal);
    const again = replayFlags({ ...settings, system: flags.system });
    const outcome = await interruptible((signal) => {
      status.line(`From seed ${first}.`);
      return runSeeds({
        settings,
        from: first,
        seeds: goal.seeds,
        untilMs: forMs === undefined ? undefined : performance.now() + forMs,
        jobs: flags.jobs ?? availableParallelism(),
        failuresMax: flags.bail ? 1 : flags["keep-going"] ? Number.MAX_SAFE_INTEGER : FAILURES_MAX,
        folder: flags.folder,
        signal,
        flags: again,
        progress,
        onFailed: (failed) => {
          status.clear();
          if (!json) this.log(failedSeedReport(failed, again, this.paint));
        },
      });
    }).finally(() => status.clear());
    const hasFailed = outcome.failures.length > 0;
    this.report(flags, {
      hasFailed,
      isAlwaysShown: true,
      json: () => simulationJson(outcome),
      junit: () => simulationJunit(outcome, again),
      text: (paint) => simulationSummary(outcome, paint),
    });
    if (outcome.endedBy === "interrupt" && !hasFailed) process.exitCode = ExitCode.interrupted;
  }
}
