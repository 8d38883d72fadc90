import type { Dot } from "@vclock/clock";

/**
 * A stored value: bytes that servers never interpret, and a tag that tells clients how to decode
 * them.
 */
export interface Value {
  /**
   * The encoding of `bytes`: one of {@link ValueTag}, or any other number from 0 to 255 that
   * clients agree on.
   */
  readonly tag: number;
  readonly bytes: Uint8Array;
}

/** The tags that this package defines. */
export const ValueTag = {
  /** The bytes are the value. */
  bytes: 0,
  /** The bytes are one msgpack value. */
  msgpack: 1,
} as const;

/**
 * A value, and the dot of the update that wrote it. Several live versions of a key are siblings.
 */
export interface Version {
  readonly dot: Dot;
  readonly value: Value;
  /**
   * How long the value stays, in milliseconds, by the clock of the server that answers.
   * `undefined`: until it is replaced.
   */
  readonly ttlMs?: number | undefined;
  /**
   * When it was written, in milliseconds since 1970: later than every version that it replaced.
   * Absent if an older release wrote it.
   */
  readonly writtenAtMs?: number;
  /**
   * The user who wrote it. Absent if the servers have no users, or if an older release wrote it.
   */
  readonly user?: string;
}
