/**
 * What happened to whole disks. The promises hold for one lost disk at a time (SPEC.md P-6), and
 * not for what a restored disk undid (SPEC.md, limits of the promises).
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { Instance } from "./instance.js";

export class DiskHistory {
  /** Nodes on restored disks that have not noticed it yet: they can give a dot twice. */
  readonly stale: Set<NodeId> = new Set();
  /** Ids that others have replaced. They get no new operations, and clocks can leave them out. */
  readonly former: Set<NodeId> = new Set();
  /**
   * These, and former ids that came back with an old disk. Some servers may have finalised them.
   */
  readonly everFormer: Set<NodeId> = new Set();
  /** Servers that ever had a second process on a copy of their disk. */
  readonly cloned: Set<string> = new Set();
  /** How many disks were lost, restored from a backup, or removed with their server. */
  lost = 0;
  restored = 0;
  /** Until these servers have this clock on disk, the promises allow no further loss. */
  owed: { readonly names: readonly string[]; readonly clock: VersionVector } | undefined;

  /**
   * Whether an old disk was restored, or two processes ran as one server. A majority can then
   * include a server that has less than it had confirmed, so levels above `one` promise no more
   * than `one`.
   */
  get levelsAreWeak(): boolean {
    return this.cloned.size > 0 || this.restored > 0;
  }

  isStale({ process }: Instance): boolean {
    return process !== undefined && this.stale.has(process.node);
  }

  /** A server continues under another id. */
  replace(node: NodeId | undefined): void {
    if (node === undefined) return;
    this.former.add(node);
    this.everFormer.add(node);
  }

  /** A disk is gone. */
  lose(node: NodeId | undefined): void {
    this.lost++;
    this.replace(node);
  }
}
