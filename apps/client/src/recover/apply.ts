/** Carries out a plan. It replaces only what the preview has seen. */
import { CausalContext } from "@vclock/clock";
import { DELETED } from "@vclock/protocol/internal";
import type { Access } from "@vclock/sdk";

import { repeated, type Writes } from "../keys/bulk-writes.js";
import type { KeyVersions } from "../keys/put-steps.js";
import { type PutOutcome, putVersions } from "../keys/put-versions.js";
import { remainingOf, type Step } from "./decide.js";
import { type LiveKey, readAll } from "./live.js";
import type { Plan } from "./plan.js";
import { Sample } from "./sample.js";

export interface Rejection {
  readonly key: string;
  readonly message: string;
}

/** What has happened so far. */
export interface Progress {
  /** The keys that were written or deleted. */
  written: number;
  /** Changed since the preview, and left as they are. */
  readonly edited: Sample<string>;
  /** Changed at the moment of the write, so they have both values. */
  readonly conflicts: Sample<string>;
  readonly rejected: Sample<Rejection>;
}

export function noProgress(): Progress {
  return { written: 0, edited: new Sample(), conflicts: new Sample(), rejected: new Sample() };
}

export interface ApplyOptions {
  readonly keepsAuthors: boolean;
  readonly writes: Writes;
  readonly signal: AbortSignal;
  /** Is called after each batch. */
  readonly report: () => void;
}

/** Once `signal` fires, it finishes the batch that it has begun. @throws an error of the SDK */
export async function apply(
  client: Access,
  plan: Plan,
  progress: Progress,
  options: ApplyOptions,
): Promise<void> {
  for await (const steps of plan.batches()) {
    if (options.signal.aborted) return;
    await repeated(() => applyBatch(client, steps, progress, options));
    options.report();
  }
}

async function applyBatch(
  client: Access,
  steps: readonly Step[],
  progress: Progress,
  { keepsAuthors, writes, signal }: ApplyOptions,
): Promise<void> {
  const keys = steps.flatMap((step) => step.keys.map(({ key }) => key));
  const reads = await readAll(client, keys, signal);
  const liveOf = (key: string): LiveKey => reads.get(key) as LiveKey;
  const first: KeyVersions[] = [];
  const last: KeyVersions[] = [];
  const edited: string[] = [];
  for (const step of steps) {
    const present = (key: string) => liveOf(key).versions;
    const remaining = remainingOf(step, present, keepsAuthors, Date.now());
    edited.push(...remaining.edited);
    for (const { key, versions } of remaining.writes) {
      const { read } = liveOf(key);
      const context = read.type === "absent" ? CausalContext.empty : read.context;
      (isLast(step, key) ? last : first).push({ key, versions, context });
    }
  }
  const outcomes: PutOutcome[] = [];
  for (const some of [first, last])
    outcomes.push(...(await putVersions(client, some, { keepsAuthors, writes })));
  // Counted only now, because a failed attempt is repeated.
  const all = [...first, ...last];
  for (const key of edited) progress.edited.add(key);
  for (const [at, { key, siblings, rejection }] of outcomes.entries()) {
    if (rejection !== undefined) progress.rejected.add({ key, message: rejection });
    else progress.written += 1;
    const isConflict = rejection === undefined && siblings > (all[at]?.versions.length ?? 0);
    if (isConflict) progress.conflicts.add(key);
  }
}

/** The index makes a file visible, and lifting the lock a space. */
function isLast({ kind, name }: Step, key: string): boolean {
  return kind === "file" ? key === `${name}/index` : kind === "members" && key === name + DELETED;
}
