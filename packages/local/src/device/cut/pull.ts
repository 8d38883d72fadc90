/**
 * A pull from the device's cut to a newer one. It _follows_ the changes of the prefixes that the
 * cut has, lists the others, and _compares_ those in which a change may have been missed. It
 * continues after any error, at any server. Nothing is stored until it is complete.
 *
 * @see SPEC.md D-5, D-10
 */
import { formatDot, type NodeId, VersionVector } from "@vclock/clock";
import type {
  ChangesReply,
  ChangesRequest,
  ReadReply,
  ReadRequest,
  Receipt,
} from "@vclock/protocol";
import { isWithin } from "@vclock/protocol/internal";
import { type Meta, sessionOf, union } from "../meta.js";
import { pausedAt } from "../paused.js";
import type { Source } from "../state.js";
import { dotsOf } from "../view.js";
import { Listing } from "./listing.js";
import { Overlay } from "./overlay.js";

const PAGE_KEYS = 5_000;

export interface PageRequest extends Omit<ChangesRequest, "id" | "timeoutMs"> {
  readonly since: VersionVector;
  readonly session: VersionVector;
}

export type PullRequest = PageRequest | Omit<ReadRequest, "id" | "timeoutMs">;

export class Pull {
  readonly overlay: Overlay;
  readonly receipts: Map<string, Receipt> = new Map();
  /** The receipts that came before an unknown boot id. A rollback may have lost them since. */
  readonly earlierReceipts: Set<Receipt> = new Set();
  /** The keys that servers have reported as changed. */
  readonly reported: Set<string> = new Set();
  /** The boot ids of servers that the cut was not compared with before. */
  readonly runs: Set<string> = new Set();
  /** The nodes that lacked some of their own dots when the pull moved, and still issue dots. */
  readonly reusing: Set<NodeId> = new Set();
  /** The clock of the new cut, once the pull is complete. */
  since: VersionVector;
  /** The receipts that the device had when the pull began, or moved. */
  confirmed: VersionVector;
  /** Whether the pull has moved to a server that lacks a part of the session. */
  isMoved = false;
  /**
   * The prefixes in which the servers may have forgotten deletes that the pull has not received.
   */
  gaps: readonly string[] = [];
  /** Whether all replies have named the parts of merged values. */
  isExact = true;
  /** Whether the receipt of the last push is missing, although the servers have its dot. */
  lacksWitness = false;
  /** The clock of the last reply that had all receipts. */
  receiptsAt: VersionVector | undefined;
  /** Whether it compares everything, because the versions were stored without checksums. */
  readonly isCheck: boolean;
  /** Whether the device has versions of a prefix that this pull must list. */
  readonly beginsWithData: boolean;
  readonly #from: Meta;
  /** The prefixes that are complete up to `since`. */
  #followed: readonly string[];
  #listing: Listing | undefined;
  /** The listing of the prefixes that the cut lacks. */
  readonly #added: Listing | undefined;
  #session: VersionVector;
  /** The listing during which a newer cut was last required. */
  #overtaken: Listing | undefined;
  /** The followed prefixes miss no delete up to here. */
  #begun = VersionVector.empty;
  /** Whether the followed prefixes are complete up to the session. */
  #isLevel: boolean;
  #mustCompare: boolean;
  /** The gaps that no comparison has begun for. */
  #newGaps: readonly string[] = [];
  /** How many bytes had arrived when its size was last checked. */
  #checkedAtBytes = 0;

  constructor(source: Source, prefixes: readonly string[]) {
    const { meta } = source.state;
    this.#from = meta;
    this.overlay = new Overlay(source);
    this.#followed = prefixes.filter((prefix) => meta.copied.includes(prefix));
    this.#isLevel = this.#followed.length === 0;
    this.since = meta.clock;
    this.confirmed = meta.confirmed;
    this.#session = sessionOf(meta);
    this.isCheck = meta.isUnchecked === true;
    this.#mustCompare = this.isCheck && this.#followed.length > 0;
    const added = prefixes.filter((prefix) => !meta.copied.includes(prefix));
    this.beginsWithData = added.some((prefix) => source.state.hasVersions(prefix));
    const known = this.beginsWithData ? pausedAt(meta, added) : undefined;
    if (added.length > 0) this.#added = new Listing(added, this.beginsWithData, known);
    this.#listing = this.#added;
  }

