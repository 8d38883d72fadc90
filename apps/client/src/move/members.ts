/** Asks all members of a cluster that moves into a site, and closes them. */
import { setTimeout as sleep } from "node:timers/promises";

import { type NodeId, VersionVector } from "@vclock/clock";
import { list } from "@vclock/toolkit/text";

import { type Asking, askServers } from "../access/ask-server.js";
import { ExitCode, RequestFailedError, UsageError } from "../cli/errors.js";
import type { ServerAddress } from "../settings/address.js";

const PATH = "/v1/move";
const POLL_MS = 100;

/** The reply of {@link PATH}. */
interface State {
  readonly server: string;
  readonly cluster: string;
  readonly members: readonly string[];
  readonly phase: string;
  readonly clock: unknown;
  readonly patterns: readonly string[];
  readonly movedTo?: NodeId;
}

export interface Member extends Omit<State, "clock"> {
  readonly address: ServerAddress;
  readonly clock: VersionVector;
}

/** @throws CliError unless every member answers. One that is left out would go on serving */
export async function askMembers(asking: Asking): Promise<readonly Member[]> {
  const members = await askAll(asking, "GET", PATH);
  const asked = members.map(({ server }) => server);
  const known = new Set(members.flatMap((member) => member.members));
  const missing = [...known].filter((name) => !asked.includes(name));
  if (missing.length > 0) {
    throw new UsageError(
      `The cluster also has ${list(missing)}, which may have updates that the others lack.`,
      "Name all its servers, with --hosts and --ports or in a config file.",
    );
  }
  if (
    new Set(asked).size < asked.length ||
    members.some((each) => each.members.length < known.size)
  )
    throw new UsageError(
      "These servers are not the members of one cluster.",
      "Name each member once.",
    );
  return members;
}

/**
 * Closes all members, and waits until one has everything that any of them has shown to a client.
 *
 * @throws CliError
 */
export async function closeMembers(asking: Asking, site: NodeId, waitMs: number): Promise<Member> {
  await askAll(asking, "POST", `${PATH}?${new URLSearchParams({ site })}`);
  const untilMs = performance.now() + waitMs;
  for (;;) {
    // The clocks in the replies above do not suffice: a member that was still open may have passed
    // on a request to one that was closed.
    const members = await askAll(asking, "GET", PATH);
    const all = clockOfAll(members);
    const complete = members.find(
      ({ phase, clock }) => phase === "serving" && clock.dominates(all),
    );
    if (complete !== undefined) return complete;
    if (performance.now() > untilMs) {
      const message = "No server has the updates of all others.";
      const hint = "Check that the servers can reach each other.";
      throw new RequestFailedError("VC_UNAVAILABLE", ExitCode.unavailable, message, hint);
    }
    await sleep(POLL_MS, undefined, { signal: asking.signal });
  }
}

export function clockOfAll(members: readonly Member[]): VersionVector {
  return members.reduce((all, { clock }) => all.merge(clock), VersionVector.empty);
}

function askAll(asking: Asking, method: "GET" | "POST", path: string): Promise<Member[]> {
  const failure = "The move needs every server of the cluster.";
  const question = { method, path, purpose: "move a cluster", failure };
  return Promise.all(
    asking.servers.map(async (address) => {
      const state = await askServers<State>({ ...asking, servers: [address] }, question);
      return { ...state, address, clock: VersionVector.fromJSON(state.clock) };
    }),
  );
}
