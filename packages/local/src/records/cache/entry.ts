/**
 * One record as it was read at one moment. The first query that looks at it decodes it, and later
 * ones use that result. The app gets only copies, because it may change a record in place.
 *
 * A schema or `upgrade` may depend on the time, as one that adds `isOverdue` does. So unless its
 * result is certain to stay, each query runs it again. That is only a small part of decoding.
 */
import { type Fields, isDate, isPlainObject } from "@vclock/protocol/internal";
import { decode, type Decoded } from "../model/decode.js";
import { EditBase, tick } from "../model/edit-base.js";
import { contentOf, FieldsView, onlyFields, versionsOf } from "../model/fields.js";
import type { Opened } from "../model/opened.js";
import { check } from "../model/schema.js";
import type { Readable } from "../model/stored.js";
import type { Table } from "../model/table.js";
import { isSame } from "../model/values.js";
import { hasDefault } from "./fixed-result.js";

/** How the entries of one collection are decoded. */
export interface Decoder {
  readonly table: Table;
  /** Whether they are the records in the trash, in place of the others. */
  readonly deleted: boolean;
  /**
   * An asynchronous schema may read other records, so one query must not wait for another's run.
   */
  readonly isAsync: boolean;
  readonly mayRunAppCode: boolean;
}

/** What an entry keeps in order to give the next query a current result. */
type Source =
  /** The record is decoded from the start, for example because it has conflicts. */
  | { readonly type: "stored"; readonly stored: Readable }
  /** The schema gets this content again. The versions are in the result, in less memory. */
  | { readonly type: "content"; readonly content: Fields; readonly key: string }
  | { readonly type: "fixed" };

const FIXED: Source = { type: "fixed" };

export class Entry {
  readonly id: string;
  /** Set if the record has outlived a delete, so that each read can see to its rescue (C-6). */
  readonly toRescue: Readable | undefined;
  /** Valid if `isCurrent`. `undefined` if the keys hold no record. */
  decoded: Decoded | undefined;
  readonly #decoder: Decoder;
  readonly #readAtMs: number;
  #source: Source;
  /** A tick from before the last run of the schema whose result is shared. */
  #checkedAt = 0;
  #decoding: Promise<Decoded | undefined> | undefined;

  constructor(decoder: Decoder, stored: Readable, readAtMs: number) {
    this.id = stored.id;
    this.toRescue = stored.state === "edited" ? stored : undefined;
    this.#decoder = decoder;
    this.#readAtMs = readAtMs;
    this.#source = { type: "stored", stored };
  }

  /** Stays false if the result cannot be shared. Each query then decodes the record for itself. */
  get isDecoded(): boolean {
    return this.#checkedAt > 0;
  }

  /** @param askedAt the tick at which the query began */
  isCurrent(askedAt: number): boolean {
    return this.#source === FIXED || this.#checkedAt > askedAt;
  }

  async decode(askedAt: number): Promise<Decoded | undefined> {
    // The queries that an edit wakes all get here together.
    if (this.#decoding !== undefined && !this.#decoder.isAsync) await this.#decoding;
    if (this.isCurrent(askedAt)) return this.decoded;
    this.#decoding = this.#renew();
    const decoded = await this.#decoding;
    this.#decoding = undefined;
    return decoded;
  }

  async #renew(): Promise<Decoded | undefined> {
    const source = this.#source;
    const before = this.decoded;
    if (source.type === "fixed") return before;
    if (source.type === "stored") return this.#decodeStored(source.stored);
    const opened = findOpened(before as Decoded);
    const checkedAt = tick();
    const checked = await check(this.#decoder.table, source.content);
    if (checked.type !== "valid" || !isSame(onlyFields(checked.fields), opened.shown))
      return this.#decodeStored(reassemble(source.key, opened));
    this.#checkedAt = checkedAt;
    return before;
  }

  async #decodeStored(stored: Readable): Promise<Decoded | undefined> {
    const { table, deleted } = this.#decoder;
    const readAt = tick();
    const decoded = await decode(table, stored, { readAt, readAtMs: this.#readAtMs, deleted });
    if (this.#decoder.isAsync || !canCopy(decoded)) return decoded;
    this.decoded = decoded;
    this.#checkedAt = readAt;
    this.#source = chooseSource(this.#decoder, stored, decoded);
    return decoded;
  }
}

function chooseSource(decoder: Decoder, stored: Readable, decoded: Decoded | undefined): Source {
  if (decoded === undefined) return FIXED;
  const { table, deleted, mayRunAppCode } = decoder;
  const named = deleted ? stored.versions : versionsOf(table, stored);
  const versions = new FieldsView(table, stored.id, named).versions();
  // The schema also decides which values of a conflict the app gets.
  for (const [field, { length }] of versions)
    if (length > 1 && table.merge.get(field) !== "latest") return { type: "stored", stored };
  const content = contentOf(versions);
  if (!mayRunAppCode && !hasDefault(findOpened(decoded).shown, content)) return FIXED;
  const isPlain = stored.state === "live" && stored.deletes.length === 0 && !decoded.invalid;
  return isPlain ? { type: "content", content, key: stored.key } : { type: "stored", stored };
}

/** All that `decode` needs of a live record. */
function reassemble(key: string, { id, heads, named: versions }: Opened): Readable {
  const unused = { reads: new Map(), isOneKey: undefined };
  return { id, key, state: "live", heads, deletes: [], versions, ...unused };
}

function findOpened({ record }: Decoded): Opened {
  return (EditBase.of(record) as EditBase).opened;
}

function canCopy(decoded: Decoded | undefined): boolean {
  if (decoded === undefined) return true;
  return isData(findOpened(decoded).shown) && isData(decoded.record.$conflicts);
}

/** A schema may also return instances of classes, such as a `Set`, which `copyOf` leaves shared. */
function isData(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return true;
  if (Array.isArray(value)) return value.every(isData);
  if (isPlainObject(value)) return Object.values(value).every(isData);
  return isDate(value) || value instanceof Uint8Array;
}
