/**
 * Fetches the pages and slices of a pull, one after the other.
 *
 * @see SPEC.md D-5, D-15
 */
import type { ChangesReply, ReadReply } from "@vclock/protocol";
import type { Pull, PullRequest } from "../cut/pull.js";
import type { Answer, Connection } from "../network/connection.js";
import type { Connector } from "../network/connector.js";
import type { Core } from "../network/core.js";
import type { Now } from "../network/io.js";
import type { MessageSizer } from "../network/message-sizer.js";
import { Stream } from "./stream.js";

export const PAGE_BYTES_MAX: number = 1024 * 1024;

export type PageAnswer = Answer<ChangesReply | ReadReply>;

export interface NextOptions {
  readonly connection: Connection;
  /** Whether the reply must have all receipts of the device. */
  readonly greets?: boolean;
  readonly timeoutMs?: number;
  /** @param sent when the request left */
  readonly done: (answer: PageAnswer, request: PullRequest, sent: Now) => void;
}

export class Pages {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #sizer: MessageSizer;
  readonly #windowShare: number;
  #stream: Stream | undefined;
  /** Digests for the comparison with a new server, asked for early to save a round trip. */
  #digests: Stream | undefined;

  constructor(core: Core, connector: Connector, sizer: MessageSizer, windowShare: number = 1) {
    this.#windowShare = windowShare;
    this.#core = core;
    this.#connector = connector;
    this.#sizer = sizer;
  }

  /** Pages that are on their way come first. If one has arrived, `done` is called at once. */
  next(pull: Pull, { connection, greets = false, timeoutMs, done }: NextOptions): void {
    const connector = this.#connector;
    const sizer = this.#sizer;
    const { now } = this.#core;
    const page = pull.page(sizer.bytes, greets);
    if (page.wantsDigest && this.#digests !== undefined && !pull.overlay.hasHoles) {
      this.#stream?.end();
      this.#stream = this.#digests;
      this.#digests = undefined;
      this.#stream.require(page.session);
    }
    const open = this.#stream;
    if (open?.connection === connection && open.answers(page))
      return open.take((answer) => done(answer, page, open.opened));
    this.end();
    const request = pull.request(sizer.bytes, greets);
    const answered = (answer: PageAnswer): void => done(answer, request, now);
    if (request.type === "read") {
      const asked = { replies: ["readReply"], sizer, done: answered } as const;
      connector.ask<ReadReply>(request, asked, timeoutMs);
      return;
    }
    const pace = { sizer, timeoutMs, windowShare: this.#windowShare };
    const options = { connector, connection, ...pace, goesOn: pull.goesOn };
    this.#stream = new Stream(this.#core, request, options);
    const digests = connection.hasStreams && pull.firstDigests(connection.hello.run, sizer.bytes);
    if (digests) this.#digests = new Stream(this.#core, digests, options);
    this.#stream.take(answered);
  }

  /** Stops the pages that are on their way. An open call of {@link next} still gets an answer. */
  end(): void {
    this.#stream?.end();
    this.#digests?.end();
    this.#digests = undefined;
  }
}
