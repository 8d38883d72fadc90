/** The least that updates cost with vclock's replica: what another store or another journal could come near to. */
import { resolve } from "node:path";
import { THIS_BUILD } from "../build.js";
import { SERVERS, type System } from "../system.js";
import { Cluster } from "../vclock.js";

export const replica: System = {
  name: "replica",
  start: async (workspace) => {
    // What was built: a process of its own cannot run TypeScript.
    const main = resolve(import.meta.dirname, "../../../dist/systems/replica/server.js");
    const cluster = await Cluster.start(workspace, SERVERS, {}, {}, { ...THIS_BUILD, main });
    return {
      versions: "vclock with a store that keeps nothing",
      processes: cluster.processes,
      ways: [
        {
          title: "bare replica update, quorum",
          kind: "update",
          connect: cluster.connect("quorum"),
          counterpart: "vclock update, quorum",
        },
      ],
    };
  },
};
