/**
 * Starts the systems that are compared, and fills them.
 */
import type { Run } from "../benchmark.js";
import { type Settings, UsageError } from "../command-line.js";
import { STANDARD_LOAD, Workload, type Load } from "../load/workload.js";
import { etcd } from "./etcd.js";
import { nats } from "./nats.js";
import { redis } from "./redis.js";
import { isInstalled, leftOut, preload, type System, type Way } from "./system.js";
import { vclock } from "./vclock.js";

export const SYSTEMS: readonly System[] = [vclock, etcd, redis, nats];
/** Only some benchmarks compare with these. */
const OTHERS = ["postgresql", "yjs", "tinybase", "pouchdb", "couchdb", "dexie"];

export interface RunningWay extends Way {
  /** Process ids of the system's servers. */
  readonly servers: readonly number[];
}

export interface StartedSystems {
  /** The standard load, with the number of keys that the user wants. */
  readonly load: Load;
  readonly ways: readonly RunningWay[];
  /** Versions, and systems that are not installed. */
  readonly notes: readonly string[];
}

/**
 * Starts all systems that the user wants and that are installed. Each key of the load gets a value.
 */
export async function startSystems({
  settings,
  workspace,
  progress,
}: Run): Promise<StartedSystems> {
  const keys = settings.keys ?? (settings.quick ? 1_000 : STANDARD_LOAD.keys);
  const load = { ...STANDARD_LOAD, keys };
  const records = new Workload(load).records();
  const ways: RunningWay[] = [];
  const versions: string[] = [];
  const missing: string[] = [];
  for (const system of SYSTEMS.filter(({ name }) => isWanted(settings, name))) {
    if (!isInstalled(system)) {
      missing.push(leftOut(system));
      continue;
    }
    progress(`starting ${system.name}`);
    const running = await system.start(workspace);
    const servers = running.processes.map(({ pid = 0 }) => pid);
    ways.push(...running.ways.map((way) => ({ ...way, servers })));
    versions.push(running.versions);
    const writer = running.ways[0];
    if (writer !== undefined) await preload(writer.connect, records);
  }
  return { load, ways, notes: [versions.join("; "), ...missing] };
}

/**
 * Whether `--systems` includes a system. Without the flag, all are wanted.
 *
 * @throws UsageError if the flag names an unknown system
 */
export function isWanted({ systems }: Settings, name: string): boolean {
  const known = [...SYSTEMS.map((system) => system.name), ...OTHERS];
  const wanted = systems?.split(",") ?? known;
  const unknown = wanted.find((each) => !known.includes(each));
  if (unknown === undefined) return wanted.includes(name);
  throw new UsageError(`--systems: unknown system "${unknown}". Use some of ${known.join(",")}.`);
}
