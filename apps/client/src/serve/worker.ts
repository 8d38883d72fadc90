/**
 * `vc serve --nats`: the worker of a site that this process starts.
 *
 * Workers know nothing of each other's addresses. So each is planned as a server alone, and the
 * list of servers only says where clients look for them.
 */
import { join } from "node:path";

import { list } from "@vclock/toolkit/text";

import { advice, vc } from "../cli/hint.js";
import type { ServerAddress } from "../settings/address.js";
import { natsFilesOf } from "../settings/security.js";
import { FROM_DEFAULT, type Settings } from "../settings/settings.js";
import type { Env } from "../settings/table.js";
import { ConfigError, UsageError } from "../cli/errors.js";
import { asSentence } from "../base/failure.js";
import { withFlag, type Call } from "../cli/suggestions.js";
import { natsServers } from "../base/site-flags.js";
import { hasData } from "../settings/local-servers/former-data.js";
import { planServers, type ServeFlags, type ServerPlan } from "./plan.js";
import type { Warn } from "./present.js";

export interface WorkerFlags extends ServeFlags {
  readonly nats?: string | undefined;
  readonly site?: string | undefined;
  /** `2/8`: the second of eight. */
  readonly worker?: string | undefined;
  readonly "skip-lost-entries"?: boolean | undefined;
  /** `0-15` */
  readonly "serve-parts"?: string | undefined;
}

const CHECK_NATS = "check that a majority of the NATS servers runs";

/** Which parts a worker serves. */
interface Share {
  /** As the server takes it; `undefined`: all parts. */
  readonly parts: string | undefined;
  /**
   * The worker's place in the list of servers, from 1. Workers with different parts have different
   * ones.
   */
  readonly place: number;
}

/** @throws UsageError when the flags do not fit together */
export function planWorker(
  settings: Settings,
  nats: string,
  flags: WorkerFlags,
): readonly ServerPlan[] {
  const { site = "" } = flags;
  const { parts, place } = shareOf(flags);
  const server = addressOf(settings, place);
  checkOneHttpPort(flags["http-ports"] ?? [], place);
  const alone = { ...settings, data: join(settings.data, site), servers: [server] };
  const files = natsFilesOf(settings.security, server.name);
  const skipsLostEntries = flags["skip-lost-entries"];
  return planServers(alone, flags, {
    nats: natsServers(nats),
    name: site,
    parts,
    ...files,
    skipsLostEntries,
  });
}

/** Other commands take the HTTP ports of all workers, so users pass the same list here. */
function checkOneHttpPort(ports: readonly string[], place: number): void {
  if (ports.length <= 1) return;
  throw new UsageError(
    `--http-ports has ${ports.length} values, but this command starts only one worker.`,
    `Give only the HTTP port of this worker:  --http-ports ${ports[place - 1] ?? "PORT"}`,
  );
}

/**
 * Connects to the site of a worker, so that the user gets an error instead of a server that stops.
 * Waits for NATS without end: after a power failure, it may start later.
 *
 * @param signal ends the wait
 * @param warn receives the reason for the wait, and a hint
 * @throws ConfigError if there is no such site
 */
export async function checkSite(
  [plan]: readonly ServerPlan[],
  signal: AbortSignal,
  warn: Warn,
): Promise<void> {
  const options = plan?.options.site;
  if (options === undefined) return;
  const { connectSite, LOST_LOG_HINT, SiteMissingError } = await import("@vclock/nats");
  const { nats: servers, name: site, credentialsFile, tls: tlsFiles } = options;
  try {
    const connected = await connectSite({
      servers,
      site,
      credentialsFile,
      tlsFiles,
      waitMs: Number.POSITIVE_INFINITY,
      signal,
      onWait: ({ message, hint }) =>
        warn(`${asSentence(message)} Trying again.`, asSentence(hint ?? CHECK_NATS)),
    });
    await connected.close();
  } catch (error) {
    if (signal.aborted) return;
    if (!(error instanceof SiteMissingError)) throw error;
    const folder = plan?.dataDir ?? undefined;
    if (folder !== undefined && hasData(folder)) {
      const message = `NATS has lost the log of site ${site}. The keys of this worker are still in ${folder}.`;
      throw new ConfigError(message, asSentence(LOST_LOG_HINT));
    }
    const { sites } = error;
    const others = sites.length === 0 ? "" : `NATS has ${list(sites)}. `;
    throw new ConfigError(
      `There is no site ${site}.`,
      advice`${others}To create it:  ${vc("site init")}`,
    );
  }
}

