/** All that the layers may import of the folders below them. */
export type * from "./api.js";
export type * from "./channel.js";
export type { Undone } from "../device/outbox/traces.js";
export type { Outcome } from "../device/outbox/tracking.js";
export type { UnloadNote } from "../storage/unload-notes.js";
export { clientTransactions } from "./client.js";
export type * from "./files.js";
export { foundationOf, isLocal } from "./lookup.js";
export { getChannel, getFileQueue, housekeep } from "./parts.js";

// Helpers without state.
export { checkProfile, type Profile, profileIn } from "./profile.js";
export { FailureError, failureOf, needsOtherWorker, WORKER_DOWN } from "../device/failure.js";
export { groupBy } from "../device/group-by.js";
export { compareKeys, firstWhere } from "../device/key-order.js";
export { idFrom } from "../device/network/core.js";
export { PREFIXES_MAX, type PrefixState } from "../device/prefixes.js";
export type { Range } from "../device/key-order.js";
export type { Failure } from "../device/state.js";
export { encodeValue, isSameValue } from "../device/view.js";
export type { KeyVersions, Page } from "../query/reader.js";
export { pacer } from "../query/pacer.js";
export { randomId } from "../storage/database.js";
export { storageError } from "../storage/storage.js";
