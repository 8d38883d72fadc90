/** The replies to reads, writes and requests for changes on the wire: see `requests.ts`. */
import {
  ERROR_CODES,
  type ChangedKey,
  type ChangesReply,
  type ClientReply,
  type ErrorReply,
  type KeyOutcome,
  type ReadReply,
  type WriteReply,
} from "../messages/client-messages.js";
import { boolean, key, list, oneOf, optional, prose } from "./kind.js";
import { causalContext, dot, versionVector } from "./kind-causal.js";
import { DENIAL, type Denial } from "./denial.js";
import { receiptReplies, receiptReplyName } from "./receipt-messages.js";
import { PROSE_BYTES_MAX } from "../base/limits.js";
import { entriesOf, type MessageEntry, MessageSet } from "./message-set.js";
import { record, type MessageTable } from "./record.js";
import {
  count,
  detail,
  name,
  receivedValue,
  version,
  type FullSpec,
  shortName,
  withStamp,
} from "./shared.js";
import type { Version } from "../messages/value.js";
import type { forDevices } from "./device-fields.js";

const names = list(name);

const participation = { server: name, answered: names, unreachable: names };
const versions = list(version);
const maybeVersions = optional(versions);
const maybeDot = optional(dot);

const changedKey = record<ChangedKey>("changed key", { key, versions: list(version) });

type PlainReply =
  | Omit<ChangesReply, "unmerged" | "receipts" | keyof typeof forDevices>
  | Omit<ErrorReply, "reason" | "detail">
  | Omit<ReadReply, "others" | "after">
  | Omit<WriteReply, "others" | "receipt">;

const replies: MessageTable<PlainReply> = {
  readReply: { code: 32, fields: { id: count, versions, clock: versionVector, ...participation } },
  writeReply: {
    code: 33,
    fields: {
      id: count,
      dot: maybeDot,
      context: causalContext,
      clock: versionVector,
      siblings: count,
      versions: maybeVersions,
      ...participation,
    },
    direct: {
      encode: (sent, code) => [
        code,
        count.encode(sent.id),
        maybeDot.encode(sent.dot),
        causalContext.encode(sent.context),
        versionVector.encode(sent.clock),
        count.encode(sent.siblings),
        maybeVersions.encode(sent.versions),
        name.encode(sent.server),
        names.encode(sent.answered),
        names.encode(sent.unreachable),
      ],
      decode: (items) => ({
        type: "writeReply",
        id: count.decode(items[1]),
        dot: maybeDot.decode(items[2]),
        context: causalContext.decode(items[3]),
        clock: versionVector.decode(items[4]),
        siblings: count.decode(items[5]),
        versions: maybeVersions.decode(items[6]),
        server: name.decode(items[7]),
        answered: names.decode(items[8]),
        unreachable: names.decode(items[9]),
      }),
    },
  },
  errorReply: {
    code: 35,
    fields: {
      id: count,
      code: oneOf(ERROR_CODES),
      message: prose(PROSE_BYTES_MAX),
      applied: oneOf(["no", "unknown"]),
      dot: optional(dot),
      ...participation,
    },
    optional: { detail },
  },
  changesReply: {
    code: 38,
    fields: {
      id: count,
      changes: list(changedKey),
      next: versionVector,
      clock: versionVector,
      floor: versionVector,
      server: name,
    },
  },
};

const maybeCount = optional(count);

const timedVersion = record<Omit<Version, "writtenAtMs" | "user">>(
  "timed version",
  { dot, value: receivedValue, ttlMs: maybeCount },
  {
    encode: (sent) => [
      dot.encode(sent.dot),
      receivedValue.encode(sent.value),
      maybeCount.encode(sent.ttlMs),
    ],
    decode: (items) => ({
      dot: dot.decode(items[0]),
      value: receivedValue.decode(items[1]),
      ttlMs: maybeCount.decode(items[2]),
    }),
  },
);
const timedVersions = list(withStamp(timedVersion));

const timedKey = record<ChangedKey>("timed key", { key, versions: timedVersions });

const timedKeys = optional(list(timedKey));
const maybeKey = optional(key);

const keyOutcome = record<KeyOutcome>("key outcome", {
  dot: optional(dot),
  context: causalContext,
  siblings: count,
  versions: optional(timedVersions),
});

/** The replies to {@link fullRequests}. */
const fullReplies: {
  readonly readFullReply: FullSpec<ReadReply>;
  readonly writeFullReply: FullSpec<Omit<WriteReply, "receipt">>;
  readonly changesFullReply: FullSpec<Omit<ChangesReply, "receipts" | keyof typeof forDevices>>;
} = {
  readFullReply: {
    code: 40,
    fields: {
      ...replies.readReply.fields,
      versions: timedVersions,
      others: timedKeys,
      after: maybeKey,
    },
    direct: {
      encode: (sent, code) => [
        code,
        count.encode(sent.id),
        timedVersions.encode(sent.versions),
        versionVector.encode(sent.clock),
        name.encode(sent.server),
        names.encode(sent.answered),
        names.encode(sent.unreachable),
        timedKeys.encode(sent.others),
        maybeKey.encode(sent.after),
      ],
      decode: (items) => ({
        type: "readReply",
        id: count.decode(items[1]),
        versions: timedVersions.decode(items[2]),
        clock: versionVector.decode(items[3]),
        server: name.decode(items[4]),
        answered: names.decode(items[5]),
        unreachable: names.decode(items[6]),
        others: timedKeys.decode(items[7]),
        after: maybeKey.decode(items[8]),
      }),
    },
  },
  writeFullReply: {
    code: 41,
    fields: {
      ...replies.writeReply.fields,
      versions: optional(timedVersions),
      others: optional(list(keyOutcome)),
    },
  },
  changesFullReply: {
    code: 42,
    fields: {
      ...replies.changesReply.fields,
      changes: list(timedKey),
      unmerged: optional(boolean),
    },
  },
};

export const KEY_REPLY_ENTRIES: readonly MessageEntry[] = [
  ...entriesOf(replies),
  ...entriesOf(fullReplies, shortName),
  ...receiptReplies(fullReplies),
];

/** All that a device reads. Its bundle leaves out the other replies. */
export const DEVICE_REPLIES: MessageSet<ClientReply | Denial> = new MessageSet(
  "client reply",
  [...KEY_REPLY_ENTRIES, ...entriesOf(DENIAL)],
  replyName,
);

export function replyName(reply: ClientReply | Denial): string {
  const released = receiptReplyName(reply);
  if (released !== undefined) return released;
  if (reply.type === "changesReply" && reply.unmerged !== undefined) return "changesFullReply";
  if (!("others" in reply) || reply.others === undefined) return reply.type;
  return reply.type === "readReply" ? "readFullReply" : "writeFullReply";
}
