/** Counts what the server `s1` reads from its disk. */
import type { Cluster } from "./cluster.js";

export function recordsRead({ world }: Cluster, act: () => void): number {
  const disk = world.disk("s1");
  const get = disk.get.bind(disk);
  const range = disk.range.bind(disk);
  let records = 0;
  disk.get = (key) => {
    records++;
    return get(key);
  };
  disk.range = function* (of) {
    for (const pair of range(of)) {
      records++;
      yield pair;
    }
  };
  act();
  Object.assign(disk, { get, range });
  return records;
}
