/**
 * The records in the store, as bytes. Each is one msgpack array. Anything else means that the store
 * is damaged.
 */
import { type Dot, type NodeId, nodeId, VersionVector } from "@vclock/clock";
import {
  type CarriedVersion,
  pack,
  type Plain,
  type Pulled,
  unpack,
  type Version,
} from "@vclock/protocol";
import { MISSING } from "../container.js";
import { plainTag, singleVersion } from "./single-version.js";
import { StoreDamagedError } from "../../errors.js";
import type { MergeRule, MergeRules } from "../../values/merge-rules.js";
import { interpret } from "../../values/stored-value.js";

/**
 * The layout of the records in the table `meta`. A newer one is rejected. `format.ts` numbers the
 * kinds of data.
 */
export const FORMAT = 1;
/**
 * The format of a cut with an awaited clock. A release that ignored that clock would serve
 * incomplete containers.
 */
const AWAITING_FORMAT = 2;

/** The part of a replica's state that changes with every operation. */
export interface Cut {
  /** Exactly the dots whose effects are in the containers. */
  readonly clock: VersionVector;
  /** For each node, the boot id that issued its newest dot in `clock`. */
  readonly runs: ReadonlyMap<NodeId, string>;
  /** The delete horizon: the forgotten deletes, as a clock. */
  readonly floor: VersionVector;
  readonly keys: number;
  /** How many of the keys hold receipts, if any do. */
  readonly receipts?: number | undefined;
  readonly conflicts: number;
  readonly deletes: number;
  /** How many of the conflicts a merge rule merges for clients. */
  readonly merged: number;
  /** The rules that `merged` is counted by. */
  readonly mergeRules: MergeRules;
  /**
   * The awaited clock: until `clock` covers it, the containers may lack versions that are
   * superseded at it.
   */
  readonly awaited?: VersionVector | undefined;
  /** Whether the store's sums of what each user stores are those of its containers. */
  readonly hasUsage?: boolean | undefined;
  /**
   * The lowest id of a valid prefix index. A release without indexes drops this field when it
   * writes, and then none is valid.
   *
   * @internal
   */
  readonly firstIndex?: number | undefined;
}

export const EMPTY_CUT: Cut = {
  clock: VersionVector.empty,
  runs: new Map(),
  floor: VersionVector.empty,
  keys: 0,
  conflicts: 0,
  deletes: 0,
  merged: 0,
  mergeRules: {},
};

/** The part that changes when members do. */
export interface Identity {
  readonly cluster: string;
  readonly node: NodeId;
  readonly everServed: boolean;
  /** Member names and their present ids. */
  readonly ids: ReadonlyMap<string, NodeId>;
  readonly retired: ReadonlySet<NodeId>;
  /** The finalised ids. */
  readonly closed: VersionVector;
  /** The boot ids of this node and the counter of each one's first dot, in order. */
  readonly ownRuns: readonly OwnRun[];
}

export interface OwnRun {
  readonly first: number;
  readonly run: string;
}

/** Marks a staged install in progress; see `staged-install.ts`. */
export interface InstallMark {
  readonly source: Pick<Pulled, "clock" | "floor" | "runs" | "everyKey">;
  /** Keys up to this one are installed. */
  readonly doneUntil: string | undefined;
}

/** A container of this server. The bytes of its values are copies. */
export function decodeContainer(bytes: Uint8Array): Version[] {
  const single = singleVersion(bytes);
  return single === undefined ? decodeCarried(bytes).map(whole) : [single];
}

/**
 * Many keys and their containers, one after the other. Decoding them one by one takes several times
 * as long.
 *
 * @returns views on `bytes`, which are the caller's to keep; `undefined` in place of a container
 *   that is nil
 */
export function viewContainers(
  bytes: Uint8Array,
): readonly (readonly [key: string, container: Version[] | undefined])[] {
  return pairs(read(bytes)).map(([key, container]) => [
    text(key),
    container === null ? undefined : carried(container).map(whole),
  ]);
}

/** How many versions a container has. */
export function countVersions(bytes: Uint8Array): number {
  const [head = 0] = bytes;
  // A short msgpack array starts with its length.
  return (head & 0xf0) === 0x90 ? head & 0x0f : decodeContainer(bytes).length;
}

/**
 * A container as it travels: values that the receiver has may be left out. The bytes of its values
 * are copies.
 */
export function decodeCarried(bytes: Uint8Array): CarriedVersion[] {
  return viewCarried(bytes).map(({ dot, value }) => {
    if (value === undefined) return { dot, value };
    return { dot, value: { tag: value.tag, bytes: new Uint8Array(value.bytes) } };
  });
}

/** The same with views on `bytes`. */
export function viewCarried(bytes: Uint8Array): CarriedVersion[] {
  return carried(read(bytes));
}

/** Whether a record is the container of a counter. Accepts any bytes. */
export function holdsCounter(record: Uint8Array): boolean {
  if (plainTag(record) !== undefined) return false;
  try {
    return viewCarried(record).some(({ value }) => value && interpret(value)?.type === "part");
  } catch {
    return false;
  }
}

/** The bytes of its values are views on what was decoded. */
function carried(plain: Plain | undefined): CarriedVersion[] {
  return list(plain).map((item) => {
    const [node, counter, tag, value] = list(item);
    const at: Dot = { node: id(node), counter: count(counter) };
    if (tag === undefined && value === undefined) return { dot: at, value: undefined };
    if (!(value instanceof Uint8Array))
      throw new StoreDamagedError("a value in the store is not bytes");
    return { dot: at, value: { tag: count(tag), bytes: value } };
  });
}

