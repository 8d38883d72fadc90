/** The servers of a company, and how its users and its backend sign in. */
import { type Client, connect } from "@vclock/sdk";
import { freePorts } from "@vclock/toolkit/ports";
import type { SignIn } from "../crowd/connector.js";
import { ISSUER } from "../storage/tasks.js";
import { endUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import { backUp } from "../systems/vc.js";
import { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";
import type { User } from "./company.js";

const OWN = ["users/{sub}/"];
const ALL = ["spaces/", "users/"];
const PERMISSIONS = {
  [ISSUER]: { write: OWN, watch: OWN, spaces: "spaces/" },
  backend: { write: ALL, watch: ALL, list: ALL },
};

export interface Servers {
  readonly cluster: Cluster;
  readonly urls: readonly string[];
  /** The users are spread over the servers. */
  readonly signInOf: (user: User) => SignIn;
  readonly connectBackend: () => Promise<Client>;
  readonly backUp: () => Promise<void>;
}

export async function startServers(workspace: Workspace, count: number): Promise<Servers> {
  const home = await workspace.folder("company");
  const { accessFile, tokenOf } = endUsers(home, PERMISSIONS, { administer: true });
  // The ports must be the same after a restart.
  const ports = await freePorts(count);
  const cluster = await Cluster.start(workspace, count, {
    optionsOf: (_, at) => ({ accessFile, admin: { port: ports[at] as number } }),
  });
  const urls = cluster.httpAddresses.map((address) => `ws://${address}`);
  const token = tokenOf("backend", "backend");
  return {
    cluster,
    urls,
    signInOf: ({ number, subject }) => ({
      servers: [...urls.slice(number % count), ...urls.slice(0, number % count)],
      token: tokenOf(ISSUER, subject),
    }),
    connectBackend: () => connect({ servers: cluster.addresses, token, timeoutMs: TIMEOUT_MS }),
    backUp: () => backUp(cluster, home, "backup"),
  };
}
