/**
 * Remembers how the workers of this machine were started. `vc serve` without their flags would start empty servers at their ports,
 * as if all keys were gone. The record is in the user's state directory.
 */
import { join } from "node:path";

import { list } from "@vclock/toolkit/text";

import { isOnThisMachine } from "../locality.js";
import type { Settings } from "../settings.js";
import { statePath } from "../state.js";
import { ConfigError } from "../../cli/errors.js";
import { startOfAll, type Call, type WorkerStart } from "../../cli/suggestions.js";
import { hasData } from "./former-data.js";
import type { ServerPlan } from "../../serve/plan.js";
import { serveAgain } from "../../serve/suggest.js";
import { readTextMap, recordTexts } from "./text-map.js";

type Env = Readonly<Record<string, string | undefined>>;

/** A call of `vc serve`. */
export interface ServeCall {
  readonly call: Call;
  /** The words after `vc serve`. */
  readonly argv: readonly string[];
}

/** What ran last at a port. */
interface Worker {
  readonly site: string;
  readonly parts?: string | undefined;
  /** The folder with its data, and the value of `--data` for it; `null` with `--memory`. */
  readonly folder: string | null;
  readonly data: string | null;
  readonly argv: readonly string[];
  readonly env: readonly string[];
}

/** Records the workers that run now at these ports. Other servers take their place, unless they keep nothing. */
export function rememberWorkers(
  data: string,
  plans: readonly ServerPlan[],
  { call, argv }: ServeCall,
  env: Env,
): void {
  const entries = plans.flatMap(({ listen, dataDir, options: { site } }) => {
    if (dataDir === null && site === undefined) return [];
    const place = { folder: dataDir, data: dataDir && data };
    const worker: Worker | undefined = site && {
      site: site.name,
      parts: site.parts,
      ...place,
      argv,
      env: call.env,
    };
    return [[String(listen.port), worker && JSON.stringify(worker)] as const];
  });
  recordTexts(statePath(env, "workers.json"), entries);
}

/** The workers that ran last at these addresses, as long as their data exists. */
function formerWorkers({ servers }: Pick<Settings, "servers">, env: Env) {
  const known = readTextMap(statePath(env, "workers.json"));
  return servers.filter(isOnThisMachine).flatMap(({ name, port }) => {
    const text = known.get(String(port));
    const worker = text === undefined ? undefined : (JSON.parse(text) as Worker);
    const isThere = worker && (worker.folder === null || hasData(worker.folder));
    return isThere ? [{ name, ...worker }] : [];
  });
}

/** How to start the workers that ran at the addresses of these settings. */
export function workerStarts(call: Call, settings: Settings, env: Env): readonly WorkerStart[] {
  const { server, servers, data } = settings;
  const isGiven = call.flags.some(({ name }) => name === "data");
  return formerWorkers({ servers: server ? [server] : servers }, env).map((worker) => {
    const folder = worker.data === data && !isGiven ? null : worker.data;
    const more = folder === null ? [] : ["--data", folder];
    const variables = worker.env.filter((each) => !call.env.includes(each));
    const line = serveAgain(call, worker.argv, ["--data", "--json"], more, variables);
    return { name: worker.name, line, site: worker.site, parts: worker.parts };
  });
}

/**
 * Prevents that servers of a cluster take the place of workers by mistake.
 *
 * @param isChosen whether the user gave the folder for the data
 * @throws ConfigError if workers ran at these addresses, with their data in the same folder
 */
export function checkNoWorkers(
  settings: Settings,
  isChosen: boolean,
  { call, argv }: ServeCall,
  env: Env,
): void {
  const { data, servers } = settings;
  const workers = formerWorkers(settings, env).filter((worker) => worker.data === data);
  const [first] = workers;
  const hasOwn = servers.some(({ name }) => hasData(join(data, name)));
  if (first === undefined || (isChosen && hasOwn)) return;
  const names = workers.map(({ name }) => name);
  const were = names.length === 1 ? "was a worker" : "were workers";
  const instead = serveAgain(call, argv, ["--data"], ["--data", hasOwn ? data : "DIR"]);
  throw new ConfigError(
    `${list(names)} ${were} of site ${first.site}. Without --nats and --site, the keys of the site would be missing.`,
    [
      `To start the site again:  ${startOfAll(workerStarts(call, settings, env))}`,
      `To start other servers, ${hasOwn ? "with the data that they had" : "in a new folder"}:  ${instead}`,
    ].join("\n"),
  );
}
