/** A cluster of etcd. */
import { join } from "node:path";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import { packageVersion, SERVERS, type System, type Way } from "../system.js";
import { GatewayClient } from "./gateway-client.js";
import { GrpcClient } from "./grpc-client.js";
import { GrpcConnection } from "./grpc.js";

export const etcd: System = {
  name: "etcd",
  needs: { program: "etcd", install: "apt-get install etcd-server" },
  start: async (workspace) => {
    const ports = await freePorts(2 * SERVERS);
    const members = Array.from({ length: SERVERS }, (_, at) => ({
      name: `etcd-${at + 1}`,
      client: `${LOOPBACK}:${ports[at]}`,
      peer: `http://${LOOPBACK}:${ports[SERVERS + at]}`,
    }));
    const processes = members.map(({ name, client, peer }) => {
      const flags = {
        name,
        "data-dir": join(workspace.directory, name),
        "listen-client-urls": `http://${client}`,
        "advertise-client-urls": `http://${client}`,
        "listen-peer-urls": peer,
        "initial-advertise-peer-urls": peer,
        "initial-cluster": members.map((each) => `${each.name}=${each.peer}`).join(","),
        logger: "zap",
        "log-level": "error",
      };
      const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
      return workspace.start(name, "etcd", args);
    });
    await workspace.until("the start of etcd", async () => {
      const answers = await Promise.all(
        members.map(({ client }) => fetch(`http://${client}/health`)),
      );
      const health = await Promise.all(answers.map((answer) => answer.json()));
      return health.every((each) => (each as { readonly health: string }).health === "true");
    });
    const address = (index: number): string => members[index % SERVERS]?.client as string;
    const way = (title: string, kind: Way["kind"], serializable = false): Way => ({
      title,
      kind,
      connect: async (index) => new GatewayClient(address(index), serializable),
      connectDeep: async (index) =>
        new GrpcClient(await GrpcConnection.open(address(index)), serializable),
    });
    return {
      versions: `etcd ${programVersion("etcd")} with undici ${packageVersion("undici")}`,
      processes,
      ways: [
        { ...way("etcd put", "update"), counterpart: "vclock update, quorum" },
        { ...way("etcd get, linearizable", "read"), counterpart: "vclock read, quorum" },
        { ...way("etcd get, serializable", "read", true), counterpart: "vclock read, one" },
        way("etcd", "mix"),
      ],
    };
  },
};
