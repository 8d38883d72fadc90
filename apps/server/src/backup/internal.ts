/** What `vc` needs to read backups and the data of workers. Not part of the API. */
export {
  hasCompressedCopy,
  readCopy,
  saveCompressedCopy,
  verifyCompressedCopy,
  verifyStore,
} from "@vclock/store-lmdb/internal";
export { firstSnapshot } from "./first-snapshot.js";
export { type OpenBackup, withBackup, withSiteBackup } from "./read.js";
export { readReplaced, readRequired } from "./replaced.js";
