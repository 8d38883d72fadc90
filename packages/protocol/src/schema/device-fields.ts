/** The fields that writers and devices add to requests and replies. */
import {
  DEVICE_PREFIXES_MAX,
  KEY_BYTES_MAX,
  SERVER_SCAN,
  WRITER_ID_BYTES_MAX,
} from "../base/limits.js";
import type { Device, Receipt, Writer } from "../messages/client-messages.js";
import {
  boolean,
  integer,
  key,
  list,
  listWithin,
  optional,
  pair,
  text,
  type Kind,
} from "./kind.js";
import { causalContext, dot, node, versionVector } from "./kind-causal.js";
import { ownVersions } from "./own-versions.js";
import { packed } from "./packed.js";
import { record } from "./record.js";
import { count } from "./shared.js";

const writerId = text(1, WRITER_ID_BYTES_MAX);

export const writer: Kind<Writer> = record<Writer>("writer", {
  id: writerId,
  number: integer(1),
  isRepeat: boolean,
  handled: optional(causalContext),
  agesMs: optional(list(count)),
});

export const device: Kind<Device> = record<Device>("device", {
  writer: writerId,
  prefixes: listWithin(0, DEVICE_PREFIXES_MAX, text(0, KEY_BYTES_MAX)),
});

export const receipt: Kind<Receipt> = record<Receipt>("receipt", {
  dot,
  number: integer(1),
  print: count,
  dots: list(optional(dot)),
});

/** The optional fields of a device's request for changes. */
export const ofDevices: Record<
  | "bytesMax"
  | "known"
  | "wantsDigest"
  | "wantsReceipts"
  | "window"
  | "wantsCompression"
  | "knowsPatterns"
  | "begun",
  object
> = {
  bytesMax: count,
  known: packed(versionVector),
  wantsDigest: boolean,
  wantsReceipts: boolean,
  window: integer(1),
  wantsCompression: boolean,
  knowsPatterns: boolean,
  begun: packed(versionVector),
};

/** The optional fields of its reply. */
export const forDevices: Record<"timeMs" | "digest" | "nodes" | "merged" | "own" | "gaps", object> =
  {
    timeMs: count,
    digest: count,
    nodes: packed(list(node)),
    merged: packed(list(pair(key, list(dot))), SERVER_SCAN),
    own: packed(ownVersions, SERVER_SCAN),
    gaps: packed(list(text(0, KEY_BYTES_MAX)), SERVER_SCAN),
  };
