/**
 * Draws a schedule from a seed.
 *
 * There are four parallel tracks of faults: for the network, for processes, for intruders, and for
 * disks. Each draws its kinds from a deck, so that every kind comes before any is repeated. Disk
 * faults happen only when the others are quiet, because vclock guarantees to survive one lost disk
 * at a time.
 */
import { Random } from "@vclock/simulation";
import { type FrameFaults, NO_FRAME_FAULTS } from "../cluster/frames.js";
import type { DisconnectStyle } from "../cluster/network.js";
import { everyServer, type Position } from "../scenario/types.js";
import {
  type ChaosSchedule,
  type Fault,
  type FaultKind,
  killsOf,
  type LoadPlan,
} from "./schedule.js";

export interface DrawOptions {
  readonly seed: bigint;
  readonly servers: number;
  readonly load: LoadPlan;
  /** `undefined`: as long as the kills need. */
  readonly durationMs: number | undefined;
  readonly killsMax: number | undefined;
  readonly kinds: readonly FaultKind[];
}

const NETWORK: readonly FaultKind[] = [
  "partition",
  "partial-partition",
  "one-way",
  "flap",
  "delay",
  "reorder",
  "drop",
  "double",
];
const PROCESS: readonly FaultKind[] = [
  "kill",
  "kill-all",
  "pause",
  "stop",
  "fill-disk",
  "jump-clock",
];
const INTRUDER: readonly FaultKind[] = ["intruder"];
const DISK: readonly FaultKind[] = ["lose-disk", "restore-disk", "join"];

/**
 * The first fault comes later, when the servers are connected and the clients have written
 * something.
 */
const FIRST_MS = 800;
/** The time from one quiet moment to the next. */
const CYCLE_MS = 5_000;
/** All other faults end this long before a disk fault, and begin this long after it. */
const QUIET_BEFORE_MS = 1_400;
const QUIET_AFTER_MS = 300;
/** The longest duration when the schedule has few kills or none. */
const DURATION_MS_MAX = 4 * 3_600_000;

export function drawSchedule(options: DrawOptions): ChaosSchedule {
  const { seed, servers, load, killsMax } = options;
  const random = new Random(seed);
  const tuning = drawTuning(random.fork());
  const durationMs = options.durationMs ?? durationFor(options);
  const faults = drawFaults(options, durationMs);
  return { seed, servers, durationMs, load, tuning, killsMax, faults };
}

/** Long enough for some more kills than wanted, because some are skipped. */
function durationFor(options: DrawOptions): number {
  const wanted = (options.killsMax ?? 0) * 1.25;
  for (let durationMs = 4 * CYCLE_MS; durationMs < DURATION_MS_MAX; durationMs *= 1.5) {
    const faults = drawFaults(options, Math.round(durationMs));
    if (faults.reduce((sum, fault) => sum + killsOf(fault), 0) >= wanted) {
      return Math.round(durationMs);
    }
  }
  return DURATION_MS_MAX;
}

function drawFaults(options: DrawOptions, durationMs: number): readonly Fault[] {
  const { seed, servers, kinds } = options;
  const random = new Random(seed);
  // Skip the random stream of the tuning, so that the faults do not depend on how many numbers it
  // draws.
  random.fork();
  const chosen = (track: readonly FaultKind[]): readonly FaultKind[] =>
    track.filter((kind) => kinds.includes(kind));
  const network = random.fork();
  const process = random.fork();
  const disk = random.fork();
  const intruder = random.fork();
  const quiet = chosen(DISK).length > 0 && servers > 1 ? quietTimes(durationMs) : [];
  const busy: Track = { durationMs, quiet, servers };
  const faults = [
    ...drawTrack(network, chosen(NETWORK), busy, 250),
    ...drawTrack(process, chosen(PROCESS), busy, 150),
    ...drawTrack(intruder, chosen(INTRUDER), busy, 600),
    ...drawDisks(disk, chosen(DISK), busy),
  ];
  return faults.sort((a, b) => a.atMs - b.atMs);
}

