/**
 * Writes the short frames of one turn to a TCP socket together.
 *
 * It concatenates them, because copying a frame is faster than queueing it with `cork`.
 */
import type { Socket } from "node:net";

/** Longer frames are written at once, as they are. */
const GATHERED_BYTES_MAX = 16_384;

export class GatheringWriter {
  readonly #socket: Socket;
  readonly #onBacklog: () => void;
  #frames: Uint8Array[] = [];
  #waitingBytes = 0;

  /**
   * @param onEmpty called when everything has left, after the socket was full
   * @param onBacklog called after each write that could not leave at once
   */
  constructor(socket: Socket, onEmpty: () => void, onBacklog: () => void) {
    this.#socket = socket;
    this.#onBacklog = onBacklog;
    socket.on("drain", onEmpty);
  }

  /** Bytes that have not left yet. */
  get bufferedBytes(): number {
    return this.#waitingBytes + this.#socket.writableLength;
  }

  /** Whether `onEmpty` will be called. */
  get isFull(): boolean {
    return this.#socket.writableNeedDrain;
  }

  /** Calls back when the socket has everything. */
  whenIdle(callback: () => void): void {
    this.#flush();
    callback();
  }

  write(frame: Uint8Array): void {
    const { length } = frame;
    if (this.#waitingBytes + length > GATHERED_BYTES_MAX) this.#flush();
    if (length > GATHERED_BYTES_MAX) {
      this.#put(frame);
      return;
    }
    this.#waitingBytes += length;
    if (this.#frames.length > 0) {
      this.#frames.push(frame);
    } else {
      this.#frames = [frame];
      process.nextTick(this.#flush);
    }
  }

  readonly #flush = (): void => {
    const frames = this.#frames;
    const [first] = frames;
    if (first === undefined) return;
    this.#frames = [];
    this.#waitingBytes = 0;
    if (!this.#socket.destroyed) this.#put(frames.length === 1 ? first : Buffer.concat(frames));
  };

  #put(bytes: Uint8Array): void {
    this.#socket.write(bytes);
    if (this.#socket.writableLength > 0) this.#onBacklog();
  }
}
