/** Checks an operation when its coordinator gives it a dot. */
import { CausalContext, compareDots, type Dot, formatDot } from "@vclock/clock";
import type { ReplicaEvent } from "@vclock/replica";
import { interpret } from "@vclock/replica/inspect";
import { timeOf } from "@vclock/replica/internal";
import { formatValue } from "../cluster/describe.js";
import type { Instance } from "../cluster/instance.js";
import { COUNTER, LEASE } from "../cluster/requests.js";
import type { KnownOperation } from "../model/causal-model.js";
import { Violation } from "../violation.js";
import { additionsIn, noteLate } from "./counter.js";
import { checkExpired } from "./expiry.js";
import type { Knowledge } from "./knowledge.js";
import { hasExpired } from "./shows.js";

type Coordinated = Extract<ReplicaEvent, { type: "coordinated" }>;

/** @returns the operation for the model */
export function checkCoordinated(
  knowledge: Knowledge,
  instance: Instance,
  event: Coordinated,
): KnownOperation {
  const { model } = knowledge;
  const { key, dot, context, supersedes } = event;
  const at = `${instance.label} gives ${formatDot(dot)}`;
  const deps = knowledge.whole(instance, event.deps);
  if (dot.node !== instance.process?.node)
    throw new Violation("R-1", `${at}, which is not its own`);
  if (deps.get(dot.node) !== dot.counter - 1)
    throw new Violation("R-1", `${at} after ${deps.get(dot.node)} operations`);
  if (!deps.dominates(instance.clock))
    throw new Violation("R-1", `${at} on less than it has on disk`);
  const open = model.open(deps);
  if (open !== undefined)
    throw new Violation("I-3", `${at} on a cut that lacks what ${formatDot(open.dot)} depends on`);
  const given = list(supersedes);
  const demanded = list(model.superseded(key, deps, context));
  if (given !== demanded)
    throw new Violation("R-1", `${at}, which supersedes ${given} of ${key} instead of ${demanded}`);
  const value = event.value === undefined ? undefined : formatValue(event.value);
  if (key === COUNTER && event.value !== undefined) {
    const additions = additionsIn(knowledge, at, event.value);
    noteLate(knowledge, additions, deps);
    return { key, dot, value, context, deps, additions };
  }
  if (key === LEASE && value === undefined) checkExpired(knowledge, at, supersedes);
  const wallMs = knowledge.wallMsOf(instance.label);
  const isNotice = model.live(key, deps).some((version) => hasExpired(version, wallMs));
  if (value === undefined && supersedes.length === 0 && !isNotice)
    throw new Violation("R-1", `${at} to a delete of ${key} that deletes nothing`);
  if (value !== undefined) checkOrigin(knowledge, event, value, at);
  const expiresAtMs = event.value && interpret(event.value)?.expiry?.atMs;
  const writtenAtMs = event.value && timeOf(event.value);
  for (const earlier of value === undefined ? [] : supersedes) {
    const earlierMs = model.get(earlier)?.writtenAtMs ?? Number.NEGATIVE_INFINITY;
    const leastMs = earlierMs + (earlier.node === dot.node ? 0 : 1);
    if ((writtenAtMs ?? Number.NEGATIVE_INFINITY) < leastMs)
      throw new Violation("R-18", `${at} a time that is not after that of ${formatDot(earlier)}`);
  }
  return { key, dot, value, context, deps, expiresAtMs, writtenAtMs };
}

/**
 * An update is the one that a client requested, happens once, and has the context that the client
 * had seen.
 */
function checkOrigin(
  { updates, refused, dots, model }: Knowledge,
  { key, dot, deps, context }: Coordinated,
  value: string,
  at: string,
): void {
  const request = updates.get(value);
  if (request?.key !== key)
    throw new Violation("P-1", `${at} to ${key}=${value}, which no client requested`);
  if (refused.has(value))
    throw new Violation("P-8", `${at} to ${key}=${value}, after the answer "not applied"`);
  const earlier = dots.get(value);
  if (earlier !== undefined && model.get(earlier)?.value === value)
    throw new Violation("P-1", `${at} to ${key}=${value}, which already is ${formatDot(earlier)}`);
  const seen = (request.context ?? CausalContext.of(deps)).add(dot);
  if (!context.equals(seen))
    throw new Violation(
      "R-1",
      `${at} the context ${context.toString()} instead of ${seen.toString()}`,
    );
}

function list(dots: readonly Dot[]): string {
  return dots.length === 0 ? "nothing" : dots.toSorted(compareDots).map(formatDot).join(" ");
}
