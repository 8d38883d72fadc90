/**
 * The queue of uploads and deletes, as pure steps. It is part of the copy's state, so all tabs
 * share it, and it changes in order with the outbox.
 *
 * @see SPEC.md D-16
 */
import { tagOf } from "@vclock/protocol/internal";
import { StoreFullError } from "@vclock/sdk";
import type { FileJob, Meta, Owner, UploadedFile } from "../meta.js";
import { mayActFor } from "../owner.js";
import type { StateChanges, Failure } from "../state.js";
import { barredUploads, liveJobs } from "./failed.js";
import { startSweeps } from "./sweeps.js";
import { checkFiles, forgetUpload } from "./uploaded.js";

type FileRef = FileJob["file"];

/** A job, as the app sees it. */
export interface PendingJob extends Pick<FileJob, "type" | "file"> {
  readonly sentBytes: number;
  readonly error: Failure | undefined;
  readonly isFailed: boolean;
}

export const JOBS_MAX = 1_000;

const LOST = { code: "VC_LOST", message: "The servers have lost this file in a restore" };

const BARRED: Failure = {
  code: "VC_NOT_ALLOWED",
  detail: "no-permission",
  message: "An earlier change of the members was rejected. Discard it, and then retry the file",
};

export function jobOf({ files }: Meta, { key }: Pick<FileRef, "key">): FileJob | undefined {
  return files.find(({ file }) => file.key === key);
}

/** @param fields `undefined` removes the job */
export function setJob(
  delta: StateChanges,
  file: FileRef,
  fields: Partial<FileJob> | undefined,
): void {
  const job = jobOf(delta.meta, file);
  if (job === undefined) return;
  const changed = fields === undefined ? [] : [{ ...job, ...fields }];
  delta.setMeta({ files: delta.meta.files.flatMap((each) => (each === job ? changed : [each])) });
}

/**
 * Queues an upload, or a delete, which replaces a queued upload of the file.
 * @param subject the subject of the user's token, which may be newer than what the copy knows
 */
export function add(
  delta: StateChanges,
  type: FileJob["type"],
  file: FileRef,
  subject?: string,
): void {
  const earlier = jobOf(delta.meta, file);
  setJob(delta, file, undefined);
  if (earlier?.type === "upload" && earlier.sent === undefined) return;
  const { files, owner: known, resets } = delta.meta;
  if (files.length >= JOBS_MAX) {
    const hint = "Wait for files.synced(), and retry or discard the failed ones.";
    throw new StoreFullError(`${JOBS_MAX} files are waiting`, { detail: "device-full", hint });
  }
  const owner = subject === undefined || subject === known.subject ? known : { subject };
  forgetUpload(delta, file);
  append(delta, { type, file, owner, resets });
}

/** Queues the upload of a file that the servers have lost. */
export function addAgain(
  delta: StateChanges,
  { file, owner, needsConsent }: UploadedFile,
  resentAtMs: number,
): void {
  if (jobOf(delta.meta, file) !== undefined) return;
  // It counts as started, so that a delete reaches the servers and the other devices.
  append(delta, { type: "upload", file, owner, resets: delta.meta.resets, sent: 0, resentAtMs });
  if (needsConsent) setJob(delta, file, { isFailed: true, error: LOST });
}

/** Uploads the user's lost files again: those that checks have found, and those that they will. */
export function resendFiles(delta: StateChanges): void {
  checkFiles(delta, true);
  for (const { file, owner, error } of delta.meta.files)
    if (error?.code === LOST.code && mayActFor(owner, delta.meta.owner)) retry(delta, file);
}

/** Starts a guest's jobs over under new keys. @param keys by the old ones */
export function moveJobs(delta: StateChanges, keys: ReadonlyMap<string, string>): void {
  for (const { type, file: former, owner } of delta.meta.files) {
    const key = keys.get(former.key);
    if (key === undefined) continue;
    const file = { ...former, key };
    setJob(delta, former, undefined);
    setJob(delta, file, undefined);
    forgetUpload(delta, file);
    append(delta, { type, file, owner, resets: delta.meta.resets });
  }
}

function append(delta: StateChanges, job: Omit<FileJob, "serial" | "after">): void {
  delta.setMeta({ files: [...delta.meta.files, { ...job, ...placeJob(delta, job.file) }] });
}

