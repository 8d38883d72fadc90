/**
 * Requests on the wire. The codes, and the order of fields and names, are the wire format: see
 * `MESSAGES.md`.
 */
import { receiptRequestName, receiptRequests } from "./receipt-messages.js";
import type {
  Addition,
  ChangesRequest,
  ClientRequest,
  Consistency,
  DeleteRequest,
  KeyChange,
  KeyPage,
  ReadRequest,
  Slice,
  UpdateRequest,
} from "../messages/client-messages.js";
import { boolean, integer, key, list, oneOf, optional, text, type Kind } from "./kind.js";
import { causalContext, node, versionVector } from "./kind-causal.js";
import {
  ADDITION_ID_BYTES_MAX,
  KEY_BYTES_MAX,
  PAGE_KEYS_MAX,
  TIMEOUT_MS_MAX,
  TTL_MS_MAX,
  TRACE_EVENTS_MAX,
} from "../base/limits.js";
import { namesAuthors, needsReceipts } from "../messages/client-requests.js";
import { valueKeepingTtl } from "../values/marked-values.js";
import type { ofDevices } from "./device-fields.js";
import { entriesOf, MessageSet } from "./message-set.js";
import { packed } from "./packed.js";
import { record, type MessageTable } from "./record.js";
import { count, value, type FullSpec, shortName, stamps } from "./shared.js";

const consistency: Kind<Consistency> = oneOf(["one", "quorum", "all"]);
const timeoutMs = integer(0, TIMEOUT_MS_MAX);
const session = optional(versionVector);
const ttlMs = integer(1, TTL_MS_MAX);

/** The last fields of an update and a delete. */
const write = {
  context: optional(causalContext),
  consistency,
  session,
  timeoutMs,
  returnVersions: boolean,
};

/** Requests with only the fields of the first release, which every server knows. */
type PlainRequest =
  | Exclude<ClientRequest, ReadRequest | UpdateRequest | DeleteRequest | ChangesRequest>
  | Omit<ChangesRequest, "unmerged" | "pattern" | "device" | keyof typeof ofDevices>
  | Omit<DeleteRequest, "others" | "writer" | "isKept" | "stamps">
  | Omit<ReadRequest, "others" | "unmerged" | "page" | "keysOnly" | "slice">
  | Omit<UpdateRequest, "ttlMs" | "add" | "others" | "writer" | "isKept" | "stamps">;

const requests: MessageTable<PlainRequest> = {
  read: { code: 16, fields: { id: count, key, consistency, session, timeoutMs } },
  update: {
    code: 17,
    fields: { id: count, key, value, ...write },
    direct: {
      encode: (sent, code) => [
        code,
        count.encode(sent.id),
        key.encode(sent.key),
        value.encode(sent.value),
        write.context.encode(sent.context),
        consistency.encode(sent.consistency),
        session.encode(sent.session),
        timeoutMs.encode(sent.timeoutMs),
        boolean.encode(sent.returnVersions),
      ],
      decode: (items) => ({
        type: "update",
        id: count.decode(items[1]),
        key: key.decode(items[2]),
        value: value.decode(items[3]),
        context: write.context.decode(items[4]),
        consistency: consistency.decode(items[5]),
        session: session.decode(items[6]),
        timeoutMs: timeoutMs.decode(items[7]),
        returnVersions: boolean.decode(items[8]),
      }),
    },
  },
  delete: { code: 18, fields: { id: count, key, ...write } },
  keys: {
    code: 19,
    fields: {
      id: count,
      prefix: text(0, KEY_BYTES_MAX),
      after: optional(key),
      limit: integer(1, PAGE_KEYS_MAX),
      conflictsOnly: boolean,
      timeoutMs,
    },
  },
  status: { code: 20, fields: { id: count } },
  trace: {
    code: 21,
    fields: {
      id: count,
      host: optional(node),
      after: count,
      limit: integer(1, TRACE_EVENTS_MAX),
      waitMs: timeoutMs,
    },
  },
  changes: {
    code: 22,
    fields: {
      id: count,
      prefix: text(0, KEY_BYTES_MAX),
      since: optional(versionVector),
      session: optional(versionVector),
      limit: integer(1, PAGE_KEYS_MAX),
      waitMs: timeoutMs,
      timeoutMs,
    },
  },
};

