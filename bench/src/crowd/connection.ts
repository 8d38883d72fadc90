/** One WebSocket of an end user, and its requests in flight. */
import { inflateRawSync } from "node:zlib";
import {
  type ClientReply,
  type ClientRequest,
  decodeHelloReply,
  encodeClientRequest,
  type ErrorCode,
  FrameDecoder,
  REPLY_FRAME_BYTES_MAX,
  type ServerHello,
} from "@vclock/protocol";
import {
  decodeDeviceReply,
  decodeStreamMessage,
  LISTING_CREDENTIALS_VERSION,
  WEBSOCKET_PATH,
} from "@vclock/protocol/internal";
import { openingFrames } from "@vclock/sdk/internal";
import { WebSocket } from "ws";

export const REQUEST_TIMEOUT_MS = 10_000;
const CONNECT_TIMEOUT_MS = 8_000;
const SLACK_MS = 1_000;

export type Unsent<Request = ClientRequest> = Request extends unknown
  ? Omit<Request, "id" | "timeoutMs"> & { readonly timeoutMs?: number | undefined }
  : never;

/** The server has replied with an error, or the connection has ended. */
export class RequestError extends Error {
  readonly code: ErrorCode | "disconnected" | "silent";

  constructor(code: RequestError["code"], message: string = code) {
    super(message);
    this.code = code;
  }
}

/** Takes the replies to one request. */
interface Receiver {
  /** Whether it waits for a reply that the server must send without delay. */
  readonly isOwed: () => boolean;
  readonly take: (reply: ClientReply, bytes: number) => void;
  readonly end: (error?: RequestError) => void;
}

export class Connection {
  /** Rejects if the connection ends first. */
  readonly hello: Promise<ServerHello>;
  /** Why it has ended. */
  error: RequestError | undefined;
  readonly #socket: WebSocket;
  readonly #receivers = new Map<number, Receiver>();
  #timer: NodeJS.Timeout;
  #lastId = 0;

  /** @param patience for so many timeouts, the server may be silent while it owes a reply */
  constructor(server: string, token: string, patience: number) {
    const socket = new WebSocket(server + WEBSOCKET_PATH, { perMessageDeflate: false });
    const client = { cluster: "vclock", agent: "vclock-bench", token };
    const opening = Buffer.concat(openingFrames(LISTING_CREDENTIALS_VERSION, client));
    const decoder = new FrameDecoder(REPLY_FRAME_BYTES_MAX);
    this.#socket = socket;
    this.#timer = setTimeout(() => this.close(), CONNECT_TIMEOUT_MS);
    socket.on("open", () => socket.send(opening));
    socket.on("error", () => this.close());
    socket.on("close", () => this.close());
    this.hello = new Promise((resolve, reject) => {
      let take = (body: Uint8Array): void => {
        const hello = decodeHelloReply(body);
        if (hello.type !== "hello") return this.close();
        take = (next) => this.#receive(next);
        this.#limitSilence(patience * REQUEST_TIMEOUT_MS + SLACK_MS);
        resolve(hello);
      };
      socket.on("close", () => reject(this.error));
      socket.on("message", (chunk: Buffer) => {
        if (this.error) return;
        decoder.push(chunk);
        for (let body = decoder.next(); body; body = decoder.next()) take(body);
      });
    });
  }

  /** @throws RequestError */
  ask<Reply extends ClientReply>(request: Unsent): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const id = this.request(request, {
        isOwed: () => waitMsOf(request) === 0,
        take: (reply) => {
          this.#receivers.delete(id);
          resolve(reply as Reply);
        },
        end: reject,
      });
    });
  }

  /**
   * @returns the id of the request
   * @throws RequestError
   */
  request(request: Unsent, receiver: Receiver): number {
    if (this.error) throw this.error;
    const id = ++this.#lastId;
    const { timeoutMs = REQUEST_TIMEOUT_MS + waitMsOf(request) } = request;
    const more = request.type === "changes" && { wantsCompression: true };
    this.send(encodeClientRequest({ ...request, ...more, id, timeoutMs } as ClientRequest));
    this.#receivers.set(id, receiver);
    return id;
  }

  send(frame: Uint8Array): void {
    if (!this.#isOwed()) this.#timer.refresh();
    this.#socket.send(frame);
  }

  close(code: RequestError["code"] = "disconnected"): void {
    if (this.error) return;
    this.error = new RequestError(code);
    clearTimeout(this.#timer);
    this.#socket.terminate();
    for (const receiver of this.#receivers.values()) receiver.end(this.error);
  }

  #limitSilence(silenceMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#isOwed() && this.close("silent"), silenceMs);
  }

  #isOwed(): boolean {
    return [...this.#receivers.values()].some((receiver) => receiver.isOwed());
  }

  #receive(body: Uint8Array): void {
    this.#timer.refresh();
    const reply = decodeStreamMessage("streamEnd", body) ?? decodeDeviceReply(body, inflate);
    const receiver = this.#receivers.get(reply.id);
    if (reply.type !== "streamEnd" && reply.type !== "errorReply")
      return receiver?.take(reply, body.length);
    if (reply.type === "streamEnd") receiver?.end();
    else if (reply.code === "stopped") this.close();
    else receiver?.end(new RequestError(reply.code, reply.message));
    this.#receivers.delete(reply.id);
  }
}

function waitMsOf(request: Unsent): number {
  return request.type === "changes" ? request.waitMs : 0;
}

function inflate(bytes: Uint8Array): Uint8Array {
  return inflateRawSync(bytes);
}
