/**
 * Starts a cluster for the test files of each worker when the first one asks for it (see
 * `sharedCluster`), and stops it after the last.
 */
import { type AddressInfo, createServer } from "node:net";

import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    /**
     * The port that answers a worker's number with the ports of its cluster: that of its page, then
     * those of the servers.
     */
    sharedCluster: number;
  }
}

export default async function setup({ provide }: TestProject): Promise<() => Promise<void>> {
  const start = async () => {
    // Needs a build, which unit tests do not.
    const { freePorts, Serving } = await import("./processes.js");
    const [admin = "", ...ports] = await freePorts(4);
    const serving = new Serving("--ports", ...ports, "--admin-ports", admin, "none", "none");
    await serving.event("ready");
    return { words: [admin, ...ports].join(" "), serving };
  };
  const clusters = new Map<string, ReturnType<typeof start>>();
  const server = createServer((socket) => {
    socket.setEncoding("utf8").once("data", (worker: string) => {
      const cluster = clusters.get(worker) ?? start();
      clusters.set(worker, cluster);
      void cluster.then(({ words }) => socket.end(words));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  provide("sharedCluster", (server.address() as AddressInfo).port);
  return async () => {
    server.close();
    for (const cluster of clusters.values()) await (await cluster).serving.stop();
  };
}
