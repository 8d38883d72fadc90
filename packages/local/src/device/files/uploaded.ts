/**
 * The files that this device has uploaded last. After a restore, it checks them. Those that the
 * servers have lost, it uploads again, or lists as failed until the user decides.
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
  const { filesUploaded = [], cuts } = delta.meta;
  delta.setMeta({
    filesUploaded: [...filesUploaded, { file, owner, checks, cuts }].slice(-UPLOADED_MAX),
  });
}

export function forgetUpload(delta: StateChanges, file: FileJob["file"]): void {
  const { filesUploaded = [] } = delta.meta;
  const kept = filesUploaded.filter((each) => each.file.key !== file.key);
  if (kept.length < filesUploaded.length) delta.setMeta({ filesUploaded: kept });
}

/**
 * Asks for checks after an install, if the servers may have lost files. The cut does not have their
 * keys, so that needs no reset.
 */
export function checkFilesAfterPull(delta: StateChanges, before: Meta, resends: boolean): void {
  const { forks, runs } = delta.meta;
  // The first cut after an upload may have been on its way already, so only the second covers it.
  // If a restore has lost nothing but later uploads, the device sees only a new boot id.
  const isBeyondCut = ({ cuts = -Infinity }: UploadedFile): boolean => before.cuts < cuts + 2;
  if (forks !== before.forks) checkFiles(delta, resends);
  else if (runs !== before.runs) checkFiles(delta, resends, isBeyondCut);
}

/** Asks for a check of the user's files. @param resends whether to upload lost ones at once */
export function checkFiles(
  delta: StateChanges,
  resends: boolean,
  isMeant: (file: UploadedFile) => boolean = () => true,
): void {
  const { filesUploaded = [], owner } = delta.meta;
  const isDue = (each: UploadedFile): boolean => isMeant(each) && mayActFor(each.owner, owner);
  const ask = (each: UploadedFile): UploadedFile => {
    const hasConsent = resends || (each.checks !== undefined && !each.needsConsent);
    return { ...each, checks: (each.checks ?? 0) + 1, needsConsent: !hasConsent || undefined };
  };
  if (filesUploaded.some(isDue))
    delta.setMeta({ filesUploaded: filesUploaded.map((each) => (isDue(each) ? ask(each) : each)) });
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
  const ended = { ...found, checks: undefined, needsConsent: undefined };
  delta.setMeta({ filesUploaded: filesUploaded.map((each) => (each === found ? ended : each)) });
  return true;
}
