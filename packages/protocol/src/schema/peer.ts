/**
 * Messages between servers on the wire. The codes, and the order of fields and names, are the wire
 * format: see `MESSAGES.md`.
 */
import { boolean, key, list, oneOf, optional, pair, text, type Kind } from "./kind.js";
import { dot, node, vectorClock, versionVector } from "./kind-causal.js";
import { RUN_BYTES_MAX, STAMP_ENTRIES_MAX } from "../base/limits.js";
import { message, messageSet, type MessageSet } from "./message-set.js";
import type {
  CarriedContainer,
  CarriedDelete,
  CarriedVersion,
  ClockMessage,
  Forward,
  KnownOfYou,
  Operation,
  PeerMessage,
  PullCursor,
  Traced,
} from "../messages/peer-messages.js";
import { record, type MessageTable } from "./record.js";
import { CLIENT_REQUESTS } from "./requests.js";
import { CLIENT_REPLIES } from "./all-replies.js";
import { count, name, phase, storedValue } from "./shared.js";

const run = text(0, RUN_BYTES_MAX);

const maybeValue = optional(storedValue);
const dots = list(dot);
const maybeVector = optional(versionVector);

const operation = record<Operation>(
  "operation",
  { key, dot, value: maybeValue, supersedes: dots, deps: maybeVector },
  {
    encode: (sent) => [
      key.encode(sent.key),
      dot.encode(sent.dot),
      maybeValue.encode(sent.value),
      dots.encode(sent.supersedes),
      maybeVector.encode(sent.deps),
    ],
    decode: (items) => ({
      key: key.decode(items[0]),
      dot: dot.decode(items[1]),
      value: maybeValue.decode(items[2]),
      supersedes: dots.decode(items[3]),
      deps: maybeVector.decode(items[4]),
    }),
  },
);

const operations = list(operation);

const known = record<KnownOfYou>(
  "known of you",
  { counter: count, run, retired: boolean },
  {
    encode: (sent) => [
      count.encode(sent.counter),
      run.encode(sent.run),
      boolean.encode(sent.retired),
    ],
    decode: (items) => ({
      counter: count.decode(items[0]),
      run: run.decode(items[1]),
      retired: boolean.decode(items[2]),
    }),
  },
);
const round = optional(count);

const cursor = record<PullCursor>("cursor", {
  until: versionVector,
  key: optional(key),
  dot: optional(dot),
});

const carriedVersion = record<CarriedVersion>(
  "carried version",
  { dot, value: maybeValue },
  {
    encode: (sent) => [dot.encode(sent.dot), maybeValue.encode(sent.value)],
    decode: (items) => ({ dot: dot.decode(items[0]), value: maybeValue.decode(items[1]) }),
  },
);
const versions = list(carriedVersion);

export const CONTAINER: Kind<CarriedContainer> = record<CarriedContainer>(
  "container",
  { key, versions },
  {
    encode: (sent) => [key.encode(sent.key), versions.encode(sent.versions)],
    decode: (items) => ({ key: key.decode(items[0]), versions: versions.decode(items[1]) }),
  },
);

export const CONTAINERS: Kind<readonly CarriedContainer[]> = list(CONTAINER);

const carriedDelete = record<CarriedDelete>("carried delete", { dot, key });

/** Without the optional fields. */
type PlainMessage =
  | Exclude<PeerMessage, Forward | ClockMessage>
  | Omit<Forward, "user" | "storageBytes">
  | Omit<ClockMessage, "fetching">;

const messages: MessageTable<PlainMessage> = {
  greet: {
    code: 64,
    fields: {
      clock: versionVector,
      phase,
      everServed: boolean,
      retired: list(node),
      closed: versionVector,
      greeted: boolean,
      known,
    },
  },
  operations: {
    code: 65,
    fields: { run, operations },
    direct: {
      encode: (sent, code) => [code, run.encode(sent.run), operations.encode(sent.operations)],
      decode: (items) => ({
        type: "operations",
        run: run.decode(items[1]),
        operations: operations.decode(items[2]),
      }),
    },
  },
  clock: {
    code: 66,
    fields: { clock: versionVector, phase, known, round },
    optional: { fetching: boolean },
  },
  askClock: { code: 67, fields: { round: count } },
  pull: {
    code: 68,
    fields: {
      request: count,
      clock: versionVector,
      since: versionVector,
      cursor: optional(cursor),
    },
  },
  pulled: {
    code: 69,
    fields: {
      request: count,
      part: oneOf(["whole", "chunk", "pass", "restart", "refused"]),
      clock: versionVector,
      everyKey: boolean,
      cursor: optional(cursor),
      containers: CONTAINERS,
      deletes: list(carriedDelete),
      floor: versionVector,
      runs: list(pair(node, run)),
      retired: list(node),
      closed: versionVector,
    },
  },
  forward: {
    code: 70,
    fields: { forward: count, request: message(CLIENT_REQUESTS) },
    optional: { user: name, storageBytes: count },
  },
  forwarded: { code: 71, fields: { forward: count, reply: message(CLIENT_REPLIES) } },
  twin: { code: 72, fields: {} },
};

/** The messages between servers. */
const PEER_MESSAGES: MessageSet<PeerMessage> = messageSet<PlainMessage>("peer message", messages);

const stamp = vectorClock(STAMP_ENTRIES_MAX);

const traced: MessageTable<Traced> = {
  traced: {
    code: 73,
    fields: { stamp, message: message(PEER_MESSAGES) },
    direct: {
      encode: (sent, code) => [code, stamp.encode(sent.stamp), PEER_MESSAGES.encode(sent.message)],
      decode: (items) => ({
        type: "traced",
        stamp: stamp.decode(items[1]),
        message: PEER_MESSAGES.decode(items[2]),
      }),
    },
  },
};

/** The frames between servers: a message, or a message with a stamp. */
export const PEER_FRAMES: MessageSet<PeerMessage | Traced> = messageSet<PlainMessage | Traced>(
  "peer message",
  { ...messages, ...traced },
);
