import { type MergeRules, type RunningServer, startServer } from "@vclock/server";
import { freePorts } from "@vclock/toolkit/ports";

import { Commands } from "./cluster.js";

/** Three new servers without data. They run in this process, which saves four processes. */
export class MemoryCluster extends Commands {
  private constructor(readonly servers: readonly RunningServer[]) {
    super(servers.map(({ port }) => String(port)));
  }

  static async start(mergeRules: MergeRules = {}): Promise<MemoryCluster> {
    const ports = await freePorts(6);
    const members = ports.slice(0, 3).map((port, i) => {
      return { name: `s${i + 1}`, host: "localhost", port, adminPort: ports[i + 3] ?? 0 };
    });
    const options = { members, mergeRules, dataDir: null, logLevel: "silent" } as const;
    const servers = await Promise.all(members.map(({ name }) => startServer({ name, ...options })));
    await Promise.all(servers.map((server) => server.untilServing()));
    return new MemoryCluster(servers);
  }

  /** The page of s1. */
  get page(): string {
    return `http://localhost:${this.servers[0]?.adminPort}/`;
  }

  async stop(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.stop()));
  }
}
