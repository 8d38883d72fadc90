/**
 * Checks what a server must do: at level `one` it answers alone and at once (P-7); on a new disk it
 * serves only after it has everything acknowledged; and its watermarks of peers are never
 * ahead of them (I-6).
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { Asked } from "../cluster/requests.js";
import { formatValue } from "../cluster/describe.js";
import type { Instance } from "../cluster/instance.js";
import { changesOf } from "../cluster/requests.js";
import { hasSustainedLoad } from "../schedule/sustained-load.js";
import { Violation } from "../violation.js";
import type { Knowledge } from "./knowledge.js";

export class Duties {
  readonly #knowledge: Knowledge;
  /** What a server on a new disk must have before it serves. */
  readonly #owed = new Map<string, VersionVector>();
  /** By boot id and peer: the peer's id and its watermark. */
  readonly #believed = new Map<string, { node: NodeId | undefined; watermark: VersionVector }>();

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
  }

  requested(instance: Instance, { handle, request }: Asked): void {
    const { cluster, dots } = this.#knowledge;
    if (request.consistency !== "one" || !cluster.clients.isWaitingFor(handle)) return;
    if (instance.process === undefined || cluster.disks.isStale(instance)) return;
    const { phase, node } = cluster.status(instance);
    const seen = request.type === "read" ? [] : changesOf(request).map(({ context }) => context);
    const needed = seen.reduce(
      (clock, context) => clock.merge(context?.ceiling() ?? VersionVector.empty),
      request.session ?? VersionVector.empty,
    );
    if (phase !== "serving" || !instance.clock.dominates(needed)) return;
    if (request.type === "read") {
      throw new Violation("P-7", `${instance.label} serves, but does not answer a read at one`);
    }
    // Only these runs have enough writes for pacing to delay one.
    if (hasSustainedLoad(cluster.setup)) return;
    // A delete of nothing waits for the disk. An id may have to be confirmed or replaced.
    if (request.type !== "update" || request.add || dots.has(formatValue(request.value))) return;
    const isConfirming = cluster.nowMs - instance.startedAtMs <= cluster.tuning.confirmMs;
    if (isConfirming || node !== instance.process.node) return;
    throw new Violation("P-7", `${instance.label} serves, but does not take an update at one`);
  }

  committed(instance: Instance): void {
    const { cluster, dots } = this.#knowledge;
    if (instance.process === undefined || cluster.status(instance).phase !== "serving") return;
    for (const { label, request } of cluster.clients.waiting) {
      if (label !== instance.label || request.type !== "update" || request.consistency !== "one")
        continue;
      const dot = dots.get(formatValue(request.value));
      if (dot === undefined || dot.node !== instance.process?.node || !instance.clock.covers(dot))
        continue;
      throw new Violation(
        "P-7",
        `${label} has an update at one on disk, but does not acknowledge it`,
      );
    }
  }

  /** Everything acknowledged so far must come back before the server serves again. */
  losesDisk({ name, disk }: Instance, acknowledged: VersionVector): void {
    if (disk.isEmpty) this.#owed.set(name, acknowledged);
    else this.#owed.delete(name);
  }

  /** A server that serves must have what it owed. */
  durable({ label, name, held, clock }: Instance): void {
    const owed = this.#owed.get(name);
    if (owed === undefined || held?.identity.everServed !== true) return;
    this.#owed.delete(name);
    const { disks } = this.#knowledge.cluster;
    if (disks.levelsAreWeak) return;
    const missing = owed.filter(
      (node, counter) => clock.get(node) < counter && !disks.stale.has(node),
    );
    if (missing.size === 0) return;
    throw new Violation(
      "R-6",
      `${label} serves on a new disk with ${clock.toString()}, but lacks ${missing.toString()}, which was acknowledged`,
    );
  }

  /** Compares the watermarks of all servers with the disks. */
  passed(): void {
    const { cluster, everDurable } = this.#knowledge;
    if (cluster.disks.lost > 0) return;
    for (const instance of cluster.running()) {
      for (const { name, node, watermark: all } of cluster.status(instance).peers) {
        const has = everDurable.get(name) ?? VersionVector.empty;
        // Ignore former ids: every server has all operations of a finalised id.
        const watermark = all.filter((id) => !cluster.disks.former.has(id));
        const believes = `${instance.label} has the watermark ${watermark.toString()} of ${name}`;
        if (!has.dominates(watermark))
          throw new Violation("I-6", `${believes}, which never had more than ${has.toString()}`);
        const key = `${instance.run} ${name}`;
        const before = this.#believed.get(key);
        if (before?.node === node && !all.dominates(before?.watermark ?? all))
          throw new Violation("I-6", `${believes}, after ${before?.watermark.toString()}`);
        this.#believed.set(key, { node, watermark: all });
      }
    }
  }
}
