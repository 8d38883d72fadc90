import { createHash } from "node:crypto";
import { dot, nodeId } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { toJson } from "@vclock/protocol/internal";
import { type Data, decodeVersion } from "@vclock/sdk";
import type { HistoryValue } from "@vclock/checker";

/** A history has only the digest of longer values. */
const VALUE_BYTES_MAX = 1_024;

/** Decoding needs a dot, but the value does not depend on it. */
const ANY_DOT = dot(nodeId("value"), 1);

/**
 * A stored value as JSON. Two are equal exactly when the stored bytes have the same meaning.
 *
 * Values that JSON lacks have the form that `vc` prints: `{"$binary": BASE64}`,
 * `{"$bigint": "123"}`, `{"$number": "NaN"}`. A value that cannot be decoded is
 * `{"$raw": {tag, bytes}}`, one of more than 1 KiB `{"$sha256": …, "bytes": …}`.
 */
export function historyValue(value: Value): HistoryValue {
  if (value.bytes.length > VALUE_BYTES_MAX) {
    const digest = createHash("sha256").update(Uint8Array.of(value.tag)).update(value.bytes);
    return { $sha256: digest.digest("hex"), bytes: value.bytes.length };
  }
  const version = decodeVersion<Data>({ dot: ANY_DOT, value });
  return version.type === "value"
    ? (toJson(version.value, { fields: {}, toBase64: base64 }) as HistoryValue)
    : { $raw: { tag: value.tag, bytes: base64(value.bytes) } };
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
}
