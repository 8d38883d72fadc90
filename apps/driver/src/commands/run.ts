import { existsSync } from "node:fs";
import { Flags } from "@oclif/core";
import { reason, UsageError } from "../errors.js";
import { count, type ScenarioOutcome } from "../play/outcome.js";
import { driver } from "../report/call.js";
import { ScenarioProgress } from "../report/progress.js";
import { jsonReport, junitReport, scenarioReport, summary } from "../report/scenarios.js";
import { runScenarios } from "../run.js";
import { loadScenarios } from "../scenario/files.js";
import type { Scenario } from "../scenario/types.js";
import { DriverCommand, examples, reportFlags } from "./base.js";
import { interruptible } from "./interrupt.js";

const JOBS_MAX = 16;

export class Run extends DriverCommand {
  static override summary = "Play scenarios on real servers.";
  static override description = `A scenario starts servers of its own as processes, on free ports of this machine and with data in a temporary folder. \
Its steps read, update, pause, kill and partition, and state the expected results. \
Without FILES, plays all built-in scenarios.

Exit codes: 0 all passed, 1 a scenario failed, 2 wrong usage or a mistake in a scenario file, 130 interrupted.`;
  static override usage = "run [FILES...] [FLAGS]";
  static override strict = false;
  static override examples = examples({
    "Play all built-in scenarios": "run",
    "List them": "run --list",
    "Play two of them on the ports in their files": "run --filter seed --fixed-ports",
    "Play your own scenarios on a build server": "run scenarios/ --junit results.xml --jobs 2",
    "Keep data and logs if a scenario fails": "run my.yaml --keep",
  });
  static override flags = {
    filter: Flags.string({
      summary: "Play only scenarios whose name contains this text, or matches /this pattern/.",
      helpValue: "TEXT",
    }),
    list: Flags.boolean({ summary: "List the scenarios without playing them." }),
    jobs: Flags.integer({
      summary: "How many scenarios to play at a time.",
      description: "With --fixed-ports or --ports, scenarios are always played one by one.",
      default: 1,
      min: 1,
      max: JOBS_MAX,
    }),
    bail: Flags.boolean({ summary: "Stop after the first scenario that fails." }),
    keep: Flags.boolean({ summary: "Keep data and logs of scenarios that fail." }),
    "fixed-ports": Flags.boolean({
      aliases: ["seed-ports"],
      summary: "Use the ports in the scenario's file instead of free ones.",
      exclusive: ["ports"],
    }),
    ports: Flags.integer({
      summary: "Use these ports: as many as the largest scenario has servers.",
      multiple: true,
      min: 1,
      max: 65_535,
    }),
    ...reportFlags,
  };

  async run(): Promise<void> {
    const { flags, argv } = await this.parse(Run);
    const { bail, jobs, keep, ports } = flags;
    const scenarios = filtered(load(argv as string[]), flags.filter);
    checkPorts(ports, scenarios);
    if (flags.list) return this.#list(scenarios);

    const status = this.status(flags);
    const progress = new ScenarioProgress(status, scenarios.length);
    const print = inOrder((outcome) => {
      if (flags.json || (flags.quiet && outcome.outcome !== "failed")) return;
      status.clear();
      this.log(scenarioReport(outcome, this.paint));
    });
    const outcome = await interruptible((signal) =>
      runScenarios(scenarios, {
        jobs,
        bail,
        keep,
        fixedPorts: flags["fixed-ports"],
        ...(ports && { ports }),
        signal,
        listener: {
          scenarioBegins: (scenario) => progress.scenarioBegins(scenario),
          stepBegins: (scenario, text) => progress.stepBegins(scenario, text),
          stepEnded: (scenario, step) => progress.stepEnded(scenario, step),
          scenarioEnded: (ended, index) => {
            progress.scenarioEnded(ended);
            print(ended, index);
          },
        },
      }),
    ).finally(() => status.clear());
    this.report(flags, {
      hasFailed: count(outcome, "failed") > 0,
      isAlwaysShown: true,
      json: () => jsonReport(outcome),
      junit: () => junitReport(outcome),
      text: (paint) => summary(outcome, paint),
    });
  }

  #list(scenarios: readonly Scenario[]): void {
    if (this.wantsJson) {
      const list = scenarios.map(({ name, file, teaches, servers }) => ({
        name,
        file,
        teaches,
        servers,
      }));
      this.log(JSON.stringify({ scenarios: list }, undefined, 2));
      return;
    }
    const width = Math.max(...scenarios.map(({ name }) => name.length));
    for (const { name, teaches } of scenarios) {
      this.log(`${name.padEnd(width)}  ${/^.*?[.!?](?= |$)/.exec(teaches)?.[0] ?? teaches}`);
    }
  }
}

/** Prints outcomes in the order of the scenarios, whatever the order in which they end. */
function inOrder(print: (outcome: ScenarioOutcome) => void) {
  const waiting = new Map<number, ScenarioOutcome>();
  let next = 0;
  return (ended: ScenarioOutcome, index: number): void => {
    waiting.set(index, ended);
    for (let outcome = waiting.get(next); outcome !== undefined; outcome = waiting.get(next)) {
      next += 1;
      print(outcome);
    }
  };
}

/** Suggests `--filter` to a user who gives the name of a built-in scenario instead of a file. */
function load(files: readonly string[]): readonly Scenario[] {
  try {
    return loadScenarios(files);
  } catch (error) {
    const name = files.find((file) => !existsSync(file));
    if (!loadScenarios().some((scenario) => scenario.name === name)) throw error;
    const hint = `To play the built-in scenario: ${driver()} run --filter ${name}`;
    throw new UsageError(`${reason(error)}\n${hint}`, { cause: error });
  }
}

function filtered(scenarios: readonly Scenario[], filter: string | undefined): readonly Scenario[] {
  if (filter === undefined) return scenarios;
  const pattern = /^\/(.+)\/$/.exec(filter)?.[1];
  const matches =
    pattern === undefined ? (name: string) => name.includes(filter) : matcher(pattern);
  const found = scenarios.filter(({ name }) => matches(name));
  if (found.length > 0) return found;
  const names = scenarios.map(({ name }) => name).join(", ");
  throw new UsageError(`--filter ${filter} matches no scenario. There are ${names}.`);
}

function matcher(pattern: string): (name: string) => boolean {
  try {
    const expression = new RegExp(pattern);
    return (name) => expression.test(name);
  } catch (error) {
    throw new UsageError(`--filter /${pattern}/ is not a valid pattern.`, { cause: error });
  }
}

function checkPorts(ports: readonly number[] | undefined, scenarios: readonly Scenario[]): void {
  if (ports === undefined) return;
  if (new Set(ports).size < ports.length) throw new UsageError("--ports has a port twice.");
  const needed = Math.max(...scenarios.map(({ servers }) => servers));
  if (ports.length < needed) {
    throw new UsageError(`--ports needs ${needed} ports, but has ${ports.length}.`);
  }
}
