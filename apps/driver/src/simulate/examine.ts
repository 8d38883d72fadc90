/**
 * Runs one cluster, and checks it in two ways: with the model during the run, and by the history of
 * its clients.
 */
import { isClean, type Verdict } from "@vclock/checker";
import {
  judgeClients,
  replay,
  type Schedule,
  simulate,
  type SimulationOptions,
  type SimulationResult,
} from "@vclock/simulation";
import { reason } from "../errors.js";
import type { Failure } from "./outcome.js";

export interface Run {
  readonly result: SimulationResult;
  readonly verdict: Verdict;
}

export interface Examined {
  /** `undefined` after a crash. */
  readonly run: Run | undefined;
  readonly failure: Failure | undefined;
}

/** Runs a seed or a schedule. An error that the code throws is a failure of the seed, too. */
export function examine(what: bigint | Schedule, options: SimulationOptions): Examined {
  try {
    const result = typeof what === "bigint" ? simulate(what, options) : replay(what, options);
    const verdict = judgeClients(result);
    return { run: { result, verdict }, failure: failureOf(result, verdict) };
  } catch (error) {
    const rule = error instanceof Error ? error.name : "crash";
    return {
      run: undefined,
      failure: { by: "crash", rule, message: reason(error), at: undefined },
    };
  }
}

function failureOf(
  { violation, violatedAt }: SimulationResult,
  verdict: Verdict,
): Failure | undefined {
  if (violation !== undefined) {
    const { rule, message } = violation;
    return { by: "model", rule, message, at: violatedAt };
  }
  if (isClean(verdict)) return undefined;
  const [finding] = verdict.findings;
  const rule = verdict.rules.find(({ result }) => result === "violated");
  return {
    by: "history",
    rule: finding?.rule ?? rule?.rule ?? "history",
    message: finding?.message ?? rule?.demands ?? "the history is not clean",
    at: undefined,
  };
}
