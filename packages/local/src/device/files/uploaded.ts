/**
 * The files that this device has uploaded last. After a restore, it checks them, and uploads those
 * again that the servers have lost.
 *
 * @see SPEC.md D-16
 */
import type { FileJob, Meta, UploadedFile } from "../meta.js";
import { mayActFor } from "../owner.js";
import type { StateChanges } from "../state.js";

/** How many of its latest uploads a device remembers. It cannot resend an older one. */
const UPLOADED_MAX = 500;

export function rememberUpload(delta: StateChanges, { file, owner, resets }: FileJob): void {
  forgetUpload(delta, file);
  // The upload may have ended just before a restore.
  const checks = resets === delta.meta.resets ? undefined : 1;
  const { filesUploaded = [] } = delta.meta;
  delta.setMeta({
    filesUploaded: [...filesUploaded, { file, owner, checks }].slice(-UPLOADED_MAX),
  });
}

export function forgetUpload(delta: StateChanges, file: FileJob["file"]): void {
  const { filesUploaded = [] } = delta.meta;
  const kept = filesUploaded.filter((each) => each.file.key !== file.key);
  if (kept.length < filesUploaded.length) delta.setMeta({ filesUploaded: kept });
}

/** Asks for a check of each of the user's files. */
export function resendFiles(delta: StateChanges): void {
  const { filesUploaded = [], owner } = delta.meta;
  const ask = (each: UploadedFile): UploadedFile =>
    mayActFor(each.owner, owner) ? { ...each, checks: (each.checks ?? 0) + 1 } : each;
  if (filesUploaded.length > 0) delta.setMeta({ filesUploaded: filesUploaded.map(ask) });
}

/** Those of a device's previous user wait until that user is back. */
export function dueChecks({ filesUploaded = [], owner }: Meta): UploadedFile[] {
  return filesUploaded.filter((each) => each.checks !== undefined && mayActFor(each.owner, owner));
}

/** @returns `false` if the file was deleted meanwhile, or needs another check */
export function endCheck(delta: StateChanges, { file, checks }: UploadedFile): boolean {
  const { filesUploaded = [] } = delta.meta;
  const found = filesUploaded.find((each) => each.file.key === file.key && each.checks === checks);
  if (found === undefined) return false;
  const ended = { ...found, checks: undefined };
  delta.setMeta({ filesUploaded: filesUploaded.map((each) => (each === found ? ended : each)) });
  return true;
}
