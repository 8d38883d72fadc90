/**
 * Checks what workers show, at once, against exact causal histories and the content of their disks.
 */
import { type CausalContext, type Dot, formatDot, VersionVector } from "@vclock/clock";
import type { ClientReply, KeyOutcome, ReadReply, Version, WriteReply } from "@vclock/protocol";
import { sequenceOf } from "@vclock/replica/site";
import { inspect } from "@vclock/replica/inspect";
import { checkCopy, checkDigest } from "../checks/changes.js";
import { checkPrefixIndexes } from "../checks/prefix-indexes.js";
import { checkSession } from "../checks/replies.js";
import { checkHidden, checkShown, listCarried } from "../checks/shows.js";
import { formatValue } from "../cluster/describe.js";
import type { Notification } from "../cluster/followers.js";
import { type Asked, type Change, changesOf, COUNTER, LEASE } from "../cluster/requests.js";
import { keysOf } from "../schedule/names.js";
import { Violation } from "../violation.js";
import { SiteKnowledge } from "./knowledge.js";
import { LAG_MS } from "./log.js";
import { EPOCH_MS, type SiteWatch } from "./sites.js";
import type { Worker } from "./worker.js";

export class SiteSafety extends SiteKnowledge implements SiteWatch {
  /** By site, what was acknowledged there. */
  readonly #acknowledged: VersionVector[] = [];
  /** By handle, what was acknowledged in the site when the request was made. */
  readonly #before = new Map<number, VersionVector>();
  /** By handle, the clock as of which a read may be answered. */
  readonly #at = new Map<number, VersionVector>();

  asked({ site }: Worker, asked: Asked, at: VersionVector | undefined): void {
    if (at !== undefined) this.#at.set(asked.handle, at);
    this.#before.set(asked.handle, this.#acknowledged[site] ?? VersionVector.empty);
    this.requested(asked);
  }

  replies(worker: Worker, asked: Asked, reply: ClientReply): void {
    if (reply.type === "errorReply") {
      const { request } = asked;
      if (reply.code === "lost") this.#checkLost(worker, asked);
      if (request.type === "read" || reply.applied !== "no") return;
      for (const { value } of changesOf(request)) this.#refuse(worker, value && formatValue(value));
    } else if (reply.type === "readReply") this.#read(worker, asked, reply);
    else if (reply.type === "writeReply") this.#write(worker, asked, reply);
  }

  notifies(worker: Worker, notification: Notification): void {
    if (notification.request.wantsDigest === true) return checkDigest(notification);
    const { sites, model } = this;
    const { follower, reply } = notification;
    const { changes, next, clock } = reply;
    const by = `${worker.label}, followed by ${follower.name},`;
    for (const { key, versions } of changes) this.checkSeen(by, key, versions, clock);
    if (!next.dominates(clock)) return;
    const held = inspect(worker.disk);
    // The model also has deletes that found nothing. The follower's copy shows if others are
    // missing.
    if (held !== undefined) checkPrefixIndexes(worker.label, worker.disk, held, held.deletes);
    const keys = [...keysOf(sites.setup), LEASE].filter((key) => sites.serves(worker, key));
    checkCopy(model, keys, follower, by, clock, EPOCH_MS + sites.nowMs);
  }

  /** What a cut must show of a key. @throws Violation */
  checkSeen(by: string, key: string, versions: readonly Version[], cut: VersionVector): void {
    const wallMs = EPOCH_MS + this.sites.nowMs;
    checkHidden(this.model, by, versions, wallMs - LAG_MS);
    if (key !== COUNTER) return checkShown(this.model, by, key, versions, cut, wallMs);
    const [version, ...others] = versions;
    const sum = this.sum(cut);
    const isNothing = this.model.operations(key, cut).length === 0;
    if (others.length === 0 && (version ? formatValue(version.value) === String(sum) : isNothing))
      return;
    const at = cut.toString();
    throw new Violation("S-7", `${by} counts ${listCarried(versions)} instead of ${sum} at ${at}`);
  }

  #read(worker: Worker, asked: Asked, reply: ReadReply): void {
    const { request, handle, session } = asked;
    const { versions } = reply;
    const by = `${worker.label}, asked by ${session},`;
    this.#checkClock(worker, reply.clock, by);
    const before = this.#before.get(handle) ?? VersionVector.empty;
    const isFresh = request.consistency !== "one";
    let { clock } = reply;
    // An answer as of an earlier clock says that nothing has changed up to what the client needs.
    if (this.#at.get(handle)?.equals(clock) === true)
      clock = clock.merge(request.session ?? clock).merge(isFresh ? before : clock);
    checkSession(request.session, clock, by);
    for (const shown of [{ key: request.key, versions }, ...(reply.others ?? [])])
      this.checkSeen(by, shown.key, shown.versions, clock);
    if (!isFresh || clock.dominates(before)) return;
    throw new Violation(
      "S-6",
      `${by} reads at ${request.consistency} from ${clock.toString()}, but ${before.toString()} was acknowledged before`,
    );
  }

