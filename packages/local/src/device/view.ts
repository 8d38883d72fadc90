/** What reads show: the cut, with the outbox on top. @see SPEC.md D-6 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import { packValue, unpackValue, type Value, ValueTag } from "@vclock/protocol";
import { type Change, type Copied, hasKey, localDot, type Meta, type Row } from "./state.js";

/** The versions of a key. Those of the outbox have local dots, and come last. */
export function versionsOf(meta: Meta, row: Row, nowMs: number): readonly Copied[] {
  const isLive = ({ expiresAtMs = Infinity }: Copied): boolean => expiresAtMs > nowMs;
  let versions = row.versions.filter(isLive);
  for (const change of row.changes) {
    if (change.isCopied === true) continue;
    const { value, amount, expiresAtMs, dot } = change;
    const own = { dot: localDot(meta, change), expiresAtMs, writtenAtMs: change.atMs };
    if (amount === undefined) {
      const context = withRealDots(meta, row, change);
      versions = versions.filter((each) => !context.covers(each.dot));
      const isShown = dot !== undefined && versions.some((each) => dotsEqual(each.dot, dot));
      if (value !== undefined && !isShown) versions.push({ ...own, value });
    } else {
      const counter = versions.find((each) => integerOf(each.value) !== undefined);
      const sum = (counter === undefined ? 0 : (integerOf(counter.value) as number)) + amount;
      versions = versions.filter((each) => each !== counter);
      const total = { tag: ValueTag.msgpack, bytes: packValue(sum) };
      versions.push({ ...own, value: total, expiresAtMs: (counter ?? own).expiresAtMs });
    }
    versions = versions.filter(isLive);
  }
  return versions;
}

/** Covers all that the device has of a key, and nothing else of it. */
export function contextOf(meta: Meta, key: string, row: Row): CausalContext {
  const clock = hasKey(meta.copied, key) ? meta.clock : VersionVector.empty;
  // The workers of a site can show a key newer than the clock that all of them have.
  const dots = row.versions.map(({ dot }) => dot);
  return CausalContext.of(meta.serial > 0 ? clock.with(meta.node, meta.serial) : clock, dots);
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
export function integerOf({ tag, bytes }: Value): number | undefined {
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
