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
    const results: Results = new Map();
    try {
      await repeated(() => applyBatch(client, steps, results, options));
    } finally {
      // A batch that fails may have written some of its keys.
      addTo(progress, results);
    }
    options.report();
  }
}

/**
 * What has become of each key of a batch. A failed attempt is repeated, and no key may count twice.
 * `sent`: its write is not confirmed.
 */
type Results = Map<string, "sent" | "written" | "conflict" | "edited" | Rejection>;

function addTo(progress: Progress, results: Results): void {
  for (const [key, result] of results) {
    if (typeof result === "object") progress.rejected.add(result);
    if (result === "edited") progress.edited.add(key);
    if (result === "conflict") progress.conflicts.add(key);
    if (result === "written" || result === "conflict") progress.written += 1;
  }
}

async function applyBatch(
  client: Access,
  steps: readonly Step[],
  results: Results,
  { keepsAuthors, writes, signal }: ApplyOptions,
): Promise<void> {
  const keys = steps.flatMap((step) => step.keys.map(({ key }) => key));
  const reads = await readAll(client, keys, signal);
  const liveOf = (key: string): LiveKey => reads.get(key) as LiveKey;
  const first: KeyVersions[] = [];
  const last: KeyVersions[] = [];
  const siblingsWanted = new Map<string, number>();
  for (const step of steps) {
    const present = (key: string) => liveOf(key).versions;
    const remaining = remainingOf(step, present, keepsAuthors, Date.now());
    // An earlier attempt has written these, but got no reply.
    if (remaining.writes.length + remaining.edited.length === 0)
      for (const { key } of step.keys) if (results.get(key) === "sent") results.set(key, "written");
    for (const key of remaining.edited) results.set(key, "edited");
    for (const { key, versions } of remaining.writes) {
      const { read } = liveOf(key);
      const context = read.type === "absent" ? CausalContext.empty : read.context;
      (isLast(step, key) ? last : first).push({ key, versions, context });
      siblingsWanted.set(key, versions.length);
      if (!results.has(key)) results.set(key, "sent");
    }
  }
  const onDone = ({ key, siblings, rejection }: PutOutcome): void => {
    if (rejection !== undefined) results.set(key, { key, message: rejection });
    else results.set(key, siblings > (siblingsWanted.get(key) ?? 0) ? "conflict" : "written");
  };
  for (const some of [first, last])
    await putVersions(client, some, { keepsAuthors, writes, onDone });
}

/** The index makes a file visible, and lifting the lock a space. */
function isLast({ kind, name }: Step, key: string): boolean {
  return kind === "file" ? key === `${name}/index` : kind === "members" && key === name + DELETED;
}
