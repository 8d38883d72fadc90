/**
 * What a request for changes follows, which prefix indexes it gets, and which deletes it may miss.
 *
 * @see SPEC.md R-25
 */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import {
  hasPrefix,
  isReceiptKey,
  isWithin,
  parseRecordPattern,
  patternFilter,
  prefixesOf,
  receiptPrefix,
  spaceKeyOf,
} from "@vclock/protocol/internal";
import { firstWhere } from "../../first-where.js";
import type { Core } from "../../state/core.js";
import type { Claim, Head } from "../../state/prefixes/head.js";
import { isEndUser } from "../../state/prefixes/limits.js";
import type { WaitingRequest } from "../waiting-request.js";

type Floor = Pick<ChangesReply, "floor" | "gaps">;
/** By prefix, a clock that covers the deletes which a page has left out. */
type Omitted = ReadonlyMap<string, VersionVector>;

const NO_GAP: Floor = { floor: VersionVector.empty, gaps: undefined };
const NONE_OMITTED: Omitted = new Map();

export class Followed {
  readonly request: ChangesRequest;
  /** Those of the request in order, without the ones that lie within another. */
  readonly prefixes: readonly string[];
  /** The prefix of its receipts, if it is a device. */
  readonly receipts: readonly string[];
  readonly user: string | undefined;
  readonly #core: Core;
  readonly #pattern: string | undefined;
  readonly #matches: (key: string) => boolean;

  constructor(core: Core, { request, origin }: WaitingRequest) {
    this.#core = core;
    this.user = origin.user;
    this.request = request as ChangesRequest;
    const { device, pattern } = this.request;
    this.prefixes = outermost(prefixesOf(this.request));
    this.receipts = device === undefined ? [] : [receiptPrefix(device.writer)];
    // A device takes the clock of a reply for its context, so it must get every key.
    this.#pattern = device === undefined ? pattern : undefined;
    this.#matches = patternFilter(this.#pattern);
  }

  /** Whether the request is a page of a device's first listing of its prefixes. */
  get isFirstListing(): boolean {
    const { device, since, begun, waitMs } = this.request;
    return device !== undefined && waitMs === 0 && (begun !== undefined || since?.size === 0);
  }

  /** Names a device. Another user cannot pose as it. */
  get device(): string {
    return `${this.user} ${this.request.device?.writer}`;
  }

  get wantsDigest(): boolean {
    return this.request.device !== undefined && this.request.wantsDigest === true;
  }

  has(key: string): boolean {
    // Short prefixes also match the receipts of other writers.
    if (isReceiptKey(key)) return isWithin(this.receipts, key);
    return this.prefixOf(key) !== undefined && this.#matches(key);
  }

  /** The one of the prefixes that a key starts with. */
  prefixOf(key: string): string | undefined {
    const after = firstWhere(this.prefixes, (each) => each > key);
    const prefix = after === 0 ? undefined : this.prefixes[after - 1];
    return prefix !== undefined && hasPrefix(key, prefix) ? prefix : undefined;
  }

  /** The index that keeps the deletes of one of the prefixes. */
  deletesOf(prefix: string): Head | undefined {
    const { indexes } = this.#core.state;
    const { since } = this.request;
    const pattern = this.#pattern;
    const plain = indexes.find({ prefix });
    const narrow = pattern === undefined ? undefined : indexes.find({ prefix, pattern });
    const reachesBack = (head?: Head): boolean => !!head && since?.dominates(head.horizon) === true;
    return [narrow, plain].find(reachesBack) ?? narrow ?? plain;
  }

  /**
   * Starts the indexes that this follower will need when it returns. A device compares its copy
   * after every restart, so it needs the versions. For others, deletes are kept, which costs an
   * update nothing.
   */
  register(): void {
    const { device, since, waitMs, pattern } = this.request;
    const isWatched = waitMs > 0 || pattern !== undefined;
    if (device !== undefined) {
      if (since !== undefined) this.indexVersions();
    } else if (isWatched || this.#mayBePoll()) {
      // Each pattern is one more copy of the deletes, even of keys that its user may not see.
      const isOwnIndex =
        pattern !== undefined && !isEndUser(this.user) && !!parseRecordPattern(pattern);
      this.#index({ stage: "deletes", isWatched, pattern: isOwnIndex ? pattern : undefined });
    }
  }

  indexVersions(): void {
    this.#index({ stage: "building", isWatched: false });
  }

  /**
   * The delete horizon of a reply. A delete is missing only if neither the store nor the prefix's
   * index has it. A device gets only the horizons beyond its `since`, with their prefixes, so
   * devices without a gap can share a reply.
   */
  floor(omitted: Omitted = NONE_OMITTED): Floor {
    const { device, prefix: first, since = VersionVector.empty } = this.request;
    const { horizon } = this.#core.state.forgotten;
    const floorOf = (prefix: string): VersionVector => {
      const forgotten = this.deletesOf(prefix)?.horizon.meet(horizon) ?? horizon;
      return omitted.get(prefix)?.merge(forgotten) ?? forgotten;
    };
    if (device === undefined) return { floor: floorOf(first) };
    if (omitted.size === 0 && since.dominates(horizon)) return NO_GAP;
    const gaps = this.prefixes.filter((prefix) => !since.dominates(floorOf(prefix)));
    if (gaps.length === 0) return NO_GAP;
    const floor = gaps.reduce((all, prefix) => all.merge(floorOf(prefix)), VersionVector.empty);
    const isAll = gaps.length === this.prefixes.length;
    return { floor, gaps: isAll || this.isFirstListing ? undefined : gaps };
  }

  /**
   * A job that polls starts from the beginning, or comes back after a long time. A listing that
   * only corrects its page does neither.
   */
  #mayBePoll(): boolean {
    const { since } = this.request;
    const { horizon } = this.#core.state.forgotten;
    return since !== undefined && (since.size === 0 || !since.dominates(horizon));
  }

  #index(claim: Omit<Claim, "prefix" | "owner" | "isCopied">): void {
    const isCopied = this.request.device !== undefined;
    const { indexes, durable } = this.#core.state;
    for (const prefix of this.prefixes)
      if (!isPresence(prefix))
        indexes.follow({ prefix, owner: this.user, isCopied, ...claim }, durable.clock);
  }
}

/** Presence has few keys, which change all the time. An index would cost more than it saves. */
export function isPresence(prefix: string): boolean {
  return prefix.includes("}+") && spaceKeyOf(prefix)?.part === "presence";
}

function outermost(prefixes: readonly string[]): string[] {
  const kept: string[] = [];
  for (const prefix of prefixes.toSorted())
    if (!isWithin(kept.slice(-1), prefix)) kept.push(prefix);
  return kept;
}
