/**
 * Makes keys hold given versions, with their authors, their times and their order. For the commands
 * that copy data: `vc import`, `vc recover` and `vc site migrate`.
 */
import { setTimeout as sleep } from "node:timers/promises";

import type { CausalContext, Dot } from "@vclock/clock";
import type { Stamp } from "@vclock/protocol";
import {
  CONTENTS,
  hasPath,
  headOfKey,
  isMembership,
  spaceKeyOf,
  splitRecord,
} from "@vclock/protocol/internal";
import { type Access, type KeyUpdate, remove, type VclockError } from "@vclock/sdk";
import { updateStamped } from "@vclock/sdk/internal";

import { isSdkError } from "../base/failure.js";
import { timeLeft } from "../values/file-version.js";
import type { GivenVersion } from "../values/given-version.js";
import { groupBy } from "../values/group-by.js";
import { finishAll, rejectionOf, Writes } from "./bulk-writes.js";
import { type KeyVersions, roundsOf, type Step } from "./put-steps.js";

/** Records are put together into requests of about this many keys. */
const BATCH_KEYS = 250;
const AT_ONCE = 64;
/** Without named times, this pause gives each round a later time than the one before. */
const ROUND_MS = 2;

export interface PutOptions<V extends GivenVersion = GivenVersion> {
  /** Whether to keep authors and times, which needs `administer`. The order is always kept. */
  readonly keepsAuthors: boolean;
  readonly writes?: Writes;
  /** Called as soon as a version is written, even if the call fails later. */
  readonly onWritten?: (key: string, version: V, dot: Dot) => void;
  /** The same when a key is finished. */
  readonly onDone?: (outcome: PutOutcome) => void;
}

export interface PutOutcome {
  readonly key: string;
  /** Of the new versions. */
  readonly dots: readonly Dot[];
  /** How many values the key has now. Those of concurrent updates stay. */
  readonly siblings: number;
  /** Why this key cannot be written, although the others can. */
  readonly rejection?: string | undefined;
}

interface Progress extends PutOutcome {
  readonly context: CausalContext;
  readonly dots: Dot[];
  siblings: number;
  rejection?: string;
  isDone: boolean;
}

/**
 * The keys of a record change in one atomic update, and further siblings follow. After a failure,
 * read the keys again, and repeat the call for those that do not hold their versions.
 *
 * @param keys distinct
 * @returns an outcome for each key, in their order
 * @throws an error of the SDK that concerns more than one key
 */
export async function putVersions<V extends GivenVersion>(
  client: Access,
  keys: readonly KeyVersions<V>[],
  options: PutOptions<V>,
): Promise<PutOutcome[]> {
  const put = new Put(client, keys, options);
  try {
    for (const [at, steps] of roundsOf(keys, options.keepsAuthors).entries()) {
      if (at > 0 && !options.keepsAuthors) await sleep(ROUND_MS);
      await put.round(steps);
    }
  } catch (error) {
    if (put.isHalfDone) options.writes?.leftHalfDone();
    throw error;
  }
  return put.outcomes;
}

/**
 * Finds out whether this user can keep authors at these servers, with a delete of nothing.
 *
 * @param key one that the user may write
 * @returns why not: a denial, an older server, or one without stamps
 */
export async function whyNoAuthors(client: Access, key: string): Promise<VclockError | undefined> {
  // A delete of this path would empty a space.
  const harmless = hasPath(key, CONTENTS) ? `${key}.` : key;
  const stamp = { writtenAtMs: 0, user: undefined };
  try {
    await updateStamped(client, [[harmless, remove, { context: "none" }]], [stamp]);
    return undefined;
  } catch (error) {
    if (!isSdkError(error)) throw error;
    if (error.detail === "no-permission" || error.code === "VC_OUTDATED_SERVER") return error;
    throw error;
  }
}

/**
 * Names the keys that change together: those of a record, or the membership of a space.
 * `undefined` for any other key.
 */
export function groupOf(key: string): string | undefined {
  return isMembership(key) ? spaceKeyOf(key)?.space : headOfKey(key);
}

class Put<V extends GivenVersion> {
  readonly #client: Access;
  readonly #options: PutOptions<V>;
  readonly #writes: Writes;
  readonly #keys = new Map<string, Progress>();