export function encodeCut(cut: Cut): Uint8Array {
  return pack([
    cut.awaited === undefined ? FORMAT : AWAITING_FORMAT,
    flat(cut.clock),
    flat(cut.runs),
    flat(cut.floor),
    cut.keys,
    cut.conflicts,
    cut.deletes,
    cut.merged,
    flat(Object.entries(cut.mergeRules)),
    ...(cut.awaited === undefined ? [] : [flat(cut.awaited)]),
    ...laterFields(cut),
  ]);
}

/** The fields that later releases have added, up to the last one that is set. */
function laterFields({ receipts = 0, hasUsage = false, firstIndex }: Cut): Plain[] {
  if (firstIndex !== undefined) return [receipts, hasUsage, firstIndex];
  if (hasUsage) return [receipts, hasUsage];
  return receipts === 0 ? [] : [receipts];
}

export function decodeCut(bytes: Uint8Array): Cut {
  // Earlier releases have no merge rules.
  const [format, clock, runs, floor, keys, conflicts, deletes, merged = 0, rules = [], ...rest] =
    list(read(bytes));
  if (format !== AWAITING_FORMAT) checkFormat(format);
  const [awaited, receipts, hasUsage, firstIndex] =
    format === AWAITING_FORMAT ? rest : [undefined, ...rest];
  return {
    ...(format === AWAITING_FORMAT && { awaited: clockFromPlain(awaited) }),
    ...(receipts !== undefined && { receipts: count(receipts) }),
    ...(hasUsage === true && { hasUsage }),
    ...(firstIndex !== undefined && { firstIndex: count(firstIndex) }),
    clock: clockFromPlain(clock),
    runs: new Map(pairs(runs).map(([node, run]) => [id(node), text(run)])),
    floor: clockFromPlain(floor),
    keys: count(keys),
    conflicts: count(conflicts),
    deletes: count(deletes),
    merged: count(merged),
    mergeRules: Object.fromEntries(
      pairs(rules).map(([prefix, rule]) => [text(prefix), text(rule) as MergeRule]),
    ),
  };
}

export function encodeIdentity(identity: Identity): Uint8Array {
  return pack([
    FORMAT,
    identity.cluster,
    identity.node,
    identity.everServed,
    flat(identity.ids),
    [...identity.retired],
    flat(identity.closed),
    identity.ownRuns.flatMap(({ first, run }) => [first, run]),
  ]);
}

export function decodeIdentity(bytes: Uint8Array): Identity {
  const [format, cluster, node, everServed, ids, retired, closed, ownRuns] = list(read(bytes));
  checkFormat(format);
  return {
    cluster: text(cluster),
    node: id(node),
    everServed: everServed === true,
    ids: new Map(pairs(ids).map(([name, member]) => [text(name), id(member)])),
    retired: new Set(list(retired).map(id)),
    closed: clockFromPlain(closed),
    ownRuns: pairs(ownRuns).map(([first, run]) => ({ first: count(first), run: text(run) })),
  };
}

export function encodeInstallMark({ source, doneUntil }: InstallMark): Uint8Array {
  return pack([
    FORMAT,
    flat(source.clock),
    flat(source.floor),
    flat(source.runs),
    source.everyKey,
    doneUntil ?? null,
  ]);
}

export function decodeInstallMark(bytes: Uint8Array): InstallMark {
  const [format, clock, floor, runs, everyKey, doneUntil] = list(read(bytes));
  checkFormat(format);
  return {
    source: {
      clock: clockFromPlain(clock),
      floor: clockFromPlain(floor),
      runs: pairs(runs).map(([node, run]) => [id(node), text(run)]),
      everyKey: everyKey === true,
    },
    doneUntil: doneUntil === null || doneUntil === undefined ? undefined : text(doneUntil),
  };
}

/** Marks a bootstrap transfer in progress; see `bootstrap.ts`. */
export function encodeBootstrapMark(): Uint8Array {
  return pack([FORMAT]);
}

function whole({ dot, value }: CarriedVersion): Version {
  return { dot, value: value ?? MISSING };
}

export function flat(pairs: Iterable<readonly [Plain, Plain]>): Plain[] {
  const items: Plain[] = [];
  for (const [first, second] of pairs) items.push(first, second);
  return items;
}

export function clockFromPlain(plain: Plain | undefined): VersionVector {
  return VersionVector.of(
    pairs(plain).map(([node, counter]): [NodeId, number] => [id(node), count(counter)]),
  );
}

function checkFormat(format: Plain | undefined): void {
  if (format === FORMAT) return;
  throw new StoreDamagedError(
    `the store has format ${String(format)}, and this version reads only ${FORMAT}: use the version that wrote it`,
  );
}

export function read(bytes: Uint8Array): Plain {
  try {
    return unpack(bytes);
  } catch (cause) {
    throw new StoreDamagedError("a record in the store cannot be decoded", { cause });
  }
}

export function list(plain: Plain | undefined): readonly Plain[] {
  if (Array.isArray(plain)) return plain as readonly Plain[];
  throw new StoreDamagedError("a record in the store is not a list");
}

function pairs(plain: Plain | undefined): [Plain | undefined, Plain | undefined][] {
  const flat = list(plain);
  const found: [Plain | undefined, Plain | undefined][] = [];
  for (let i = 0; i < flat.length; i += 2) found.push([flat[i], flat[i + 1]]);
  return found;
}

export function text(plain: Plain | undefined): string {
  if (typeof plain === "string") return plain;
  throw new StoreDamagedError("a record in the store lacks a string");
}

export function count(plain: Plain | undefined): number {
  if (typeof plain === "number" && Number.isSafeInteger(plain) && plain >= 0) return plain;
  throw new StoreDamagedError("a record in the store lacks a number");
}

function id(plain: Plain | undefined): NodeId {
  return nodeId(text(plain));
}
