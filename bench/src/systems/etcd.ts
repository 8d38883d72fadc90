/**
 * A cluster of etcd, with two clients. gRPC costs the servers least, but a Node client most. The
 * JSON gateway is the other way round.
 */
import { join } from "node:path";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import { Etcd3 } from "etcd3";
import type { Connect, StoreClient } from "../load/client.js";
import { HttpClient } from "./http-client.js";
import { packageVersion, SERVERS, type System } from "./system.js";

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
    const grpc =
      (serializable: boolean): Connect =>
      async (index) =>
        grpcClient(address(index), serializable);
    const gateway: Connect = async (index) => new GatewayClient(address(index));
    const update = "vclock update, quorum";
    const read = "vclock read, quorum";
    return {
      versions: `etcd ${programVersion("etcd")} with etcd3 ${packageVersion("etcd3")} and undici ${packageVersion("undici")}`,
      processes,
      ways: [
        { title: "etcd put", kind: "update", connect: grpc(false), counterparts: [update] },
        {
          title: "etcd get, linearizable",
          kind: "read",
          connect: grpc(false),
          counterparts: [read],
        },
        {
          title: "etcd get, serializable",
          kind: "read",
          connect: grpc(true),
          counterparts: ["vclock read, one"],
        },
        { title: "etcd put over HTTP", kind: "update", connect: gateway, counterparts: [update] },
        {
          title: "etcd get over HTTP, linearizable",
          kind: "read",
          connect: gateway,
          counterparts: [read],
        },
      ],
    };
  },
};

/** @param serializable whether the server answers reads alone: the value may be old */
function grpcClient(address: string, serializable: boolean): StoreClient {
  // Without a pool of its own, each client would share one connection with all others.
  const client = new Etcd3({
    hosts: address,
    grpcOptions: { "grpc.use_local_subchannel_pool": 1 },
  });
  return {
    read: async (key) => (await client.kv.range({ key: Buffer.from(key), serializable })).kvs[0],
    write: (key, value) => client.kv.put({ key: Buffer.from(key), value: Buffer.from(value) }),
    close: async () => client.close(),
  };
}

class GatewayClient extends HttpClient implements StoreClient {
  async read(key: string): Promise<unknown> {
    const { kvs = [] } = await this.#post("range", { key: base64(key) });
    return kvs[0];
  }

  write(key: string, value: Uint8Array): Promise<unknown> {
    return this.#post("put", { key: base64(key), value: base64(value) });
  }

  async #post(method: "range" | "put", message: object): Promise<{ readonly kvs?: unknown[] }> {
    const request = { method: "POST", path: `/v3/kv/${method}`, body: JSON.stringify(message) };
    const { body } = await this.request([200], request);
    return (await body.json()) as object;
  }
}

function base64(data: string | Uint8Array): string {
  return Buffer.from(data as string).toString("base64");
}
