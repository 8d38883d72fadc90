/**
 * How many bytes of a stream may be on their way: what the link has lately carried in a second. So
 * the link stays full, and the reply to a push does not wait long behind them.
 *
 * @see SPEC.md D-15
 */

const SPAN_MS = 1_000;
/** A link may carry its first bytes faster than the rest, so a shorter time counts as this. */
const SPAN_MS_MIN = 125;
/** The window has at least a share of a page, up to this, so that credits are rare. */
const FLOOR_BYTES_MAX = 16 * 1024;
const FLOOR_PAGES = 0.25;
const BYTES_MAX = 1024 * 1024;

export class Window {
  #sinceMs: number;
  #carried = 0;

  constructor(
    public bytes: number,
    nowMs: number,
    readonly share: number,
  ) {
    this.#sinceMs = nowMs;
  }

  carried(bytes: number, nowMs: number, pageBytes: number): void {
    this.#carried += bytes;
    const tookMs = Math.max(nowMs - this.#sinceMs, SPAN_MS_MIN);
    const inSpan = Math.ceil((this.#carried * SPAN_MS) / tookMs);
    const floor = Math.min(Math.ceil(FLOOR_PAGES * pageBytes), FLOOR_BYTES_MAX);
    this.bytes = Math.min(Math.max(Math.ceil(this.share * inSpan), floor), BYTES_MAX);
    if (tookMs <= SPAN_MS) return;
    this.#sinceMs = nowMs - SPAN_MS;
    this.#carried = inSpan;
  }
}
