/** The least that updates cost with vclock's replica: what another `Store` could come near to. */
import { THIS_BUILD } from "../build.js";
import { builtServer, SERVERS, type System } from "../system.js";
import { Cluster } from "../vclock.js";

export const noStore: System = {
  name: "no-store",
  start: async (workspace) => {
    const main = builtServer("no-store");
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
