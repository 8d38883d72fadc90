/** Requests with the fields of later releases, as tests make them. */
import type { CausalContext } from "@vclock/clock";
import { type ClientRequest, type ReadReply, unpackValue, type Writer } from "@vclock/protocol";
import { keepingTtl, RETRY_VALUE } from "@vclock/protocol/internal";
import type { Cluster } from "./cluster.js";
import { valueOf } from "./values.js";

type Update = Extract<ClientRequest, { type: "update" }>;

export function updateOf(key: string, value: string, more: Partial<Update> = {}): Update {
  return {
    type: "update",
    id: 1,
    key,
    value: valueOf(value),
    context: undefined,
    consistency: "one",
    session: undefined,
    returnVersions: false,
    timeoutMs: 1_000,
    ...more,
  };
}

export interface AddOptions {
  readonly id?: string;
  readonly settled?: string;
  readonly ttlMs?: number;
}

let lastId = 0;

export function additionOf(key: string, amount: number, options: AddOptions = {}): Update {
  const id = options.id ?? `addition ${++lastId}`;
  const add = { amount, id, settled: options.settled };
  return updateOf(key, "", { add, ttlMs: options.ttlMs });
}

/** An increment of 1,000 that may have been applied before. */
export function retryOf(key: string, id: string): Update {
  return { ...additionOf(key, 1_000, { id }), value: RETRY_VALUE };
}

/** An update that keeps the key's TTL. */
export function keepingOf(key: string, value: string, more: Partial<Update> = {}): Update {
  return updateOf(key, "", { value: keepingTtl(valueOf(value)), ...more });
}

/** Changes of several keys; `undefined` deletes. */
export function groupOf(
  changes: Readonly<Record<string, string | undefined>>,
  context?: CausalContext,
): Update {
  const [first, ...others] = Object.entries(changes);
  if (first?.[1] === undefined) throw new Error("the first change of a group is an update");
  return updateOf(first[0], first[1], {
    context,
    others: others.map(([key, value]) => ({
      key,
      value: value === undefined ? undefined : valueOf(value),
      context,
      ttlMs: undefined,
    })),
  });
}

export function readOf([key = "", ...others]: readonly string[]): Extract<
  ClientRequest,
  { type: "read" }
> {
  return {
    type: "read",
    id: 1,
    key,
    others,
    consistency: "one",
    session: undefined,
    timeoutMs: 1_000,
  };
}

/** Several keys of one cut, and how long their values stay. Moves nothing. */
export function readAll(
  cluster: Cluster,
  server: string,
  [key = "", ...others]: string[],
): ReadReply {
  const client = cluster.world.request(server, readOf([key, ...others]));
  return cluster.answered(client, "readReply");
}

/** The numbers that a reader sees. */
export function numbers(cluster: Cluster, server: string, key: string): unknown[] {
  return cluster.read(server, key).versions.map(({ value }) => unpackValue(value.bytes));
}

/** A writer: by default a single id, as in an idempotency key. */
export function writerOf(more: Partial<Writer> = {}): Writer {
  return { id: "w", number: 1, isRepeat: true, handled: undefined, agesMs: undefined, ...more };
}
