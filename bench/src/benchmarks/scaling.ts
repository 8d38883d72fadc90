import type { Benchmark } from "../benchmark.js";
import { disturbances, measureInRounds, over, p50, perSecond } from "../load/rounds.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import { Cluster } from "../systems/vclock.js";

const SERVERS = [1, 3, 5];
/**
 * For a cluster of three servers. The others get only the first, which also warms the servers up.
 */
const CONNECTIONS = [50, 1, 1_000];
const OPERATIONS = [
  { title: "update, quorum", readShare: 0, level: "quorum" },
  { title: "read, quorum", readShare: 1, level: "quorum" },
  { title: "read, one", readShare: 1, level: "one" },
] as const;

export const scaling: Benchmark = {
  name: "scaling",
  title: "More servers, more connections",
  method: `Only vclock, with one request in flight on each connection. All servers share the machine's cores, so more servers means more work for the same hardware.`,
  run: async (run) => {
    const { quick } = run.settings;
    const load = { ...STANDARD_LOAD, keys: quick ? 100 : STANDARD_LOAD.keys };
    const rows: (number | undefined)[][] = [];
    const all = [];
    for (const servers of quick ? [1, 3] : SERVERS) {
      const cluster = await Cluster.start(run.workspace, servers);
      await cluster.fill(new Workload(load).records());
      for (const connections of servers === 3 ? CONNECTIONS : [load.connections]) {
        const cases = OPERATIONS.map(({ title, readShare, level }) => ({
          title: `${servers} servers, ${connections} connections: ${title}`,
          connect: cluster.connect(level),
          load: { ...load, connections, readShare },
          servers: cluster.pids,
        }));
        const measured = await measureInRounds(run, cases, 1, connections !== load.connections);
        all.push(...measured);
        rows.push([
          servers,
          connections,
          ...measured.flatMap((row) => [over(row, perSecond), over(row, p50)]),
        ]);
      }
      await cluster.stop();
    }
    return {
      head: [
        "servers",
        "connections",
        ...OPERATIONS.flatMap(({ title }) => [`${title}, per second`, "p50 ms"]),
      ],
      rows,
      notes: disturbances(all),
    };
  },
};
