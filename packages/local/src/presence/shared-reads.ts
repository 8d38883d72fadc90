/**
 * Asks for the presence of several spaces in one request. With a request for each, the heartbeats
 * in 50 spaces would use up a tab's share of the rate limit, and every change would wait in line.
 *
 * Reads gather while the request before them has not left. Each gets its own part of the reply,
 * even if that is empty. So they return together, and share the next request too.
 *
 * @see SPEC.md A-9
 */
import type { ChangesReply } from "@vclock/protocol";
import { hasPrefix } from "@vclock/protocol/internal";
import { AbortedError } from "@vclock/sdk";
import { onAbort } from "@vclock/sdk/internal";
import {
  type Failure,
  failureOf,
  type Foundation,
  getChannel,
  needsOtherWorker,
  type RequestChannel,
} from "../foundation/index.js";
import type { Read } from "./follower.js";
import type { Changes } from "./machine.js";
import { WAIT_MS } from "./timing.js";

const PAGE_KEYS = 1_000;
/**
 * Only a device can name several prefixes, and gets the server's time. This one has no receipts.
 */
const WRITER = "presence";
/** Each space has its own timer, so reads that are due together arrive a little apart. */
const GATHER_MS = 10;
const SPACES_MAX = 64;
/** Into how many requests a denied one is split. Two splits single out any space. */
const PIECES = 8;

export interface SpaceRead extends Read {
  readonly prefix: string;
  readonly signal: AbortSignal;
  /** Whether it is likely to fail, and so gets a request of its own. */
  readonly isAlone: boolean;
}

interface Waiting extends SpaceRead {
  /** Reads of one group can share a request. A symbol keeps some apart after a failure. */
  group: "listings" | "watches" | symbol;
  readonly resolve: (changes: Changes) => void;
  readonly reject: (error: unknown) => void;
}

type Host = Pick<Foundation, "user" | "session" | "after">;
type Batch = readonly [Waiting, ...Waiting[]];

const instances = new WeakMap<Foundation, SharedReads>();

export function getSharedReads(foundation: Foundation): SharedReads {
  const reads = instances.get(foundation) ?? new SharedReads(foundation, getChannel(foundation));
  instances.set(foundation, reads);
  return reads;
}

/** Whether the reads of other spaces may succeed in spite of this failure. */
export function isFailureOfSpace(failure: Failure): boolean {
  return failure.detail === "no-permission" || needsOtherWorker(failure);
}

export class SharedReads {
  readonly #foundation: Host;
  readonly #channel: RequestChannel;
  /** The oldest first. A space has one read at most. */
  readonly #queue = new Set<Waiting>();
  #isSending = false;

  constructor(foundation: Host, channel: RequestChannel) {
    this.#foundation = foundation;
    this.#channel = channel;
  }

  /** @throws what the channel throws */
  read(read: SpaceRead): Promise<Changes> {
    return new Promise((resolve, reject) => {
      const usual = read.isListing ? "listings" : "watches";
      const waiting: Waiting = { ...read, group: read.isAlone ? Symbol() : usual, resolve, reject };
      onAbort(read.signal, () => {
        this.#queue.delete(waiting);
        reject(new AbortedError("The read was cancelled"));
      });
      this.#add(waiting);
    });
  }

  #add(waiting: Waiting): void {
    this.#queue.add(waiting);
    if (this.#isSending) return;
    this.#isSending = true;
    this.#foundation.after(GATHER_MS, () => void this.#sendAll());
  }

  async #sendAll(): Promise<void> {
    for (const first of this.#queue) {
      const same = [...this.#queue].filter(({ group }) => group === first.group);
      const batch: Batch = [first, ...same.slice(1, SPACES_MAX)];
      for (const each of batch) this.#queue.delete(each);
      await new Promise<void>((next) => void this.#send(batch, next).finally(next));
    }
    this.#isSending = false;
  }

  async #send(batch: Batch, onSent: () => void): Promise<void> {
    const { user, session } = this.#foundation;
    const [{ prefix, isListing, group }, ...others] = batch;
    const prefixes = others.map((each) => each.prefix);
    const request = {
      type: "changes",
      prefix,
      since: batch.map(({ since }) => since).reduce((all, since) => all.meet(since)),
      session: batch.reduce((all, each) => all.merge(each.session), session),
      limit: PAGE_KEYS,
      unmerged: true,
      waitMs: group === "watches" ? WAIT_MS : 0,
      device: isListing || prefixes.length > 0 ? { writer: WRITER, prefixes } : undefined,
    } as const;
    const options = { owner: { user }, signal: whenAllAbort(batch), onSent };
    try {
      const reply = await this.#channel.request(request, options);
      for (const each of batch) each.resolve(partFor(each, reply));
    } catch (error) {
      if (others.length > 0 && isFailureOfSpace(failureOf(error)))
        this.#split(batch, failureOf(error));
      else for (const each of batch) each.reject(error);
    }
  }

  /** If Bob is removed from one space, the server denies his whole request. */
  #split(batch: Batch, failure: Failure): void {
    const left = batch.filter(({ signal }) => !signal.aborted);
    // A missing worker would make each further split wait for another timeout.
    const size = needsOtherWorker(failure) ? 1 : Math.ceil(left.length / PIECES);
    while (left.length > 0) {
      const group = Symbol();
      for (const each of left.splice(0, size)) {
        each.group = group;
        this.#add(each);
      }
    }
  }
}

/**
 * The request starts where the earliest of its reads does. A later read must not get a change
 * again, because that would count as a new heartbeat.
 */
function partFor({ prefix, since }: SpaceRead, reply: ChangesReply): Changes {
  const changes = reply.changes.filter(
    ({ key, versions }) =>
      hasPrefix(key, prefix) &&
      (versions.length === 0 || versions.some(({ dot }) => !since.covers(dot))),
  );
  return { ...reply, changes, next: reply.next.merge(since) };
}

function whenAllAbort(batch: Batch): AbortSignal {
  const all = new AbortController();
  const check = (): void => {
    if (batch.every(({ signal }) => signal.aborted)) all.abort();
  };
  for (const { signal } of batch) onAbort(signal, check);
  return all.signal;
}
