/**
 * What the user of the shell has seen of each key. The next write to a key then replaces exactly
 * what was on the screen.
 */
import type { CausalContext, Dot } from "@vclock/clock";
import type { WriteBase } from "@vclock/sdk";

export interface Remembered {
  /** The command that the context comes from; `none` if the user chose to replace nothing. */
  readonly origin: "read" | "write" | "none";
  readonly context: CausalContext | "none";
  /**
   * The values on the screen, in this order. After a write, these may be more than its context
   * covers.
   */
  readonly shown: readonly Dot[];
}

const KEYS_MAX = 10_000;

/** The contexts of the latest {@link KEYS_MAX} keys that were read or written. */
export class Contexts extends Map<string, Remembered> {
  /** Remembers what an answer showed of a key. */
  remember(
    origin: "read" | "write",
    { key, context, versions = [] }: Pick<WriteBase, "key" | "context" | "versions">,
  ): void {
    this.set(key, { origin, context, shown: versions.map(({ dot }) => dot) });
  }

  override set(key: string, remembered: Remembered): this {
    this.delete(key);
    super.set(key, remembered);
    const [oldest] = this.keys();
    if (this.size > KEYS_MAX && oldest !== undefined) this.delete(oldest);
    return this;
  }
}
