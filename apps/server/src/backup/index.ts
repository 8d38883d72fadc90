/**
 * Backups of a server's data, for programs that fetch and restore them. Starts no server.
 *
 * @packageDocumentation
 */
export { loadAnyCopy, loadCopy } from "@vclock/store-lmdb";
export type { CarriedMembership } from "./carry.js";
export { restoreData, type RestoreStep, type RestoreTask } from "./restore.js";
