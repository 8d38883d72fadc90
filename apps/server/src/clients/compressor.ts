/**
 * Compresses long replies with changes, once for all the devices that get the same keys. It keeps
 * nothing for a connection.
 *
 * @see SPEC.md R-21
 */
import { deflateRawSync } from "node:zlib";
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import {
  encodeCompressed,
  INFLATED_BYTES_MAX,
  type PackedSection,
  packSections,
  prefixesOf,
  type Section,
  sectionsOf,
} from "@vclock/protocol/internal";
import { bytesOfReply } from "./reply-bytes.js";
import { isSame } from "./shared-frames.js";

/** Fewer bytes are not worth the time. */
const BYTES_MIN = 512;
/** About what the dot and the stamp of a key take. */
const KEY_OVERHEAD_BYTES = 64;
/** Of a section that is several times as long, a sample of this size is deflated first. */
const SAMPLE_BYTES = 2_048;
/** A sample that keeps more of its size is taken for compressed or encrypted data. */
const SAMPLE_RATIO_MAX = 0.95;
/** The most that one turn of the event loop deflates. Further sections are sent as columns only. */
const TURN_BYTES_MAX = 2 << 20;
/** Starting a compressor takes as long as deflating this much. */
const CALL_BYTES = 4_096;
/** The default level takes three times as long, and saves only a tenth. */
const OPTIONS = { level: 2 };

export class Compressor {
  /** The last sections in this turn of the event loop. */
  #last: { readonly sections: Section[]; readonly packed: PackedSection[] | undefined } | undefined;
  #turnBytes = 0;
  readonly #deflateRaw: typeof deflateRawSync;

  constructor(deflateRaw: typeof deflateRawSync = deflateRawSync) {
    this.#deflateRaw = deflateRaw;
  }

  /** @returns the whole frame, or `undefined` if the reply is to be sent as it is */
  encode(request: ChangesRequest, reply: ChangesReply): Uint8Array | undefined {
    const bytes = bytesOfReply(reply) + KEY_OVERHEAD_BYTES * reply.changes.length;
    if (bytes < BYTES_MIN || bytes > INFLATED_BYTES_MAX) return undefined;
    const sections = sectionsOf(reply, prefixesOf(request));
    if (this.#last === undefined) setImmediate(() => this.#endTurn());
    if (this.#last === undefined || !areSame(sections, this.#last.sections))
      this.#last = { sections, packed: packSections(sections, (each) => this.#deflate(each)) };
    const { packed } = this.#last;
    return packed && encodeCompressed(reply, packed);
  }

  #deflate(bytes: Uint8Array): Uint8Array | undefined {
    if (bytes.length < BYTES_MIN || this.#turnBytes >= TURN_BYTES_MAX) return undefined;
    this.#turnBytes += CALL_BYTES;
    if (bytes.length > 4 * SAMPLE_BYTES && this.#looksRandom(bytes)) return undefined;
    this.#turnBytes += bytes.length;
    // In tests with jsdom, a Buffer is no instance of the global Uint8Array.
    return new Uint8Array(this.#deflateRaw(bytes, OPTIONS));
  }

  /** The keys come first, so the sample has only values if these take most of the room. */
  #looksRandom(bytes: Uint8Array): boolean {
    const sample = bytes.subarray(bytes.length >> 2).subarray(0, SAMPLE_BYTES);
    return this.#deflateRaw(sample, OPTIONS).length > SAMPLE_RATIO_MAX * SAMPLE_BYTES;
  }

  #endTurn(): void {
    this.#last = undefined;
    this.#turnBytes = 0;
  }
}

function areSame(a: readonly Section[], b: readonly Section[]): boolean {
  return (
    a.length === b.length &&
    a.every(
      ({ changes, merged }, at) => isSame(changes, b[at]?.changes) && isSame(merged, b[at]?.merged),
    )
  );
}
