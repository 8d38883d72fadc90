/**
 * A local copy of some keys, for apps that work offline. It syncs when it can, and keeps concurrent
 * edits as siblings.
 *
 * @packageDocumentation
 */
export { openLocal } from "./local.js";
export type * from "./api.js";
export type { Failure } from "./device/state.js";
export type { PrefixState } from "./device/prefixes.js";
export type { Progress } from "./device/network/io.js";
export type { Unsaved } from "./rules/unsaved.js";
export { type DeviceStorage, memoryStorage, type StorageEntry } from "./storage/storage.js";
export { remove } from "@vclock/sdk";
export type { Entry, ReadResult, Sibling } from "@vclock/sdk";
