/**
 * An error with the reason `not-allowed` has a message of its own on the wire, because it is older
 * than optional fields.
 */
import { PROSE_BYTES_MAX } from "../limits.js";
import type { ErrorReply } from "../messages/client-messages.js";
import { prose } from "../schema/kind.js";
import type { MessageTable } from "../schema/record.js";
import { count, name } from "../schema/shared.js";

export interface Denial {
  readonly type: "denial";
  readonly id: number;
  readonly message: string;
  readonly server: string;
}

export const DENIAL: MessageTable<Denial> = {
  denial: { code: 39, fields: { id: count, message: prose(PROSE_BYTES_MAX), server: name } },
};

export function denialOf({ id, message, server }: ErrorReply): Denial {
  return { type: "denial", id, message, server };
}

export function errorOf({ id, message, server }: Denial): ErrorReply {
  return {
    type: "errorReply",
    id,
    code: "bad-request",
    reason: "not-allowed",
    message,
    applied: "no",
    dot: undefined,
    server,
    answered: [server],
    unreachable: [],
  };
}
