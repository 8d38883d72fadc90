/** The replies with listings, the status and traces, and the sets of all replies. */
import { PROSE_BYTES_MAX } from "../base/limits.js";
import type {
  ClientReply,
  KeyEntry,
  KeysReply,
  PeerStatus,
  ServerStatus,
  StatusReply,
  TraceReply,
  TransferStatus,
} from "../messages/client-messages.js";
import { EVENT_KINDS, type TracedEvent } from "../messages/traced-event.js";
import { DENIAL, type Denial } from "./denial.js";
import { boolean, integer, key, list, oneOf, optional, pair, prose, text } from "./kind.js";
import { node, vectorClock, versionVector } from "./kind-causal.js";
import { entriesOf, type MessageEntry, MessageSet } from "./message-set.js";
import { type MessageTable, record } from "./record.js";
import { KEY_REPLY_ENTRIES, replyName } from "./replies.js";
import { count, name, phase } from "./shared.js";

const keyEntry = record<KeyEntry>("key entry", { key, siblings: count });

const transfer = record<TransferStatus>("transfer", {
  source: name,
  keysReceived: count,
  bytesReceived: count,
});

const peer = record<PeerStatus>("peer status", {
  name,
  node: optional(node),
  up: boolean,
  phase: optional(phase),
  watermark: versionVector,
  lag: count,
  lead: count,
  silentMs: optional(count),
});

const status = record<ServerStatus>("server status", {
  name,
  node,
  cluster: name,
  phase,
  clock: versionVector,
  keys: count,
  conflicts: count,
  rememberedDeletes: count,
  waitingOperations: count,
  waitingRequests: count,
  storeFull: boolean,
  transfer: optional(transfer),
  peers: list(peer),
});

const event = record<TracedEvent>("event", {
  n: integer(1),
  clock: vectorClock(),
  kind: oneOf(EVENT_KINDS),
  text: prose(PROSE_BYTES_MAX),
  fields: list(pair(name, prose(PROSE_BYTES_MAX))),
  atMs: count,
});

type Report = KeysReply | TraceReply | Omit<StatusReply, "site" | "release" | "format">;

const reports: MessageTable<Report> = {
  keysReply: {
    code: 34,
    fields: { id: count, keys: list(keyEntry), after: optional(key), server: name },
  },
  statusReply: {
    code: 36,
    fields: { id: count, status },
    optional: { site: text(0, 2 ** 20), release: text(0, 4_096), format: text(0, 4_096) },
  },
  traceReply: {
    code: 37,
    fields: {
      id: count,
      server: name,
      host: node,
      events: list(event),
      next: count,
      newest: count,
      dropped: count,
    },
  },
};

const entries = [...KEY_REPLY_ENTRIES, ...entriesOf(reports)];

/** The messages that a server may send to a client. */
export const CLIENT_REPLIES: MessageSet<ClientReply> = new MessageSet<ClientReply>(
  "client reply",
  byCode(entries),
  replyName,
);

/** The same, and denials: for clients that have sent credentials. */
export const REPLIES_AND_DENIALS: MessageSet<ClientReply | Denial> = new MessageSet(
  "client reply",
  byCode([...entries, ...entriesOf(DENIAL)]),
  replyName,
);

function byCode(all: readonly MessageEntry[]): MessageEntry[] {
  return [...all].sort((a, b) => a.code - b.code);
}
