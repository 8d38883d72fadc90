/** Schedules as files: JSON with one fault per line, so that people can compare and edit them. */
import { ScenarioSyntaxError, UsageError } from "../errors.js";
import { tuning } from "../scenario/parse.js";
import { key, server, someServers } from "../scenario/fields.js";
import {
  Fields,
  integer,
  items,
  Misfit,
  misfit,
  number,
  oneOf,
  type Read,
  readYaml,
} from "../yaml/nodes.js";
import { KIND_NAMES } from "./kinds.js";
import type { ChaosSchedule, Fault, FaultKind, LoadPlan } from "./schedule.js";

const FORMAT = 1;
const SERVERS_MAX = 16;
const COUNT_MAX = 1_000_000;
/** The longest time of a timer. */
const MS_MAX = 2 ** 31 - 1;
const SEED = "an integer from 0 to 2^64 - 1";

export function formatChaosSchedule(schedule: ChaosSchedule): string {
  const { seed, faults, killsMax, ...rest } = schedule;
  const head = { format: FORMAT, seed: String(seed), ...rest, ...(killsMax && { killsMax }) };
  const fields = Object.entries(head).map(
    ([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)},`,
  );
  const list = faults.map((fault) => `    ${JSON.stringify(fault)}`);
  return ["{", ...fields, '  "faults": [', list.join(",\n"), "  ]", "}", ""].join("\n");
}

/**
 * Reads a schedule.
 *
 * @param file its name, for messages
 * @throws UsageError with every mistake: file, line, column, and what was expected there
 */
export function parseChaosSchedule(json: string, file: string): ChaosSchedule {
  const read = readYaml(json, file, schedule);
  if ("value" in read) return read.value;
  throw new UsageError(new ScenarioSyntaxError(read.problems).message);
}

/** @throws UsageError unless the text is an integer from 0 to 2^64 - 1 */
export function seedOf(value: string, flag: string): bigint {
  if (isSeed(value)) return BigInt(value);
  throw new UsageError(`${flag} needs ${SEED}, not ${JSON.stringify(value)}.`);
}

function isSeed(value: string): boolean {
  return /^\d{1,20}$/.test(value) && BigInt(value) < 2n ** 64n;
}

const schedule: Read<ChaosSchedule> = (spot) => {
  const what = "a schedule";
  const fields = new Fields(spot, what);
  fields.required("format", integer(FORMAT, FORMAT), what);
  const servers = fields.required("servers", integer(1, SERVERS_MAX), what);
  const faults = fields.required("faults", (at) => items(at, "a list").map(fault(servers)), what);
  const found = {
    seed: fields.required("seed", seed, what),
    servers,
    durationMs: fields.required("durationMs", integer(1, MS_MAX), what),
    load: fields.required("load", load, what),
    tuning: fields.required("tuning", tuning, what),
    killsMax: fields.optional("killsMax", integer(1, COUNT_MAX)),
    faults: faults.sort((a, b) => a.atMs - b.atMs),
  };
  fields.end(what);
  return found;
};

const seed: Read<bigint> = (spot) => {
  const value = key(spot);
  if (!isSeed(value)) throw misfit(spot, SEED);
  return BigInt(value);
};

const load: Read<LoadPlan> = (spot) => {
  const fields = new Fields(spot, "a load");
  const count = (name: string): number => fields.required(name, integer(1, COUNT_MAX), "a load");
  return { clients: count("clients"), keys: count("keys"), rate: count("rate") };
};

type Readers = Readonly<Record<string, Read<unknown>>>;

/** Reads a mapping that has exactly these fields. Those whose name ends in `?` can be missing. */
function mapping(what: string, readers: Readers): Read<unknown> {
  return (spot) => {
    const fields = new Fields(spot, what);
    const entries = Object.entries(readers).flatMap(([given, read]) => {
      const name = given.replace("?", "");
      const value =
        name === given ? fields.required(name, read, what) : fields.optional(name, read);
      return value === undefined ? [] : [[name, value]];
    });
    fields.end(what);
    return Object.fromEntries(entries) as unknown;
  };
}

function many<T>(read: Read<T>, min: number, max: number = SERVERS_MAX): Read<readonly T[]> {
  return (spot) => {
    const list = items(spot, "a list");
    if (list.length >= min && list.length <= max) return list.map(read);
    const size = min === max ? `${min}` : `${min} to ${max}`;
    throw new Misfit(spot, `expected ${size} items, got ${list.length}`);
  };
}

function fault(servers: number): Read<Fault> {
  const one = server(servers);
  const some = someServers(servers);
  const pair = many(one, 2, 2);
  const ms = integer(0, MS_MAX);
  const share = number(0, 1);
  const how = oneOf(["silent", "reset", "swallow"]);
  const frames = {
    forMs: ms,
    from: some,
    to: some,
    faults: mapping("frame faults", {
      drop: share,
      double: share,
      swap: share,
      late: share,
      lateMs: ms,
      delayMs: ms,
    }),
  };
  const emptied = { server: one, downMs: ms, "againMs?": ms };
  const readers: Readonly<Record<FaultKind, Readers>> = {
    kill: { server: one, downMs: ms },
    stop: { server: one, downMs: ms },
    "kill-all": { downMs: many(ms, 1) },
    pause: { forMs: ms, server: one },
    partition: { forMs: ms, groups: many(some, 2), how },
    "partial-partition": { forMs: ms, between: pair, how },
    "one-way": { forMs: ms, from: one, to: some, how },
    flap: { forMs: ms, between: pair, how, everyMs: integer(1, MS_MAX) },
    delay: frames,
    reorder: frames,
    drop: frames,
    double: frames,
    "lose-disk": emptied,
    join: emptied,
    "restore-disk": { server: one, copyAfter: oneOf(["kill", "stop"]), ageMs: ms },
    "fill-disk": { forMs: ms, server: one },
    "jump-clock": { forMs: ms, server: one, seconds: integer(-4e9, 4e9) },
    intruder: { forMs: ms, server: one, as: one },
  };
  return (spot) => {
    const kind = new Fields(spot, "a fault").required("kind", oneOf(KIND_NAMES), "a fault");
    const fields = { kind: () => kind, atMs: ms, ...readers[kind] };
    return mapping(`a ${kind} fault`, fields)(spot) as Fault;
  };
}
