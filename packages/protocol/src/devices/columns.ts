/**
 * A compact form of changed keys. A key omits the start that it shares with the key before it, a
 * counter or a time is the difference to the one before it, and each node id and user occurs once.
 * Each field has an array of its own, because similar items compress better side by side.
 *
 * @see SPEC.md R-21
 */
import type { NodeId } from "@vclock/clock";
import { sharedLength, unsplit } from "../base/key-prefix.js";
import { KEY_BYTES_MAX } from "../base/limits.js";
import type { ChangedKey, ChangesReply } from "../messages/client-messages.js";
import type { Version } from "../messages/value.js";
import { dot, node } from "../schema/kind-causal.js";
import {
  arrayOf,
  binary,
  integer,
  key,
  type Kind,
  list,
  Mismatch,
  optional,
  pair,
  text,
} from "../schema/kind.js";
import { record } from "../schema/record.js";
import { count, name } from "../schema/shared.js";

/** Some keys of a reply with changes. */
export interface Section {
  readonly changes: readonly ChangedKey[];
  readonly merged: NonNullable<ChangesReply["merged"]>;
}

export interface Columns {
  readonly nodes: readonly NodeId[];
  readonly users: readonly string[];
  /** For each key, like the next two: how many UTF-16 units it takes from the key before it. */
  readonly shared: readonly number[];
  readonly suffixes: readonly string[];
  readonly siblings: readonly number[];
  /** For each version, like those below: a position in `nodes`. */
  readonly nodeAt: readonly number[];
  readonly counterSteps: readonly number[];
  /** `undefined` for a version without a stamp. */
  readonly timeSteps: readonly (number | undefined)[];
  readonly userAt: readonly (number | undefined)[];
  readonly ttlsMs: readonly (number | undefined)[];
  readonly tags: readonly number[];
  readonly sizes: readonly number[];
  /** The bytes of all values, one after the other. */
  readonly values: Uint8Array;
  readonly merged: Section["merged"];
}

const step = integer(-Number.MAX_SAFE_INTEGER);
const counter = integer(1);

export const columns: Kind<Columns> = record<Columns>("columns", {
  nodes: list(node),
  users: list(name),
  shared: list(count),
  suffixes: list(text(0, KEY_BYTES_MAX)),
  siblings: list(count),
  nodeAt: list(count),
  counterSteps: list(step),
  timeSteps: list(optional(step)),
  userAt: list(optional(count)),
  ttlsMs: list(optional(count)),
  tags: list(integer(0, 255)),
  sizes: list(count),
  values: binary,
  merged: list(pair(key, list(dot))),
});

export function toColumns({ changes, merged }: Section): Columns {
  const keys = changes.map((change) => change.key);
  const shared = keys.map((each, at) => sharedLength(keys[at - 1] ?? "", each));
  const versions: Version[] = [];
  for (const change of changes) versions.push(...change.versions);
  const nodes = new Map<NodeId, number>();
  const users = new Map<string, number>();
  const nodeAt = versions.map((version) => positionIn(nodes, version.dot.node));
  const userAt = versions.map(({ user }) =>
    user === undefined ? undefined : positionIn(users, user),
  );
  const sizes = versions.map(({ value }) => value.bytes.length);
  const values = new Uint8Array(sizes.reduce((sum, size) => sum + size, 0));
  let end = 0;
  for (const { value } of versions) {
    values.set(value.bytes, end);
    end += value.bytes.length;
  }
  return {
    nodes: [...nodes.keys()],
    users: [...users.keys()],
    shared,
    suffixes: keys.map((each, at) => each.slice(shared[at])),
    siblings: changes.map((change) => change.versions.length),
    nodeAt,
    counterSteps: stepsOf(versions.map((version) => version.dot.counter)),
    timeSteps: stepsOf(versions.map(({ writtenAtMs }) => writtenAtMs)),
    userAt,
    ttlsMs: versions.map(({ ttlMs }) => ttlMs),
    tags: versions.map(({ value }) => value.tag),
    sizes,
    values,
    merged,
  };
}

/** Adds an item to a table, unless it is there already. */
function positionIn<T>(table: Map<T, number>, item: T): number {
  const position = table.get(item) ?? table.size;
  if (position === table.size) table.set(item, position);
  return position;
}

function stepsOf<T extends number | undefined>(numbers: readonly T[]): T[] {
  let previous = 0;
  return numbers.map((number) => {
    if (number === undefined) return number;
    const difference = number - previous;
    previous = number;
    return difference as T;
  });
}

/** @throws {Mismatch} if the columns do not fit together */
export function changesOf(given: Columns): ChangedKey[] {
  const { shared, suffixes, siblings } = given;
  const all = versionsOf(given);
  checkLengths(suffixes.length, [shared, siblings]);
  let lastKey = "";
  let end = 0;
  const changes = suffixes.map((suffix, at) => {
    const length = shared[at] as number;
    if (length !== unsplit(lastKey, length)) throw new Mismatch("a character", length);
    lastKey = key.decode(lastKey.slice(0, length) + suffix);
    const start = end;
    end += siblings[at] as number;
    return { key: lastKey, versions: all.slice(start, end) };
  });
  checkLengths(end, [all]);
  return changes;
}

function versionsOf(given: Columns): Version[] {
  const { nodeAt, counterSteps, timeSteps, userAt, ttlsMs, tags, sizes, values } = given;
  checkLengths(sizes.length, [nodeAt, counterSteps, timeSteps, userAt, ttlsMs, tags]);
  let lastCounter = 0;
  let lastTimeMs = 0;
  let end = 0;
  const versions = sizes.map((size, at) => {
    const bytes = values.slice(end, end + size);
    end += size;
    lastCounter = counter.decode(lastCounter + (counterSteps[at] as number));
    const version: Version & { writtenAtMs?: number; user?: string } = {
      dot: { node: node.decode(given.nodes[nodeAt[at] as number]), counter: lastCounter },
      value: { tag: tags[at] as number, bytes },
      ttlMs: ttlsMs[at],
    };
    const timeStep = timeSteps[at];
    if (timeStep === undefined) return version;
    lastTimeMs = count.decode(lastTimeMs + timeStep);
    version.writtenAtMs = lastTimeMs;
    if (userAt[at] !== undefined) version.user = name.decode(given.users[userAt[at]]);
    return version;
  });
  if (end !== values.length) throw new Mismatch(`${end} bytes`, values);
  return versions;
}

function checkLengths(length: number, arrays: readonly (readonly unknown[])[]): void {
  for (const array of arrays) arrayOf(array, length);
}
