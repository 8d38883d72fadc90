/**
 * Checks of the servers together: members, connections, data.
 */
import { count, list } from "@vclock/toolkit/text";

import { advice, vc, vcForKey } from "../cli/hint.js";
import type { ServerAddress } from "../settings/address.js";
import { isOnThisMachine } from "../settings/locality.js";
import { lagOf, type ClusterState, type UpServer } from "../status/status.js";
import { findingsOf, groupsText, type Finding } from "../status/finding.js";
import { groupBy } from "../values/group-by.js";
import type { PageReport } from "./pages.js";

type Pages = readonly Pick<PageReport, "name" | "members">[];

/**
 * How many node ids of earlier incarnations are normal. Each disappears when all members have what
 * was written under it.
 */
const FORMER_IDS_MAX = 16;

const finding = findingsOf("cluster");

/**
 * @param configured the servers in this machine's settings
 * @param before what the servers answered first
 * @param after what they answered a moment later; the same if none was behind
 * @param isProtected whether servers prove who they are
 * @param pages which addresses the servers have for each other
 */
export function checkCluster(
  configured: readonly ServerAddress[],
  before: ClusterState,
  after: ClusterState,
  isProtected = false,
  pages: Pages = [],
): Finding[] {
  const up = after.servers.filter((server) => server.up);
  if (up.length === 0) {
    if (after.servers.some((server) => !server.up && server.code === "VC_NOT_ALLOWED")) {
      return [finding.skipped("answers", "No server shows its state to you.")];
    }
    if (after.servers.some((server) => !server.up && server.code === "VC_STOPPED"))
      return [finding.problem("answers", "No server takes requests.")];
    const canStart =
      configured.every(isOnThisMachine) &&
      after.servers.every((server) => !server.up && server.detail === "connection-refused");
    const hint = canStart ? advice`To start all servers:  ${vc("serve")}` : undefined;
    return [finding.problem("answers", "No server answers.", hint)];
  }
  return [
    quorum(after, up),
    members(configured, up),
    ...links(up, isProtected, pages),
    lag(before, after),
    checkConflicts(Math.max(...up.map(({ status }) => status.conflicts))),
    formerIds(up),
  ];
}

function quorum({ servers }: ClusterState, up: readonly UpServer[]): Finding {
  // The cluster may have more members than are configured here.
  const size = Math.max(...up.map(({ status }) => status.peers.length + 1));
  const needed = Math.floor(size / 2) + 1;
  const ready = up.filter(({ status }) => status.phase === "serving").length;
  const message = `${ready} of ${size} servers are ready; a quorum needs ${needed}`;
  if (ready >= needed) return finding.ok("quorum", message);
  if (servers.length < size) return finding.skipped("quorum", message);
  return finding.problem(
    "quorum",
    `${message}. Reads and updates fail.`,
    "Start the other servers. Until then, add --consistency one to use a single server.",
  );
}

function membersOf({ status }: UpServer): readonly string[] {
  return [status.name, ...status.peers.map(({ name }) => name)].sort();
}

function members(configured: readonly ServerAddress[], up: readonly UpServer[]): Finding {
  const lists = groupBy(up, (server) => list(membersOf(server)));
  if (lists.size > 1) {
    return finding.problem(
      "members",
      `The servers have different lists of members: ${groupsText(lists)}.`,
      "Start all servers with the same list of servers.",
    );
  }
  const [first] = up;
  const theirs = first === undefined ? [] : membersOf(first);
  if (theirs.length === configured.length) {
    return finding.ok("members", `All servers have the same list of members: ${list(theirs)}`);
  }
  const here = configured.map(({ name }) => name).sort();
  return finding.warning(
    "members",
    `The cluster has ${count(theirs.length, "member")} (${list(theirs)}), but your settings list ${here.length} (${list(here)}).`,
    "List all of them with --hosts and --ports, VC_SERVERS or vclock.json.",
  );
}

/** Servers that answer here but are not connected to each other. */
function links(up: readonly UpServer[], isProtected: boolean, pages: Pages): Finding[] {
  if (up.length < 2) return [];
  const answering = new Set(up.map(({ status }) => status.name));
  const broken = up.flatMap(({ name, status }) =>
    status.peers
      .filter((peer) => !peer.up && answering.has(peer.name))
      .map((peer) => ({ name, peer: peer.name })),
  );
  if (broken.length === 0) return [finding.ok("links", "The servers are connected")];
  const hints = broken.flatMap(({ name, peer }) => {
    const given = addressOf(peer, name, pages);
    const own = addressOf(peer, peer, pages);
    if (given === undefined || own === undefined || given === own) return [];
    return `${name} has the address ${given} for ${peer}, but ${peer} itself has ${own}. If the first is wrong, start ${name} again with the right list.`;
  });
  hints.push(
    "Check that each machine can reach the others at the addresses in its own list of servers. It is enough if one of two servers can reach the other.",
  );
  if (isProtected) {
    hints.push(
      "The servers may also have different cluster secrets, or certificates that do not fit. Their logs have the reason.",
    );
  }
  const pairs = list(broken.map(({ name, peer }) => `${name} is not connected to ${peer}`));
  return [finding.problem("links", `${pairs}, although both are up.`, hints)];
}

/** The address of a server in the list of another, or in its own. */
function addressOf(server: string, at: string, pages: Pages): string | undefined {
  const { members } = pages.find(({ name }) => name === at) ?? {};
  return members?.find(({ name }) => name === server)?.address;
}

/** Under load, servers are often behind for a moment. Only a lag that stays needs attention. */
function lag(before: ClusterState, after: ClusterState): Finding {
  const earlier = before.servers.flatMap((server) => (server.up ? [server.status] : []));
  const late = after.servers.flatMap((server) => {
    const missing = server.up ? lagOf(server.status, earlier) : 0;
    return missing === 0 ? [] : [`${server.name} lacks ${count(missing, "operation")}`];
  });
  if (late.length > 0) {
    return finding.warning(
      "lag",
      `Not all servers have the same data: ${list(late)}.`,
      advice`A server catches up when it is connected to the others. To see its progress:  ${vc("status")}`,
    );
  }
  return finding.ok("lag", "The servers have the same data");
}

/** @param keys how many are in conflict */
export function checkConflicts(keys: number): Finding {
  if (keys === 0) return finding.ok("conflicts", "No key is in conflict");
  return finding.warning(
    "conflicts",
    `${count(keys, "key")} ${keys === 1 ? "is" : "are"} in conflict.`,
    advice`To list them:  ${vc("keys", "--conflicts")}\nTo resolve one:  ${vcForKey("resolve")}`,
  );
}

function formerIds(up: readonly UpServer[]): Finding {
  const present = new Set(
    up.flatMap(({ status }) => [status.node, ...status.peers.map(({ node }) => node)]),
  );
  const named = new Set(up.flatMap(({ status }) => [...status.clock].map(([node]) => node)));
  const former = [...named].filter((node) => !present.has(node)).length;
  const message = `The clocks have ${count(former, "old node id")}`;
  if (former <= FORMER_IDS_MAX) return finding.ok("ids", message);
  return finding.warning(
    "ids",
    `${message}, which make every context longer.`,
    "A server gets a new id when its data folder is lost or replaced, or when it restarts with --memory. Old ids disappear while all members are up.",
  );
}
