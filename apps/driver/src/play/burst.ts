/**
 * Many updates at once, and what became of each. Scenarios use it to kill servers in the middle of
 * writes.
 */
import { VclockError } from "@vclock/sdk";
import { forEachParallel } from "@vclock/toolkit/parallel";
import { count } from "@vclock/toolkit/text";
import { DriverError, ExpectationError, StepError } from "../errors.js";
import type { BurstStep, CheckBurstStep } from "../scenario/types.js";
import { showValues, valuesOf } from "../show.js";
import type { Burst, Fate, Handler, ScenarioState } from "./state.js";

const CHECKS_IN_FLIGHT = 64;

function keyOf(burst: string, number: number): string {
  return `${burst}-${number}`;
}

export const burst: Handler<BurstStep> = async (step, state) => {
  if (state.bursts.has(step.burst)) throw new StepError(`there is a burst ${step.burst} already`);
  const made: Burst = { fates: new Map(), acknowledged: 0 };
  state.bursts.set(step.burst, made);
  const servers = step.servers ?? state.cluster.running;
  await forEachParallel(Array(step.count).keys(), step.inFlight, state.signal, async (number) => {
    const fate = await send(step, number, servers[number % servers.length] ?? 0, state);
    if (fate === undefined) return;
    made.fates.set(number, fate);
    if (fate === "acknowledged") made.acknowledged += 1;
  });
  state.signal.throwIfAborted();
  const unknown = [...made.fates.values()].filter((fate) => fate === "unknown").length;
  const refused = made.fates.size - made.acknowledged - unknown;
  const unsent = step.count - made.fates.size;
  return `${count(made.acknowledged, "update")} acknowledged, ${refused} refused, ${unknown} with unknown outcome, ${unsent} not sent`;
};

/** Sends one update. @returns `undefined` when it was not sent because its server is down */
async function send(
  step: BurstStep,
  number: number,
  server: number,
  { cluster, scenario, signal }: ScenarioState,
): Promise<Fate | undefined> {
  try {
    const client = await cluster.client(server);
    await client.at(0).update(keyOf(step.burst, number), number, {
      consistency: step.level ?? scenario.level,
      timeoutMs: step.timeoutMs ?? scenario.timeoutMs,
      signal,
    });
    return "acknowledged";
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof VclockError) return error.applied === "no" ? "refused" : "unknown";
    if (error instanceof DriverError) return undefined;
    throw error;
  }
}

export const checkBurst: Handler<CheckBurstStep> = async (step, state) => {
  const made = state.bursts.get(step.burst);
  if (made === undefined) throw new StepError(`there is no burst ${step.burst}`);
  const sent = [...made.fates];
  const client = await state.cluster.client(step.server);
  let survived = 0;
  await forEachParallel(sent, CHECKS_IN_FLIGHT, state.signal, async ([number, fate]) => {
    const key = keyOf(step.burst, number);
    const { versions } = await client.at(0).read(key, {
      consistency: step.level ?? state.scenario.level,
      timeoutMs: state.scenario.timeoutMs,
      signal: state.signal,
    });
    const values = valuesOf(versions);
    const isThere = values.length === 1 && values[0] === number;
    const isAbsent = values.length === 0;
    if (fate === "unknown" && isThere) survived += 1;
    const [holds, expected] = {
      acknowledged: [isThere, `${number}`] as const,
      refused: [isAbsent, "nothing"] as const,
      unknown: [isThere || isAbsent, `${number}, or nothing`] as const,
    }[fate];
    if (!holds)
      throw new ExpectationError(`${key} (${fate}) to hold ${expected}`, showValues(values));
  });
  state.signal.throwIfAborted();
  return `all ${made.acknowledged} acknowledged updates are there, and ${survived} of those with unknown outcome`;
};
