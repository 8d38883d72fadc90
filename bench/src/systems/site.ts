/** A site of vclock on a running NATS cluster. */
import { initSite } from "@vclock/nats";
import type { ServerOptions } from "@vclock/server";
import type { Workspace } from "../workspace.js";
import { SERVERS } from "./system.js";
import { Cluster } from "./vclock.js";

interface SiteSetup {
  readonly patterns?: readonly string[];
  /** For each worker. */
  readonly options?: Partial<ServerOptions>;
}

/** Creates a site, and starts workers with equal shares of the keys. */
export async function startSite(
  workspace: Workspace,
  servers: readonly string[],
  workers: number,
  { patterns, options }: SiteSetup = {},
): Promise<Cluster> {
  const site = `w${workers}`;
  await workspace.until("the start of NATS", async () => {
    await initSite({ servers, site, patterns, replicas: SERVERS });
    return true;
  });
  return Cluster.start(workspace, workers, {
    optionsOf: (member, at) => ({
      ...options,
      members: [member],
      site: { nats: servers, name: site, parts: `${at + 1}/${workers}` },
    }),
  });
}
