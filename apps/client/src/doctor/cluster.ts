/**
 * Checks of the servers together: members, connections, data.
 */
import { count, list } from "@vclock/toolkit/text";

import { advice, vc, vcForKey } from "../cli/hint.js";
import type { ServerAddress } from "../settings/address.js";
import { isOnThisMachine } from "../settings/locality.js";
import type { ClusterState, ServerState } from "../status/status.js";
import { findingsOf, type Finding } from "./finding.js";
import type { PageReport } from "./pages.js";

type Up = Extract<ServerState, { readonly up: true }>;

/** How many node ids of earlier incarnations are normal. Each disappears when all members have what was written under it. */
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
  pages: readonly Pick<PageReport, "name" | "members">[] = [],
): Finding[] {
  const up = after.servers.filter((server): server is Up => server.up);
  if (up.length === 0) {
    if (after.servers.some((server) => !server.up && server.code === "VC_NOT_ALLOWED")) {
      return [finding("answers", "skipped", "No server shows its state to you.")];
    }
    const canStart =
      configured.every(isOnThisMachine) &&
      after.servers.every((server) => !server.up && server.detail === "connection-refused");
    const hint = canStart ? advice`To start all servers:  ${vc("serve")}` : undefined;
    return [finding("answers", "problem", "No server answers.", hint)];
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

function quorum({ servers }: ClusterState, up: readonly Up[]): Finding {
  // The cluster may have more members than are configured here.
  const size = Math.max(...up.map(({ status }) => status.peers.length + 1));
  const needed = Math.floor(size / 2) + 1;
  const ready = up.filter(({ status }) => status.phase === "serving").length;
  const message = `${ready} of ${size} servers are ready; a quorum needs ${needed}`;
  if (ready >= needed) return finding("quorum", "ok", message);
  if (servers.length < size) return finding("quorum", "skipped", message);
  return finding(
    "quorum",
    "problem",
    `${message}. Reads and updates fail.`,
    "Start the other servers. Until then, add --consistency one to use a single server.",
  );
}

function membersOf({ status }: Up): readonly string[] {
  return [status.name, ...status.peers.map(({ name }) => name)].sort();
}

function members(configured: readonly ServerAddress[], up: readonly Up[]): Finding {
  const lists = new Map<string, string[]>();
  for (const server of up) {
    const key = list(membersOf(server));
    lists.set(key, [...(lists.get(key) ?? []), server.name]);
  }
  if (lists.size > 1) {
    const each = [...lists].map(([members, names]) => `${members} (${list(names)})`);
    return finding(
      "members",
      "problem",
      `The servers have different lists of members: ${each.join("; ")}.`,
      "Start all servers with the same list of servers.",
    );
  }
  const [first] = up;
  const theirs = first === undefined ? [] : membersOf(first);
  if (theirs.length === configured.length) {
    return finding("members", "ok", `All servers have the same list of members: ${list(theirs)}`);
  }
  const here = configured.map(({ name }) => name).sort();
  return finding(
    "members",
    "warning",
    `The cluster has ${count(theirs.length, "member")} (${list(theirs)}), but your settings list ${here.length} (${list(here)}).`,
    "List all of them with --hosts and --ports, VC_SERVERS or vclock.json.",
  );
}

/** Servers that answer here but are not connected to each other. */
function links(
  up: readonly Up[],
  isProtected: boolean,
  pages: readonly Pick<PageReport, "name" | "members">[],
): Finding[] {
  if (up.length < 2) return [];
  const answering = new Set(up.map(({ status }) => status.name));
  const broken = up.flatMap(({ name, status }) =>
    status.peers
      .filter((peer) => !peer.up && answering.has(peer.name))
      .map((peer) => ({ name, peer: peer.name })),
  );
  if (broken.length === 0) return [finding("links", "ok", "The servers are connected")];
  return [
    finding(
      "links",
      "problem",
      `${list(broken.map(({ name, peer }) => `${name} is not connected to ${peer}`))}, although both are up.`,
      [
        ...broken.flatMap(({ name, peer }) => {
          const given = addressOf(peer, name, pages);
          const own = addressOf(peer, peer, pages);
          if (given === undefined || own === undefined || given === own) return [];
          return `${name} has the address ${given} for ${peer}, but ${peer} itself has ${own}. If the first is wrong, start ${name} again with the right list.`;
        }),
        "Check that each machine can reach the others at the addresses in its own list of servers. It is enough if one of two servers can reach the other.",
        ...(isProtected
          ? [
              "The servers may also have different cluster secrets, or certificates that do not fit. Their logs have the reason.",
            ]
          : []),
      ].join("\n"),
    ),
  ];
}

/** The address of a server in the list of another, or in its own. */
function addressOf(
  server: string,
  at: string,
  pages: readonly Pick<PageReport, "name" | "members">[],
): string | undefined {
  const { members } = pages.find(({ name }) => name === at) ?? {};
  return members?.find(({ name }) => name === server)?.address;
}

/** Under load, servers are often behind for a moment. Only a lag that stays needs attention. */
function lag(before: ClusterState, after: ClusterState): Finding {
  const newest = new Map<string, number>();
  for (const server of before.servers) {
    if (!server.up) continue;
    for (const [node, counter] of server.status.clock) {
      newest.set(node, Math.max(newest.get(node) ?? 0, counter));
    }
  }
  const late = after.servers.flatMap((server) => {
    if (!server.up) return [];
    const clock = new Map<string, number>(server.status.clock);
    let missing = 0;
    for (const [node, counter] of newest) missing += Math.max(0, counter - (clock.get(node) ?? 0));
    return missing === 0 ? [] : [`${server.name} lacks ${count(missing, "operation")}`];
  });
  if (late.length > 0) {
    return finding(
      "lag",
      "warning",
      `Not all servers have the same data: ${list(late)}.`,
      advice`A server catches up when it is connected to the others. To see its progress:  ${vc("status")}`,
    );
  }
  return finding("lag", "ok", "The servers have the same data");
}

/** @param keys how many are in conflict */
export function checkConflicts(keys: number): Finding {
  if (keys === 0) return finding("conflicts", "ok", "No key is in conflict");
  return finding(
    "conflicts",
    "warning",
    `${count(keys, "key")} ${keys === 1 ? "is" : "are"} in conflict.`,
    advice`To list them:  ${vc("keys", "--conflicts")}\nTo resolve one:  ${vcForKey("resolve")}`,
  );
}

function formerIds(up: readonly Up[]): Finding {
  const present = new Set(
    up.flatMap(({ status }) => [status.node, ...status.peers.map(({ node }) => node)]),
  );
  const named = new Set(up.flatMap(({ status }) => [...status.clock].map(([node]) => node)));
  const former = [...named].filter((node) => !present.has(node)).length;
  const message = `The clocks have ${count(former, "old node id")}`;
  if (former <= FORMER_IDS_MAX) return finding("ids", "ok", message);
  return finding(
    "ids",
    "warning",
    `${message}, which make every context longer.`,
    "A server gets a new id when its data folder is lost or replaced, or when it restarts with --memory. Old ids disappear while all members are up.",
  );
}
