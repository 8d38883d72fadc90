/** Plays the steps of one scenario, and records what happened. */
import { setMaxListeners } from "node:events";
import { count } from "@vclock/toolkit/text";
import type { Cluster } from "../cluster/cluster.js";
import { DeadlineError, DriverError, ExpectationError, reason } from "../errors.js";
import { describeExpectation, describeStep } from "../scenario/story.js";
import type { Scenario, Step } from "../scenario/types.js";
import { burst, checkBurst } from "./burst.js";
import { wait, waitFor } from "./conditions.js";
import { actOnAll, fault, heal, partition } from "./faults.js";
import { parallel, repeat } from "./flow.js";
import type { FailureReport, StepOutcome } from "./outcome.js";
import { keys, read, remove, resolve, status, update } from "./requests.js";
import type { Handler, ScenarioState } from "./state.js";

const READY_MS = 60_000;

const handlers: { readonly [T in Step["type"]]: Handler<Extract<Step, { type: T }>> } = {
  update,
  delete: remove,
  read,
  resolve,
  keys,
  status,
  pause: fault,
  resume: fault,
  kill: fault,
  stop: fault,
  restart: fault,
  "lose-disk": fault,
  partition,
  heal,
  wait,
  parallel,
  repeat,
  burst,
  "check-burst": checkBurst,
};

/** Called when a step begins and when it has ended. */
export interface Progress {
  begins(text: string): void;
  ended(outcome: StepOutcome): void;
}

export interface Played {
  /** In the order in which they began. */
  readonly steps: readonly StepOutcome[];
  /** `undefined` when everything was as expected. */
  readonly failure: Failure | undefined;
}

type Failure = Omit<FailureReport, "logs" | "kept" | "again">;

/**
 * Starts the servers, waits until all of them serve, and plays the steps in order. Never rejects.
 */
export async function play(
  scenario: Scenario,
  cluster: Cluster,
  signal: AbortSignal,
  progress: Progress,
): Promise<Played> {
  const recorder = new Recorder(progress);
  const either = AbortSignal.any([signal, cluster.failed]);
  // Every pending request listens to it.
  setMaxListeners(0, either);
  const state: ScenarioState = {
    scenario,
    cluster,
    signal: either,
    contexts: new Map(),
    sessions: new Map(),
    bursts: new Map(),
    turns: new Map(),
    depth: 0,
    play: (steps, inner) => recorder.play(steps, inner),
  };
  const text = `start ${count(scenario.servers, "server")}`;
  const about = { line: 0, depth: 0, say: undefined, text, expected: undefined };
  let failure: Failure | undefined;
  try {
    await recorder.record(about, () => startAll(state));
    await recorder.play(scenario.steps, state);
  } catch (error) {
    // When a server died, or on Ctrl-C, the error of the step is only a consequence.
    const cause: unknown = state.signal.aborted ? state.signal.reason : error;
    failure = { ...recorder.failed, ...describeError(cause) };
  }
  return { steps: recorder.outcomes, failure };
}

async function startAll(state: ScenarioState): Promise<string> {
  const { cluster } = state;
  const servers = cluster.all;
  await actOnAll(servers, (position) => cluster.start(position));
  await waitFor({ type: "serving" }, servers, READY_MS, state);
  await waitFor({ type: "connected" }, servers, READY_MS, state);
  return "all serve and are connected";
}

function describeError(error: unknown): Omit<Failure, "step" | "line"> {
  const isCompared = error instanceof ExpectationError || error instanceof DeadlineError;
  const within = error instanceof DeadlineError ? ` within ${error.withinMs} ms` : "";
  return {
    code: error instanceof DriverError ? error.code : "VC_DRIVER_UNEXPECTED",
    message: reason(error),
    expected: isCompared ? `${error.expected}${within}` : undefined,
    got: isCompared ? error.got : undefined,
  };
}

type About = Pick<StepOutcome, "line" | "depth" | "say" | "text" | "expected">;

class Recorder {
  /** The first step that failed, within the steps that consist of others. */
  failed: Pick<Failure, "step" | "line"> = { step: undefined, line: undefined };
  /** In the order in which the steps began; `undefined` until a step has ended. */
  readonly #outcomes: (StepOutcome | undefined)[] = [];

  constructor(readonly progress: Progress) {}

  get outcomes(): readonly StepOutcome[] {
    return this.#outcomes.filter((outcome) => outcome !== undefined);
  }

  async play(steps: readonly Step[], state: ScenarioState): Promise<void> {
    for (const step of steps) {
      state.signal.throwIfAborted();
      // Steps within a repeat are not reported one by one: it may have thousands.
      if (state.turns.size > 0) await this.#perform(step, state);
      else await this.#report(step, state);
    }
  }

  async record(about: About, act: () => Promise<string>): Promise<void> {
    const startMs = performance.now();
    const index = this.#outcomes.push(undefined) - 1;
    const ended = (outcome: "passed" | "failed", did: string): void => {
      const step = { ...about, outcome, did, elapsedMs: Math.round(performance.now() - startMs) };
      this.#outcomes[index] = step;
      this.progress.ended(step);
    };
    this.progress.begins(about.text);
    try {
      ended("passed", await act());
    } catch (error) {
      ended("failed", reason(error));
      throw error;
    }
  }

  async #report(step: Step, state: ScenarioState): Promise<void> {
    const { line, say } = step;
    const text = describeStep(step);
    const expected = describeExpectation(step);
    const about = { line, depth: state.depth, say, text, expected };
    await this.record(about, () => this.#perform(step, state));
  }

  async #perform(step: Step, state: ScenarioState): Promise<string> {
    try {
      return await (handlers[step.type] as Handler)(step, state);
    } catch (error) {
      const turns = [...state.turns].map(([name, turn]) => `${name} = ${turn}`).join(", ");
      const text = `${describeStep(step)}${turns === "" ? "" : ` (${turns})`}`;
      if (this.failed.step === undefined) this.failed = { step: text, line: step.line };
      throw error;
    }
  }
}
