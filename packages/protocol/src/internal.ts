/**
 * What the other packages of vclock share, but users do not need. It can change in any minor
 * release.
 */
export * from "./connection/address.js";
export * from "./messages/change-cursor.js";
export * from "./messages/client-requests.js";
export * from "./base/any-realm.js";
export * from "./values/json-notation.js";
export { inexactNumber, replaceNumbers } from "./values/json-text.js";
export * from "./values/marked-values.js";
export * from "./devices/receipts.js";
export { CLIENT_REQUESTS } from "./schema/requests.js";
export {
  lacksSpaceFeature,
  refusesReserved,
  RESERVED_MESSAGE,
  withDetail,
} from "./legacy/details.js";
export {
  checkPacked,
  fits64Bits,
  forEachItem,
  unpacked,
  unpackViews,
  VALUE_DEPTH_MAX,
} from "./msgpack/unpack-value.js";
export * from "./legacy/older-readers.js";
export * from "./messages/capabilities.js";
export * from "./connection/websocket.js";
export * from "./connection/jwt.js";
export { hasPrefix, isWithin, sharedLength, unsplit, withinTest } from "./base/key-prefix.js";
export { isEqual } from "./base/is-equal.js";
export { placeholderIn } from "./base/placeholder.js";
export {
  hasPart,
  hasSamePatterns,
  type Partitioning,
  partOfKey,
  partOfPrefix,
  tagOf,
} from "./base/part-of.js";
export {
  DEVICE_PREFIXES_MAX,
  FEW_PREFIXES_MAX,
  INFLATED_BYTES_MAX,
  JWT_BYTES_MAX,
  WRITER_ID_BYTES_MAX,
} from "./base/limits.js";
export { LONE_SURROGATE, utf8Length } from "./base/utf8.js";
export { writeAny } from "./msgpack/write-any.js";
export * from "./devices/abridge.js";
export { VersionHasher } from "./devices/version-hasher.js";
export * from "./devices/change-stream.js";
export * from "./devices/stream-messages.js";
export * from "./devices/compressed.js";
export * from "./devices/batches.js";
export * from "./devices/echo-filter.js";
export * from "./devices/echo-restorer.js";
export * from "./devices/pieces.js";
export * from "./devices/rate.js";
export * from "./devices/fingerprint.js";
export * from "./devices/uploads.js";
export * from "./records/authors.js";
export * from "./records/deletes.js";
export * from "./records/field-values.js";
export * from "./records/layout.js";
export * from "./records/plan/delete.js";
export * from "./records/plan/edit.js";
export * from "./records/plan/rescue.js";
export * from "./records/plan/split.js";
export {
  planWriteBack,
  type RecordWrite,
  type Requests,
  type Seen,
  type StoredRecord,
} from "./records/plan/writes.js";
export * from "./records/text-keys.js";
export { faultOf, type Need, roleNeeded } from "./spaces/check/changes.js";
export * from "./spaces/check/check.js";
export type * from "./spaces/check/steps.js";
export * from "./spaces/check/stream.js";
export * from "./spaces/file-keys.js";
export * from "./spaces/fragments.js";
export * from "./spaces/keys.js";
export * from "./spaces/members.js";
export * from "./spaces/outline.js";
export * from "./spaces/record-pattern.js";
export * from "./spaces/roles.js";
export * from "./spaces/standing.js";
export * from "./spaces/text.js";
