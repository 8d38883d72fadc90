/**
 * Starts a cluster for all test files when the first one asks for it (see `sharedCluster`), and
 * stops it after the last.
 */
import { type AddressInfo, createServer } from "node:net";

import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    /**
     * The port that tells the ports of the cluster: that of its page, then those of the servers.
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
  let started: ReturnType<typeof start> | undefined;
  const server = createServer((socket) => {
    started ??= start();
    void started.then(({ words }) => socket.end(words));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  provide("sharedCluster", (server.address() as AddressInfo).port);
  return async () => {
    server.close();
    await (await started)?.serving.stop();
  };
}
