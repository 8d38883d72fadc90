/**
 * Tells clients what changed beyond a clock: the keys of all operations that it does not cover, as they are now.
 *
 * What an update superseded has left the index, and whatever superseded it is there. So the answers up to one cut together tell all
 * that the cut has, if each comes from a server that has the cut of the answer before it. One answer may tell only a part.
 *
 * @see SPEC.md R-10
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesRequest } from "@vclock/protocol";
import { bytesOfValues } from "../state/container.js";
import type { Core } from "../state/core.js";
import { indexEntries } from "../state/layout/index-entries.js";
import type { RequestTable } from "./request-table.js";
import { pageBytes, shown } from "./replies/shown.js";
import { type WaitingRequest, whenDone } from "./waiting-request.js";

/** What a key weighs beside its values, for the bound only. */
const KEY_OVERHEAD_BYTES = 64;
/** How many requests are answered before the next batch, and with how many bytes. */
const ANSWERS_MAX = 64;
const ANSWER_BYTES_MAX = 16 << 20;

/** The requests for changes: *due* ones wait for a moment when no batch is out, *idle* ones for a change. */
export class Changes {
  readonly #core: Core;
  readonly #table: RequestTable;
  readonly #due = new Set<WaitingRequest>();
  readonly #idle = new Set<WaitingRequest>();
  /** The durable clock when the idle ones were looked at. */
  #lookedAt: VersionVector | undefined;
  /** Of the values in the answers since the store became idle. */
  #answerBytes = 0;
  /** Whether a client has ever asked. It may ask again at any time, and must then learn of what has expired meanwhile. */
  hasFollowers = false;

  constructor(core: Core, table: RequestTable) {
    this.#core = core;
    this.#table = table;
  }

  get count(): number {
    return this.#due.size + this.#idle.size;
  }

  get waitsForIdleStore(): boolean {
    return this.#due.size > 0;
  }

  /** The durable clock covers what the request knows. */
  add(waiting: WaitingRequest): void {
    waiting.wait = { type: "idleStore" };
    this.hasFollowers = true;
    whenDone(waiting, () => {
      this.#due.delete(waiting);
      this.#idle.delete(waiting);
    });
    this.#due.add(waiting);
  }

  /** Answers requests. Called while no batch is out: the store shows the durable cut. */
  onStoreIdle(): void {
    this.#wake();
    let answers = 0;
    this.#answerBytes = 0;
    for (const waiting of this.#due) {
      if (++answers > ANSWERS_MAX || this.#answerBytes >= ANSWER_BYTES_MAX) return;
      this.#due.delete(waiting);
      this.#table.guard(waiting, () => this.#answer(waiting));
    }
  }

  /** The time to wait for a change is up. */
  expired(waiting: WaitingRequest, since: VersionVector): void {
    this.#reply(waiting, [], since, since);
  }

  /** The idle requests are due when the durable clock has advanced. */
  #wake(): void {
    if (this.#idle.size === 0 || this.#core.state.durable.clock === this.#lookedAt) return;
    for (const waiting of this.#idle) this.#due.add(waiting);
    this.#idle.clear();
  }

  #answer(waiting: WaitingRequest): void {
    const core = this.#core;
    const request = waiting.request as ChangesRequest;
    const { clock } = core.state.durable;
    const { wait } = waiting;
    const since = wait.type === "change" ? wait.since : request.since;
    if (since === undefined) {
      this.#reply(waiting, [], clock, clock);
      return;
    }
    const { changes, next } = walk(core, request, since);
    for (const { versions } of changes) this.#answerBytes += bytesOfValues(versions);
    const isIdle = changes.length === 0 && next.dominates(clock);
    const untilMs = waiting.arrivedMs + request.waitMs;
    if (!isIdle || untilMs <= core.nowMs) {
      this.#reply(waiting, changes, next, clock);
      return;
    }
    waiting.wait = { type: "change", since: next };
    this.#table.waitUntil(waiting, untilMs);
    this.#lookedAt = clock;
    this.#idle.add(waiting);
  }

  #reply(
    waiting: WaitingRequest,
    changes: readonly ChangedKey[],
    next: VersionVector,
    clock: VersionVector,
  ): void {
    const { state, config } = this.#core;
    this.#table.finish(waiting, {
      type: "changesReply",
      id: waiting.request.id,
      changes,
      next,
      clock,
      floor: state.forgotten.horizon,
      server: config.name,
      unmerged: (waiting.request as ChangesRequest).unmerged,
    });
  }
}

/** What one answer holds: node by node, in order of the dots. */
function walk(
  core: Core,
  { prefix, limit, unmerged }: ChangesRequest,
  since: VersionVector,
): { readonly changes: readonly ChangedKey[]; readonly next: VersionVector } {
  const { state, tuning } = core;
  const { clock } = state.durable;
  const changes = new Map<string, ChangedKey>();
  let looked = 0;
  let bytes = 0;
  let next = since;
  const isFull = (): boolean =>
    changes.size >= Math.min(limit, tuning.keysPageMax) ||
    looked >= tuning.pullEntriesMax ||
    bytes >= tuning.pullBytesMax;
  for (const [node, until] of clock) {
    let after = since.get(node);
    while (after < until) {
      const entries = changedBetween(core, node, after, until);
      if (entries.length === 0) break;
      for (const { dot, key } of entries) {
        if (isFull() && !changes.has(key)) {
          return { changes: [...changes.values()], next: raise(next, node, after) };
        }
        looked++;
        after = dot.counter;
        if (!key.startsWith(prefix) || changes.has(key)) continue;
        const versions = shown(core, key, state.durableContainer(key), unmerged);
        bytes += KEY_OVERHEAD_BYTES + key.length + pageBytes(core, key, versions);
        changes.set(key, { key, versions });
      }
    }
    next = raise(next, node, until);
  }
  return { changes: [...changes.values()], next };
}

/** Live versions, remembered deletes, and those forgotten lately. */
export function changedBetween(
  core: Core,
  node: NodeId,
  after: number,
  until: number,
): ReturnType<typeof indexEntries> {
  return indexEntries(core, node, after, until, core.state.forgotten.between(node, after, until));
}

function raise(vector: VersionVector, node: NodeId, counter: number): VersionVector {
  return vector.get(node) >= counter ? vector : vector.with(node, counter);
}
