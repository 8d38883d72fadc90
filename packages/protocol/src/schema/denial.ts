/**
 * An error with the reason `not-allowed` has a message of its own on the wire, because it is older
 * than optional fields.
 */
import { PROSE_BYTES_MAX } from "../base/limits.js";
import type { ErrorReply } from "../messages/client-messages.js";
import { prose } from "./kind.js";
import type { MessageTable } from "./record.js";
import { count, detail as detailCode, name } from "./shared.js";

export interface Denial extends Pick<ErrorReply, "detail"> {
  readonly type: "denial";
  readonly id: number;
  readonly message: string;
  readonly server: string;
}

export const DENIAL: MessageTable<Omit<Denial, "detail">> = {
  denial: {
    code: 39,
    fields: { id: count, message: prose(PROSE_BYTES_MAX), server: name },
    optional: { detail: detailCode },
  },
};

export function denialOf({ id, message, server, detail }: ErrorReply): Denial {
  return { type: "denial", id, message, server, detail };
}

export function errorOf({ id, message, server, detail }: Denial): ErrorReply {
  return {
    type: "errorReply",
    id,
    code: "bad-request",
    reason: "not-allowed",
    ...(detail !== undefined && { detail }),
    message,
    applied: "no",
    dot: undefined,
    server,
    answered: [server],
    unreachable: [],
  };
}
