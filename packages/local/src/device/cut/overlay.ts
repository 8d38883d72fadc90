/** The versions that a pull has collected, on top of the device's cut. @see SPEC.md D-5 */
import { type Dot, dotsEqual } from "@vclock/clock";
import type { ChangesReply, Slice, Value, Version } from "@vclock/protocol";
import {
  fingerprintOfValue,
  isWithin,
  type Stub,
  stubOf,
  withinTest,
} from "@vclock/protocol/internal";
import { assert } from "../assert.js";
import type { StoredVersion, Source } from "../state.js";
import { isSameValue } from "../view.js";

/** A value that a reply has left out, and that the device fetches in slices. */
interface Hole extends Stub {
  readonly key: string;
  readonly dot: Dot;
  bytes?: Uint8Array;
  offset: number;
}

export class Overlay {
  rows: Map<string, readonly StoredVersion[]> = new Map();
  /** The size of the keys and values that have arrived. */
  received = 0;
  readonly #source: Source;
  #holes: Hole[] = [];

  constructor(source: Source) {
    this.#source = source;
  }

  get hasHoles(): boolean {
    return this.#holes.length > 0;
  }

  versions(key: string): readonly StoredVersion[] {
    return this.rows.get(key) ?? this.#source.state.row(key).versions;
  }

  /** All keys of some prefixes. */
  *within(
    prefixes: readonly string[],
  ): Generator<{ key: string; versions: readonly StoredVersion[] }> {
    for (const [key, versions] of this.rows) if (isWithin(prefixes, key)) yield { key, versions };
    for (const prefix of new Set(prefixes)) {
      if (prefixes.some((other) => other !== prefix && prefix.startsWith(other))) continue;
      for (const [key, { versions }] of this.#source.state.rows.range({ prefix }))
        if (!this.rows.has(key)) yield { key, versions };
    }
  }

  /** Removes the versions that the servers do not have. */
  remove(
    prefixes: readonly string[],
    isGone: (version: StoredVersion, key: string) => boolean,
  ): void {
    for (const { key, versions } of this.within(prefixes)) {
      const left = versions.filter((version) => !isGone(version, key));
      if (left.length < versions.length) this.rows.set(key, left);
    }
  }

  /** Starts with all that a complete pull has collected. That one stays as it is. */
  copy({ rows, received }: Overlay): void {
    this.rows = new Map(rows);
    this.received = received;
  }

  /** Forgets the keys of all other prefixes. */
  keep(prefixes: readonly string[]): void {
    const isKept = withinTest(prefixes);
    for (const key of this.rows.keys()) if (!isKept(key)) this.rows.delete(key);
    this.#holes = this.#holes.filter(({ key }) => this.rows.has(key));
  }

  /**
   * Takes the keys of a reply.
   * @returns `false`, and takes nothing, if it would have to fetch more than `holesMax` values
   */
  put({ changes, merged }: ChangesReply, nowMs: number, holesMax: number = Infinity): boolean {
    const parts = new Map(merged);
    const holes: Hole[] = [];
    const rows = changes.map(({ key, versions }) => {
      const copy = ({ dot, ttlMs, value: sent, writtenAtMs, user }: Version): StoredVersion => {
        const stub = stubOf(sent);
        const known = stub && this.#find(key, stub);
        const begun =
          stub &&
          this.#holes.find((each) => each.key === key && each.fingerprint === stub.fingerprint);
        if (stub && !known) holes.push({ ...stub, offset: 0, ...begun, key, dot });
        this.received += key.length + sent.bytes.length;
        const isOwn = (part: Dot): boolean =>
          !versions.some((other) => other.dot !== dot && dotsEqual(other.dot, part));
        return {
          dot,
          value: known ?? sent,
          writtenAtMs,
          user,
          parts: parts.get(key)?.filter(isOwn),
          expiresAtMs: ttlMs === undefined ? undefined : nowMs + ttlMs,
        };
      };
      return [key, versions.map(copy)] as const;
    });
    if (holes.length > holesMax) return false;
    for (const [key, versions] of rows) this.rows.set(key, versions);
    const listed = new Set(changes.map(({ key }) => key));
    this.#holes = [...this.#holes.filter(({ key }) => !listed.has(key)), ...holes];
    return true;
  }

  /** The next slice to fetch, if a value is missing. */
  slice(length: number): { readonly key: string; readonly slice: Slice } | undefined {
    const [hole] = this.#holes;
    return (
      hole && { key: hole.key, slice: { print: hole.fingerprint, offset: hole.offset, length } }
    );
  }

  /**
   * Takes the versions of the reply to a slice.
   * @returns `false` if the key has changed meanwhile, so that the pull must go on
   */
  fill(versions: readonly Version[]): boolean {
    const [hole] = this.#holes;
    assert(hole !== undefined, "a slice has arrived that was not asked for");
    const { key } = hole;
    // Of equal siblings, the server sends the first.
    const sent = (versions.find(({ dot }) => dotsEqual(dot, hole.dot)) ?? versions[0])?.value;
    const bytes = (hole.bytes ??= new Uint8Array(hole.size));
    // Older servers send the whole value.
    const offset = sent?.bytes.length === hole.size ? 0 : hole.offset;
    const fits =
      sent !== undefined && sent.bytes.length > 0 && offset + sent.bytes.length <= hole.size;
    if (fits) {
      bytes.set(sent.bytes, offset);
      hole.offset = offset + sent.bytes.length;
      this.received += sent.bytes.length;
      if (hole.offset < hole.size) return true;
    }
    const equal = this.#holes.filter(
      (each) => each.key === key && each.fingerprint === hole.fingerprint,
    );
    this.#holes = this.#holes.filter((each) => !equal.includes(each));
    const value = { tag: sent?.tag ?? 0, bytes };
    const isWhole = fits && fingerprintOfValue(value) === hole.fingerprint;
    const fill = (each: StoredVersion): StoredVersion[] =>
      equal.some(({ dot }) => dotsEqual(each.dot, dot))
        ? isWhole
          ? [{ ...each, value }]
          : []
        : [each];
    this.rows.set(key, this.versions(key).flatMap(fill));
    return isWhole;
  }

  /** The size of what the pull holds of a prefix, and the copy does not have. */
  bytesOf(prefix: string): number {
    let bytes = 0;
    for (const [key, versions] of this.rows) {
      const old = this.#source.state.row(key).versions;
      for (const { value } of key.startsWith(prefix) ? versions : [])
        if (!old.some((each) => isSameValue(each.value, value)))
          bytes += key.length + value.bytes.length;
    }
    return bytes;
  }

  /** The value of a stub, if the device has it, or has written it. */
  #find(key: string, { size, fingerprint }: Stub): Value | undefined {
    const { versions, changes, lost } = this.#source.state.row(key);
    const all = [
      ...this.versions(key),
      ...versions,
      ...changes,
      ...lost.map((each) => each.version),
    ];
    return all.find(
      ({ value }) => value?.bytes.length === size && fingerprintOfValue(value) === fingerprint,
    )?.value;
  }
}
