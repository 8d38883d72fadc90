/**
 * Hellos on the wire. Their codes and the version's position never change, so that servers can
 * always refuse another version.
 */
import type { ClientHello, Hello, KeyParts, Refusal, ServerHello } from "../messages/hello.js";
import { integer, oneOf, prose, text, type Kind } from "./kind.js";
import { node } from "./kind-causal.js";
import { PROSE_BYTES_MAX, RUN_BYTES_MAX } from "../base/limits.js";
import { entryOf, MessageSet } from "./message-set.js";
import { record, type MessageSpec } from "./record.js";
import { count, detail, name } from "./shared.js";

/** The version follows the code. */
export const HELLO_VERSION_INDEX = 1;
export const REFUSAL_CODE = 3;

const version = integer(0);

const words = text(0, PROSE_BYTES_MAX);
const names: Kind<readonly string[]> = {
  label: `names with spaces between them, as ${words.label}`,
  encode: (all) => words.encode(all.join(" ")),
  decode: (plain) => words.decode(plain).match(/[^ ]+/g) ?? [],
};

const clientHello: MessageSpec<Omit<ClientHello, "type" | "role" | "capabilities">> = {
  code: 1,
  fields: { version, cluster: name, agent: prose(PROSE_BYTES_MAX) },
  optional: { capabilities: names },
};

const ofServers = {
  capabilities: names,
  user: name,
  requestsPerSecond: count,
  keysPerRequest: count,
  savedRequests: count,
};

type PlainHello = Omit<
  ServerHello,
  "type" | "role" | "parts" | "patterns" | keyof typeof ofServers
>;

const serverHello: MessageSpec<PlainHello> = {
  code: 2,
  fields: { version, cluster: name, name, node, run: text(1, RUN_BYTES_MAX) },
  optional: ofServers,
};

/** Only for clients with the capability `parts`. */
const workerHello: MessageSpec<PlainHello & { readonly parts: KeyParts }> = {
  code: 6,
  fields: {
    ...serverHello.fields,
    parts: record<KeyParts>("parts", { count, first: count, last: count }),
  },
  optional: { ...ofServers, patterns: names },
};

const refusal: MessageSpec<Omit<Refusal, "type" | "detail" | "user">> = {
  code: REFUSAL_CODE,
  fields: {
    code: oneOf(["version", "cluster", "role", "unknown-member", "self", "busy", "stopping"]),
    message: prose(PROSE_BYTES_MAX),
  },
  optional: { detail, user: name },
};

const client = entryOf("clientHello", { type: "hello", role: "client" }, clientHello);
const server = entryOf("serverHello", { type: "hello", role: "server" }, serverHello);
const worker = entryOf("workerHello", { type: "hello", role: "server" }, workerHello);
const refused = entryOf("refusal", { type: "refusal" }, refusal);

/** The first message on an accepted connection. */
export const HELLOS: MessageSet<Hello> = new MessageSet<Hello>("hello", [client, server], nameOf);

/** The first message on a dialled connection. */
export const HELLO_REPLIES: MessageSet<ServerHello | Refusal> = new MessageSet<
  ServerHello | Refusal
>("answer to a hello", [server, worker, refused], nameOf);

/** All hellos, and the refusal. */
export const GREETINGS: MessageSet<Hello | Refusal> = new MessageSet<Hello | Refusal>(
  "hello or refusal",
  [client, server, worker, refused],
  nameOf,
);

function nameOf(message: Hello | Refusal): string {
  if (message.type === "refusal") return "refusal";
  const isWorker = message.role === "server" && message.parts !== undefined;
  return isWorker ? "workerHello" : `${message.role}Hello`;
}
