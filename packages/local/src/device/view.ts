/** What reads show: the cut, with the outbox on top. @see SPEC.md D-6 */
import { CausalContext, type Dot, dotsEqual, VersionVector } from "@vclock/clock";
import { packValue, unpackValue, type Value, ValueTag } from "@vclock/protocol";
import { isWithin } from "@vclock/protocol/internal";
import { localDot, type Meta } from "./meta.js";
import { isSameBytes } from "./same-bytes.js";
import type { Change, StoredVersion, Row } from "./state.js";

/** The versions of a key. Those of the outbox have local dots, and come last. */
export function versionsOf(meta: Meta, row: Row, nowMs: number): readonly StoredVersion[] {
  if (isLasting(row)) return row.versions;
  const isLive = (version: StoredVersion): boolean => !hasExpired(version, nowMs);
  let versions = row.versions.filter(isLive);
  for (const change of row.changes) {
    if (change.isCopied === true) continue;
    const { value, amount, expiresAtMs, dot } = change;
    const timed = { dot: localDot(meta, change), expiresAtMs, writtenAtMs: change.atMs };
    const own: Omit<StoredVersion, "value"> = change.writeBack
      ? { ...timed, isWrittenBack: true }
      : timed;
    if (amount === undefined) {
      const context = withRealDots(meta, row, change);
      versions = versions.filter((each) => !context.covers(each.dot));
      const isShown = dot !== undefined && versions.some((each) => dotsEqual(each.dot, dot));
      if (value !== undefined && !isShown) versions.push({ ...own, value });
    } else {
      const counter = versions.find((each) => readInteger(each.value) !== undefined);
      const sum = (counter === undefined ? 0 : (readInteger(counter.value) as number)) + amount;
      versions = versions.filter((each) => each !== counter);
      const total = { tag: ValueTag.msgpack, bytes: packValue(sum) };
      versions.push({ ...own, value: total, expiresAtMs: (counter ?? own).expiresAtMs });
    }
    versions = versions.filter(isLive);
  }
  return versions;
}

/** Whether a row is of the usual kind, which listings handle faster: one version without a TTL. */
export function isLasting({ versions, changes }: Row): boolean {
  return changes.length === 0 && versions.length === 1 && versions[0]?.expiresAtMs === undefined;
}

export function hasExpired({ expiresAtMs = Infinity }: StoredVersion, nowMs: number): boolean {
  return expiresAtMs <= nowMs;
}

/** The dots of the stored versions that a version stands for. */
export function dotsOf({ dot, parts = [dot] }: StoredVersion): readonly Dot[] {
  return parts;
}

/** Encodes a value to which the app's schema does not apply. */
export function encodeValue(value: unknown): Value {
  if (value instanceof Uint8Array) return { tag: ValueTag.bytes, bytes: value };
  return { tag: ValueTag.msgpack, bytes: packValue(value) };
}

export function isSameValue(a: Value, b: Value): boolean {
  return a.tag === b.tag && isSameBytes(a.bytes, b.bytes);
}

/** Covers all that the device shows of a key, and nothing that it has not shown. */
export function contextOf(meta: Meta, key: string, row: Row, nowMs: number): CausalContext {
  const shown = isLasting(row)
    ? row.versions
    : row.versions.filter((version) => !hasExpired(version, nowMs));
  // A version that the device hides as expired may be live after a clock jump, so the context must
  // not cover it.
  const isWhole = isWithin(meta.copied, key) && shown.length === row.versions.length;
  const cut = isWhole ? extendClock(meta) : VersionVector.empty.with(meta.node, meta.serial);
  // The workers of a site can show a key newer than the clock that all of them have.
  const isInCut = shown.every(({ dot, parts }) => !parts && cut.covers(dot));
  return CausalContext.of(cut, isInCut ? undefined : shown.flatMap(dotsOf));
}

const cuts = new WeakMap<Meta, VersionVector>();

/** The clock of the cut, with all local dots. A listing needs it for each key. */
function extendClock(meta: Meta): VersionVector {
  const cut = cuts.get(meta) ?? meta.clock.with(meta.node, meta.serial);
  cuts.set(meta, cut);
  return cut;
}

/** A context without the dots that may stand for other versions since it was taken. */
export function afterForks(meta: Meta, context: CausalContext): CausalContext {
  const serial = context.cut.get(meta.node);
  const later = meta.forks.filter((fork) => serial > 0 && serial < fork.serial);
  return later.reduce((left, { safe }) => within(meta, left, safe), context);
}

/** The local dots of a context, and those that a clock covers. */
export function within(
  meta: Meta,
  { cut, dots }: CausalContext,
  clock: VersionVector,
): CausalContext {
  const bound = clock.with(meta.node, meta.serial);
  return CausalContext.of(
    cut.meet(bound),
    dots.filter((dot) => bound.covers(dot)),
  );
}

/** The context of a change, with the dots that servers gave to the changes that it covers. */
export function withRealDots(meta: Meta, row: Row, { context }: Change): CausalContext {
  let real = context;
  for (const earlier of [...row.aliases, ...row.changes]) {
    const { dot } = earlier;
    if (dot !== undefined && context.covers(localDot(meta, earlier))) real = real.add(dot);
  }
  return real;
}

/** `undefined` unless a counter can have this value. */
export function readInteger({ tag, bytes }: Value): number | undefined {
  // Any other first byte starts a string, an array, a map, or something that is not a number.
  const [first = 0xc0] = bytes;
  const isNumber = first < 0x80 || first >= 0xe0 || (first >= 0xca && first <= 0xd3);
  if (tag !== ValueTag.msgpack || !isNumber) return undefined;
  try {
    const number = Number(unpackValue(bytes));
    return Number.isSafeInteger(number) ? number : undefined;
  } catch {
    return undefined;
  }
}