  get prefixes(): readonly string[] {
    return union(this.#followed, this.#listing?.prefixes ?? []);
  }

  get session(): VersionVector {
    return this.#session;
  }

  get isComplete(): boolean {
    return this.#isLevel && this.#listing === undefined && !this.overlay.hasHoles;
  }

  /** Whether the request after the next page probably differs from it only in `since`. */
  get goesOn(): boolean {
    return !this.#isLevel || this.#listing?.goesOn !== false;
  }

  /** Whether another step has changed what this pull builds on. */
  isStale({ node, cuts, writer, clock, copied }: Meta): boolean {
    const from = this.#from;
    // A storage that went back can have the same count for another cut, or have lost versions.
    const isMissing = (prefix: string): boolean =>
      from.copied.includes(prefix) && !copied.includes(prefix);
    const isSame = node === from.node && writer === from.writer && cuts === from.cuts;
    return (
      !(isSame && clock.equals(from.clock)) ||
      (copied !== from.copied && this.#followed.some(isMissing))
    );
  }

  /** Whether the servers have lost something since it began, or the copy was replaced. */
  isOfOtherHistory({ node, resets, forks }: Meta): boolean {
    const from = this.#from;
    const isSame = node === from.node && resets === from.resets;
    return !isSame || forks.at(-1)?.serial !== from.forks.at(-1)?.serial;
  }

  /**
   * Takes over a complete download of the new prefixes, in place of listing them. Call it before
   * the first request. The pull then follows all prefixes together, from the clock of the cut.
   *
   * @see SPEC.md D-20
   */
  join(download: Pull): void {
    const listing = this.#listing;
    // Only a comparison removes the versions that the device has, and the servers no longer.
    if (listing === undefined || this.beginsWithData || !download.isComplete) return;
    this.overlay.copy(download.overlay);
    this.#checkedAtBytes = download.#checkedAtBytes;
    this.#session = this.#session.merge(download.#session);
    // The cut was compared after a restart of the servers, and the download was not.
    this.#mustCompare ||= this.#from.runs.some((run) => !download.#knows(run));
    // A download that is older than the cut must catch up first. Otherwise the cut's clock would
    // cover Bob's edit of a key that shows the value before it, and Ann's next edit would erase it.
    const isBehind = !download.since.dominates(this.since);
    this.#isLevel = isBehind;
    if (isBehind) {
      listing.since = download.since;
      listing.begun = download.since;
    } else {
      this.#followed = this.prefixes;
      this.#listing = undefined;
    }
  }

  /** The largest prefix, if the pull holds more than so many bytes. It checks now and then. */
  findTooLarge(bytesMax: number): string | undefined {
    const { overlay, prefixes } = this;
    if (overlay.received <= Math.max(bytesMax, this.#checkedAtBytes + bytesMax / 16))
      return undefined;
    this.#checkedAtBytes = overlay.received;
    const sizes = prefixes.map((prefix) => overlay.bytesOf(prefix));
    if (sizes.reduce((sum, size) => sum + size, 0) <= bytesMax) return undefined;
    return prefixes[sizes.indexOf(Math.max(...sizes))];
  }

  /** Requires the new cut to cover this clock. */
  require(clock: VersionVector): void {
    this.#session = this.#session.merge(clock);
    this.#overtaken = this.#listing;
    if (this.#followed.length > 0 && this.#listing === undefined) this.#isLevel = false;
  }

  /** Gives up all prefixes but these. No request may be in flight. */
  narrow(prefixes: readonly string[]): void {
    if (this.prefixes.every((prefix) => prefixes.includes(prefix))) return;
    const isKept = (prefix: string): boolean => prefixes.includes(prefix);
    this.#followed = this.#followed.filter(isKept);
    if (this.#listing) this.#listing.prefixes = this.#listing.prefixes.filter(isKept);
    if (this.#listing?.prefixes.length === 0) {
      this.#listing = undefined;
      this.#isLevel = false;
    }
    this.#isLevel ||= this.#followed.length === 0;
    this.overlay.keep(this.prefixes);
  }

  /**
   * Continues at a server with this clock, which lacks a part of the session.
   * @param isLive whether a node may still issue dots
   */
  move(clock: VersionVector, { seen, confirmed }: Meta, isLive: (node: NodeId) => boolean): void {
    for (const [node, counter] of seen.merge(confirmed))
      if (clock.get(node) < counter && isLive(node)) this.reusing.add(node);
    this.isMoved = this.#mustCompare = true;
    this.#isLevel = this.#followed.length === 0;
    this.#session = clock;
    this.since = this.since.meet(clock);
    this.#begun = this.#begun.meet(clock);
    this.confirmed = confirmed;
    this.#listing?.move(clock);
    this.overlay.remove(this.prefixes, (each) => !dotsOf(each).every((dot) => clock.covers(dot)));
    for (const [name, { dot }] of this.receipts) if (!clock.covers(dot)) this.receipts.delete(name);
  }

  /** @param wantsReceipts whether the reply must have all receipts of the device */
  request(bytesMax: number, wantsReceipts: boolean): PullRequest {
    const session = this.#session;
    const missing = wantsReceipts ? undefined : this.overlay.slice(bytesMax);
    if (missing !== undefined) return { type: "read", ...missing, consistency: "one", session };
    return this.page(bytesMax, wantsReceipts);
  }

  /** The request for the next page, even if values are missing. */
  page(bytesMax: number, wantsReceipts: boolean): PageRequest {
    const session = this.#session;
    const listing = this.#isLevel ? this.#listing : undefined;
    const [prefix = "", ...prefixes] = listing?.prefixes ?? this.#followed;
    const device = { writer: this.#from.writer, prefixes };
    const common = { prefix, device, session, limit: PAGE_KEYS, unmerged: false, bytesMax };
    const fields = listing?.fields ?? { since: this.since };
    return {
      type: "changes",
      ...common,
      ...fields,
      waitMs: 0,
      wantsReceipts: wantsReceipts || undefined,
    };
  }

  /** The request for the first digests, if a reply from this boot id will call for a comparison. */
  firstDigests(run: string, bytesMax: number): PageRequest | undefined {
    if (this.#isLevel || this.#listing !== undefined || this.#knows(run)) return undefined;
    return { ...this.page(bytesMax, false), since: VersionVector.empty, wantsDigest: true };
  }

  /** Takes the reply to a request for a slice. */
  fill({ versions, clock }: ReadReply): void {
    if (this.overlay.fill(versions)) return;
    // A later reply reports the change.
    this.#session = this.#session.merge(clock);
    this.#isLevel = this.#followed.length === 0;
  }

  /** @param run the boot id of the server, if it can compare digests */
  take(reply: ChangesReply, run: string | undefined, nowMs: number): void {
    const listing = this.#isLevel ? this.#listing : undefined;
    if (run !== undefined && !this.#knows(run)) {
      // An unknown boot id: all servers may have restarted from rolled-back disks, so compare.
      this.runs.add(run);
      for (const receipt of this.receipts.values()) this.earlierReceipts.add(receipt);
      this.#mustCompare ||= this.#followed.length > 0 || listing?.begun !== undefined;
    }
    this.isExact &&= reply.timeMs !== undefined;
    this.#session = this.#session.merge(reply.clock);
    for (const receipt of reply.receipts ?? []) this.receipts.set(formatDot(receipt.dot), receipt);
    if (listing === undefined) this.#follow(reply, nowMs);
    else this.#list(listing, reply, nowMs);
    if (!this.#isLevel || this.#listing !== undefined) return;
    const doubted = this.#followed.filter(
      (each) => this.#mustCompare || isWithin(this.#newGaps, each),
    );
    this.#mustCompare = false;
    this.#newGaps = [];
    if (doubted.length > 0) this.#listing = new Listing(doubted, true, this.since);
  }

  #knows(run: string): boolean {
    return this.#from.runs.includes(run) || this.runs.has(run);
  }

  #follow(reply: ChangesReply, nowMs: number): void {
    this.#checkDeleteHorizon(reply, this.since.merge(this.#begun));
    this.overlay.put(reply, nowMs);
    for (const { key } of reply.changes) this.reported.add(key);
    this.since = reply.next;
    this.#isLevel = reply.next.dominates(this.#session);
  }

  #list(listing: Listing, reply: ChangesReply, nowMs: number): void {
    // A digest hides deletes, so the changes that came meanwhile are followed afterwards.
    if (!listing.compares)
      this.#checkDeleteHorizon(reply, listing.since.merge(listing.begun ?? reply.clock));
    if (!listing.take(reply, this.overlay, nowMs)) return;
    const { prefixes, compares, begun = reply.clock } = listing;
    const isFirst = this.#followed.length === 0;
    if (isFirst) this.since = compares ? begun : listing.since;
    if (this.#followed.every((prefix) => isWithin(prefixes, prefix))) this.#begun = begun;
    this.#followed = this.prefixes;
    this.#listing = undefined;
    this.#isLevel =
      this.#confirmsCut(listing) || (isFirst && !compares && this.since.dominates(this.#session));
  }

  /**
   * Whether a comparison has found no difference, and nothing else calls for a newer cut than the
   * one that it has compared.
   */
  #confirmsCut(listing: Listing): boolean {
    if (listing === this.#added || !listing.isSame) return false;
    if (listing === this.#overtaken || this.isMoved || this.#mustCompare) return false;
    return [...this.receipts.values()].every(({ dot }) => this.since.covers(dot));
  }

  #checkDeleteHorizon({ floor, gaps = [""] }: ChangesReply, known: VersionVector): void {
    if (known.dominates(floor)) return;
    this.gaps = union(this.gaps, gaps);
    this.#newGaps = union(this.#newGaps, gaps);
  }
}
