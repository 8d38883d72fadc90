/**
 * Checks everything that a server does and shows, at once: against exact causal histories, and
 * against the content of the disks.
 */
import { type Dot, formatDot, VersionVector } from "@vclock/clock";
import type { ClientReply, PeerMessage } from "@vclock/protocol";
import type { End, ReplicaEvent } from "@vclock/replica";
import type { Asked } from "../cluster/requests.js";
import type { SimulatedCluster } from "../cluster/cluster.js";
import { formatValue } from "../cluster/describe.js";
import type { Notification } from "../cluster/followers.js";
import type { Instance } from "../cluster/instance.js";
import { changesOf } from "../cluster/requests.js";
import type { Watch } from "../cluster/watch.js";
import { Violation } from "../violation.js";
import { checkChanges } from "./changes.js";
import { checkCoordinated } from "./coordination.js";
import { checkDisk } from "./disk.js";
import { Duties } from "./duties.js";
import { checkInTime, elapsedMs } from "./expiry.js";
import { checkGroups } from "./groups.js";
import { Knowledge } from "./knowledge.js";
import { checkMessage } from "./messages.js";
import { checkReply } from "./replies.js";
import { checkAwaited } from "./small-disk.js";

export class Safety extends Knowledge implements Watch {
  /** Per node, the newest dot acknowledged at `quorum` or `all`. */
  #acknowledged: VersionVector = VersionVector.empty;
  readonly #clocksOnDisk = new Map<Instance, VersionVector>();
  readonly #answered = new Set<number>();
  /** The processes that have issued an operation: their ids are confirmed. */
  readonly #issuing = new Set<string>();
  readonly #duties: Duties;

  constructor(cluster: SimulatedCluster) {
    super(cluster);
    this.#duties = new Duties(this);
  }

  requested(instance: Instance, asked: Asked): void {
    this.#duties.requested(instance, asked);
  }

  committed(instance: Instance): void {
    this.#duties.committed(instance);
  }

  passed(): void {
    this.#duties.passed();
    for (const instance of this.cluster.running())
      if (this.#issuing.has(instance.run)) checkInTime(this, instance);
  }

  asked(asked: Asked): void {
    const { request, handle } = asked;
    this.acknowledgedBefore.set(handle, this.#acknowledged);
    if (request.type === "read") return;
    const changes = changesOf(request);
    for (const { key, value, context } of changes)
      if (value !== undefined) this.updates.set(formatValue(value), { key, context });
    if (changes.length > 1)
      this.groups.push(
        changes.flatMap(({ value }) => (value === undefined ? [] : formatValue(value))),
      );
    if (request.type !== "update") return;
    if (request.add?.id !== undefined) this.additions.set(request.add.id, request.add.amount);
    if (request.ttlMs !== undefined)
      this.leases.set(formatValue(request.value), {
        ttlMs: request.ttlMs,
        sinceMs: elapsedMs(this.cluster),
      });
  }

  happened(instance: Instance, event: ReplicaEvent): void {
    if (event.type !== "coordinated") return;
    if (this.cluster.disks.isStale(instance)) {
      throw new Violation(
        "R-8",
        `${instance.label} gives ${formatDot(event.dot)} on a restored disk, and others may have that dot`,
      );
    }
    const operation = checkCoordinated(this, instance, event);
    this.model.record(operation);
    this.#issuing.add(instance.run);
    if (operation.value !== undefined) this.dots.set(operation.value, operation.dot);
  }

  sends(instance: Instance, message: PeerMessage): void {
    if (!this.cluster.disks.isStale(instance)) checkMessage(this, instance, message);
  }

  replies(instance: Instance, asked: Asked, reply: ClientReply): void {
    this.#answered.add(asked.handle);
    const { disks, hasOldLists } = this.cluster;
    if (disks.isStale(instance)) return;
    checkReply(this, instance, asked, reply);
    if (reply.type === "writeReply") {
      // A server with an old member list may have counted too few servers (SPEC.md, limits of the
      // promises).
      const isWeak = disks.levelsAreWeak || hasOldLists;
      for (const { dot } of [reply, ...(reply.others ?? [])])
        if (dot !== undefined) this.#acknowledge(dot, isWeak ? "one" : asked.request.consistency);
    }
  }

  #acknowledge(dot: Dot, consistency: Asked["request"]["consistency"]): void {
    this.acknowledgedWrites.push({ dot, consistency });
    if (consistency !== "one" && !this.#acknowledged.covers(dot))
      this.#acknowledged = this.#acknowledged.with(dot.node, dot.counter);
  }

  notifies(instance: Instance, notification: Notification): boolean {
    return checkChanges(this, instance, notification);
  }

  repliesUnasked(instance: Instance, handle: number): void {
    // A client whose server stopped can still get an answer through another one.
    if (!this.#answered.has(handle)) return;
    throw new Violation("P-8", `${instance.label} answers request ${handle} twice`);
  }

  durable(instance: Instance): void {
    const { label, name, clock, nodeOnDisk: node } = instance;
    if (node === undefined) throw new Violation("I-3", `${label} wrote a batch and left no clock`);
    const before = this.#clocksOnDisk.get(instance);
    if (before !== undefined && !clock.dominates(before)) {
      throw new Violation(
        "I-10",
        `the clock of ${label} went back from ${before.toString()} to ${clock.toString()}`,
      );
    }
    this.#clocksOnDisk.set(instance, clock);
    this.everDurable.set(name, (this.everDurable.get(name) ?? VersionVector.empty).merge(clock));
    checkDisk(this, instance);
    checkGroups(this, instance);
    checkAwaited(this, instance);
    this.#duties.durable(instance);
  }

  undone(instance: Instance): void {
    const node = instance.nodeOnDisk;
    if (node === undefined || instance.isClone || this.cluster.disks.stale.has(node)) return;
    this.model.forgetAfter(node, instance.clock.get(node));
  }

  diskReplaced(instance: Instance): void {
    this.#clocksOnDisk.delete(instance);
    this.#duties.losesDisk(instance, this.#acknowledged);
    this.undone(instance);
  }

  ended({ label, name }: Instance, { type, reason }: End): void {
    const { cloned, lost } = this.cluster.disks;
    if (cloned.has(name)) return;
    if (type === "twin")
      throw new Violation("R-9", `${label} has no duplicate, but ends: ${reason}`);
    if (type === "new-life" && lost === 0)
      throw new Violation("R-8", `${label} lost nothing, but takes a new id: ${reason}`);
  }
}
