/**
 * Credentials on the wire. Their codes and version stand where those of a hello stand: see
 * `hello.ts`.
 */
import type {
  Challenge,
  ClientCredentials,
  Credentials,
  Proof,
  ServerCredentials,
} from "../messages/credentials.js";
import { binary, integer, list, optional, text } from "./kind.js";
import { JWT_BYTES_MAX } from "../base/limits.js";
import { entryOf, messageSet, MessageSet } from "./message-set.js";
import type { MessageSpec } from "./record.js";
import { name } from "./shared.js";

const version = integer(0);

const client: MessageSpec<Omit<ClientCredentials, "type" | "role">> = {
  code: 1,
  fields: { version, token: optional(text(1, JWT_BYTES_MAX)) },
};

const server: MessageSpec<Omit<ServerCredentials, "type" | "role">> = {
  code: 2,
  fields: { version, name, dialled: name, nonce: binary },
};

/** What may come before the hello of a caller. */
export const CREDENTIALS: MessageSet<Credentials> = new MessageSet<Credentials>(
  "credentials",
  [
    entryOf("clientCredentials", { type: "credentials", role: "client" }, client),
    entryOf("serverCredentials", { type: "credentials", role: "server" }, server),
  ],
  ({ role }) => `${role}Credentials`,
);

/** What two servers send each other between credentials and hello. */
export const PROOFS: MessageSet<Challenge | Proof> = messageSet<Challenge | Proof>("proof", {
  challenge: { code: 4, fields: { nonce: binary, proofs: list(binary) } },
  proof: { code: 5, fields: { proofs: list(binary) } },
});