/**
 * Takes over the jobs of a copy whose storage was evicted, after its changes. An upload whose
 * content is gone too then fails, so that the app hears of it.
 */
export function adoptJobs(delta: StateChanges, former: Meta): void {
  for (const job of former.files) if (jobOf(delta.meta, job.file) === undefined) append(delta, job);
}

export function retry(delta: StateChanges, file: FileRef): void {
  const fresh = { error: undefined, isFailed: undefined, isBarred: undefined };
  if (hasFailed(delta, file)) setJob(delta, file, { ...fresh, ...placeJob(delta, file) });
}

/** Forgets a failed job. A sweep deletes what an upload has sent. @returns whether it had failed */
export function discard(delta: StateChanges, file: FileRef, wallMs: number): boolean {
  const job = jobOf(delta.meta, file);
  if (job === undefined || !hasFailed(delta, file)) return false;
  setJob(delta, file, undefined);
  if (job.type === "upload" && job.sent !== undefined) startSweeps(delta, job, 0, wallMs);
  return true;
}

export function barUploads(delta: StateChanges, isMeant: (job: FileJob) => boolean): void {
  const bar = (job: FileJob): FileJob => (isMeant(job) ? { ...job, isBarred: true } : job);
  if (delta.meta.files.some(isMeant)) delta.setMeta({ files: delta.meta.files.map(bar) });
}

function hasFailed(delta: StateChanges, { key }: FileRef): boolean {
  return listJobs(delta).some(({ file, isFailed }) => isFailed && file.key === key);
}

/** The position of a new job in the order of the device's changes. */
function placeJob(delta: StateChanges, file: FileRef): Pick<FileJob, "serial" | "after"> {
  const tag = tagOf(file.key);
  const changes = [...delta.list("changes"), ...delta.list("rejected")];
  const members = changes.filter(
    ({ key }) => tagOf(key) === tag && delta.rules.classifyKey(key).roleHolder !== undefined,
  );
  return { serial: delta.meta.serial, after: members.map(({ serial }) => serial) };
}

/**
 * Updates the owner of each job, if the copy has learnt more about the user since it was queued.
 */
export function learnOwner(delta: StateChanges): void {
  const { files, owner } = delta.meta;
  const isVaguer = ({ subject, user }: Owner): boolean =>
    (subject ?? user) === undefined
      ? (owner.subject ?? owner.user) !== undefined
      : subject === owner.subject && user !== (owner.user ?? user);
  for (const job of files) if (isVaguer(job.owner)) setJob(delta, job.file, { owner });
}

export function listJobs(delta: StateChanges): PendingJob[] {
  if (delta.meta.files.length === 0) return [];
  const barred = barredUploads(delta);
  return delta.meta.files.map((job) => {
    const { type, file, sent = 0, error } = job;
    const isBarred = barred.has(job);
    const isFailed = isBarred || job.isFailed === true;
    return { type, file, sentBytes: sent, error: isBarred ? BARRED : error, isFailed };
  });
}

/**
 * The uploads that may send now. An upload waits for the earlier changes with its tag, and for
 * every change of another user's role there. It also waits while its key is held.
 */
export function freeUploads(delta: StateChanges): Set<FileJob> {
  if (delta.meta.files.length === 0) return new Set();
  const firstSerials = new Map<string | undefined, number>();
  for (const key of delta.editedKeys()) {
    const [change] = delta.row(key).changes;
    if (change === undefined) continue;
    const tag = tagOf(key);
    const { roleHolder } = delta.rules.classifyKey(key);
    const isOfOther = roleHolder !== undefined && roleHolder !== delta.meta.owner.user;
    const serial = isOfOther ? 0 : change.serial;
    firstSerials.set(tag, Math.min(serial, firstSerials.get(tag) ?? Infinity));
  }
  const holds = delta.rules.findHolds(delta);
  const isFree = ({ type, file, serial }: FileJob): boolean =>
    type === "upload" &&
    !holds?.findError(file.key) &&
    serial < (firstSerials.get(tagOf(file.key)) ?? Infinity);
  return new Set(liveJobs(delta).filter(isFree));
}
