/**
 * Starts the systems that are compared, and fills them.
 */
import type { Run } from "../benchmark.js";
import { UsageError } from "../command-line.js";
import { STANDARD_LOAD, Workload, type Load } from "../load/workload.js";
import { etcd } from "./etcd.js";
import { nats } from "./nats.js";
import { redis } from "./redis.js";
import { isInstalled, leftOut, preload, type System, type Way } from "./system.js";
import { vclock } from "./vclock.js";

export const SYSTEMS: readonly System[] = [vclock, etcd, redis, nats];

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
  for (const system of chosen(settings.systems)) {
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

function chosen(names: string | undefined): readonly System[] {
  if (names === undefined) return SYSTEMS;
  const wanted = names.split(",");
  const known = SYSTEMS.map(({ name }) => name);
  const unknown = wanted.find((name) => !known.includes(name));
  if (unknown === undefined) return SYSTEMS.filter(({ name }) => wanted.includes(name));
  throw new UsageError(`--systems: unknown system "${unknown}". Use some of ${known.join(",")}.`);
}
