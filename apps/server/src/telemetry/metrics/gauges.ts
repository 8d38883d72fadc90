/** The gauges of a server. They are read at each scrape. */
import type { PeerStatus, ServerStatus } from "@vclock/protocol";
import type { IndexCounts } from "@vclock/replica/internal";
import { Gauge, type Registry } from "prom-client";
import { type Add, addCapacity, type Capacity } from "./capacity.js";
import type { LoopDelay } from "./loop-delay.js";
import { addSite } from "./site-gauges.js";
import type { SiteDocument } from "../site-status.js";

export interface Readings {
  /** The status of the replica, or `undefined` while there is none. */
  readonly status: () => ServerStatus | undefined;
  readonly clients: () => number;
  /** By peer, how far its wall clock is ahead of this server's. */
  readonly skewsMs?: () => Record<string, number>;
  readonly issuers?: () => readonly IssuerState[];
  readonly isAccessStale?: () => boolean;
  readonly indexes?: () => IndexCounts | undefined;
  readonly capacity?: Capacity;
  /** Only for a server that can be backed up. */
  readonly lastBackup?: { readonly atMs: number } | undefined;
  /** Only for a worker of a site. */
  readonly site?: (() => SiteDocument | undefined) | undefined;
  readonly loopDelay: LoopDelay;
}

type Figures<T> = Readonly<Record<string, readonly [help: string, (of: T) => number]>>;

const SERVER_FIGURES: Figures<ServerStatus> = {
  keys: ["Keys with a live version.", ({ keys }) => keys],
  conflicts: ["Keys in conflict: clients see several values.", ({ conflicts }) => conflicts],
  remembered_deletes: [
    "Deletes that some members may not have yet.",
    ({ rememberedDeletes }) => rememberedDeletes,
  ],
  waiting_operations: [
    "Operations that wait for others they depend on.",
    ({ waitingOperations }) => waitingOperations,
  ],
  waiting_requests: [
    "Requests that wait in the replica.",
    ({ waitingRequests }) => waitingRequests,
  ],
  serving: ["1 if the server is serving.", ({ phase }) => Number(phase === "serving")],
  store_full: ["1 if the disk has no room for updates.", ({ storeFull }) => Number(storeFull)],
  peers_up: [
    "Peers that are connected and not silent.",
    ({ peers }) => peers.filter(({ up }) => up).length,
  ],
};

const PEER_FIGURES: Figures<PeerStatus> = {
  peer_up: ["1 if the peer is connected and not silent.", ({ up }) => Number(up)],
  peer_lag: ["Operations that the peer may lack.", ({ lag }) => lag],
  peer_lead: ["Operations that the peer has and this server lacks.", ({ lead }) => lead],
};

const INDEX_FIGURES: Figures<IndexCounts> = {
  prefix_indexes: ["Followed prefixes whose index is ready.", ({ ready }) => ready],
  prefix_indexes_building: [
    "Prefix indexes that are being built. Their devices wait meanwhile.",
    ({ building }) => building,
  ],
  prefix_index_deletes: [
    "Deletes that the prefix indexes keep for their followers.",
    ({ keptDeletes }) => keptDeletes,
  ],
};

export interface IssuerState {
  readonly issuer: string;
  /** Whether the last attempt to load its keys has worked. */
  readonly isUp: boolean;
  /** The time since they were loaded. */
  readonly ageMs: number;
}

const ISSUER_FIGURES: Figures<IssuerState> = {
  issuer_up: [
    "1 if the last attempt to load the issuer's keys worked.",
    ({ isUp }) => Number(isUp),
  ],
  issuer_keys_age_seconds: [
    "Time since the issuer's keys were loaded. After a day, its users cannot sign in.",
    ({ ageMs }) => ageMs / 1_000,
  ],
};

/** Adds the gauges to a server's metrics. */
export function registerGauges(
  registry: Registry,
  {
    status: read,
    clients,
    site,
    skewsMs,
    issuers,
    isAccessStale,
    indexes,
    capacity,
    lastBackup,
    loopDelay,
  }: Readings,
): void {
  const add: Add = (name, help, labelNames, collect) =>
    void new Gauge({
      name: `vclock_${name}`,
      help,
      labelNames,
      registers: [registry],
      collect() {
        collect(this);
      },
    });
  const status = shortMemory(read);
  addFigures(add, SERVER_FIGURES, status);
  if (indexes !== undefined) addFigures(add, INDEX_FIGURES, indexes);
  for (const [name, [help, figure]] of Object.entries(PEER_FIGURES)) {
    add(name, help, ["peer"], (gauge) => {
      for (const peer of status()?.peers ?? []) gauge.set({ peer: peer.name }, figure(peer));
    });
  }
  for (const [name, [help, figure]] of Object.entries(ISSUER_FIGURES)) {
    add(name, help, ["issuer"], (gauge) => {
      gauge.reset();
      for (const state of issuers?.() ?? []) gauge.set({ issuer: state.issuer }, figure(state));
    });
  }
  const staleHelp = "1 if the access file cannot be reloaded, so that its changes have no effect.";
  add("access_file_stale", staleHelp, [], (gauge) => gauge.set(isAccessStale?.() ? 1 : 0));
  const skewHelp = "How far the peer's wall clock is ahead of this server's.";
  add("clock_skew_seconds", skewHelp, ["peer"], (gauge) => {
    gauge.reset();
    for (const [peer, ms] of Object.entries(skewsMs?.() ?? {})) gauge.set({ peer }, ms / 1_000);
  });
  if (lastBackup !== undefined) {
    const help =
      "When vc backup last saved a copy of this server, in Unix time. 0 if it never has.";
    add("last_backup_timestamp_seconds", help, [], (gauge) => gauge.set(lastBackup.atMs / 1_000));
  }
  if (capacity !== undefined) addCapacity(add, capacity);
  if (site !== undefined) addSite(add, shortMemory(site), status);
  add("connections", "Clients connected.", [], (gauge) => gauge.set(clients()));
  const delayHelp = "Delay of the event loop since the last reading.";
  add("event_loop_delay_seconds", delayHelp, ["quantile"], (gauge) => {
    for (const percent of [50, 99, 100]) {
      gauge.set({ quantile: String(percent / 100) }, loopDelay.percentile(percent));
    }
    loopDelay.reset();
  });
}

function addFigures<T>(add: Add, figures: Figures<T>, read: () => T | undefined): void {
  for (const [name, [help, figure]] of Object.entries(figures)) {
    add(name, help, [], (gauge) => {
      const now = read();
      if (now !== undefined) gauge.set(figure(now));
    });
  }
}

/** Reads once for all the gauges of one scrape. */
function shortMemory<T>(read: () => T): () => T {
  let kept: { readonly value: T; readonly at: number } | undefined;
  return () => {
    const at = performance.now();
    if (kept === undefined || at - kept.at > 20) kept = { value: read(), at };
    return kept.value;
  };
}
