/**
 * Writes to a TLS socket or a WebSocket in portions.
 *
 * Node encrypts each write as a whole, and shows no progress before all of it has left. So a slow
 * reader of a long reply would look like one that takes nothing.
 */

/** A reader must read this much within `stallMs`, or it is disconnected. */
const PORTION_BYTES = 65_536;

interface Sink {
  write(bytes: Uint8Array, written: (error?: Error | null) => void): unknown;
}

export class PacedWriter {
  readonly #sink: Sink;
  readonly #onEmpty: () => void;
  readonly #onWrite: () => void;
  readonly #frames: Uint8Array[] = [];
  #bufferedBytes = 0;
  /** The part of these that the sink is writing. */
  #writingBytes = 0;
  #last: (() => void) | undefined;
  #isIdle = true;

  /**
   * @param onEmpty called each time when everything has left
   * @param onWrite called after each write
   */
  constructor(sink: Sink, onEmpty: () => void, onWrite: () => void) {
    this.#sink = sink;
    this.#onEmpty = onEmpty;
    this.#onWrite = onWrite;
  }

  /** Bytes that have not left yet. */
  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  /** Whether much is waiting: `onEmpty` will be called. */
  get isFull(): boolean {
    return this.#bufferedBytes > PORTION_BYTES;
  }

  /** Calls back when everything has left, but not if the socket closes before. */
  whenIdle(callback: () => void): void {
    if (this.#isIdle) callback();
    else this.#last = callback;
  }

  /** Frames of one turn share a portion. */
  write(frame: Uint8Array): void {
    this.#frames.push(frame);
    this.#bufferedBytes += frame.length;
    if (!this.#isIdle) return;
    this.#isIdle = false;
    process.nextTick(this.#writeNext);
  }

  /** @param error of the write before */
  readonly #writeNext = (error?: Error | null): void => {
    if (error) return;
    this.#bufferedBytes -= this.#writingBytes;
    this.#writingBytes = 0;
    if (this.#bufferedBytes === 0) {
      this.#isIdle = true;
      this.#onEmpty();
      this.#last?.();
      return;
    }
    const portion = this.#takePortion();
    this.#writingBytes = portion.length;
    this.#sink.write(portion, this.#writeNext);
    this.#onWrite();
  };

  #takePortion(): Uint8Array {
    const frames = this.#frames;
    if (frames.length === 1 && !this.isFull) return frames.pop() as Uint8Array;
    const parts: Uint8Array[] = [];
    let roomBytes = PORTION_BYTES;
    let taken = 0;
    for (const frame of frames) {
      if (frame.length > roomBytes) {
        parts.push(frame.subarray(0, roomBytes));
        frames[taken] = frame.subarray(roomBytes);
        break;
      }
      parts.push(frame);
      roomBytes -= frame.length;
      taken += 1;
    }
    frames.splice(0, taken);
    return parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
  }
}
