/**
 * A key-value bucket of NATS JetStream, replicated over a cluster.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Kvm } from "@nats-io/kv";
import { connect } from "@nats-io/transport-node";
import { canSyncEachWrite, jetstreamSettings } from "@vclock/toolkit/nats";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import type { ServerProcess } from "@vclock/toolkit/server-process";
import type { StoreClient } from "../load/client.js";
import type { Workspace } from "../workspace.js";
import { packageVersion, SERVERS, type System, TIMEOUT_MS } from "./system.js";

const BUCKET = "bench";

export const nats: System = {
  name: "nats",
  needs: { program: "nats-server", install: ".ci/install" },
  start: async (workspace) => {
    const { servers, processes, version } = await startNats(workspace);
    await workspace.until("the start of NATS", () => createBucket(servers));
    const open = (index: number): Promise<StoreClient> =>
      natsClient(servers[index % SERVERS] as string);
    return {
      versions: `${version} with @nats-io/kv ${packageVersion("@nats-io/kv")}`,
      processes,
      ways: [
        {
          title: "NATS KV put",
          kind: "update",
          connect: open,
          counterparts: ["vclock update, quorum"],
        },
        { title: "NATS KV get", kind: "read", connect: open, counterparts: ["vclock read, one"] },
      ],
    };
  },
};

export interface NatsServers {
  /** `host:port` of each. */
  readonly servers: readonly string[];
  readonly processes: readonly ServerProcess[];
  /** For the results. */
  readonly version: string;
}

/** Starts a cluster with empty folders. It does not serve yet. */
export async function startNats(workspace: Workspace): Promise<NatsServers> {
  const version = programVersion("nats-server") ?? "";
  const addresses = (await freePorts(2 * SERVERS)).map((port) => `${LOOPBACK}:${port}`);
  const servers = addresses.slice(SERVERS);
  const routes = addresses.slice(0, SERVERS);
  const start = async (listen: string, at: number): Promise<ServerProcess> => {
    const name = `nats-${at + 1}`;
    const file = join(workspace.directory, `${name}.conf`);
    const cluster = {
      name: "bench",
      listen: routes[at],
      routes: routes.map((to) => `nats://${to}`),
    };
    // JSON is valid in this format.
    const options = {
      server_name: name,
      listen,
      jetstream: jetstreamSettings(join(workspace.directory, name), version),
      cluster,
    };
    await writeFile(file, JSON.stringify(options));
    return workspace.start(name, "nats-server", ["--config", file]);
  };
  const syncs = canSyncEachWrite(version) ? "" : " (syncs every two minutes)";
  return {
    servers,
    processes: await Promise.all(servers.map(start)),
    version: `NATS ${version}${syncs}`,
  };
}

/** Succeeds once the servers have found each other. @returns whether every replica is up to date */
async function createBucket(servers: readonly string[]): Promise<boolean> {
  const connection = await connect({ servers: [...servers], reconnect: false });
  try {
    const kv = await new Kvm(connection).create(BUCKET, { replicas: SERVERS, history: 1 });
    const { cluster } = (await kv.status()).streamInfo;
    const current = (cluster?.replicas ?? []).filter((replica) => replica.current);
    return cluster?.leader !== undefined && current.length === SERVERS - 1;
  } finally {
    await connection.close();
  }
}

async function natsClient(server: string): Promise<StoreClient> {
  const options = { servers: [server], reconnect: false, ignoreClusterUpdates: true };
  const connection = await connect(options);
  const kv = await new Kvm(connection).open(BUCKET, { timeout: TIMEOUT_MS });
  return {
    read: async (key) => (await kv.get(key)) ?? undefined,
    write: (key, value) => kv.put(key, value),
    close: () => connection.close(),
  };
}
