/** Values, clocks and servers in a few words, for people. */
import { inspect } from "node:util";
import type { Dot, NodeId, VersionVector } from "@vclock/clock";
import type { ReadResult } from "@vclock/sdk";
import { list } from "@vclock/toolkit/text";
import { type Position, serverName } from "./scenario/types.js";

const TEXT_MAX = 160;

/** A value as a program would write it. Long values are cut. */
export function showValue(value: unknown): string {
  const text =
    typeof value === "string"
      ? JSON.stringify(value)
      : inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true, depth: 4 });
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}… (${text.length} characters)` : text;
}

/** `"red" and "blue"`, or `nothing`. */
export function showValues(values: readonly unknown[]): string {
  return list(values.map(showValue), "nothing");
}

/** The values of a key's versions. A value that cannot be decoded stays as it is stored. */
export function valuesOf(versions: ReadResult["versions"]): readonly unknown[] {
  return versions.map((version) => (version.type === "value" ? version.value : version.raw));
}

/** `s1 and s2`; empty for no servers. */
export function names(positions: readonly Position[]): string {
  return list(positions.map(serverName), "");
}

/** The server's name in a node id: everything before the last `~`. */
export function nameOf(node: NodeId): string {
  return node.slice(0, Math.max(0, node.lastIndexOf("~")));
}

/** A dot with only the server's name: `s1:12`. */
export function showDot(dot: Dot): string {
  return `${nameOf(dot.node)}:${dot.counter}`;
}

/**
 * How many updates of each server a clock covers, by position. All incarnations of a server add up.
 */
export function countsOf(clock: VersionVector, servers: number): readonly number[] {
  const counts = Array.from({ length: servers }, () => 0);
  for (const [node, counter] of clock) {
    const position = counts.findIndex((_, index) => serverName(index) === nameOf(node));
    if (position >= 0) counts[position] = (counts[position] ?? 0) + counter;
  }
  return counts;
}
