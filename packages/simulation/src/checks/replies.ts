/** Checks the answers to clients (P-1 to P-8). */
import { CausalContext, type Dot, formatDot, VersionVector } from "@vclock/clock";
import type {
  ClientReply,
  Consistency,
  ErrorReply,
  KeyOutcome,
  ReadReply,
  WriteReply,
} from "@vclock/protocol";
import type { Asked } from "../cluster/requests.js";
import { formatValue } from "../cluster/describe.js";
import type { Instance } from "../cluster/instance.js";
import { type Change, changesOf, COUNTER } from "../cluster/requests.js";
import { Violation } from "../violation.js";
import { checkCounted, checkSeen } from "./counter.js";
import type { Knowledge } from "./knowledge.js";
import { checkHidden, withoutHidden } from "./shows.js";

export function checkReply(
  knowledge: Knowledge,
  instance: Instance,
  asked: Asked,
  reply: ClientReply,
): void {
  if (reply.type === "errorReply") checkError(knowledge, instance, asked, reply);
  else if (reply.type === "readReply") checkRead(knowledge, instance, asked, reply);
  else if (reply.type === "writeReply") checkWrite(knowledge, instance, asked, reply);
}

function checkRead(knowledge: Knowledge, instance: Instance, asked: Asked, reply: ReadReply): void {
  const { type, key, session, consistency } = asked.request;
  if (type !== "read") throw new Violation("P-8", `${reply.server} answers a ${type} with a read`);
  const cut = checkClock(knowledge, instance, reply);
  if (cut === undefined) return;
  const by = `${reply.server}, asked by ${asked.session},`;
  const wallMs = knowledge.wallMsOf(reply.server);
  for (const shown of [{ key, versions: reply.versions }, ...(reply.others ?? [])]) {
    checkSeen(knowledge, by, shown.key, shown.versions, cut, wallMs);
    // A forwarded reply was made some time ago.
    if (reply.server === instance.name) checkHidden(knowledge.model, by, shown.versions, wallMs);
  }
  checkSession(session, cut, by);
  if (consistency === "one" || knowledge.cluster.disks.levelsAreWeak) return;
  const before = knowledge.acknowledgedBefore.get(asked.handle) ?? VersionVector.empty;
  if (cut.dominates(before)) return;
  throw new Violation(
    "P-5",
    `${by} reads at ${consistency} from ${cut.toString()}, but ${before.toString()} was acknowledged before`,
  );
}

export function checkSession(
  session: VersionVector | undefined,
  cut: VersionVector,
  by: string,
): void {
  if (session === undefined || cut.dominates(session)) return;
  throw new Violation(
    "P-4",
    `${by} answers from ${cut.toString()}, but the session has seen ${session.toString()}`,
  );
}

/**
 * @param mayBeEarlier whether the disk may have more than the answer
 * @returns the whole cut of an answer's clock, which must be on the server's disk; `undefined` if
 *   that disk is gone
 */
export function checkClock(
  knowledge: Knowledge,
  instance: Instance,
  { server, clock }: Pick<ReadReply, "server" | "clock">,
  mayBeEarlier = false,
): VersionVector | undefined {
  const answering = knowledge.cluster.instances.get(server);
  if (answering?.held === undefined) return undefined;
  const { clock: onDisk } = answering;
  if (server === instance.name) {
    const cut = knowledge.whole(instance, clock);
    if (mayBeEarlier ? onDisk.dominates(cut) : cut.equals(onDisk)) return cut;
    throw new Violation(
      "I-9",
      `${instance.label} answers from ${clock.toString()}, but has ${onDisk.toString()} on disk`,
    );
  }
  // Another server answered a forwarded request: it may have more by now, or another disk.
  if (knowledge.omitted(answering, clock).size > 0) return undefined;
  const cut = clock;
  const had = knowledge.everDurable.get(server) ?? VersionVector.empty;
  if (had.dominates(cut)) return onDisk.dominates(cut) ? cut : undefined;
  throw new Violation(
    "I-9",
    `${server} answers from ${clock.toString()}, but never had more than ${had.toString()} on disk`,
  );
}

