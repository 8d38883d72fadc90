/**
 * Groups of changes, counters and values that expire keep their promises under faults, and the
 * simulator finds replicas that break them.
 */
import type { Operation, PeerMessage, UpdateRequest } from "@vclock/protocol";
import { type Batch, type Input, Replica } from "@vclock/replica";
import { describe, expect, it } from "vitest";
import { broken, opened } from "../test/support/canaries/broken.js";
import { tableOf } from "../test/support/canaries/store-keys.js";
import { judgeClients } from "./judge.js";
import type { SimulationResult } from "./result.js";
import { simulate } from "./run.js";
import type { System } from "./system.js";

const COUNT = process.env["FULL"] === undefined ? 8 : 1_000;
/** A canary must be found within so many seeds. */
const SEEDS_MAX = 100;

function seedsFrom(first: number, length: number): bigint[] {
  return Array.from({ length }, (_, i) => BigInt(first + i));
}

function run(seed: bigint, system?: System): SimulationResult {
  const options = { actions: 0, mixedActions: 600 };
  return simulate(seed, system === undefined ? options : { ...options, system });
}

it("clusters keep every promise", { timeout: 900_000 }, () => {
  const happened = new Set<string>();
  for (const seed of seedsFrom(1, COUNT)) {
    const result = run(seed);
    expect(result.violation?.message, `seed ${seed}`).toBeUndefined();
    expect(judgeClients(result).findings, `seed ${seed}`).toEqual([]);
    for (const { type } of result.schedule.actions) happened.add(type);
  }
  expect([...happened]).toEqual(
    expect.arrayContaining(["readMany", "updateMany", "add", "lease", "request"]),
  );
});

function changingUpdates(change: (request: UpdateRequest) => UpdateRequest): System {
  return broken(() => ({
    request: (request) => (request.type === "update" ? change(request) : request),
  }));
}

/** Each operation in a message of its own. */
function separate(message: PeerMessage): PeerMessage[] {
  if (message.type !== "operations") return [message];
  let before: Operation | undefined;
  return message.operations.map((operation) => {
    const deps = operation.deps ?? before?.deps?.with(before.dot.node, before.dot.counter);
    before = { ...operation, deps };
    return { ...message, operations: [before] };
  });
}

function without(batch: Batch, table: ReturnType<typeof tableOf>): Batch {
  return { ...batch, puts: batch.puts.filter(([key]) => tableOf(key) !== table) };
}

/** Hides values by a clock that is so much behind its own. */
function withLead(leadMs: number): System {
  return {
    dataTypes: true,
    open: (config, store) => {
      const replica = Replica.open(config, store);
      const epoch = { type: "epoch", epochMs: config.epochMs ?? 0, leadMs } as const;
      const step = replica.step.bind(replica);
      return Object.assign(replica, {
        step: (nowMs: number, inputs: readonly Input[]) => step(nowMs, [epoch, ...inputs]),
      });
    },
  };
}

let repeated = 0;

/** One that few seeds find has a seed that is known to, where the search begins. */
type Canary = readonly [rule: string, what: string, system: System, known?: number];

const CANARIES: readonly Canary[] = [
  [
    "R-13",
    "deletes values when half of their time is over",
    changingUpdates((request) =>
      request.ttlMs === undefined
        ? request
        : { ...request, ttlMs: Math.max(1, Math.floor(request.ttlMs / 2)) },
    ),
  ],
  [
    "R-13",
    "keeps values for ever",
    changingUpdates((request) => ({ ...request, ttlMs: undefined })),
  ],
  ["P-11", "shows values until they are deleted", withLead(60_000)],
  ["P-2", "hides values before they have expired", withLead(-1_000)],
  [
    "I-4",
    "does not write the index of values that expire",
    broken(() => ({ batch: (batch) => without(batch, "expiries") })),
  ],
  [
    "R-14",
    "sends the changes of a group one by one",
    broken(() => ({
      effects: (effects) => ({
        ...effects,
        messages: effects.messages.flatMap(({ to, message }) =>
          separate(message).map((part) => ({ to, message: part })),
        ),
      }),
    })),
  ],
  [
    "R-14",
    "carries out only the first change of a group",
    changingUpdates((request) => ({ ...request, others: request.others && [] })),
  ],
  [
    "P-2",
    "reads several keys at different moments",
    broken(() => {
      let others: readonly { readonly key: string }[] | undefined;
      return {
        reply: (reply) => {
          if (reply.type !== "readReply" || reply.others === undefined) return reply;
          const earlier = (others ?? reply.others) as typeof reply.others;
          others = reply.others;
          return { ...reply, others: earlier };
        },
      };
    }),
    9,
  ],
  [
    "R-15",
    "counts an addition whenever it is sent",
    changingUpdates((request) =>
      request.add === undefined
        ? request
        : { ...request, add: { ...request.add, id: `addition ~${++repeated}` } },
    ),
  ],
  [
    "R-15",
    "forgets additions that a server that is away may have, too",
    opened(({ config }) => ({
      config: { ...config, tuning: { ...config.tuning, awayAdditionsMax: 0 } },
    })),
    39,
  ],
];

describe("the simulator finds a replica that", () => {
  it.each(CANARIES.map(([rule, what, system, known = 1]) => ({ rule, what, system, known })))(
    "$what ($rule)",
    ({ rule, system, known }) => {
      const caught = seedsFrom(known, SEEDS_MAX).find(
        (seed) => run(seed, system).violation?.rule === rule,
      );
      expect(caught).toBeDefined();
    },
  );
});
