/** The report of `vc status`: a table of the servers, and a table of their clocks. */
import { byteCount, columns, count, escapeInLine, type Cell } from "@vclock/toolkit/text";
import { isWorker } from "@vclock/toolkit/workers";

import { securityHint } from "../base/failure.js";
import { hintText, type Hint } from "../cli/hint.js";
import { howToStart } from "../settings/security-hint.js";
import type { Security } from "../settings/security.js";
import { checkReleases } from "./releases.js";
import type { Finding } from "./finding.js";
import { ExitCode, OTHER_CLUSTER, SERVERS_ELSEWHERE, START_SERVERS } from "../cli/errors.js";
import {
  canServe,
  outdated,
  type ClusterState,
  type ServerState,
  type UpServer,
} from "./status.js";
import { formatNotes, formatLine } from "./formats.js";
import { entryOf, partsText } from "./workers.js";
import { commandLine } from "../cli/suggestions.js";
import { serverOfNode, type Report } from "../cli/report.js";
import type { View } from "../cli/style.js";

/**
 * Hints by server name, for servers that run but do not answer because of TLS, a limit or a missing
 * permission.
 */
type Troubles = ReadonlyMap<string, Hint>;

/**
 * Exit code 5 when no server answers.
 *
 * @param security of the client, for hints
 * @param sites what `checkSites` found, if the servers are workers
 */
export function statusReport(
  state: ClusterState,
  view: View,
  security?: Security,
  sites: readonly Finding[] = [],
): Report {
  const troubles = troublesOf(state, security);
  const up = state.servers.filter((server) => server.up);
  const isSame = up.length > 1 && up.every(({ lag, status }) => lag === 0 && !isWorker(status));
  const format = formatLine(up);
  const which = up.length === state.servers.length ? "All servers" : "The servers that are up";
  return {
    document: statusDocument(state),
    text: [
      serverTable(state.servers, troubles, view),
      ...(up.length > 0 ? ["", clockTable(up, view)] : []),
      ...(format === undefined ? [] : ["", format]),
    ].join("\n"),
    notes: [
      ...notes(state, up, troubles, view, security),
      ...formatNotes(up),
      ...findingNotes([...sites, ...checkReleases(state)], view),
    ],
    remarks: isSame ? [view.err.dim(`${which} have the same data.`)] : [],
    exitCode: up.length > 0 ? ExitCode.done : ExitCode.unavailable,
  };
}

/** The document of `vc status --json`. */
function statusDocument(state: ClusterState): unknown {
  return {
    cluster: state.cluster,
    outdated: outdated(state),
    servers: state.servers.map((server) => {
      const { name, address } = server;
      if (!server.up) {
        return { name, address, up: false, error: { code: server.code, message: server.reason } };
      }
      const { status, lag } = server;
      return {
        name,
        address,
        up: true,
        id: status.node,
        phase: status.phase,
        clock: status.clock.toJSON(),
        keys: status.keys,
        conflicts: status.conflicts,
        lag,
        rememberedDeletes: status.rememberedDeletes,
        waitingOperations: status.waitingOperations,
        waitingRequests: status.waitingRequests,
        storeFull: status.storeFull,
        transfer: status.transfer ?? null,
        peers: status.peers.map((peer) => ({
          name: peer.name,
          id: peer.node ?? null,
          up: peer.up,
          phase: peer.phase ?? null,
          lag: peer.lag,
          lead: peer.lead,
          silentMs: peer.silentMs ?? null,
        })),
        ...(server.format === undefined ? {} : { format: server.format }),
        ...(server.site === undefined ? {} : { site: server.site }),
      };
    }),
  };
}

function troublesOf({ servers }: ClusterState, security?: Security): Troubles {
  const troubles = servers.flatMap((server): (readonly [string, Hint])[] => {
    if (server.up || security === undefined) return [];
    const hint = securityHint(server, security);
    return hint === undefined ? [] : [[server.name, hint]];
  });
  return new Map(troubles);
}

function serverTable(servers: readonly ServerState[], troubles: Troubles, view: View): string {
  const rows = serverRows(servers, troubles, view);
  const { columns: width, terminal } = view;
  // On a narrow terminal, drop the ids, which the clock table repeats, and then the addresses.
  const narrower = [
    rows,
    rows.map((row) => row.slice(0, 6)),
    rows.map(([name, , ...rest]) =>
      [name, ...rest.slice(0, 4)].filter((cell) => cell !== undefined),
    ),
  ];
  const table = terminal ? narrower.find((each) => tableWidth(each) <= width) : rows;
  return columns(table ?? narrower.at(-1) ?? rows);
}

function tableWidth(rows: readonly (readonly Cell[])[]): number {
  const plain = columns(rows.map((row) => row.map(({ text, right = false }) => ({ text, right }))));
  return Math.max(...plain.split("\n").map((line) => line.length));
}

