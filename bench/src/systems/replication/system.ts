/** The least that replicating an update over `node:net` and msgpackr costs: what an update in vclock can come near to. */
import { startBareCluster } from "../bare-cluster.js";
import { connectEcho } from "../echo/system.js";
import { SERVERS, type System } from "../system.js";

export const replication: System = {
  name: "replication",
  start: async (workspace) => {
    const { processes, ports } = await startBareCluster(workspace, "replication");
    return {
      versions: "bare replication: msgpackr over node:net, to three servers with a file each",
      processes,
      ways: [
        {
          title: "bare replication",
          kind: "update",
          connect: (index) => connectEcho(ports[index % SERVERS] as number),
          counterpart: "vclock update, quorum",
        },
      ],
    };
  },
};