function checkWrite(
  knowledge: Knowledge,
  instance: Instance,
  asked: Asked,
  reply: WriteReply,
): void {
  const { request } = asked;
  const { server, versions } = reply;
  const cut = checkClock(knowledge, instance, reply);
  if (cut === undefined) return;
  checkSession(request.session, cut, `${server}, asked by ${asked.session},`);
  if (request.type === "read") throw new Violation("P-8", `${server} answers a read with a write`);
  const outcomes = [reply, ...(reply.others ?? [])];
  const changes = changesOf(request);
  if (changes.length !== outcomes.length)
    throw new Violation(
      "R-14",
      `${server} answers ${outcomes.length} of ${changes.length} changes`,
    );
  for (const [at, change] of changes.entries()) {
    const { dot, context, siblings } = outcomes[at] as KeyOutcome;
    if (dot === undefined) {
      if (change.value !== undefined)
        throw new Violation("P-8", `${server} acknowledges an update without a dot`);
      const isAlone = outcomes.every((outcome) => outcome.dot === undefined);
      if (isAlone) checkNothingDeleted(knowledge, change, { ...reply, context }, cut);
      continue;
    }
    const by = `${server} acknowledges ${formatDot(dot)} to ${asked.session}`;
    const operation = knowledge.model.get(dot);
    if (operation === undefined) throw new Violation("P-6", `${by}, which is undone`);
    const { key } = change;
    const value = change.value && formatValue(change.value);
    const isAddition = key === COUNTER && operation.additions !== undefined;
    if (operation.key !== key || (operation.value !== value && !isAddition))
      throw new Violation(
        "P-1",
        `${by} for ${key}=${value}, but it is ${operation.key}=${operation.value}`,
      );
    const after = operation.deps.with(dot.node, dot.counter);
    const live = knowledge.model.live(key, after);
    // The reply to an increment shows the sum of all parts.
    const seen = isAddition
      ? CausalContext.of(
          VersionVector.empty,
          live.map((version) => version.dot),
        )
      : operation.context;
    if (
      !context.equals(seen) ||
      (change.context !== undefined && !context.equals(change.context.add(dot)))
    )
      throw new Violation(
        "R-1",
        `${by} with the context ${context.toString()}, but it is ${seen.toString()}`,
      );
    if (!cut.covers(dot)) throw new Violation("P-4", `${by} with a clock that lacks it`);
    const wallMs = knowledge.wallMsOf(server);
    const unhidden = withoutHidden(live, [{ dot }, ...(versions ?? [])], wallMs);
    if (siblings !== (isAddition ? 1 : unhidden.length))
      throw new Violation("P-2", `${by} and counts ${siblings} siblings`);
    if (isAddition && request.type === "update") checkCounted(knowledge, by, request, after);
    if (at === 0 && versions !== undefined) checkSeen(knowledge, by, key, versions, after, wallMs);
    const answering = knowledge.cluster.instances.get(server) ?? instance;
    checkSurvives(knowledge, answering, dot, request.consistency, by);
  }
}

function checkNothingDeleted(
  { model }: Knowledge,
  { key, context }: Pick<Change, "key" | "context">,
  { server, clock, context: reported }: WriteReply,
  cut: VersionVector,
): void {
  if (!reported.equals(context ?? CausalContext.of(clock)))
    throw new Violation(
      "R-1",
      `${server} answers for ${key} with the context ${reported.toString()}`,
    );
  const covered = model
    .live(key, cut)
    .filter(({ dot }) => context === undefined || context.covers(dot));
  if (covered.length > 0)
    throw new Violation("R-1", `${server} answers that ${key} has nothing to delete`);
}

/** How many of the servers must have an operation on disk before a level confirms it. */
export function disksNeeded(consistency: Consistency, servers: number): number {
  if (consistency === "one") return 1;
  return consistency === "all" ? servers : Math.floor(servers / 2) + 1;
}

/** As many disks as the level demands must have had the dot. */
function checkSurvives(
  { everDurable }: Knowledge,
  { members }: Instance,
  dot: Dot,
  consistency: Consistency,
  by: string,
): void {
  const needed = disksNeeded(consistency, members.length);
  const having = [...everDurable.values()].filter((clock) => clock.covers(dot)).length;
  if (having < needed)
    throw new Violation("P-6", `${by} at ${consistency}, but ${having} of ${needed} disks have it`);
}

function checkError(
  { model, dots, refused }: Knowledge,
  { label }: Instance,
  { request, session }: Asked,
  { applied, code }: ErrorReply,
): void {
  if (request.type !== "update" || applied !== "no") return;
  for (const { key, value: given } of changesOf(request)) {
    const value = given && formatValue(given);
    if (value === undefined) continue;
    refused.add(value);
    const dot = dots.get(value);
    if (dot === undefined || model.get(dot)?.value !== value) continue;
    throw new Violation(
      "P-8",
      `${label} answers ${session} with ${code}, not applied, but ${formatDot(dot)} is ${key}=${value}`,
    );
  }
}
