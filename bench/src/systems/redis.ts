/**
 * A Redis primary with replicas, all of which sync their append-only file at every write.
 */
import { Redis } from "ioredis";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import type { StoreClient } from "../load/client.js";
import { packageVersion, SERVERS, type System, TIMEOUT_MS } from "./system.js";

export const redis: System = {
  name: "redis",
  needs: { program: "redis-server", install: "conda install -c conda-forge redis-server" },
  start: async (workspace) => {
    const ports = await freePorts(SERVERS);
    const [primary = 0] = ports;
    const processes = [];
    for (const port of ports) {
      const flags = {
        port,
        bind: LOOPBACK,
        dir: await workspace.folder("redis"),
        appendonly: "yes",
        appendfsync: "always",
        save: "",
        "repl-diskless-sync-delay": 0,
        ...(port === primary ? {} : { replicaof: `${LOOPBACK} ${primary}` }),
      };
      const args = Object.entries(flags).flatMap(([name, value]) => [`--${name}`, String(value)]);
      processes.push(workspace.start(`redis-${port}`, "redis-server", args));
    }
    await workspace.until("the start of Redis", async () => {
      const client = await open(primary);
      const info = await client.info("replication").finally(() => client.disconnect());
      return info.match(/state=online/g)?.length === SERVERS - 1;
    });
    const version = programVersion("redis-server") ?? "";
    const wait = version.localeCompare("7.2", "en", { numeric: true }) < 0 ? "WAIT" : "WAITAOF";
    const connect = async (): Promise<StoreClient> => redisClient(await open(primary), wait);
    return {
      versions: `Redis ${version} with ioredis ${packageVersion("ioredis")}`,
      processes,
      ways: [
        {
          title: `Redis SET, ${wait}`,
          kind: "update",
          connect,
          counterparts: ["vclock update, quorum", "vclock update, quorum, same order"],
        },
        { title: "Redis GET", kind: "read", connect, counterparts: ["vclock read, one"] },
      ],
    };
  },
};

async function open(port: number): Promise<Redis> {
  const client = new Redis({ host: LOOPBACK, port, lazyConnect: true, retryStrategy: () => null });
  // Each failed operation rejects. Without a listener, the library prints the error as well.
  client.on("error", () => undefined);
  await client.connect();
  return client;
}

/**
 * @param wait `WAITAOF` waits until the primary and a replica have synced a write, and `WAIT` until
 *   a replica has received it
 */
function redisClient(client: Redis, wait: "WAIT" | "WAITAOF"): StoreClient {
  const copies = wait === "WAIT" ? [1] : [1, 1];
  return {
    read: async (key) => (await client.getBuffer(key)) ?? undefined,
    write: async (key, value) => {
      // Both commands leave in one packet.
      client.stream.cork();
      const replies = [
        client.set(key, Buffer.from(value)),
        client.call(wait, ...copies, TIMEOUT_MS),
      ];
      client.stream.uncork();
      const [, reached] = await Promise.all(replies);
      if ([reached].flat().includes(0)) throw new Error("Redis did not replicate in time");
    },
    close: async () => client.disconnect(),
  };
}
