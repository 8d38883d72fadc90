/** The versions that a reply leaves out. Each run is written relative to the one before it. */
import type { NodeId } from "@vclock/clock";
import type { OwnRun, OwnVersions } from "../messages/client-messages.js";
import { node } from "./kind-causal.js";
import { boolean, integer, type Kind, list, optional } from "./kind.js";
import { record } from "./record.js";
import { count, name } from "./shared.js";

interface Step extends Pick<OwnRun, "index" | "count" | "ttlMs"> {
  readonly numberStep: number;
  readonly counterStep: number;
  /** `undefined` without a stamp. */
  readonly timeStep: number | undefined;
  /** `undefined`, like `user`, if it is the last one that was named. */
  readonly node: NodeId | undefined;
  readonly hasUser: boolean;
  readonly user: string | undefined;
}

const difference = integer(Number.MIN_SAFE_INTEGER);

const steps = list(
  record<Step>("own run", {
    numberStep: difference,
    index: count,
    count,
    node: optional(node),
    counterStep: difference,
    ttlMs: optional(count),
    timeStep: optional(difference),
    hasUser: boolean,
    user: optional(name),
  }),
);

/** What the earlier runs have named last. */
interface Last {
  readonly number: number;
  readonly counter: number;
  readonly atMs: number;
  readonly node?: NodeId | undefined;
  readonly user?: string | undefined;
}

function stepsOf(runs: readonly OwnRun[]): Step[] {
  let last: Last = { number: 0, counter: 0, atMs: 0 };
  return runs.map((run) => {
    const { number, dot, writtenAtMs, user } = run;
    const step = {
      ...run,
      numberStep: number - last.number,
      node: dot.node === last.node ? undefined : dot.node,
      counterStep: dot.counter - last.counter,
      timeStep: writtenAtMs === undefined ? undefined : writtenAtMs - last.atMs,
      hasUser: user !== undefined,
      user: user === last.user ? undefined : user,
    };
    last = after(last, run);
    return step;
  });
}

function runsOf(given: readonly Step[]): OwnRun[] {
  let last: Last = { number: 0, counter: 0, atMs: 0 };
  return given.map((step) => {
    const counter = integer(1).decode(last.counter + step.counterStep);
    const run = {
      number: last.number + step.numberStep,
      index: step.index,
      count: step.count,
      dot: { node: node.decode(step.node ?? last.node), counter },
      ttlMs: step.ttlMs,
      writtenAtMs: step.timeStep === undefined ? undefined : last.atMs + step.timeStep,
      user: step.hasUser ? (step.user ?? last.user) : undefined,
    };
    last = after(last, run);
    return run;
  });
}

function after(last: Last, { number, dot, writtenAtMs = last.atMs, user }: OwnRun): Last {
  return { number, ...dot, atMs: writtenAtMs, user: user ?? last.user };
}

export const ownVersions: Kind<OwnVersions> = record<OwnVersions>("own versions", {
  runs: {
    ...steps,
    encode: (runs) => steps.encode(stepsOf(runs)),
    decode: (plain) => runsOf(steps.decode(plain)),
  },
  print: count,
});