function serverRows(servers: readonly ServerState[], troubles: Troubles, view: View): Cell[][] {
  const { out } = view;
  const isSite = servers.some((server) => server.up && isWorker(server.status));
  const last = isSite ? "site" : "id";
  const heading = ["server", "address", "state", "keys", "conflicts", "lag", last];
  const rows: Cell[][] = [
    heading.map((text, i) => ({ text, style: out.dim, right: i >= 3 && i <= 5 })),
  ];
  for (const [i, server] of servers.entries()) {
    const name: Cell = { text: server.name, style: (text) => out.nth(i, text) };
    if (!server.up) {
      const text = troubles.has(server.name) || server.code === "VC_STOPPED" ? "error" : "down";
      rows.push([name, { text: server.address }, { text, style: out.red }]);
      continue;
    }
    const { status, lag, site } = server;
    const phase = status.storeFull ? `${status.phase}, disk full` : status.phase;
    rows.push([
      name,
      { text: server.address },
      { text: phase, style: status.phase === "serving" ? out.green : out.yellow },
      numberCell(status.keys, view),
      numberCell(status.conflicts, view, status.conflicts > 0 ? out.yellow : undefined),
      numberCell(lag, view, lag > 0 ? out.yellow : undefined),
      { text: site === undefined ? status.node : partsText(site), style: out.dim },
    ]);
  }
  return rows;
}

/** On a terminal, with a comma between thousands. */
function numberCell(n: number, { terminal }: View, style?: (text: string) => string): Cell {
  const text = terminal ? n.toLocaleString("en-US") : String(n);
  return { text, right: true, style };
}

/**
 * One row per node id, one column per server that is up. Counters behind those of another server
 * are yellow. For workers, a cell is the worker's position in a log. It may be behind the log's end
 * if the later entries belong to other parts.
 */
function clockTable(servers: readonly UpServer[], view: View): string {
  const { out } = view;
  const isSite = servers.some(({ status }) => isWorker(status));
  const clocks = servers.map(({ status }) => new Map<string, number>(status.clock));
  const nodes = [...new Set(clocks.flatMap((clock) => [...clock.keys()]))].sort();
  if (nodes.length === 0) return out.dim("The clocks are empty: there have been no updates yet.");
  const rows: Cell[][] = [
    [
      { text: isSite ? "log" : "clock", style: out.dim },
      ...servers.map(({ name }): Cell => ({ text: name, style: out.dim, right: true })),
    ],
  ];
  for (const node of nodes) {
    const counters = clocks
      .map((clock) => clock.get(node) ?? 0)
      .map((counter) => (isSite ? entryOf(counter) : counter));
    const newest = Math.max(...counters);
    rows.push([
      { text: escapeInLine(node) },
      ...counters.map((counter) =>
        numberCell(counter, view, !isSite && counter < newest ? out.yellow : undefined),
      ),
    ]);
  }
  return columns(rows);
}

/** Errors of a server that runs. */
const ANSWERS = new Set(["VC_WRONG_CLUSTER", "VC_STOPPED"]);

function notes(
  state: ClusterState,
  up: readonly UpServer[],
  troubles: Troubles,
  { err, call }: View,
  security?: Security,
): string[] {
  const notes: string[] = [];
  const down = state.servers.filter((server) => !server.up);
  for (const server of down) {
    const isRunning = ANSWERS.has(server.code) || troubles.has(server.name);
    const what = isRunning ? server.name : `${server.name} is down`;
    notes.push(err.red(`${what}: ${server.reason}`));
  }
  for (const { name, status } of up) {
    if (status.transfer !== undefined) {
      const { source, keysReceived, bytesReceived } = status.transfer;
      notes.push(
        `${name} is catching up from ${source}: ${count(keysReceived, "key")}, ${byteCount(bytesReceived)} so far.`,
      );
    }
    if (status.storeFull) {
      const advice = commandLine(call, "doctor");
      notes.push(
        `${err.yellow(`The disk of ${name} is full.`)} To see what to do:  ${err.bold(advice)}`,
      );
    }
    const actual = isWorker(status) ? status.name : serverOfNode(status.node);
    if (status.node !== "" && actual !== name) {
      notes.push(err.yellow(`The server at the address of ${name} is ${actual}.`));
    }
  }
  if (up.some(({ status }) => !isWorker(status)) && !canServe(state, "quorum")) {
    notes.push(
      err.red("There is no quorum: reads and writes fail at the default consistency level."),
    );
  }
  if (down.some(({ code }) => code === "VC_WRONG_CLUSTER")) notes.push(OTHER_CLUSTER);
  else if (troubles.size > 0) {
    notes.push(...new Set([...troubles.values()].map((hint) => hintText(hint, call))));
  } else if (up.length === 0 && !down.some(({ code }) => ANSWERS.has(code))) {
    const start = security === undefined ? START_SERVERS : howToStart(security);
    notes.push(hintText(start, call, { style: err.bold }), SERVERS_ELSEWHERE);
  } else if (down.length > 0) {
    notes.push(`To find the cause:  ${err.bold(commandLine(call, "doctor"))}`);
  }
  return notes;
}

/** `vc doctor` also shows what NATS reports, and conflicts. */
const SHOWN_CHECKS: ReadonlySet<string> = new Set(["parts", "logs", "snapshots", "releases"]);

function findingNotes(findings: readonly Finding[], { err, call }: View): string[] {
  return findings
    .filter(({ check, verdict }) => verdict !== "ok" && SHOWN_CHECKS.has(check))
    .flatMap(({ message, hint }) =>
      hint === undefined ? [err.yellow(message)] : [err.yellow(message), hintText(hint, call)],
    );
}
