/**
 * Checks of each server: is it up, is it the right one, is it ready.
 */
import { listenError } from "@vclock/toolkit/ports";
import { areOrIs, byteCount, count } from "@vclock/toolkit/text";
import { isWorker } from "@vclock/toolkit/workers";

import { advice, vc, type Hint } from "../cli/hint.js";
import { formatAddress, type ServerAddress } from "../settings/address.js";
import { isOnThisMachine } from "../settings/locality.js";
import { securityHint } from "../base/failure.js";
import type { Security } from "../settings/security.js";
import { connectedTo, type DownServer, type ServerState, type UpServer } from "../status/status.js";
import { elsewhere } from "../cli/errors.js";
import type { WorkerStart } from "../cli/suggestions.js";
import { lostNats, partsText } from "../status/workers.js";
import { findingsOf, type Finding } from "../status/finding.js";

/** @param workers how those that are down were started */
export async function checkServers(
  servers: readonly ServerAddress[],
  states: readonly ServerState[],
  security: Security,
  workers: readonly WorkerStart[] = [],
): Promise<Finding[]> {
  const lost = lostNats(states.map((state) => (state.up ? state.site : undefined)));
  const first = lost === undefined ? "" : `Start NATS first: it does not answer at ${lost}.`;
  const isSite = states.some((state) => state.up && isWorker(state.status));
  const all = await Promise.all(
    servers.map(async (server, i) => {
      const state = states[i];
      if (state === undefined) return [];
      if (state.up)
        return [
          phase(server, state),
          ...checkDisk(server, state),
          ...checkName(server, state, states),
        ];
      const isKnown = workers.some(({ name }) => name === server.name);
      const howToStart =
        isSite && !isKnown
          ? "Start this worker again, or remove it from the list of servers."
          : [
              advice`To start it:  ${vc("serve", "--only", server.name)}`,
              ...(states.some(({ up }) => up) ? [elsewhere(server.name)] : []),
            ];
      const seenBy = connectedTo(server.name, states);
      return [await checkDown(server, state, { security, seenBy, start: [first, howToStart] })];
    }),
  );
  return all.flat();
}

function checkDisk({ name }: ServerAddress, { status }: UpServer): Finding[] {
  if (!status.storeFull) return [];
  const hint = isWorker(status)
    ? "Free space on that disk. The server then accepts updates again, without a restart."
    : "Free space on that disk, or delete keys. The server then catches up and accepts updates again, without a restart. If it does not, its log says why.";
  return [
    findingsOf("servers", name).problem("store", "has a full disk and rejects updates.", hint),
  ];
}

function checkName(
  server: ServerAddress,
  { status }: UpServer,
  states: readonly ServerState[],
): Finding[] {
  // Workers with the same share may have the same name, and no other server needs it.
  if (isWorker(status)) return [];
  const { name, node } = status;
  const finding = findingsOf("servers", server.name);
  const at = formatAddress(server);
  const hint = `Use the same name here: VC_SERVERS=${name}=${at},… or "name" in vclock.json.`;
  const other = states
    .flatMap((state) => (state.up ? state.status.peers : []))
    .find((peer) => peer.name === name && peer.up && peer.node !== node);
  const renamed = finding.warning("name", `is called ${name} in the cluster.`, hint);
  const findings = name === server.name ? [] : [renamed];
  if (other === undefined) return findings;
  const message = `is a second ${name}: the others are connected to the one with the id ${other.node}.`;
  const stop = `Stop the server at ${at}, and correct the address of ${name} in --hosts and --ports, VC_SERVERS or vclock.json.`;
  return [...findings, finding.problem("second", message, stop)];
}