/** The times of disk faults. */
function quietTimes(durationMs: number): readonly number[] {
  const times: number[] = [];
  const first = Math.min(CYCLE_MS, durationMs / 4);
  for (let atMs = first; atMs + QUIET_BEFORE_MS < durationMs; atMs += CYCLE_MS) {
    times.push(Math.round(atMs));
  }
  return times;
}

interface Track {
  readonly durationMs: number;
  readonly quiet: readonly number[];
  readonly servers: number;
}

/** One fault after another, with gaps between them, and none in a quiet moment. */
function drawTrack(
  random: Random,
  kinds: readonly FaultKind[],
  track: Track,
  gapMs: number,
): readonly Fault[] {
  if (kinds.length === 0) return [];
  const deck = deckOf(random, kinds);
  const faults: Fault[] = [];
  for (let atMs = FIRST_MS + random.below(gapMs); ;) {
    const quietMs = track.quiet.find((each) => each + QUIET_AFTER_MS > atMs);
    const endMs = Math.min(
      quietMs === undefined ? Infinity : quietMs - QUIET_BEFORE_MS,
      track.durationMs,
    );
    const lengthMs = 500 + random.below(1_200);
    if (endMs - atMs >= 400) {
      const forMs = Math.min(lengthMs, endMs - atMs);
      const kind = deck.next().value;
      faults.push(drawFault(random, kind, Math.round(atMs), Math.round(forMs), track.servers));
      atMs += forMs + gapMs + random.below(3 * gapMs);
    } else if (quietMs === undefined || quietMs >= track.durationMs) {
      return faults;
    } else {
      atMs = quietMs + QUIET_AFTER_MS + random.below(gapMs);
    }
  }
}

function drawDisks(random: Random, kinds: readonly FaultKind[], track: Track): readonly Fault[] {
  if (kinds.length === 0) return [];
  const deck = deckOf(random, kinds);
  const faults: Fault[] = [];
  for (let next = 0; next < track.quiet.length; next += 1) {
    const atMs = track.quiet[next] ?? 0;
    let kind = deck.next().value;
    // `restore-disk` copies the disk now, and restores it at the next quiet moment. If there is
    // none, draw another kind.
    const ageMs = (track.quiet[next + 1] ?? 0) - atMs;
    if (kind === "restore-disk" && ageMs < 0) kind = deck.next().value;
    if (kind === "restore-disk" && ageMs < 0) continue;
    if (kind === "restore-disk") next += 1;
    faults.push(drawFault(random, kind, atMs, Math.max(0, ageMs), track.servers));
  }
  return faults;
}