const addition = record<Addition>("addition", {
  amount: integer(Number.MIN_SAFE_INTEGER),
  id: optional(text(8, ADDITION_ID_BYTES_MAX)),
  settled: optional(text(8, ADDITION_ID_BYTES_MAX)),
});

const keyPage = record<KeyPage>("key page", {
  after: optional(key),
  limit: integer(1, PAGE_KEYS_MAX),
});

const keys = optional(list(key));
const maybeBoolean = optional(boolean);
const maybePage = optional(keyPage);

const keyChange = record<KeyChange>("key change", {
  key,
  value: optional(value),
  context: optional(causalContext),
  ttlMs: optional(ttlMs),
});

/**
 * The same types with all fields, under codes of their own. Only for servers that have accepted
 * {@link FULL_CREDENTIALS_VERSION}.
 */
const fullRequests: {
  readonly readFull: FullSpec<Omit<ReadRequest, "keysOnly" | "slice">>;
  readonly updateFull: FullSpec<Omit<UpdateRequest, "writer" | "isKept" | "stamps">>;
  readonly deleteFull: FullSpec<Omit<DeleteRequest, "writer" | "isKept" | "stamps">>;
  readonly changesFull: FullSpec<
    Omit<ChangesRequest, "pattern" | "device" | keyof typeof ofDevices>
  >;
} = {
  updateFull: {
    code: 23,
    fields: {
      ...requests.update.fields,
      ttlMs: optional(ttlMs),
      add: optional(addition),
      others: optional(list(keyChange)),
    },
    optional: { stamps },
  },
  readFull: {
    code: 24,
    fields: {
      ...requests.read.fields,
      others: keys,
      unmerged: maybeBoolean,
      page: maybePage,
    },
    optional: {
      slice: packed(record<Slice>("slice", { print: count, offset: count, length: count })),
      keysOnly: boolean,
    },
    direct: {
      encode: (sent, code) => [
        code,
        count.encode(sent.id),
        key.encode(sent.key),
        consistency.encode(sent.consistency),
        session.encode(sent.session),
        timeoutMs.encode(sent.timeoutMs),
        keys.encode(sent.others),
        maybeBoolean.encode(sent.unmerged),
        maybePage.encode(sent.page),
      ],
      decode: (items) => ({
        type: "read",
        id: count.decode(items[1]),
        key: key.decode(items[2]),
        consistency: consistency.decode(items[3]),
        session: session.decode(items[4]),
        timeoutMs: timeoutMs.decode(items[5]),
        others: keys.decode(items[6]),
        unmerged: maybeBoolean.decode(items[7]),
        page: maybePage.decode(items[8]),
      }),
    },
  },
  deleteFull: {
    code: 25,
    fields: { ...requests.delete.fields, others: optional(list(keyChange)) },
    optional: { stamps },
  },
  changesFull: {
    code: 26,
    fields: { ...requests.changes.fields, unmerged: maybeBoolean },
    optional: { pattern: key },
  },
};

/**
 * The names in {@link fullRequests}. They are constants, because a string that is concatenated for
 * each message is slower to look up.
 */
const FULL_NAMES: { readonly [T in ClientRequest["type"]]?: keyof typeof fullRequests } = {
  read: "readFull",
  update: "updateFull",
  delete: "deleteFull",
  changes: "changesFull",
};

/** The messages that a client may send. */
export const CLIENT_REQUESTS: MessageSet<ClientRequest> = new MessageSet<ClientRequest>(
  "client request",
  [...entriesOf(requests), ...entriesOf(fullRequests, shortName), ...receiptRequests(fullRequests)],
  requestName,
);

function requestName(request: ClientRequest): string {
  if (!needsFullRequest(request)) return request.type;
  return receiptRequestName(request) ?? FULL_NAMES[request.type] ?? request.type;
}

/** Whether a request has fields that servers of the first release do not know. */
export function needsFullRequest(request: ClientRequest): boolean {
  if (needsReceipts(request) || namesAuthors(request)) return true;
  if ("others" in request && request.others !== undefined) return true;
  if (request.type === "read")
    return (request.unmerged ?? request.page ?? request.slice) !== undefined;
  if (request.type === "changes") return request.unmerged !== undefined;
  if (request.type !== "update") return false;
  return (
    (request.ttlMs ?? request.add) !== undefined || valueKeepingTtl(request.value) !== undefined
  );
}
