/**
 * When `synced` tries the followed prefixes again that were too large. Each attempt downloads as
 * much as a copy can hold, so the pause between two attempts doubles.
 *
 * @see SPEC.md D-9
 */
import type { Meta } from "./meta.js";
import { classifyPrefix } from "./prefixes.js";

/** The pause after the first attempt. It doubles with each further one, up to the maximum. */
const PAUSE_MS_FIRST = 1_000;
const PAUSE_MS_MAX = 3_600_000;

export class LargePrefixes {
  #pauseMs = PAUSE_MS_FIRST;
  #dueAtMs = -Infinity;

  /** The prefixes to try now. The call counts as an attempt if there are any. */
  due(meta: Meta, nowMs: number): string[] {
    const large = meta.followed.filter((prefix) => classifyPrefix(meta, prefix) === "too-large");
    if (large.length === 0 || nowMs < this.#dueAtMs) return [];
    this.#dueAtMs = nowMs + this.#pauseMs;
    this.#pauseMs = Math.min(2 * this.#pauseMs, PAUSE_MS_MAX);
    return large;
  }
}
