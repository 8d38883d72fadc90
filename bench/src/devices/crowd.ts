/**
 * Thousands of devices in one process. They make the requests of `@vclock/local`, and pause as it
 * does after a failure, but keep no copy. With the library itself, this process would need several
 * times the server's CPU time, and the benchmark would measure that.
 */
import { randomUUID } from "node:crypto";
import { inflateRawSync } from "node:zlib";
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  type ChangesReply,
  type ChangesRequest,
  decodeHelloReply,
  encodeClientRequest,
  FrameDecoder,
  REPLY_FRAME_BYTES_MAX,
  type ServerHello,
  ValueTag,
} from "@vclock/protocol";
import {
  decodeDeviceReply,
  decodeStreamMessage,
  encodeStreamMessage,
  isComplete,
  LISTING_CREDENTIALS_VERSION,
  WEBSOCKET_PATH,
} from "@vclock/protocol/internal";
import { openingFrames } from "@vclock/sdk/internal";
import { WebSocket } from "ws";

/** How long an idle device lets the server wait for a change. */
export const WAIT_MS = 24_000;
const BACKOFF_MS = { first: 100, max: 10_000 };
const TIMEOUT_MS = 10_000;
const CONNECT_TIMEOUT_MS = 8_000;

const PAGE_BYTES = 65_536;
/** The first window of a device's stream, and the smallest, to which it falls after that. */
const WINDOW_BYTES = { first: 49_152, min: 16_384 };

const inflate = (bytes: Uint8Array): Uint8Array => inflateRawSync(bytes);
const interrupted = (): Error =>
  new Error("a device got an error, or lost its connection: the machine may be overloaded");

type Prefixes = readonly [string, ...string[]];
type Asked = Partial<ChangesRequest>;
/**
 * Yields the requests for some streams. When all have ended, it gets the last reply with changes.
 */
type Steps<Result> = Generator<readonly Asked[], Result, ChangesReply>;

export class Crowd {
  /** How many devices are current, and wait for a change. */
  online = 0;
  /**
   * Set while the server is down. Attempts to connect then fail without a socket: they would cost
   * only this process, and delay the devices' timers.
   */
  isRefused = false;
  /** Called when a change has reached a device that was waiting for one. */
  onChange: () => void = () => {};
  /** How long a device lets the server wait next. */
  waitMs: (device: Device) => number = () => WAIT_MS;
  readonly url: string;
  readonly #devices: Device[] = [];

  constructor(server: string) {
    this.url = server + WEBSOCKET_PATH;
  }

  add(token: string, ...prefixes: Prefixes): Device {
    const device = new Device(this, token, prefixes);
    this.#devices.push(device);
    return device;
  }

  close(): void {
    for (const device of this.#devices) device.close();
  }
}

class Device {
  /** Its place in a round of all devices, from 0 to 1. */
  readonly phase: number = Math.random();
  readonly #crowd: Crowd;
  readonly #opening: Uint8Array;
  readonly #common: { prefix: string; device: NonNullable<ChangesRequest["device"]> };
  #clock = VersionVector.empty;
  /** The boot id of the server that the copy was compared with. */
  #run: string | undefined;
  #isOnline = false;
  #failures = 0;
  #lastId = 0;
  #socket: WebSocket | undefined;
  /** The open stream, and the bytes of its window that have arrived since the last credit. */
  #stream = { id: 0, taken: 0, window: 0, bytes: 0 };
  /** The edit in flight, and how many of its two replies are missing. */
  #edit: { missing: number; readonly end: (error?: Error) => void } | undefined;
  /** A device has one push in flight. */
  #edits: Promise<void> = Promise.resolve();
  /** Ends the connection, or the pause before the next one. */
  close: () => void = () => {};

  constructor(crowd: Crowd, token: string, [prefix, ...prefixes]: Prefixes) {
    this.#crowd = crowd;
    const client = { cluster: "vclock", agent: "vclock-bench", token };
    this.#opening = Buffer.concat(openingFrames(LISTING_CREDENTIALS_VERSION, client));
    this.#common = { prefix, device: { writer: randomUUID().slice(-20), prefixes } };
    this.#connect();
  }

  /** Pushes a change. Resolves when it is acknowledged, and a pull has brought it back. */
  edit(key: string, value: Uint8Array): Promise<void> {
    this.#edits = this.#edits.then(() => this.#push(key, value));
    return this.#edits;
  }

