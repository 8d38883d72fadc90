/**
 * The containers of a reply to a pull in msgpack, as they travel.
 *
 * A new server is sent millions of them. They go from disk to disk as bytes, and become objects
 * only if something reads the reply's `containers`.
 */
import type { NodeId } from "@vclock/clock";
import { IdTable } from "../schema/id-table.js";
import { KEY_BYTES_MAX } from "../base/limits.js";
import { decodeText } from "../msgpack/marked-texts.js";
import type { CarriedContainer, Pulled } from "../messages/peer-messages.js";
import { utf8Fault } from "../base/utf8.js";
import { STAMPED } from "../values/marked-values.js";

/** Containers of a reply to a pull, in msgpack. */
export interface PackedContainers {
  /** An array of {@link CarriedContainer}, as MESSAGES.md has it. */
  readonly bytes: Uint8Array;
  readonly count: number;
  /** What the values take up. */
  readonly valueBytes: number;
}

const packedOf = new WeakMap<Pulled, PackedContainers>();

/** The containers of a reply that has them in this form. */
export function packedContainers(reply: Pulled): PackedContainers | undefined {
  return packedOf.get(reply);
}

/** A reply with these containers. @param decode called once, if something reads `containers` */
export function withPacked(
  reply: Omit<Pulled, "containers">,
  packed: PackedContainers,
  decode: (bytes: Uint8Array) => readonly CarriedContainer[],
): Pulled {
  let containers: readonly CarriedContainer[] | undefined;
  const message: Pulled = {
    ...reply,
    get containers() {
      return (containers ??= decode(packed.bytes));
    },
  };
  packedOf.set(message, packed);
  return message;
}

const ids = new IdTable(1024);
const KNOWN_IDS_MAX = 16;

/**
 * Iterates over packed containers without allocating objects. Its fields are offsets into the
 * bytes.
 *
 * Reads only the encodings that servers send. On any other, it stops early, and `isWhole` is false.
 */
export class ContainerReader {
  /** The user's key: UTF-8. */
  keyStart = 0;
  keyEnd = 0;
  /** How many versions the container has. */
  versions = 0;
  /** Node id and counter of the version's dot, both in msgpack. */
  dotStart = 0;
  dotEnd = 0;
  node = "" as NodeId;
  counter = 0;
  /** Tag and bytes of its value, both in msgpack. Nothing for a value that was left out. */
  valueStart = 0;
  valueEnd = 0;
  tag = 0;
  /** The length of the value's bytes. */
  valueBytes = 0;
  readonly #bytes: Uint8Array;
  #at: number;
  #containersLeft: number;
  #versionsLeft = 0;
  /** The node ids seen so far, with their offsets. A few ids repeat across all versions. */
  readonly #ids: { readonly node: NodeId; readonly start: number; readonly end: number }[] = [];

  constructor(bytes: Uint8Array, start = 0) {
    this.#bytes = bytes;
    this.#at = start;
    this.#containersLeft = this.#length(0x90, 0xdc);
  }

  /** How many containers are still to come. */
  get left(): number {
    return this.#containersLeft;
  }

  /** Where the next container begins. */
  get at(): number {
    return this.#at;
  }

  /** Whether everything was read. */
  get isWhole(): boolean {
    return this.#containersLeft === 0 && this.#versionsLeft === 0;
  }

