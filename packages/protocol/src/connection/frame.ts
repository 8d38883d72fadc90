/**
 * Splits a byte stream into frames: a length in four bytes, big-endian, and a body of that many
 * bytes.
 *
 * @example
 * const decoder = new FrameDecoder();
 * decoder.push(Uint8Array.of(0, 0, 0, 2, 0x91));
 * decoder.next() //=> undefined
 * decoder.push(Uint8Array.of(0xc0));
 * decoder.next() //=> Uint8Array.of(0x91, 0xc0)
 */
import { FrameTooLargeError } from "../base/errors.js";
import { FRAME_HEADER_BYTES, HELLO_FRAME_BYTES_MAX } from "../base/limits.js";

/** The first size of a split frame's buffer, unless the frame is shorter. */
const BODY_BYTES_FIRST = 16_384;
/** Consumed chunks are removed once there are this many, or once all are consumed. */
const EMPTIED_CHUNKS_MAX = 1024;

/**
 * Splits a byte stream into frame bodies, whatever the chunks it arrives in.
 *
 * Takes time linear in the bytes pushed, and holds at most about twice the bytes received, never
 * what a header merely announces. A frame within one chunk is returned as a view of it; a split
 * frame gets a buffer of its own.
 */
export class FrameDecoder {
  /**
   * The longest body allowed. Raise it once a hello is accepted; it applies to the frames that
   * `next` has not begun.
   */
  frameBytesMax: number;

  #chunks: Uint8Array[] = [];
  /** The first chunk with unread bytes, and how many of its bytes are consumed. */
  #first = 0;
  #consumed = 0;
  /** Unread bytes in all chunks. */
  #unread = 0;
  /** The current frame, if it is split over several chunks. */
  #body: Uint8Array | undefined;
  #bodyBytes = 0;
  #filled = 0;
  #fault: FrameTooLargeError | undefined;

  constructor(frameBytesMax: number = HELLO_FRAME_BYTES_MAX) {
    this.frameBytesMax = frameBytesMax;
  }

  /**
   * Received bytes that `next` has not returned. If this is not 0 when a stream ends, a frame was
   * cut off.
   */
  get bufferedBytes(): number {
    return this.#unread + this.#filled + (this.#body === undefined ? 0 : FRAME_HEADER_BYTES);
  }

  /**
   * Takes ownership of a chunk. It must not change afterwards, because bodies may be views of it.
   * O(1).
   */
  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return;
    this.#chunks.push(chunk);
    this.#unread += chunk.length;
  }

  /**
   * Returns the next frame's body, or `undefined` if more bytes are needed.
   *
   * @throws {FrameTooLargeError} as soon as a header announces too much, and on every later call.
   */
  next(): Uint8Array | undefined {
    if (this.#fault !== undefined) throw this.#fault;
    if (this.#body === undefined) {
      if (this.#unread < FRAME_HEADER_BYTES) return undefined;
      const bodyBytes = this.#readHeader();
      const whole = this.#takeWhole(bodyBytes);
      if (whole !== undefined) return whole;
      this.#bodyBytes = bodyBytes;
      this.#filled = 0;
      this.#body = new Uint8Array(Math.min(bodyBytes, BODY_BYTES_FIRST));
    }
    return this.#gather(this.#body);
  }

  #readHeader(): number {
    let bodyBytes = 0;
    for (let i = 0; i < FRAME_HEADER_BYTES; i++) bodyBytes = bodyBytes * 256 + this.#readByte();
    if (bodyBytes > this.frameBytesMax) {
      this.#fault = new FrameTooLargeError(bodyBytes, this.frameBytesMax);
      this.#chunks = [];
      this.#unread = 0;
      throw this.#fault;
    }
    return bodyBytes;
  }

  #readByte(): number {
    const byte = (this.#chunks[this.#first] as Uint8Array)[this.#consumed] as number;
    this.#consume(1);
    return byte;
  }

  /** Returns a view of the first chunk if it holds the whole body. */
  #takeWhole(bodyBytes: number): Uint8Array | undefined {
    if (bodyBytes === 0) return new Uint8Array(0);
    const chunk = this.#chunks[this.#first];
    if (chunk === undefined || chunk.length - this.#consumed < bodyBytes) return undefined;
    // Not `subarray`, which returns a Buffer for a Node Buffer.
    const view = new Uint8Array(chunk.buffer, chunk.byteOffset + this.#consumed, bodyBytes);
    this.#consume(bodyBytes);
    return view;
  }

  #gather(begun: Uint8Array): Uint8Array | undefined {
    let body = begun;
    while (this.#filled < this.#bodyBytes && this.#unread > 0) {
      const chunk = this.#chunks[this.#first] as Uint8Array;
      const count = Math.min(chunk.length - this.#consumed, this.#bodyBytes - this.#filled);
      body = grown(body, this.#filled + count, this.#bodyBytes);
      body.set(chunk.subarray(this.#consumed, this.#consumed + count), this.#filled);
      this.#filled += count;
      this.#consume(count);
    }
    this.#body = body;
    if (this.#filled < this.#bodyBytes) return undefined;
    this.#body = undefined;
    this.#filled = 0;
    return body;
  }

  #consume(count: number): void {
    this.#consumed += count;
    this.#unread -= count;
    if (this.#consumed < (this.#chunks[this.#first] as Uint8Array).length) return;
    this.#consumed = 0;
    this.#first++;
    // Removed together: removing them one by one takes quadratic time if there are many.
    if (this.#first === this.#chunks.length || this.#first === EMPTIED_CHUNKS_MAX) {
      this.#chunks = this.#chunks.slice(this.#first);
      this.#first = 0;
    }
  }
}

/**
 * Returns the buffer, or one of at least twice its size with the same content, so that filling it
 * byte by byte stays linear.
 */
function grown(body: Uint8Array, bytesNeeded: number, bytesMax: number): Uint8Array {
  if (bytesNeeded <= body.length) return body;
  const larger = new Uint8Array(Math.min(bytesMax, Math.max(2 * body.length, bytesNeeded)));
  larger.set(body);
  return larger;
}
