/** The steps that send a request to a server. */
import { CausalContext, type NodeId, VersionVector } from "@vclock/clock";
import {
  type Access,
  type ContextOption,
  type DeleteResult,
  type Storable,
  VclockError,
  type Written,
} from "@vclock/sdk";
import { count } from "@vclock/toolkit/text";
import { until } from "../cluster/poll.js";
import { StepError } from "../errors.js";
import {
  type DeleteStep,
  type KeysStep,
  type Level,
  type ReadStep,
  type ResolveStep,
  serverName,
  type StatusStep,
  type UpdateStep,
} from "../scenario/types.js";
import { type Answer, describeExpect, mismatch } from "./answer.js";
import { countsOf, showDot, showValue, showValues, valuesOf } from "../show.js";
import { filled, type Handler, savedContext, type ScenarioState } from "./state.js";

type Asking = UpdateStep | DeleteStep | ReadStep | ResolveStep;

interface AskOptions {
  readonly consistency: Level;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * Runs `ask` at the step's server, within the step's session if it names one, and saves the context
 * of the result.
 */
async function request<T extends { readonly context: CausalContext }>(
  step: Asking,
  { cluster, scenario, signal, sessions, contexts }: ScenarioState,
  ask: (access: Access, options: AskOptions) => Promise<T>,
): Promise<T> {
  const client = await cluster.client(step.server);
  const clockOf = (name: string): VersionVector => sessions.get(name) ?? VersionVector.empty;
  const name = step.session;
  const session = name === undefined ? undefined : client.session(clockOf(name)).at(0);
  const result = await ask(session ?? client.at(0), {
    consistency: step.level ?? scenario.level,
    timeoutMs: step.timeoutMs ?? scenario.timeoutMs,
    signal,
  });
  if (name !== undefined && session !== undefined)
    sessions.set(name, clockOf(name).merge(session.clock));
  if (step.save !== undefined) contexts.set(step.save, result.context);
  return result;
}

async function contextOf(
  step: UpdateStep | DeleteStep,
  state: ScenarioState,
): Promise<ContextOption | undefined> {
  const { context } = step;
  if (context === undefined) return undefined;
  if (context.type === "none") return "none";
  if (context.type === "saved") return savedContext(context.name, state);
  const client = await state.cluster.client(step.server);
  const { node, peers } = await client.at(0).status({ signal: state.signal });
  const ids = new Map<string, NodeId | undefined>([[serverName(step.server), node]]);
  for (const peer of peers) ids.set(peer.name, peer.node);
  const entries = context.counts.flatMap((count, position): [NodeId, number][] => {
    const id = ids.get(serverName(position));
    if (count === 0) return [];
    if (id === undefined) throw new StepError(`the id of ${serverName(position)} is not known yet`);
    return [[id, count]];
  });
  return CausalContext.of(VersionVector.of(entries));
}

/**
 * Makes the handler of a request. It sends it once, or repeats it until the expectation holds if
 * the step has `withinMs`.
 */
function checked<S extends Asking | KeysStep | StatusStep>(
  ask: (step: S, state: ScenarioState, remainingMs: number) => Promise<Answer>,
): Handler<S> {
  return async (step, state) => {
    const expect = filled(step.expect, state);
    const answer = (remainingMs: number): Promise<Answer> =>
      ask(step, state, remainingMs).catch((error: unknown) => errorAnswer(error, state));
    if ("withinMs" in step && step.withinMs !== undefined) {
      return until(describeExpect(expect), step.withinMs, state.signal, async (remainingMs) => {
        const answered = await answer(remainingMs);
        return [mismatch(expect, answered) === undefined, answered.text];
      });
    }
    const answered = await answer(Number.POSITIVE_INFINITY);
    const wrong = mismatch(expect, answered);
    if (wrong !== undefined) throw wrong;
    return answered.text;
  };
}

export const update: Handler<UpdateStep> = checked(async (step, state) => {
  const written = await request(step, state, async (access, options) => {
    const all = { ...options, context: await contextOf(step, state), returnVersions: true };
    return access.update(filled(step.key, state), filled(step.value, state) as Storable, all);
  });
  return writeAnswer(written, state);
});

export const remove: Handler<DeleteStep> = checked(async (step, state) => {
  const deleted = await request(step, state, async (access, options) => {
    const all = { ...options, context: await contextOf(step, state), returnVersions: true };
    return access.delete(filled(step.key, state), all);
  });
  return { ...writeAnswer(deleted, state), changed: deleted.deleted };
});

export const resolve: Handler<ResolveStep> = checked(async (step, state) => {
  const { seen, ...written } = await request(step, state, async (access, options) => {
    const key = filled(step.key, state);
    const { context, versions } = await access.read(key, options);
    const value = filled(step.value, state) as Storable;
    const all = { ...options, context, returnVersions: true };
    return { ...(await access.update(key, value, all)), seen: valuesOf(versions) };
  });
  const answer = writeAnswer(written, state);
  return { ...answer, text: `saw ${showValues(seen)}; ${answer.text}` };
});

export const read: Handler<ReadStep> = checked(async (step, state, remainingMs) => {
  const result = await request(step, state, (access, options) => {
    const timeoutMs = Math.min(options.timeoutMs, remainingMs);
    return access.read(filled(step.key, state), { ...options, timeoutMs });
  });
  const { server, unreachable } = result;
  const values = valuesOf(result.versions);
  const clock = countsOf(result.clock, state.scenario.servers);
  const text = `${server} answers: ${shown(values)}; clock ${clock.join(",")}`;
  return { text, values, siblings: values.length, clock, answeredBy: server, unreachable };
});

export const keys: Handler<KeysStep> = checked(async (step, state, remainingMs) => {
  const client = await state.cluster.client(step.server);
  const timeoutMs = Math.min(step.timeoutMs ?? state.scenario.timeoutMs, remainingMs);
  const entries = client
    .at(0)
    .keys(filled(step.prefix, state), { timeoutMs, signal: state.signal });
  const found: string[] = [];
  const conflicts: string[] = [];
  for await (const { key, siblings } of entries) {
    found.push(key);
    if (siblings > 1) conflicts.push(key);
  }
  const some = found.slice(0, 10);
  const more = found.length > some.length ? ", …" : "";
  const list = found.length === 0 ? "" : `: ${some.join(", ")}${more}`;
  const text = `${count(found.length, "key")}, ${conflicts.length} in conflict${list}`;
  return { text, keys: found, conflicts, count: found.length };
});

export const status: Handler<StatusStep> = checked(async (step, { cluster, scenario, signal }) => {
  const client = await cluster.client(step.server);
  const seen = await client.at(0).status({ timeoutMs: scenario.timeoutMs, signal });
  const { phase, rememberedDeletes } = seen;
  const before = cluster.member(step.server).idBefore;
  const id = before === undefined || before === seen.node ? "same" : "new";
  const clock = countsOf(seen.clock, scenario.servers);
  const text = `${phase} with ${id === "new" ? "a new" : "the same"} id, clock ${clock.join(",")}, ${count(seen.keys, "key")}, ${count(rememberedDeletes, "remembered delete")}`;
  return { text, phase, id, clock, count: seen.keys, rememberedDeletes };
});

function writeAnswer(result: Written | DeleteResult, { scenario }: ScenarioState): Answer {
  const { server, dot, siblings, unreachable } = result;
  const values = valuesOf(result.versions ?? []);
  const clock = countsOf(result.clock, scenario.servers);
  const did = dot === undefined ? "nothing to do" : `applied as ${showDot(dot)}`;
  const text = `${server}: ${did}; now ${shown(values)}`;
  return { text, values, siblings, clock, answeredBy: server, unreachable };
}

/** An error of the cluster is an answer, too. Throws any other. */
function errorAnswer(error: unknown, { signal }: ScenarioState): Answer {
  signal.throwIfAborted();
  if (!(error instanceof VclockError)) throw error;
  const { server, applied, unreachable } = error;
  const code = error.code.replace(/^VC_/, "").toLowerCase().replaceAll("_", "-");
  const from = server === undefined ? "" : `${server}: `;
  const text = `${from}error ${code}, applied: ${applied} (${error.message})`;
  return { text, error: { code, applied }, answeredBy: server, unreachable };
}

function shown(values: readonly unknown[]): string {
  if (values.length === 0) return "absent";
  return values.length === 1 ? showValue(values[0]) : `in conflict: ${showValues(values)}`;
}
