/**
 * One record as it was read at one moment. The first query that looks at it runs the schema, and
 * later ones use that result. The app gets only copies, because it may change a record in place.
 */
import { isDate, isPlainObject } from "@vclock/protocol/internal";
import { decode, type Decoded } from "../model/decode.js";
import { EditBase, tick } from "../model/edit-base.js";
import type { Readable } from "../model/stored.js";
import type { Table } from "../model/table.js";

/** How the entries of one collection are decoded. */
export interface Decoder {
  readonly table: Table;
  /** Whether they are the records in the trash, in place of the others. */
  readonly deleted: boolean;
  /** An asynchronous schema may read other records, so its result can change at any time. */
  readonly isAsync: boolean;
}

export class Entry {
  readonly id: string;
  /** Set if the record has outlived a delete, so that each read can see to its rescue (C-6). */
  readonly toRescue: Readable | undefined;
  /** Valid once `isDecoded`. `undefined` if the keys hold no record. */
  decoded: Decoded | undefined;
  readonly #decoder: Decoder;
  readonly #readAtMs: number;
  #stored: Readable | undefined;
  #decoding: Promise<Decoded | undefined> | undefined;

  constructor(decoder: Decoder, stored: Readable, readAtMs: number) {
    this.id = stored.id;
    this.toRescue = stored.state === "edited" ? stored : undefined;
    this.#decoder = decoder;
    this.#readAtMs = readAtMs;
    this.#stored = stored;
  }

  /** Stays false if the result cannot be shared. Each query then decodes the record for itself. */
  get isDecoded(): boolean {
    return this.#stored === undefined;
  }

  async decode(): Promise<Decoded | undefined> {
    // The queries that an edit wakes all get here together.
    if (this.#decoding !== undefined && !this.#decoder.isAsync) await this.#decoding;
    if (this.#stored === undefined) return this.decoded;
    const { table, deleted } = this.#decoder;
    const reading = { readAt: tick(), readAtMs: this.#readAtMs, deleted };
    this.#decoding = decode(table, this.#stored, reading);
    const decoded = await this.#decoding;
    this.#decoding = undefined;
    if (this.#decoder.isAsync || !canCopy(decoded)) return decoded;
    this.decoded = decoded;
    this.#stored = undefined;
    return decoded;
  }
}

function canCopy(decoded: Decoded | undefined): boolean {
  if (decoded === undefined) return true;
  const { shown } = (EditBase.of(decoded.record) as EditBase).opened;
  return isData(shown) && isData(decoded.record.$conflicts);
}

/** A schema may also return instances of classes, such as a `Set`, which `copyOf` leaves shared. */
function isData(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return true;
  if (Array.isArray(value)) return value.every(isData);
  if (isPlainObject(value)) return Object.values(value).every(isData);
  return isDate(value) || value instanceof Uint8Array;
}
