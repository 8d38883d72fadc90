/** For `vc` and development mode, which replace the files that a server reads. */
export { isInUse, renameWhenFreeSync } from "@vclock/store-lmdb/internal/rename";