/** @param forMs the longest time until everything is healed again */
function drawFault(
  random: Random,
  kind: FaultKind,
  atMs: number,
  forMs: number,
  servers: number,
): Fault {
  const all = everyServer(servers);
  const server = random.below(servers);
  switch (kind) {
    case "kill":
    case "stop":
      return { kind, atMs, server, downMs: random.below(Math.ceil(forMs / 2)) };
    case "kill-all":
      return { kind, atMs, downMs: all.map(() => random.below(Math.ceil(forMs / 2))) };
    case "pause":
    case "fill-disk":
      return { kind, atMs, forMs, server };
    case "partition": {
      const order = shuffled(random, all);
      const cut = 1 + random.below(servers - 1);
      const groups = [order.slice(0, cut).sort(byNumber), order.slice(cut).sort(byNumber)];
      return { kind, atMs, forMs, groups, how: drawStyle(random) };
    }
    case "partial-partition":
      return { kind, atMs, forMs, between: drawPair(random, all), how: drawStyle(random) };
    case "one-way": {
      const others = all.filter((each) => each !== server);
      const order = shuffled(random, others);
      const to = order.slice(0, 1 + random.below(others.length)).sort(byNumber);
      const how = random.chance(0.5) ? "silent" : "swallow";
      return { kind, atMs, forMs, from: server, to, how };
    }
    case "flap": {
      const everyMs = 30 + random.below(Math.max(1, Math.min(300, Math.floor(forMs / 4))));
      const between = drawPair(random, all);
      return { kind, atMs, forMs, between, how: drawStyle(random), everyMs };
    }
    case "delay":
    case "reorder":
    case "drop":
    case "double": {
      const from = random.chance(0.5) ? all : [server];
      return { kind, atMs, forMs, from, to: all, faults: drawFrameFaults(random, kind) };
    }
    case "lose-disk":
    case "join": {
      const againMs = random.chance(0.4) ? random.below(400) : undefined;
      return { kind, atMs, server, downMs: random.below(500), againMs };
    }
    case "restore-disk":
      return { kind, atMs, server, copyAfter: random.chance(0.5) ? "kill" : "stop", ageMs: forMs };
    case "jump-clock": {
      const seconds = random.pick([-86_400 * 365, -3_600, -5, 5, 3_600, 86_400 * 365]);
      return { kind, atMs, forMs, server, seconds };
    }
    case "intruder": {
      // Of two servers, the earlier dials the later.
      const dialled = 1 + random.below(servers - 1);
      return { kind, atMs, forMs, server: dialled, as: random.below(dialled) };
    }
  }
}

function drawFrameFaults(
  random: Random,
  kind: "delay" | "reorder" | "drop" | "double",
): FrameFaults {
  const share = random.pick([0.05, 0.2, 0.5]);
  const lateMs = random.pick([5, 50, 400]);
  switch (kind) {
    case "delay":
      return { ...NO_FRAME_FAULTS, delayMs: random.pick([5, 40, 200]) };
    case "reorder":
      return random.chance(0.5)
        ? { ...NO_FRAME_FAULTS, swap: share }
        : { ...NO_FRAME_FAULTS, late: share, lateMs };
    case "drop":
      return { ...NO_FRAME_FAULTS, drop: share };
    case "double":
      return { ...NO_FRAME_FAULTS, double: share, lateMs };
  }
}

/** Small limits make rare situations common: staged transfers, full queues, forgotten deletes. */
function drawTuning(random: Random): Readonly<Record<string, number>> {
  const tuning: Record<string, number> = {
    heartbeatMs: random.pick([50, 100, 200]),
    silenceMs: random.pick([600, 1_000]),
    pullTimeoutMs: random.pick([300, 1_000]),
  };
  const maybe = (name: string, values: readonly number[]): void => {
    const chosen = random.pick(values);
    if (random.chance(0.5)) tuning[name] = chosen;
  };
  maybe("graceMs", [0, 10, 200]);
  maybe("pullEntriesMax", [1, 5, 50]);
  maybe("pullBytesMax", [100, 1_000]);
  maybe("applyKeysMax", [1, 3]);
  maybe("waitingOperationsMax", [2, 50]);
  maybe("rememberedDeletesMax", [0, 1, 5]);
  maybe("operationsPerMessageMax", [1, 3]);
  return tuning;
}

function drawStyle(random: Random): DisconnectStyle {
  return random.pick(["silent", "reset", "swallow"]);
}

function drawPair(random: Random, items: readonly Position[]): readonly [Position, Position] {
  const [a = 0, b = 0] = shuffled(random, items).slice(0, 2).sort(byNumber);
  return [a, b];
}

function byNumber(a: number, b: number): number {
  return a - b;
}

function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const order = [...items];
  for (let last = order.length - 1; last > 0; last -= 1) {
    const other = random.below(last + 1);
    [order[last], order[other]] = [order[other] as T, order[last] as T];
  }
  return order;
}

/** Draws every item before any is repeated. */
function* deckOf<T>(random: Random, items: readonly T[]): Generator<T, never> {
  for (;;) yield* shuffled(random, items).reverse();
}
