/**
 * Counters: each server has one version with the sum of what it added, which only that server
 * supersedes. So no increment is lost, whatever happens at the same time. The counter's value is
 * the sum of all parts.
 *
 * An increment that was sent to two servers is in both parts, and counts once.
 */
import { formatDot, type NodeId } from "@vclock/clock";
import type { Addition, Value, Version } from "@vclock/protocol";
import { unpacked } from "@vclock/protocol/internal";
import { isMark, type NamesKept, RETRIED, withoutOld } from "./kept-names.js";
import { Names } from "./names.js";
import { bare } from "./stamp.js";
import { type Expiry, interpret, type Part } from "./stored-value.js";

/** A server's part as it is stored. */
export interface StoredPart {
  /**
   * The name under which another part takes this one over: its node id, or the dot of a written
   * number.
   */
  readonly name: string;
  readonly version: Version;
  readonly part: Part;
  readonly expiry: Expiry | undefined;
}

export function partsOf(container: readonly Version[]): StoredPart[] {
  const parts: StoredPart[] = [];
  for (const version of container) {
    const found = interpret(version.value);
    if (found?.type !== "part") continue;
    const { part, expiry } = found;
    parts.push({ name: version.dot.node, version, part, expiry });
  }
  return parts;
}

/** A longer value is no integer that a counter can hold. */
const INTEGER_BYTES_MAX = 18;

/** An integer that a client wrote, also as text. */
function integerOf(value: Value): number | undefined {
  if (value.bytes.length > INTEGER_BYTES_MAX) return undefined;
  const content = unpacked(value);
  const isWritten = typeof content === "string" && /^-?\d+$/.test(content);
  const number = isWritten || typeof content === "bigint" ? Number(content) : content;
  return typeof number === "number" && Number.isSafeInteger(number) ? number : undefined;
}

/**
 * The integer that a key has, as the beginning of a counter. `undefined` if it has anything else.
 */
export function beginningOf(container: readonly Version[]): StoredPart | undefined {
  const [version, ...others] = container;
  if (version === undefined || others.length > 0) return undefined;
  const found = interpret(version.value);
  if (found?.type === "part") return undefined;
  const sum = integerOf(found?.value ?? bare(version.value));
  if (sum === undefined) return undefined;
  const part = { sum, recent: new Map<string, number>() };
  return { name: formatDot(version.dot), version, part, expiry: found?.expiry };
}

/**
 * When a counter expires: with the first of its parts. `undefined` if it stays, because one of them
 * does.
 */
export function expiryOfParts(parts: readonly StoredPart[]): Expiry | undefined {
  const expiries = parts.flatMap(({ expiry }) => expiry ?? []);
  if (expiries.length === 0 || expiries.length < parts.length) return undefined;
  return expiries.reduce((a, b) => (a.atMs <= b.atMs ? a : b));
}

/** The sum of all parts. What is named in several of them counts once. */
export function total(parts: readonly Pick<StoredPart, "name" | "part">[]): number {
  if (parts.length < 2) return parts[0]?.part.sum ?? 0;
  const owners = Names.of(parts.map(({ name }) => [name, 0]));
  const repeats = Names.repeats([owners, ...parts.map(({ part }) => Names.of(part.recent))]);
  let sum = 0;
  for (const { part } of parts) sum += part.sum;
  for (const [, amount] of repeats) sum -= amount;
  return sum;
}

/**
 * The server's part after an increment.
 *
 * @param mine what this server has added so far, also under former ids, or the number that the
 *   counter starts with
 * @param others the parts of the other servers
 * @param node this server's id
 * @param kept which increments the part names
 * @param isRetry whether an earlier request for this increment may still arrive
 */
export function afterAddition(
  mine: readonly StoredPart[],
  others: readonly StoredPart[],
  { amount, id, settled }: Addition,
  node: NodeId,
  kept: NamesKept,
  isRetry = false,
): Part {
  let sum = total(mine);
  const recent = recentOf(mine, node);
  // Name each amount that this part takes over, so that it counts once. Another server may take
  // over the same number, or an old disk may bring back a former id.
  for (const { name, part } of mine) if (name !== node) recent.set(name, unnamed(part));
  for (const { version, part } of others) {
    // If two servers have counted an increment, the one with the greater id subtracts it. That is
    // always the same server, because ids start with the server's name.
    if (version.dot.node > node) continue;
    for (const [repeated] of Names.repeats([recent, Names.of(part.recent)])) {
      const twice = recent.get(repeated) ?? 0;
      if (twice === 0) continue;
      sum -= twice;
      recent.delete(repeated);
    }
  }
  const isKnown =
    id !== undefined && (recent.has(id) || others.some(({ part }) => part.recent.has(id)));
  if (!isKnown) sum += amount;
  // Drop a settled id only when a new one is added: a part that was full must stay full.
  if (!isKnown && settled !== undefined) recent.delete(settled);
  if (!isKnown && isRetry) recent.set(RETRIED + id, 0);
  if (!isKnown && id !== undefined) recent.set(id, amount);
  // Keep the names that another part also has: such an increment counts once only while both parts
  // name it.
  const isElsewhere = (name: string): boolean => others.some(({ part }) => part.recent.has(name));
  return { sum, recent: withoutOld(recent, isElsewhere, kept) };
}

/**
 * The increments that some parts name, the oldest first: those of former ids, then those of this
 * one. The order of the former parts is unknown, so their increments are ordered by their distance
 * from the end of their own part.
 */
function recentOf(parts: readonly StoredPart[], node: NodeId): Names {
  const [first] = parts;
  if (parts.length === 1 && first?.name === node) return Names.of(first.part.recent).copy();
  const named = parts.flatMap(({ name, part }) => {
    // Drop the marks of former ids, because they refer to the operations of those ids.
    const names = [...part.recent].filter(([id]) => name === node || !isMark(id));
    return names.map(([id, amount], at) => ({
      id,
      amount,
      later: name === node ? -at : names.length - at,
    }));
  });
  named.sort((a, b) => b.later - a.later);
  const recent = new Map<string, number>();
  for (const { id, amount } of named) {
    // An increment that several parts name takes its last position.
    recent.delete(id);
    recent.set(id, amount);
  }
  return Names.of(recent).copy();
}

/** What a part has beside the increments that it names. */
function unnamed({ sum, recent }: Part): number {
  let rest = sum;
  for (const amount of recent.values()) rest -= amount;
  return rest;
}

/** Whether a number holds the part and the whole sum exactly. */
export function isExact(part: Part, others: readonly StoredPart[], node: NodeId): boolean {
  return [part.sum, total([...others, { name: node, part }])].every(Number.isSafeInteger);
}
