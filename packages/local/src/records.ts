/**
 * Collections of typed records, with conflicts by field. They work in a local copy, and through a
 * client of the SDK.
 *
 * @packageDocumentation
 */
export * from "./records/api.js";
export type * from "./records/across-api.js";
export { acrossSpaces } from "./records/across.js";
export { newId } from "./records/model/ids.js";
export { collection, insertCopy, transact } from "./records/collection.js";
export type * from "./records/follow/api.js";
export { followRecords } from "./records/follow/follow.js";
