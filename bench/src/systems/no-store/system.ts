/** The least that updates cost with vclock's replica: what another store or another journal could come near to. */
import { resolve } from "node:path";
import { THIS_BUILD } from "../build.js";
import { SERVERS, type System } from "../system.js";
import { Cluster } from "../vclock.js";

export const noStore: System = {
  name: "no-store",
  start: async (workspace) => {
    // What was built: a process of its own cannot run TypeScript.
    const main = resolve(import.meta.dirname, "../../../dist/systems/no-store/server.js");
    const cluster = await Cluster.start(workspace, SERVERS, {}, {}, { ...THIS_BUILD, main });
    return {
      versions: "no store: vclock with a store that keeps nothing",
      processes: cluster.processes,
      ways: [
        {
          title: "no store update, quorum",
          kind: "update",
          connect: cluster.connect("quorum"),
          counterpart: "vclock update, quorum",
        },
      ],
    };
  },
};
