/**
 * Limits the bytes in flight to what the link carries in a round trip and a little more. That keeps
 * a fast link busy, and its queue short. A slow link gets one message at a time.
 *
 * @see SPEC.md D-15
 */

/** The window of a new connection, until replies show what the link carries. */
const BYTES_FIRST = 128 * 1024;
const BYTES_MAX = 1024 * 1024;
/** A message of up to this size delays no other, and its time says nothing about the bandwidth. */
const SHORT_BYTES = 1024;
/** How long a message may wait behind others. */
const QUEUE_MS = 200;
/** A longer time is more likely that of a long message on a slow link. */
const ROUND_TRIP_MS_MAX = 500;

export class SendWindow {
  #bytes = BYTES_FIRST;
  #bytesInFlight = 0;
  #bytesCarried = 0;
  #roundTripMs = ROUND_TRIP_MS_MAX;

  /** The last message may exceed the window. */
  hasRoomFor(bytes: number): boolean {
    return bytes <= SHORT_BYTES || this.#bytesInFlight < this.#bytes;
  }

  /** Counts a message. @returns call it with the time of the reply, or without one if it failed */
  add(bytes: number): (tookMs: number | undefined) => void {
    const carriedBefore = this.#bytesCarried;
    this.#bytesInFlight += bytes;
    return (tookMs) => {
      this.#bytesInFlight -= bytes;
      if (tookMs === undefined) return;
      this.#bytesCarried += bytes;
      this.#roundTripMs = Math.min(this.#roundTripMs, tookMs);
      if (bytes > SHORT_BYTES) this.#fit(this.#bytesCarried - carriedBefore, tookMs);
    };
  }

  /** A new connection may use another network. */
  restart(): void {
    this.#bytes = Math.min(this.#bytes, BYTES_FIRST);
    this.#roundTripMs = ROUND_TRIP_MS_MAX;
  }

  shrink(): void {
    this.#bytes = Math.max(this.#bytes / 2, 1);
  }

  /** @param bytes what the link has carried while one message was in flight */
  #fit(bytes: number, tookMs: number): void {
    const targetMs = this.#roundTripMs + QUEUE_MS;
    const fitting = Math.min((bytes * targetMs) / tookMs, BYTES_MAX);
    // A reply in time shows only that the link carries at least this much.
    this.#bytes = tookMs > targetMs ? fitting : Math.max(this.#bytes, fitting);
  }
}