  #write(worker: Worker, asked: Asked, reply: WriteReply): void {
    const { request, session } = asked;
    if (request.type === "read") throw new Violation("P-8", "a read is answered with a write");
    const by = `${worker.label}, asked by ${session},`;
    this.#checkClock(worker, reply.clock, by);
    checkSession(request.session, reply.clock, by);
    const outcomes = [reply, ...(reply.others ?? [])];
    const isNothing = outcomes.every(({ dot }) => dot === undefined);
    for (const [at, change] of changesOf(request).entries()) {
      const outcome = outcomes[at];
      if (outcome === undefined) throw new Violation("R-14", `${by} answers too few changes`);
      if (isNothing) this.#checkNothing(by, change, outcome.context, reply.clock);
      if (outcome.dot !== undefined)
        this.#checkDone(worker, by, change, { ...outcome, dot: outcome.dot }, reply.clock);
    }
  }

  #checkNothing(
    by: string,
    { key, value }: Change,
    context: CausalContext,
    cut: VersionVector,
  ): void {
    if (value !== undefined) throw new Violation("S-4", `${by} acknowledges ${key} without a dot`);
    const found = this.model.live(key, cut).find(({ dot }) => context.covers(dot));
    if (found === undefined) return;
    throw new Violation("S-4", `${by} finds no ${key} to delete, but has ${formatDot(found.dot)}`);
  }

  #checkDone(
    { site }: Worker,
    by: string,
    { key, value }: Change,
    { dot, context }: Pick<KeyOutcome, "context"> & { readonly dot: Dot },
    cut: VersionVector,
  ): void {
    const name = formatDot(dot);
    const done = this.model.get(dot);
    const isSame = key === COUNTER || done?.value === (value && formatValue(value));
    if (done?.key !== key || !isSame)
      throw new Violation("S-4", `${by} acknowledges ${key} as ${name}, which is ${done?.key}`);
    if (!cut.covers(dot)) throw new Violation("S-4", `${by} acknowledges ${name} without it`);
    const unseen = this.model
      .operations(key, cut)
      .find((other) => context.covers(other.dot) && !done.context.covers(other.dot));
    if (key !== COUNTER && unseen !== undefined)
      throw new Violation(
        "S-1",
        `${by} gives the context ${context.toString()} for ${name}, whose writer had not seen ${formatDot(unseen.dot)}`,
      );
    const before = this.#acknowledged[site] ?? VersionVector.empty;
    if (!before.covers(dot)) this.#acknowledged[site] = before.with(dot.node, dot.counter);
  }

  /** Everything that a worker shows is on its disk, with its causes. */
  #checkClock(worker: Worker, cut: VersionVector, by: string): void {
    const { closed, parts } = worker;
    const onDisk = worker.clock.merge(worker.copied);
    for (const log of this.sites.logs) {
      const upTo = sequenceOf(cut.get(log.site));
      const saved = sequenceOf(onDisk.get(log.site));
      const unsaved = log.nextChanging(parts, saved, upTo);
      if (unsaved !== undefined)
        throw new Violation("S-4", `${by} shows ${log.site} ${unsaved}, which is not on disk`);
      let next = sequenceOf(closed.get(log.site));
      for (;;) {
        const found = log.nextChanging(parts, next, upTo);
        if (found === undefined) break;
        next = found;
        const { deps } = log.entry(found)?.entry ?? {};
        if (deps === undefined || cut.dominates(deps)) continue;
        throw new Violation(
          "S-3",
          `${by} shows ${log.site} ${found} at ${cut.toString()}, without all that comes before it: ${deps.toString()}`,
        );
      }
    }
    worker.closed = closed.merge(cut);
  }

  /** A session is lost only if it has seen an entry that no survivor has. */
  #checkLost({ label }: Worker, { request, session }: Asked): void {
    const changes = request.type === "read" ? [] : changesOf(request);
    const seen = [request.session, ...changes.map(({ context }) => context?.ceiling())];
    const { site, survived = 0 } = this.sites.lostLog ?? {};
    if (site && seen.some((clock) => sequenceOf(clock?.get(site) ?? 0) > survived)) return;
    throw new Violation("S-17", `${label} tells ${session} that its updates are lost, but none is`);
  }

  #refuse({ label }: Worker, value: string | undefined): void {
    if (value === undefined) return;
    this.refused.add(value);
    if (!this.written.has(value)) return;
    throw new Violation("S-4", `${label} answers that ${value} is not applied, but the log has it`);
  }
}
