/**
 * Entries of a site's log: what workers publish, and read back in the same order. They stay in the
 * log for days, so workers of several releases read them.
 *
 * @example
 * const bytes = encodeLogEntry({ deps: clock, changes: [{ key: "color", value, context: undefined }] });
 * decodeLogEntry(bytes).changes[0].key //=> "color"
 */
import type { CausalContext, VersionVector } from "@vclock/clock";
import { decodeFrom } from "../schema/decode-from.js";
import { key, listWithin, optional } from "../schema/kind.js";
import { causalContext, versionVector } from "../schema/kind-causal.js";
import { ENTRY_CHANGES_MAX, SERVER_SCAN } from "../base/limits.js";
import { MessageSet } from "../schema/message-set.js";
import { pack } from "../msgpack/msgpack.js";
import { fieldList, record } from "../schema/record.js";
import { storedValue } from "../schema/shared.js";
import type { Value } from "../messages/value.js";

/** One entry of a site's log: what one request changes. All keys are in one part. */
export interface LogEntry {
  /**
   * A batch has the changes of any number of requests, in any parts, and may change a key several
   * times.
   */
  readonly type?: "batch";
  /**
   * What the publishing worker had applied, with what the writer had seen. Everything in it comes
   * before this entry.
   */
  readonly deps: VersionVector;
  /** At most `ENTRY_CHANGES_MAX`, applied together. Only a batch can have none. */
  readonly changes: readonly LogChange[];
}

/** A change of one key. */
export interface LogChange {
  readonly key: string;
  /** `undefined` for a delete. */
  readonly value: Value | undefined;
  /**
   * What the change replaces. `undefined`: all that `deps` covers, and all before this entry in its
   * log.
   */
  readonly context: CausalContext | undefined;
}

const change = record<LogChange>("log change", {
  key,
  value: optional(storedValue),
  context: optional(causalContext),
});
const fieldsWith = (changesMin: number) =>
  fieldList({ deps: versionVector, changes: listWithin(changesMin, ENTRY_CHANGES_MAX, change) });

/** No other message uses these codes. A later form of entries gets a code of its own. */
export const LOG_ENTRIES: MessageSet<LogEntry> = new MessageSet<LogEntry>(
  "log entry",
  [
    { name: "logEntry", code: 96, fields: fieldsWith(1), constants: {} },
    { name: "logBatch", code: 99, fields: fieldsWith(0), constants: { type: "batch" } },
  ],
  ({ type }) => (type === "batch" ? "logBatch" : "logEntry"),
);

/**
 * Encodes an entry as the content of one message of the log, without a frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 */
export function encodeLogEntry(entry: LogEntry): Uint8Array {
  return pack(LOG_ENTRIES.encode(entry));
}

/**
 * Decodes what `encodeLogEntry` encoded. The result may have views of `bytes`, so do not change
 * them.
 *
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but an entry.
 */
export function decodeLogEntry(bytes: Uint8Array): LogEntry {
  return decodeFrom(LOG_ENTRIES, bytes, SERVER_SCAN);
}