function phase(server: ServerAddress, { status, site }: UpServer): Finding {
  const { phase, keys, node, transfer } = status;
  const finding = findingsOf("servers", server.name);
  const at = formatAddress(server);
  if (phase === "serving") {
    const what = site === undefined ? `id ${node}` : `site ${partsText(site)}`;
    return finding.ok("server", `is ready at ${at}: ${count(keys, "key")}, ${what}`);
  }
  if (phase === "stopped") {
    return finding.problem(
      "server",
      `at ${at} has left the cluster.`,
      "Its log has the reason. Fix that, then start the server again.",
    );
  }
  const progress =
    transfer === undefined
      ? isWorker(status)
        ? "It reads the logs of the site first."
        : phase === "applying"
          ? "It installs what it has received, or makes room for it on a full disk."
          : "It waits until enough other servers are up."
      : `Received from ${transfer.source} so far: ${count(transfer.keysReceived, "key")}, ${byteCount(transfer.bytesReceived)}.`;
  return finding.warning("server", `at ${at} is ${phase} and not ready yet.`, progress);
}

const NOT_OURS = "The program at that port does not accept clients of this cluster.";

/** By the code of the error: what is wrong with a program that answers, and what to do. */
const REFUSALS: Readonly<Record<string, readonly [what: string, hint: string]>> = {
  VC_WRONG_CLUSTER: [
    "belongs to another cluster",
    "Give the name of its cluster with --cluster, VC_CLUSTER or vclock.json.",
  ],
  VC_VERSION_MISMATCH: [
    "has another version",
    "Install the same version of vclock on all machines.",
  ],
  VC_STOPPED: [
    "takes no requests",
    "If it is stopping, start it again. If its cluster has moved, give the addresses of the workers with --hosts and --ports, VC_SERVERS or vclock.json.",
  ],
  VC_REFUSED: ["rejected vc", NOT_OURS],
  VC_WRONG_SERVER: ["rejected vc", NOT_OURS],
};

interface Advice {
  readonly security: Security;
  /** The servers that report a connection to the unreachable one. */
  readonly seenBy: readonly string[];
  readonly start: Hint;
}

async function checkDown(
  server: ServerAddress,
  down: DownServer,
  { security, seenBy, start }: Advice,
): Promise<Finding> {
  const { code, detail, reason } = down;
  const { name, port } = server;
  const at = formatAddress(server);
  const finding = findingsOf("servers", name);
  const problem = (message: string, hint: Hint): Finding =>
    finding.problem("server", message, hint);
  const hint = securityHint(down, security);
  if (hint !== undefined) {
    if (detail !== "no-permission") return problem(`rejected vc: ${reason}`, hint);
    return finding.skipped("server", `answers, but not to all questions: ${reason}`, hint);
  }
  const refusal = REFUSALS[code];
  if (refusal !== undefined) return problem(`${refusal[0]}: ${reason}`, refusal[1]);
  const isHere = isOnThisMachine(server);
  const taken = isHere ? await listenError(server) : undefined;
  // A second server of the same name would take the place of the one that runs.
  if (taken === undefined && seenBy.length > 0) {
    return problem(
      `does not answer at ${at}, but it is running: ${areOrIs(seenBy)} connected to it.`,
      `Correct its address in --hosts and --ports, VC_SERVERS or vclock.json, and check that no firewall blocks the port. Do not start another ${name}.`,
    );
  }
  if (!isHere) {
    return problem(
      `does not answer at ${at}: ${reason}`,
      "Check that it is running, that it does not listen on localhost only (vc serve --bind), and that no firewall blocks the port.",
    );
  }
  if (taken === undefined) {
    return problem(`does not answer: nothing listens at ${at}.`, start);
  }
  if (taken === "EADDRINUSE") {
    return problem(
      `does not answer, but a program uses its port: ${reason}`,
      `To find that program:  lsof -i :${port}\nIf it is ${name}, the server is paused or overloaded. Otherwise stop the program, or use another port.`,
    );
  }
  if (taken === "EACCES") {
    return problem(`is not allowed to listen at ${at}.`, "Use ports above 1023: --ports.");
  }
  return problem(`does not answer at ${at}: ${reason}`, `No program can listen there: ${taken}.`);
}
