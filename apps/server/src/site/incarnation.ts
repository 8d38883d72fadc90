/** Begins an incarnation of a worker. */
import type { VersionVector } from "@vclock/clock";
import type { Site } from "@vclock/nats";
import type { PartRange, SiteConfig } from "@vclock/replica/site";
import { markProtected } from "../incarnation/data-dir.js";
import { randomName } from "../config/identity.js";
import type { Incarnation } from "../incarnation/incarnation.js";
import { replicaTuning } from "../config/limits.js";
import type { Settings } from "../config/options.js";
import { connect, siteFailure } from "./connect.js";
import { openData, type WorkerData } from "./data.js";
import { rangeOf, type SiteSettings } from "../config/site-options.js";
import { Worker, type WorkerEdge } from "./worker.js";

/**
 * Connects to the site, and opens the store and a replica on it. The loop does not run yet.
 *
 * @throws SiteFailedError when the site cannot be reached, or does not exist
 * @throws DataDirectoryError when the store cannot be used
 */
export async function beginWorker(
  settings: Settings,
  options: SiteSettings,
  edge: WorkerEdge,
  gap?: VersionVector,
): Promise<Incarnation> {
  const { name, dataDir, accessFile } = settings;
  const site = await connect(options, name, edge.output);
  let data: WorkerData | undefined;
  try {
    const { parts, patterns } = site;
    const config = configOf(settings, site, { ...rangeOf(options.parts, parts), patterns });
    data = await openData({
      site,
      config,
      dataDir,
      output: edge.output,
      gap,
      skipsLostEntries: options.skipsLostEntries,
    });
    if (dataDir !== undefined && accessFile !== undefined) markProtected(dataDir);
    return new Worker({ settings, edge, site, config, ...data });
  } catch (error) {
    await data?.store.close();
    await site.close();
    throw siteFailure(error);
  }
}

function configOf(settings: Settings, site: Site, parts: PartRange): SiteConfig {
  const { cluster, name, mergeRules, traceEvents } = settings;
  const logs = site.logs.map((log) => log.site);
  const events = traceEvents > 0;
  return {
    cluster,
    name,
    run: randomName(),
    site: site.id,
    logs,
    parts,
    tuning: replicaTuning(settings),
    mergeRules,
    countsUsage: settings.accessFile !== undefined,
    holdFormat: settings.holdFormat,
    events,
  };
}
