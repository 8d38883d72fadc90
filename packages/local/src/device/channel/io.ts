/** What the machine of the request channel takes, and what it returns. */
import type {
  ChangesReply,
  ChangesRequest,
  DeleteRequest,
  ReadReply,
  ReadRequest,
  UpdateRequest,
  WriteReply,
} from "@vclock/protocol";
import type { Request } from "../network/connector.js";
import type { Outcome, RunnerEffects, RunnerInput } from "../network/io.js";
import type { Owner } from "../meta.js";

/** The channel adds the id and the timeout. */
export type ChannelRequest = Request<ReadRequest | UpdateRequest | DeleteRequest | ChangesRequest>;
export type ChannelReply = ReadReply | WriteReply | ChangesReply;
export type ReplyTo<R extends ChannelRequest> = Replies[R["type"]];

interface Replies {
  readonly read: ReadReply;
  readonly update: WriteReply;
  readonly delete: WriteReply;
  readonly changes: ChangesReply;
}

export interface RequestTerms {
  /** The request is sent only under this user's name. `{}` allows any user. */
  readonly owner: Owner;
  /**
   * Names a long write that always has the same effect. If it fails for lack of a connection, and
   * the next long write has the same name, the channel continues with the pieces of the first.
   */
  readonly resumeAs?: string | undefined;
  /**
   * For the last, short write of a page that is closing. It waits neither for the rate limit, nor
   * for the reply to an earlier write of its key, which it only follows on the same connection.
   */
  readonly isUrgent?: boolean | undefined;
}

export interface Submitted extends RequestTerms {
  /** Chosen by the caller. It is not the id on the wire. */
  readonly id: number;
  readonly request: ChannelRequest;
}

export type ChannelInput =
  | RunnerInput
  | { readonly type: "request"; readonly submitted: Submitted }
  /** Nothing more of this request is sent, and it gets no result. */
  | { readonly type: "cancel"; readonly id: number }
  /** A request will follow soon. */
  | { readonly type: "prepare" }
  /** The network may be back, or the user may have signed in. */
  | { readonly type: "retry" };

export interface Settled {
  readonly id: number;
  readonly outcome: Outcome<ChannelReply>;
}

export interface ChannelEffects extends RunnerEffects {
  /** The ids of the requests of which all is now on its way. */
  readonly sent: readonly number[];
  readonly settled: readonly Settled[];
}