  #push(key: string, value: Uint8Array): Promise<void> {
    // Its replies would never be counted.
    if (!this.#isOnline) return Promise.reject(interrupted());
    const id = ++this.#lastId;
    const context = CausalContext.of(this.#clock);
    const writer = { number: id, isRepeat: false, handled: context, agesMs: [0] };
    const push = encodeClientRequest({
      type: "update",
      id,
      key,
      value: { tag: ValueTag.bytes, bytes: value },
      context,
      session: this.#clock,
      writer: { id: this.#common.device.writer, ...writer },
      consistency: "quorum",
      returnVersions: false,
      timeoutMs: TIMEOUT_MS,
    });
    this.#socket?.send(push);
    return new Promise((resolve, reject) => {
      this.#edit = { missing: 2, end: (error) => (error ? reject(error) : resolve()) };
    });
  }

  #confirmEdit(): void {
    if (this.#edit !== undefined && --this.#edit.missing === 0) this.#edit.end();
  }

  *#sync({ run, patterns }: ServerHello): Steps<never> {
    const knowsPatterns = patterns && true;
    const asked: Asked[] = [{ since: this.#clock, wantsReceipts: true, knowsPatterns }];
    // A server that has restarted may have lost data. A device compares digests to find out.
    if (this.#run !== undefined && this.#run !== run)
      asked.push({ since: VersionVector.empty, wantsDigest: true });
    this.#clock = (yield asked).next;
    this.#run = run;
    this.#setOnline(true);
    for (;;) yield [{ since: this.#clock, waitMs: this.#crowd.waitMs(this) }];
  }

  /** Takes a reply of the open stream, and gives credit as a device does. */
  #takeReply(reply: ChangesReply, bytes: number): void {
    const { next, changes, receipts = [] } = reply;
    const stream = this.#stream;
    this.#failures = 0;
    // Only the last stream of several can be long enough to need credit.
    if (reply.id !== stream.id) return;
    stream.taken++;
    stream.bytes += bytes;
    if (this.#isOnline ? 2 * stream.bytes >= stream.window : !isComplete(reply)) {
      const { id, taken } = stream;
      const window = this.#isOnline ? WINDOW_BYTES.min : stream.window;
      this.#stream = { id, taken, window, bytes: 0 };
      const credit = { type: "credit", id, taken, window, bytesMax: PAGE_BYTES } as const;
      this.#socket?.send(encodeStreamMessage(credit));
    }
    if (!this.#isOnline) return;
    this.#clock = next;
    if (changes.length > 0) this.#crowd.onChange();
    if (receipts.length > 0) this.#confirmEdit();
  }

  #connect(): void {
    if (this.#crowd.isRefused) return this.#pause();
    const socket = new WebSocket(this.#crowd.url, { perMessageDeflate: false });
    this.#socket = socket;
    const dialledAtMs = performance.now();
    const decoder = new FrameDecoder(REPLY_FRAME_BYTES_MAX);
    const timer = setTimeout(() => socket.terminate(), CONNECT_TIMEOUT_MS).unref();
    let steps: Steps<never> | undefined;
    let last: ChangesReply | undefined;
    let streams = 0;
    const ask = (all: readonly Asked[]): void => {
      streams = all.length;
      for (const asked of all) socket.send(this.#frameOf(asked));
    };
    const take = (body: Uint8Array): void => {
      const message = steps
        ? (decodeStreamMessage("streamEnd", body) ?? decodeDeviceReply(body, inflate))
        : decodeHelloReply(body);
      if (message.type === "hello") {
        clearTimeout(timer);
        steps = this.#sync(message);
        ask(steps.next().value);
      } else if (message.type === "changesReply") {
        if (message.digest === undefined) last = message;
        this.#takeReply(message, body.length);
      } else if (steps && message.type === "streamEnd") {
        if (--streams === 0 && last) ask(steps.next(last).value);
      } else if (message.type === "writeReply") this.#confirmEdit();
      else socket.terminate();
    };
    socket.on("open", () => socket.send(this.#opening));
    socket.on("message", (chunk: Buffer) => {
      decoder.push(chunk);
      for (let body = decoder.next(); body; body = decoder.next()) take(body);
    });
    // The event `close` follows.
    socket.on("error", () => undefined);
    socket.on("close", () => this.#pause(steps ? 0 : performance.now() - dialledAtMs));
    this.close = () => socket.removeAllListeners("close").terminate();
  }

  /** @param waitedMs how long a failed attempt to connect has taken */
  #pause(waitedMs: number = 0): void {
    this.#setOnline(false);
    this.#edit?.end(interrupted());
    const pauseMs = Math.min(BACKOFF_MS.first * 2 ** this.#failures++, BACKOFF_MS.max);
    const leftMs = Math.max(0, pauseMs * (0.5 + Math.random() / 2) - waitedMs);
    const timer = setTimeout(() => this.#connect(), leftMs);
    this.close = () => clearTimeout(timer);
  }

  #setOnline(isOnline: boolean): void {
    this.#crowd.online += Number(isOnline) - Number(this.#isOnline);
    this.#isOnline = isOnline;
  }

  #frameOf({ since, waitMs = 0, ...more }: Asked): Uint8Array {
    this.#stream = { id: ++this.#lastId, taken: 0, window: WINDOW_BYTES.first, bytes: 0 };
    return encodeClientRequest({
      type: "changes",
      id: this.#stream.id,
      window: this.#stream.window,
      ...this.#common,
      since,
      session: this.#clock,
      limit: 5_000,
      bytesMax: PAGE_BYTES,
      unmerged: false,
      waitMs,
      timeoutMs: TIMEOUT_MS + waitMs,
      ...more,
      wantsCompression: true,
    });
  }
}
