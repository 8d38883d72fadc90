/**
 * The messages between vclock servers and clients: types, frames, hello, limits.
 *
 * The path of a message: bytes → `FrameDecoder` → `decode…` → message → `encode…` → bytes.
 *
 * @packageDocumentation
 */
export * from "./messages/client-messages.js";
export {
  decodeClientReply,
  decodeClientRequest,
  decodeHello,
  decodeHelloReply,
  decodeOpening,
  decodePeerFrame,
  decodePeerMessage,
  decodeProof,
  encodeClientReply,
  encodeClientRequest,
  encodeCredentials,
  encodeHello,
  encodePeerMessage,
} from "./codec/codec.js";
export * from "./messages/credentials.js";
export type { DetailCode } from "./messages/detail.js";
export {
  ForbiddenTypeError,
  FrameTooLargeError,
  HelloRejectedError,
  InvalidKeyError,
  InvalidUtf8Error,
  ProtocolError,
  ShapeError,
  StructureError,
  TooDeepError,
  TooManyItemsError,
  TrailingBytesError,
  TruncatedError,
  UndecodableError,
  UnknownMessageError,
  UnsafeIntegerError,
  UnsupportedVersionError,
} from "./base/errors.js";
export { ContainerWriter } from "./containers/container-writer.js";
export { FrameDecoder } from "./connection/frame.js";
export * from "./messages/hello.js";
export { checkHello, type HelloExpectation } from "./connection/hello-check.js";
export { checkKey } from "./base/key.js";
export {
  ENTRY_CHANGES_MAX,
  FRAME_HEADER_BYTES,
  HELLO_FRAME_BYTES_MAX,
  KEY_BYTES_MAX,
  NAME_BYTES_MAX,
  PAGE_KEYS_MAX,
  PEER_FRAME_BYTES_MAX,
  PROSE_BYTES_MAX,
  REPLY_FRAME_BYTES_MAX,
  requestFrameBytesMax,
  REQUEST_SLACK_BYTES,
  RUN_BYTES_MAX,
  STAMP_ENTRIES_MAX,
  TIMEOUT_MS_MAX,
  TTL_MS_MAX,
  TOKEN_BYTES_MAX,
  TRACE_EVENTS_MAX,
  VALUE_BYTES_MAX,
  type ScanLimits,
} from "./base/limits.js";
export {
  decodeLogEntry,
  encodeLogEntry,
  type LogChange,
  type LogEntry,
} from "./codec/log-entry.js";
export { pack, unpack, type Plain } from "./msgpack/msgpack.js";
export {
  ContainerReader,
  packedContainers,
  type PackedContainers,
} from "./containers/packed-containers.js";
export { packValue } from "./msgpack/pack-value.js";
export { hashOf, partOf } from "./base/part-of.js";
export * from "./messages/peer-messages.js";
export { packedPulled, unpackContainer } from "./containers/pulled-frame.js";
export { repeatedField } from "./values/json-text.js";
export { scanStructure } from "./msgpack/scan.js";
export { needsFullRequest } from "./schema/requests.js";
export * from "./messages/traced-event.js";
export { unpackValue } from "./msgpack/unpack-value.js";
export { utf8Length } from "./base/utf8.js";
export * from "./messages/value.js";
export {
  decodeWorkerReply,
  decodeWorkerRequest,
  encodeWorkerReply,
  encodeWorkerRequest,
  type WorkerReply,
  type WorkerRequest,
} from "./codec/worker-messages.js";