function shareOf({ worker, "serve-parts": range }: WorkerFlags): Share {
  if (worker !== undefined) {
    const [place = 0, count = 0] = numbersIn(worker, "/");
    if (place >= 1 && place <= count) return { parts: worker, place };
    throw new UsageError(
      `--worker: ${JSON.stringify(worker)} is not one of several workers`,
      "Write the second of eight workers as 2/8.",
    );
  }
  if (range === undefined) return { parts: undefined, place: 1 };
  const [first = 0, last = -1] = numbersIn(range, "-");
  if (first <= last) return { parts: range, place: first + 1 };
  throw new UsageError(
    `--serve-parts: ${JSON.stringify(range)} is not a range of parts`,
    "Write the first and the last part, from 0, such as 0-15.",
  );
}

function numbersIn(text: string, separator: string): number[] {
  const words = text.split(separator);
  return words.length === 2 && words.every((word) => /^\d{1,4}$/.test(word))
    ? words.map(Number)
    : [];
}

/** The default port of the fourth worker: the next one below the default list's three. */
const FOURTH_PORT = 9_970;
const PORTS_APART = 10;
/** With more workers, client ports would collide with the HTTP ports of other workers. */
const PLACES_MAX = 99;

/**
 * The only server that the user lists, or the one at this place in the list. The default list is
 * extended with further ports, up to `PLACES_MAX`.
 */
function addressOf({ servers, serversSource }: Settings, place: number): ServerAddress {
  const [only] = servers;
  const name = `s${place}`;
  if (servers.length === 1 && only !== undefined) {
    return /^s\d+$/.test(only.name) ? { ...only, name } : only;
  }
  const found = servers[place - 1];
  if (found !== undefined) return found;
  if (serversSource === FROM_DEFAULT && place <= PLACES_MAX) {
    return { name, host: "localhost", port: FOURTH_PORT - (place - 4) * PORTS_APART };
  }
  throw new UsageError(
    `${serversSource}: there is no server ${place} in the list, for the worker with that number`,
    "Choose the worker's port with --ports, such as --ports 9990.",
  );
}

/**
 * Warns if the name in a worker's address is ignored. The worker's number decides its name, and so
 * its data folder and certificate.
 */
export function checkWorkerName(
  { servers: [listed, ...others], serversSource }: Settings,
  [plan]: readonly ServerPlan[],
  env: Env,
  warn: Warn,
): void {
  if (!listed || !plan || others.length > 0 || listed.name === plan.name) return;
  // An address without a name is called s1, too.
  const isNamed = listed.name !== "s1" || env[serversSource]?.includes("=") === true;
  if (!isNamed) return;
  warn(
    `${serversSource}: the name ${listed.name} is ignored. This worker is ${plan.name}: names such as s1 and s2 follow from --worker or --serve-parts.`,
    "To name the worker yourself, use another kind of name, such as w1. It then gets a new data folder.",
  );
}

/** How clients find these servers: with their port, if the default list lacks it. */
export function withPort(
  call: Call,
  { servers, serversSource }: Settings,
  plans: readonly ServerPlan[],
): Call {
  const other = plans.find(({ listen }) => servers.every(({ port }) => port !== listen.port));
  if (serversSource !== FROM_DEFAULT || other === undefined) return call;
  return withFlag(call, "ports", String(other.listen.port));
}
