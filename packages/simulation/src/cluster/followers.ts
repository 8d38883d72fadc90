/** Clients that follow the changes at any server, and keep a copy of the keys with a prefix. */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply, ChangesRequest, ClientReply, Version } from "@vclock/protocol";
import type { Action } from "../schedule/action.js";

type WatchAction = Extract<Action, { type: "watch" }>;

export class Follower {
  /** The client has all changes up to here. */
  since: VersionVector = VersionVector.empty;
  session: VersionVector | undefined;
  /** The client cannot have missed deletes up to here, because it had no keys before. */
  begun: VersionVector = VersionVector.empty;
  /** The prefixes in which the client may have missed deletes. */
  readonly gaps: string[] = [];
  /** Whether it has had a complete reply. */
  hasListed = false;
  /** Where its next digest starts. */
  compared: VersionVector = VersionVector.empty;
  readonly copy: Map<string, readonly Version[]> = new Map();

  constructor(
    readonly name: string,
    /** Only a device has several. */
    readonly prefixes: readonly string[],
  ) {}

  /** Whether it is a device, and has all changes of the last cut that it has seen. */
  get mayCompare(): boolean {
    return this.prefixes.length > 1 && this.session?.equals(this.since) === true;
  }

  takeDigest({ next, clock }: ChangesReply): void {
    this.compared = next.dominates(clock) ? VersionVector.empty : next;
  }

  take({ changes, next, clock, floor, gaps = this.prefixes }: ChangesReply): void {
    if (this.since.size === 0) this.begun = clock;
    if (!this.since.merge(this.begun).dominates(floor)) this.gaps.push(...gaps);
    this.hasListed ||= next.dominates(clock);
    for (const { key, versions } of changes) this.copy.set(key, versions);
    this.since = next;
    this.session = clock;
  }
}

/** A request that waits for its answer. */
export interface Following {
  readonly handle: number;
  /** The process that got it. */
  readonly label: string;
  readonly follower: Follower;
  readonly request: ChangesRequest;
}

/** A request and its answer. */
export interface Notification extends Following {
  readonly reply: ChangesReply;
}

/** Other clients have lower handles. */
const HANDLES_FROM = 1_000_000_000;
export const FOLLOW_TIMEOUT_MS = 1_000;

export class Followers {
  readonly #followers = new Map<string, Follower>();
  readonly #asked = new Map<number, Following>();
  #handles = HANDLES_FROM;

  get names(): readonly string[] {
    return [...this.#followers.keys()];
  }

  get isAnyWaiting(): boolean {
    return this.#asked.size > 0;
  }

  /** Makes the request of an action; `undefined` while the client waits for an earlier answer. */
  ask(action: WatchAction, label: string): Following | undefined {
    const { client, limit, prefix: first = "", device = [] } = action;
    const follower = this.#followers.get(client) ?? new Follower(client, [first, device].flat());
    this.#followers.set(client, follower);
    for (const following of this.#asked.values())
      if (following.follower === follower) return undefined;
    const handle = ++this.#handles;
    const { since, session, hasListed } = follower;
    const [prefix = "", ...prefixes] = follower.prefixes;
    const begun = hasListed || since.size === 0 ? undefined : follower.begun;
    const request: ChangesRequest = {
      type: "changes",
      id: handle,
      prefix,
      ...(prefixes.length > 0 && { device: { writer: client, prefixes }, unmerged: false, begun }),
      since,
      session,
      limit: Math.max(1, limit),
      waitMs: limit % 2 === 0 ? 0 : FOLLOW_TIMEOUT_MS / 2,
      timeoutMs: FOLLOW_TIMEOUT_MS,
      ...(action.asks === "digest" && follower.mayCompare && digestFields(follower)),
    };
    const following = { handle, label, follower, request };
    this.#asked.set(handle, following);
    return following;
  }

  /** Whether a handle belongs to a follower, waiting or not. */
  static isOne(handle: number): boolean {
    return handle > HANDLES_FROM;
  }

  /** @returns the request with its answer, if the model can check it */
  answered(handle: number, reply: ClientReply, isVoid: boolean): Notification | undefined {
    const following = this.#asked.get(handle);
    if (following === undefined) return undefined;
    this.#asked.delete(handle);
    const { follower } = following;
    if (isVoid || (reply.type === "errorReply" && reply.code === "lost")) this.renew(follower);
    if (isVoid || reply.type !== "changesReply") return undefined;
    if (following.request.wantsDigest === true) follower.takeDigest(reply);
    else follower.take(reply);
    return { ...following, reply };
  }

  /** The connection to a process broke. */
  disconnected(label: string, kept: ReadonlySet<number>): void {
    for (const { label: asked, handle } of this.#asked.values())
      if (asked === label && !kept.has(handle)) this.#asked.delete(handle);
  }

  /** The client starts again without any keys. */
  renew({ name }: Follower): void {
    for (const following of this.#asked.values())
      if (following.follower.name === name) this.#asked.delete(following.handle);
    this.#followers.delete(name);
  }

  /** A restored disk undid operations: what clients saw of them is void. */
  undo(): void {
    this.#followers.clear();
    this.#asked.clear();
  }
}

function digestFields({ compared }: Follower): Partial<ChangesRequest> {
  return { wantsDigest: true, since: compared, begun: undefined, waitMs: 0 };
}