  /** Goes to the next container, once all versions of the one before are read. */
  next(): boolean {
    if (this.#containersLeft <= 0 || this.#versionsLeft > 0) return false;
    if (!this.#isArrayOf(2)) return false;
    const keyBytes = this.#textBytes();
    const start = this.#at;
    const end = start + keyBytes;
    if (!(keyBytes >= 1 && keyBytes <= KEY_BYTES_MAX && end <= this.#bytes.length)) return false;
    if (utf8Fault(this.#bytes, start, end) >= 0) return false;
    this.keyStart = start;
    this.keyEnd = end;
    this.#at = end;
    const versions = this.#length(0x90, 0xdc);
    if (versions < 0) return false;
    this.versions = versions;
    this.#versionsLeft = versions;
    this.#containersLeft--;
    return true;
  }

  /** Goes to the container's next version. */
  nextVersion(): boolean {
    if (this.#versionsLeft === 0) return false;
    if (!this.#isArrayOf(2) || !this.#readDot() || !this.#readValue()) return false;
    this.#versionsLeft--;
    return true;
  }

  #readDot(): boolean {
    if (!this.#isArrayOf(2)) return false;
    this.dotStart = this.#at;
    const idBytes = this.#textBytes();
    const start = this.#at;
    if (!(start + idBytes <= this.#bytes.length)) return false;
    this.#at = start + idBytes;
    if (!this.#readId(start, this.#at)) return false;
    this.counter = this.#integer();
    this.dotEnd = this.#at;
    return this.counter >= 1;
  }

  #readValue(): boolean {
    const bytes = this.#bytes;
    this.valueBytes = 0;
    if (bytes[this.#at] === 0xc0) {
      this.valueStart = this.valueEnd = ++this.#at;
      return true;
    }
    if (!this.#isArrayOf(2)) return false;
    this.valueStart = this.#at;
    this.tag = this.#integer();
    const type = bytes[this.#at++] as number;
    if (!(this.tag >= 0 && this.tag < 2 * STAMPED && type >= 0xc4 && type <= 0xc6)) return false;
    this.valueBytes = this.#unsigned(1 << (type - 0xc4));
    this.#at += this.valueBytes;
    this.valueEnd = this.#at;
    return this.#at <= bytes.length;
  }

  #readId(start: number, end: number): boolean {
    const bytes = this.#bytes;
    for (const known of this.#ids) {
      if (known.end - known.start !== end - start) continue;
      let at = start;
      while (at < end && bytes[at] === bytes[known.start + at - start]) at++;
      if (at < end) continue;
      this.node = known.node;
      return true;
    }
    if (utf8Fault(bytes, start, end) >= 0) return false;
    const node = ids.find(decodeText(bytes.subarray(start, end)));
    if (node === undefined) return false;
    this.node = node;
    if (this.#ids.length < KNOWN_IDS_MAX) this.#ids.push({ node, start, end });
    return true;
  }

  #isArrayOf(length: number): boolean {
    return this.#bytes[this.#at++] === 0x90 + length;
  }

  /** A length in the first byte, or in the two or four after it; -1 for anything else. */
  #length(short: number, long: number): number {
    const type = this.#bytes[this.#at++] as number;
    if (type >= short && type < short + 16) return type - short;
    return type === long || type === long + 1 ? this.#unsigned(2 << (type - long)) : -1;
  }

  #textBytes(): number {
    const type = this.#bytes[this.#at++] as number;
    if (type >= 0xa0 && type < 0xc0) return type - 0xa0;
    return type === 0xd9 || type === 0xda ? this.#unsigned(type - 0xd8) : NaN;
  }

  /** A safe integer that is not negative; -1 for anything else. */
  #integer(): number {
    const type = this.#bytes[this.#at++] as number;
    if (type < 0x80) return type;
    if (type >= 0xcc && type <= 0xcf) return safe(this.#unsigned(1 << (type - 0xcc)));
    if (type !== 0xcb || this.#at + 8 > this.#bytes.length) return -1;
    const { buffer, byteOffset } = this.#bytes;
    this.#at += 8;
    return safe(new DataView(buffer, byteOffset + this.#at - 8, 8).getFloat64(0));
  }

  /** Reads a big-endian unsigned integer. Returns NaN past the end of the bytes. */
  #unsigned(sizeBytes: number): number {
    let value = 0;
    for (let i = 0; i < sizeBytes; i++) value = value * 256 + (this.#bytes[this.#at++] as number);
    return value;
  }
}

function safe(value: number): number {
  return Number.isSafeInteger(value) ? value : -1;
}
