/**
 * The writes of a crowd. They tell a device without a copy which digests would differ from its own.
 *
 * If Bob edits a task while Ann's device compares, two pages differ: the one that has lost the old
 * version, and the one with the new version. Her device then lists both. That costs the server far
 * more than their digests, so a benchmark must not leave it out.
 */
import type { Dot, VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { isInPage } from "@vclock/protocol/internal";

const WRITES_PER_PREFIX_MAX = 1_000;

interface Write {
  readonly dot: Dot;
  readonly replaces: Dot | undefined;
}

export class Ledger {
  readonly #writes = new Map<string, Write[]>();

  add(prefix: string, write: Write): void {
    const writes = this.#writes.get(prefix) ?? [];
    this.#writes.set(prefix, writes);
    if (writes.push(write) > WRITES_PER_PREFIX_MAX) writes.shift();
  }

  /** Whether the page that starts at `since` has changed after a device's cut. */
  differs(prefix: string, cut: VersionVector, since: VersionVector, page: ChangesReply): boolean {
    const isListed = (dot: Dot | undefined): boolean =>
      dot !== undefined && isInPage(dot, since, page.next);
    return (this.#writes.get(prefix) ?? []).some(
      ({ dot, replaces }) =>
        !cut.covers(dot) && page.clock.covers(dot) && (isListed(dot) || isListed(replaces)),
    );
  }
}
