/**
 * Copies counters that both sides add to: the site's counter gets what the cluster's has counted
 * since the last copy.
 *
 * Each increment is recorded with an id before it is sent. So it counts once, even if the copy is
 * interrupted.
 */
import { randomBytes } from "node:crypto";

import type { CausalContext } from "@vclock/clock";
import { isWithin } from "@vclock/protocol/internal";
import type { Access } from "@vclock/sdk";

import type { Copied, DottedVersion } from "./difference.js";
import type { Writes } from "../keys/bulk-writes.js";
import { timeLeft } from "../values/file-version.js";

/** How much of the cluster's counter has been copied to the site. */
export interface CounterState {
  readonly sum: number;
  /** When the counter expires. */
  readonly expiresMs?: number | undefined;
  /** An increment that the site may lack. It is part of `sum`. */
  readonly pending?: { readonly amount: number; readonly id: string } | undefined;
}

/** Remembers the counters between copies. */
export interface CounterRecord extends Copied {
  /**
   * The key prefixes of counters, as given to the first copy. No key with such a prefix was ever
   * copied as a plain value.
   */
  readonly prefixes: readonly string[];
  counterOf(key: string): CounterState | undefined;
  setCounter(key: string, state: CounterState): void;
}

/** What the site has of a key. */
export interface Target {
  readonly versions: readonly DottedVersion[];
  readonly context: CausalContext;
}

export class CounterCopy {
  readonly #site: Access;
  readonly #record: CounterRecord;
  readonly #prefixes: readonly string[];
  readonly #writes: Writes;

  /** @param prefixes which keys are counters, besides those in the record */
  constructor(site: Access, record: CounterRecord, prefixes: readonly string[], writes: Writes) {
    this.#writes = writes;
    this.#site = site;
    this.#record = record;
    this.#prefixes = [...record.prefixes, ...prefixes];
  }

  /**
   * @param isReported whether the cluster has reported that the key has changed since the last copy
   * @returns `undefined` if the key is no counter, or if it was copied as a value and has not
   *   changed in the cluster since
   */
  async put(
    key: string,
    source: readonly DottedVersion[],
    { versions, context }: Target,
    isReported = false,
  ): Promise<"copied" | "deleted" | "conflict" | "same" | "changed" | "absent" | undefined> {
    const known = this.#record.counterOf(key);
    if (known === undefined && !isWithin(this.#prefixes, key)) return undefined;
    const total = numberIn(source);
    const present = numberIn(versions.map(asNumber));
    if (total === undefined) return undefined;
    if (present === undefined) {
      // When this conflict is resolved, the site gets what the cluster has counted meanwhile.
      const isNumbers = versions.every((version) => numberIn([asNumber(version)]) !== undefined);
      return known !== undefined && isNumbers ? "changed" : undefined;
    }
    if (known?.pending !== undefined) await this.#add(key, known);
    const isOver = known?.expiresMs !== undefined && known.expiresMs <= Date.now();
    const sum = isOver ? 0 : (known?.sum ?? this.#copiedOf(key, source, versions, isReported));
    if (sum === undefined) return undefined;
    const state = { sum: total, expiresMs: source[0]?.expiresMs };
    if (sum === "unknown") {
      const ttlMs = timeLeft(state.expiresMs);
      await this.#writes.run(this.#site.update(key, total, { context: "none", ttlMs }));
      this.#record.setCounter(key, state);
      return "conflict";
    }
    if (total === sum && (known !== undefined || source.length === 0)) {
      if (total !== present) return "changed";
      return source.length + versions.length === 0 ? "absent" : "same";
    }
    const isGone = versions.length === 0;
    if (source.length === 0 && (isGone || present === sum)) {
      if (!isGone) await this.#writes.run(this.#site.delete(key, { context }));
      this.#record.setCounter(key, { sum: 0 });
      return isGone ? "absent" : "deleted";
    }
    const pending = { amount: total - sum, id: randomBytes(12).toString("base64url") };
    await this.#add(key, { ...state, pending });
    return "copied";
  }

  async #add(key: string, state: CounterState): Promise<void> {
    const { sum, expiresMs, pending } = state;
    if (pending === undefined) return;
    this.#record.setCounter(key, state);
    const { amount, id } = pending;
    await this.#writes.run(this.#site.counter(key).add(amount, { id, ttlMs: timeLeft(expiresMs) }));
    this.#record.setCounter(key, { sum, expiresMs });
  }

  /**
   * How much of a counter the site has got before the record knew it as one.
   *
   * @returns `undefined` if it is all that the cluster has. `"unknown"`: both sides may have added
   *   to a number that was copied as a value
   */
  #copiedOf(
    key: string,
    source: readonly DottedVersion[],
    [copy]: readonly DottedVersion[],
    isReported: boolean,
  ): number | "unknown" | undefined {
    const record = this.#record;
    if (copy !== undefined && record.hasWritten(copy.dot)) return Number(copy.value);
    const isCopied = source.some(({ dot }) => record.hasCopied(dot));
    if (isCopied && !isReported) return undefined;
    if (copy === undefined || source.length === 0) return 0;
    return !isCopied && isWithin(record.prefixes, key) ? 0 : "unknown";
  }
}

/** The site also adds to an integer that is written as text, as `vc resolve` does. */
function asNumber(version: DottedVersion): DottedVersion {
  const { value } = version;
  const isWritten = typeof value === "string" && /^-?\d+$/.test(value);
  return isWritten ? { ...version, value: Number(value) } : version;
}

/** The value of a counter, 0 if there is none. `undefined` for anything else. */
function numberIn(versions: readonly DottedVersion[]): number | undefined {
  const [first, ...others] = versions;
  if (first === undefined) return 0;
  return others.length === 0 && Number.isSafeInteger(first.value)
    ? (first.value as number)
    : undefined;
}
