/** Hellos on the wire. Their codes and the version's position never change, so that servers can always refuse another version. */
import type { ClientHello, Hello, KeyParts, Refusal, ServerHello } from "../messages/hello.js";
import { integer, oneOf, prose, text } from "./kind.js";
import { node } from "./kind-causal.js";
import { NAME_BYTES_MAX, PROSE_BYTES_MAX, RUN_BYTES_MAX } from "../limits.js";
import { MessageSet, type MessageEntry } from "./message-set.js";
import { fieldList, record, type MessageSpec } from "./record.js";
import { count } from "./shared.js";

/** The version follows the code. */
export const HELLO_VERSION_INDEX = 1;
export const REFUSAL_CODE = 3;

const version = integer(0);
const name = text(1, NAME_BYTES_MAX);

const clientHello: MessageSpec<Omit<ClientHello, "type" | "role">> = {
  code: 1,
  fields: { version, cluster: name, agent: prose(PROSE_BYTES_MAX) },
};

type PlainHello = Omit<ServerHello, "type" | "role" | "parts">;

const serverHello: MessageSpec<PlainHello> = {
  code: 2,
  fields: { version, cluster: name, name, node, run: text(1, RUN_BYTES_MAX) },
};

/** Only for clients that have sent credentials of version 3. */
const workerHello: MessageSpec<PlainHello & { readonly parts: KeyParts }> = {
  code: 6,
  fields: {
    ...serverHello.fields,
    parts: record<KeyParts>("parts", { count, first: count, last: count }),
  },
};

const refusal: MessageSpec<Omit<Refusal, "type" | "detail" | "user">> = {
  code: REFUSAL_CODE,
  fields: {
    code: oneOf(["version", "cluster", "role", "unknown-member", "self", "busy", "stopping"]),
    message: prose(PROSE_BYTES_MAX),
  },
};

const client = entry("clientHello", { type: "hello", role: "client" }, clientHello);
const server = entry("serverHello", { type: "hello", role: "server" }, serverHello);
const worker = entry("workerHello", { type: "hello", role: "server" }, workerHello);
const refused = entry("refusal", { type: "refusal" }, refusal);

/** The first message on an accepted connection. */
export const HELLOS: MessageSet<Hello> = new MessageSet<Hello>("hello", [client, server], nameOf);

/** The first message on a dialled connection. */
export const HELLO_REPLIES: MessageSet<ServerHello | Refusal> = new MessageSet<
  ServerHello | Refusal
>("answer to a hello", [server, worker, refused], nameOf);

/** All of them. */
export const GREETINGS: MessageSet<Hello | Refusal> = new MessageSet<Hello | Refusal>(
  "hello or refusal",
  [client, server, worker, refused],
  nameOf,
);

function entry<T>(
  name: string,
  constants: MessageEntry["constants"],
  spec: MessageSpec<T>,
): MessageEntry {
  return { name, code: spec.code, fields: fieldList(spec.fields), constants };
}

function nameOf(message: Hello | Refusal): string {
  if (message.type === "refusal") return "refusal";
  const isWorker = message.role === "server" && message.parts !== undefined;
  return isWorker ? "workerHello" : `${message.role}Hello`;
}
