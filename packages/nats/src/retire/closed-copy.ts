/**
 * The copy of a lost site's log is _closed_: it is no mirror any more, so it gets nothing from that
 * site, even if it returns. `vc site retire` appends the entries that it lacks, and then records
 * where the log ends.
 *
 * The stream is changed in place. If it were deleted and created again, a worker that started in
 * between would take the log for gone, and apply later updates without the removals before them.
 *
 * @see SPEC.md S-17
 */
import type { StreamConfig } from "@nats-io/jetstream";
import { nanos } from "@nats-io/transport-node";
import { logSubjects } from "../names.js";

const END = "vclock.end";
/** The least that NATS allows. A log can have an id twice, and its copy must take both entries. */
const DUPLICATES_MS = 100;

/** @param config of a copy, not of a site's own log */
export function isClosed(config: StreamConfig): boolean {
  return config.mirror === undefined;
}

/** The last entry of a retired site's log; `undefined` until all survivors have it. */
export function recordedEnd({ metadata }: StreamConfig): number | undefined {
  const end = metadata?.[END];
  return end === undefined ? undefined : Number(end);
}

/** The part of a copy's configuration that records where the log ends. */
export function endingAt(end: number, { metadata }: StreamConfig): Partial<StreamConfig> {
  return { metadata: { ...metadata, [END]: String(end) } };
}

/**
 * Where to publish an entry, so that only one survivor's copy takes it. The entry's own subject
 * would not do: the workers of a site that returns publish there.
 *
 * @example
 * repairSubject("ap", "vc.op.us.0.k") //=> "vc.repair.ap.vc.op.us.0.k"
 */
export function repairSubject(survivor: string, subject: string): string {
  return `vc.repair.${survivor}.${subject}`;
}

/** The settings that close a copy. It stores each entry under the subject that it had before. */
export function closing(lost: string, survivor: string): Partial<StreamConfig> {
  const dest = logSubjects(lost);
  const src = repairSubject(survivor, dest);
  return {
    subjects: [src],
    subject_transform: { src, dest },
    duplicate_window: nanos(DUPLICATES_MS),
    // The client merges these settings into the present ones, so the mirror must be named.
    ...({ mirror: undefined } as object),
  };
}
