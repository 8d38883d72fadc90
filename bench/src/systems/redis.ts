/**
 * A Redis primary with replicas, all of which sync their append-only file at every write.
 */
import { Redis } from "ioredis";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import type { StoreClient } from "../load/client.js";
import { coalesceWrites } from "./sockets.js";
import { packageVersion, SERVERS, type System, TIMEOUT_MS } from "./system.js";

export const redis: System = {
  name: "redis",
  needs: { program: "redis-server", install: "apt-get install redis-server" },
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
    const connect = (): Promise<RedisClient> => RedisClient.connect(primary);
    await workspace.until("the start of Redis", async () => {
      const client = await connect();
      const replicas = await client.onlineReplicas();
      await client.close();
      return replicas === SERVERS - 1;
    });
    return {
      versions: `Redis ${programVersion("redis-server")} with ioredis ${packageVersion("ioredis")}`,
      processes,
      ways: [
        {
          title: "Redis SET, WAIT 1",
          kind: "update",
          connect,
          counterpart: "vclock update, quorum",
        },
        { title: "Redis GET", kind: "read", connect, counterpart: "vclock read, one" },
        { title: "Redis", kind: "mix", connect },
      ],
    };
  },
};

/** Sets a key if its value is still what was read. */
const REPLACE = `if redis.call("GET", KEYS[1]) == ARGV[1] then
  redis.call("SET", KEYS[1], ARGV[2])
  return 1
end
return 0`;

const REPLICAS_THAT_HAVE_IT = 1;

interface WithReplace extends Redis {
  replace(key: string, seen: Buffer, value: Buffer): Promise<number>;
}

/**
 * `SET` and `WAIT 1`, or `GET`, at the primary.
 *
 * `WAIT` blocks its connection, and stands for all writes before it. So everything set in one turn of the event loop is sent
 * at once with one `WAIT` behind it.
 */
class RedisClient implements StoreClient<Buffer> {
  readonly #redis: WithReplace;
  /** The `WAIT` behind the writes of this turn of the event loop. */
  #waiting: Promise<void> | undefined;

  private constructor(redis: WithReplace) {
    this.#redis = redis;
  }

  static async connect(port: number): Promise<RedisClient> {
    const redis = new Redis({ host: LOOPBACK, port, lazyConnect: true, retryStrategy: () => null });
    redis.defineCommand("replace", { numberOfKeys: 1, lua: REPLACE });
    // Each failed operation rejects. Without a listener, the library prints the error as well.
    redis.on("error", () => undefined);
    await redis.connect();
    return new RedisClient(redis as WithReplace);
  }

  async read(key: string): Promise<Buffer | undefined> {
    coalesceWrites(this.#redis.stream);
    return (await this.#redis.getBuffer(key)) ?? undefined;
  }

  async write(key: string, value: Uint8Array): Promise<void> {
    const replicated = this.#replicated();
    await Promise.all([this.#redis.set(key, Buffer.from(value)), replicated]);
  }

  async replace(key: string, value: Uint8Array, seen = Buffer.of()): Promise<boolean> {
    const replicated = this.#replicated();
    const replaced = this.#redis.replace(key, seen, Buffer.from(value));
    return (await Promise.all([replaced, replicated]))[0] === 1;
  }

  async onlineReplicas(): Promise<number> {
    return (await this.#redis.info("replication")).split("state=online").length - 1;
  }

  async close(): Promise<void> {
    this.#redis.disconnect();
  }

  /** Resolves when a replica has everything that is sent in this turn. */
  #replicated(): Promise<void> {
    return (this.#waiting ??= new Promise((resolve) => {
      const { stream } = this.#redis;
      stream.cork();
      process.nextTick(() => {
        this.#waiting = undefined;
        resolve(this.#wait());
        stream.uncork();
      });
    }));
  }

  async #wait(): Promise<void> {
    const replicas = await this.#redis.wait(REPLICAS_THAT_HAVE_IT, TIMEOUT_MS);
    if (replicas < REPLICAS_THAT_HAVE_IT) throw new Error("Redis did not replicate in time");
  }
}
