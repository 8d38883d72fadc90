/**
 * Goes through all versions of some prefixes, page by page. If the device has some of them, it
 * first compares the digest of each page, and lists only the pages that differ.
 *
 * @see SPEC.md D-5, R-21
 */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { isComplete, isInPage } from "@vclock/protocol/internal";
import type { Overlay } from "./overlay.js";
import { PageDigests } from "./page-digests.js";

/** With more missing values, it is faster to get the page again, with all of its values. */
const HOLES_MAX = 4;

export class Listing {
  /** The versions up to here are listed. */
  since: VersionVector = VersionVector.empty;
  /** The clock of the first reply. The listing misses no delete up to it. */
  begun: VersionVector | undefined;
  /** Whether all pages so far had the digest of the device's own versions. */
  isSame = true;
  #digests: PageDigests | undefined;
  /**
   * Set when the digest of a page differs: up to `until`, the listing asks for versions instead of
   * digests.
   */
  #closer: { readonly until: VersionVector; readonly hasStubs: boolean } | undefined;

  /** @param known the device should have the values whose dots this clock covers */
  constructor(
    public prefixes: readonly string[],
    readonly compares: boolean,
    readonly known?: VersionVector,
  ) {}

  /** Whether the following pages are asked for in the same way as the next one. */
  get goesOn(): boolean {
    return this.#closer === undefined;
  }

  get fields(): Pick<ChangesRequest, "known" | "wantsDigest"> & { since: VersionVector } {
    const { since } = this;
    if (this.compares && this.#closer === undefined) return { since, wantsDigest: true };
    return { since, known: this.#closer?.hasStubs ? this.known : undefined };
  }

  /** @returns whether the listing is complete */
  take(reply: ChangesReply, overlay: Overlay, nowMs: number): boolean {
    const { since, known } = this.fields;
    const { next, digest } = reply;
    this.begun ??= reply.clock;
    const isTaken =
      digest === undefined
        ? overlay.put(reply, nowMs, known && HOLES_MAX)
        : digest === this.#digest(overlay, next, nowMs);
    this.isSame &&= isTaken && digest !== undefined;
    if (!isTaken) {
      this.#closer = { until: next, hasStubs: digest !== undefined };
      return false;
    }
    if (this.compares && digest === undefined) {
      const listed = new Set(reply.changes.map(({ key }) => key));
      overlay.remove(
        this.prefixes,
        ({ dot }, key) => !listed.has(key) && isInPage(dot, since, next),
      );
    }
    this.since = next;
    if (this.#closer && next.dominates(this.#closer.until)) this.#closer = undefined;
    return isComplete(reply);
  }

  /** Continues at a server with this clock, which lacks some dots of the earlier pages. */
  move(clock: VersionVector): void {
    this.since = this.since.meet(clock);
    this.begun = this.begun?.meet(clock);
    this.#closer = undefined;
  }

  #digest(overlay: Overlay, next: VersionVector, nowMs: number): number {
    if (this.#digests?.prefixes !== this.prefixes)
      this.#digests = new PageDigests(overlay, this.prefixes);
    return this.#digests.of(this.since, next, nowMs);
  }
}
