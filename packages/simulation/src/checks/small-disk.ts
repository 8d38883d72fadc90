/**
 * Checks how servers with small disks make room: only while a majority has the awaited clock, and
 * whenever the data fits.
 */
import { dataBytes } from "../cluster/capacity.js";
import type { SimulatedCluster } from "../cluster/cluster.js";
import { healOnce } from "../cluster/heal.js";
import type { Instance } from "../cluster/instance.js";
import { Violation } from "../violation.js";
import type { Knowledge } from "./knowledge.js";

/** Heartbeats in which the other servers agree. */
const ROUNDS_MIN = 20;
/**
 * Heartbeats for two refused transfers, a survey and a third transfer, with the pauses between them
 * and a key at a time.
 */
const ROUNDS_MAX = 160;
/**
 * A server knows its room only to the size of one reply, which can be all the data. It also keeps a
 * margin.
 */
const CAPACITY_FACTOR = 2.5;

export function checkAwaited({ cluster, everDurable }: Knowledge, instance: Instance): void {
  const { label, name, members, held } = instance;
  const awaited = held?.cut.awaited;
  if (awaited === undefined || cluster.disks.lost > 0) return;
  const holders = members.filter(
    (other) => other !== name && everDurable.get(other)?.dominates(awaited) === true,
  );
  // Members may have joined since it began.
  if (holders.length > Math.min(members.length, cluster.setup.servers) / 2) return;
  throw new Violation(
    "R-4",
    `${label} makes room, but only ${holders.length} others have ${awaited.toString()}`,
  );
}

/**
 * Heals everything but the small disks, whose servers must catch up if the data fits. Then the
 * disks are enlarged.
 * @throws Violation
 */
export function checkSmallDisks(cluster: SimulatedCluster): void {
  for (const small of cluster.servers()) {
    if (small.capacityBytes === undefined) continue;
    cluster.network.unblockAll();
    for (let round = 1; round <= ROUNDS_MIN || mustCatchUp(cluster, small); round++) {
      if (round > ROUNDS_MAX) {
        const room = `${dataBytes(small.disk)} of its ${small.capacityBytes} bytes are in use`;
        throw new Violation(
          "R-12",
          `${small.label} does not catch up, although the data fits: ${room}`,
        );
      }
      healOnce(cluster);
    }
    small.capacityBytes = undefined;
  }
}

/** Whether a majority has updates that the server lacks, and their data fits its disk. */
function mustCatchUp(cluster: SimulatedCluster, small: Instance): boolean {
  const { clock, capacityBytes = 0 } = small;
  const ahead = cluster.servers().filter((other) => !clock.dominates(other.clock));
  if (ahead.length <= cluster.members.length / 2) return false;
  return ahead.every((other) => {
    const ownBytes = other.clock.dominates(clock) ? 0 : liveBytes(small.held);
    return CAPACITY_FACTOR * (liveBytes(other.held) + ownBytes) <= capacityBytes;
  });
}

/**
 * What the versions take in containers and index, roughly. Remembered deletes do not count: a
 * server can do without them.
 */
function liveBytes(held: Instance["held"]): number {
  let bytes = 0;
  for (const [key, container] of held?.containers ?? [])
    for (const { dot, value } of container)
      bytes += 2 * (key.length + dot.node.length) + value.bytes.length + 18;
  return bytes;
}