  constructor(client: Access, keys: readonly KeyVersions<V>[], options: PutOptions<V>) {
    this.#client = client;
    this.#options = options;
    this.#writes = options.writes ?? new Writes();
    for (const { key, context } of keys)
      this.#keys.set(key, { key, context, dots: [], siblings: 0, isDone: false });
  }

  get outcomes(): PutOutcome[] {
    return [...this.#keys.values()];
  }

  /** Whether a key has some of its new versions, but not all. */
  get isHalfDone(): boolean {
    return [...this.#keys.values()].some(({ dots, isDone }) => dots.length > 0 && !isDone);
  }

  async round(steps: readonly Step<V>[]): Promise<void> {
    const open = steps.filter(({ key }) => !this.#progressOf(key).isDone);
    await this.#sendAll(batchesOf(open));
  }

  #sendAll(batches: readonly (readonly Step<V>[])[]): Promise<void> {
    return finishAll(batches, AT_ONCE, async (batch) => {
      for (const request of splitRecord(batch)) await this.#send(request);
    });
  }

  /** Sends steps together, or in smaller groups if the servers refuse that. */
  async #send(steps: readonly Step<V>[]): Promise<void> {
    if (steps.length === 1) return this.#sendAlone(steps[0] as Step<V>);
    try {
      return await this.#write(steps);
    } catch (error) {
      if (!maySucceedApart(error)) throw error;
    }
    const records = byRecord(steps);
    if (records.length > 1) return this.#sendAll(records);
    // Only the last request, which has the head, must wait for the others.
    const single = splitRecord(steps, { keysMax: 1 });
    await this.#sendAll(single.slice(0, -1));
    await this.#sendAll(single.slice(-1));
  }

  async #sendAlone(step: Step<V>): Promise<void> {
    const progress = this.#progressOf(step.key);
    try {
      await this.#write([step]).catch(async (error: unknown) => {
        // The key has no room for this version beside those that a later step would replace.
        if (step.isLast || !isSdkError(error) || error.detail !== "in-conflict") throw error;
        await this.#writes.run(this.#client.delete(step.key, { context: progress.context }));
        await this.#write([step]);
      });
    } catch (error) {
      const rejection = rejectionOf(error);
      if (rejection === undefined) throw error;
      progress.rejection = rejection;
      this.#finish(progress);
    }
  }

  async #write(steps: readonly Step<V>[]): Promise<void> {
    const updates = steps.map(updateOf);
    const results = await this.#writes.run(
      this.#options.keepsAuthors
        ? updateStamped(this.#client, updates, steps.map(stampOf))
        : this.#client.updateMany(updates, { atomic: true }),
    );
    for (const [at, { dot, siblings }] of results.entries()) {
      const { key, version, isLast } = steps[at] as Step<V>;
      const progress = this.#progressOf(key);
      progress.siblings = siblings;
      if (version !== undefined && dot !== undefined) {
        progress.dots.push(dot);
        this.#options.onWritten?.(key, version, dot);
      }
      if (isLast) this.#finish(progress);
    }
  }

  #finish(progress: Progress): void {
    progress.isDone = true;
    this.#options.onDone?.(progress);
  }

  #progressOf(key: string): Progress {
    return this.#keys.get(key) as Progress;
  }
}

function updateOf({ key, version, context }: Step): KeyUpdate {
  if (version === undefined) return [key, remove, { context }];
  return [key, version.stored, { context, ttlMs: timeLeft(version.expiresMs) }];
}

function stampOf({ version }: Step): Stamp | undefined {
  if (version?.writtenAtMs === undefined) return undefined;
  return { writtenAtMs: version.writtenAtMs, user: version.user };
}

/**
 * Whether nothing was changed, and smaller requests may succeed: one key is at fault, the keys are
 * too large together, they are in several parts of a site, or the server has no atomic updates.
 */
function maySucceedApart(error: unknown): boolean {
  if (rejectionOf(error) !== undefined) return true;
  return isSdkError(error) && ["VC_BAD_REQUEST", "VC_OUTDATED_SERVER"].includes(error.code);
}

function byRecord<S extends Step>(steps: readonly S[]): S[][] {
  return [...groupBy(steps, ({ key }) => groupOf(key) ?? key).values()];
}

function batchesOf<S extends Step>(steps: readonly S[]): S[][] {
  const batches: S[][] = [];
  for (const record of byRecord(steps)) {
    const last = batches.at(-1);
    if (last !== undefined && last.length + record.length <= BATCH_KEYS) last.push(...record);
    else batches.push(record);
  }
  return batches;
}
