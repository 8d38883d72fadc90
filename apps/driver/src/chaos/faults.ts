/** Injects the faults of a schedule. */
import { directionsBetween } from "../cluster/network.js";
import { type Position, serverName } from "../scenario/types.js";
import { alone, type ChaosContext, type FaultHandler } from "./context.js";
import { emptyDisk, restoreDisk } from "./disk-faults.js";
import { intrude } from "./intruder.js";
import type { Fault, FaultKind } from "./schedule.js";

/**
 * How long to wait until a server has compared its clock with the others, which it does every
 * second.
 */
const IN_STEP_MS = 2_000;
const LOOK_MS = 100;

const kill: FaultHandler<"kill" | "stop"> = ({ kind, server, downMs }, context) =>
  alone([server], context, async () => {
    await context.servers.end(server, kind);
    await context.sleep(downMs);
    await context.servers.start(server);
  });

const killAll: FaultHandler<"kill-all"> = ({ downMs }, context) => {
  const { servers } = context;
  const { all } = servers.cluster;
  return alone(all, context, async () => {
    await Promise.all(all.map((server) => servers.end(server, "kill")));
    await Promise.all(
      all.map(async (server) => {
        await context.sleep(downMs[server] ?? 0);
        await servers.start(server);
      }),
    );
  });
};

const pause: FaultHandler<"pause"> = ({ server, forMs }, context) =>
  alone([server], context, async () => {
    const { cluster } = context.servers;
    await cluster.pause(server, "pass");
    await context.sleep(forMs);
    cluster.resume(server);
  });

const partition: FaultHandler<"partition"> = ({ groups, how, forMs }, context) =>
  undoAfter(forMs, context, context.network.disconnect(directionsBetween(groups), how));

const partialPartition: FaultHandler<"partial-partition"> = (fault, context) =>
  undoAfter(fault.forMs, context, context.network.disconnect(bothWays(fault.between), fault.how));

const oneWay: FaultHandler<"one-way"> = ({ from, to, how, forMs }, context) =>
  undoAfter(forMs, context, context.network.disconnect([{ from: [from], to }], how));

const flap: FaultHandler<"flap"> = async ({ between, how, forMs, everyMs }, context) => {
  const untilMs = performance.now() + forMs;
  while (performance.now() < untilMs && !context.ending.aborted) {
    await undoAfter(everyMs, context, context.network.disconnect(bothWays(between), how));
    await context.sleep(everyMs);
  }
  return undefined;
};

const frames: FaultHandler<"delay" | "reorder" | "drop" | "double"> = (
  { from, to, faults, forMs },
  context,
) => undoAfter(forMs, context, context.network.disturb({ from, to }, faults));

const fillDisk: FaultHandler<"fill-disk"> = async ({ server, forMs }, context) => {
  const { disks, servers } = context;
  if (disks === undefined) return "there are no small disks";
  // Skip a server that is starting or about to get a new id: both need room on its disk.
  const skipped = await alone([server], context, async () => {
    if (servers.barred.has(server)) return "the server had not noticed an old copy yet";
    servers.setFull(server, true);
    disks.fill(serverName(server));
    return undefined;
  });
  if (skipped !== undefined) return skipped;
  return undoAfter(forMs, context, () => {
    disks.free(serverName(server));
    servers.setFull(server, false);
  });
};

const jumpClock: FaultHandler<"jump-clock"> = async ({ server, seconds, forMs }, context) => {
  const { clocks } = context;
  if (clocks === undefined) return "there are no clocks to set";
  // A server that starts meanwhile might reach only the wrong clock.
  return alone(context.servers.cluster.all, context, async () => {
    for (let waitedMs = 0; !(await clocks.isInStep(server)); waitedMs += LOOK_MS) {
      if (waitedMs >= IN_STEP_MS || context.ending.aborted)
        return "the server had not measured the other clocks";
      await context.sleep(LOOK_MS);
    }
    clocks.set(serverName(server), seconds);
    return undoAfter(forMs, context, () => clocks.set(serverName(server), 0));
  });
};

const HANDLERS: { readonly [K in FaultKind]: FaultHandler<K> } = {
  kill,
  stop: kill,
  "kill-all": killAll,
  pause,
  partition,
  "partial-partition": partialPartition,
  "one-way": oneWay,
  flap,
  delay: frames,
  reorder: frames,
  drop: frames,
  double: frames,
  "lose-disk": emptyDisk,
  join: emptyDisk,
  "restore-disk": restoreDisk,
  "fill-disk": fillDisk,
  "jump-clock": jumpClock,
  intruder: intrude,
};

/** Injects a fault and undoes it. @returns why it was skipped, or `undefined` */
export function inject(fault: Fault, context: ChaosContext): Promise<string | undefined> {
  // The table has the right handler for each kind, which the compiler cannot see here.
  return (HANDLERS[fault.kind] as FaultHandler<FaultKind>)(fault, context);
}

async function undoAfter(forMs: number, { sleep }: ChaosContext, undo: () => void) {
  await sleep(forMs);
  undo();
  return undefined;
}

function bothWays([a, b]: readonly [Position, Position]) {
  return directionsBetween([[a], [b]]);
}
