/** Requests that go straight to the servers, without the outbox. @see SPEC.md D-15 */
import type { ChannelRequest, ReplyTo } from "../device/channel/io.js";
import type { RequestOptions } from "../sync/channel.js";

export type { ChannelRequest, ReplyTo, RequestOptions };

/** It works in any tab, with the device's timeouts and backoff. Edits never wait behind it. */
export interface RequestChannel {
  /**
   * Sends a read, an update, a delete or a request for changes. A long write travels in pieces. A
   * read of a slice may return only its start, if the link is slow.
   *
   * The channel repeats a request after a disconnect or a server's failure, until each server has
   * failed without progress. So a write may be applied more than once, and even if the call
   * rejects. Several requests can be in flight, and short ones pass long ones. To order two, await
   * the first, and pass its clock as the session of the second.
   *
   * @throws {VclockError} with the `code` and `detail` of the last failure. The details
   *   `other-user` and `not-signed-in` mean that the owner must sign in, and `no-permission` is
   *   final
   * @throws {AbortedError | ClosedError}
   */
  request<R extends ChannelRequest>(request: R, options: RequestOptions): Promise<ReplyTo<R>>;
  /**
   * Calls the listener whenever the channel starts to connect. The new server may lack the clocks
   * of earlier replies.
   *
   * @returns removes the listener
   */
  onDial(listener: () => void): () => void;
  /** Starts to connect, because a request will follow soon. */
  prepare(): void;
  /** Ends the backoff after a failure, so that the next request is tried at once. */
  retry(): void;
}
