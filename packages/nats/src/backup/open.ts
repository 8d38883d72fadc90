/** Reads the backup of a site without NATS. */
import type { Batch } from "@vclock/replica";
import type { SavedSite } from "@vclock/replica/internal";
import { SiteOptionError } from "../errors.js";
import { parseDescription } from "../names.js";
import type { Carrier } from "./carry.js";
import { savedEntries } from "./entries.js";
import { type BackupSummary, Folder, summaryOf, uncompressedBytesOf } from "./folder.js";

type ReadCopy = Carrier["readCopy"];

/** @throws {SiteOptionError} if the backup is incomplete, damaged, or has no entries to read */
export async function openSiteBackup(path: string, readCopy: ReadCopy): Promise<SavedSite> {
  const folder = new Folder(path);
  const { logs, snapshots } = await folder.verify();
  const { parts: count = 1, patterns } = parseDescription(logs[0].config.description) ?? {};
  return {
    parts: { count, patterns },
    snapshots: snapshots.map(({ first, last, file }) => {
      return { first, last, records: (): AsyncIterable<Batch> => readCopy(folder.read(file)) };
    }),
    logs: logs.map(({ site, state, entries }) => {
      if (entries?.format !== 1) throw ofOtherRelease(path);
      return { site, last: state.last_seq, entries: () => savedEntries(folder, entries) };
    }),
  };
}

/**
 * Compares all files with their checksums, and decodes the snapshots and the entries.
 * @throws {SiteOptionError}, and the errors of the decoders
 */
export async function verifySiteBackup(
  path: string,
  readCopy: ReadCopy,
): Promise<BackupSummary & { readonly uncompressedBytes: number | undefined }> {
  const folder = new Folder(path);
  const contents = await folder.verify();
  for (const { file } of contents.snapshots) for await (const _ of readCopy(folder.read(file)));
  for (const { entries } of contents.logs)
    if (entries?.format === 1) for await (const _ of savedEntries(folder, entries));
  return { ...summaryOf(contents), uncompressedBytes: uncompressedBytesOf(contents) };
}

function ofOtherRelease(path: string): SiteOptionError {
  const message = `only NATS can read the backup in ${path}, because another release has made it`;
  const hint =
    "turn it into an export: https://github.com/vclock/vclock/blob/main/docs/operate/recovery.md#from-an-export-or-in-a-site";
  return new SiteOptionError(message, { hint });
}
