import { checkTuning, type ReplicaConfig } from "../config.js";
import { InvalidConfigError } from "../errors.js";
import type { Identity } from "../state/layout/records.js";
import type { SiteConfig } from "./io.js";
import { PARTS_MAX } from "./part-of.js";

/** @throws InvalidConfigError naming the first invalid field. */
export function checkSiteConfig({ site, logs, run, parts, tuning }: SiteConfig): void {
  if (!logs.includes(site))
    throw new InvalidConfigError(`logs: ${logs.join(", ")} must include this site's, ${site}`);
  if (run.length < 8) throw new InvalidConfigError("run: use at least 64 random bits");
  const { count, first, last } = parts;
  if (!Number.isInteger(Math.log2(count)) || count > PARTS_MAX)
    throw new InvalidConfigError(`parts.count: ${count} must be a power of two up to ${PARTS_MAX}`);
  if (!(first >= 0 && first <= last && last < count))
    throw new InvalidConfigError(
      `parts: ${first} to ${last} are not among the parts 0 to ${count - 1}`,
    );
  checkTuning(tuning);
}

/** The worker as a cluster of one. */
export function clusterOfOne({ site, logs: _, parts: __, ...config }: SiteConfig): ReplicaConfig {
  return { ...config, members: [config.name], freshNode: site };
}

/** @throws InvalidConfigError when the store belongs to another cluster or site. */
export function checkSite({ cluster, node }: Identity, config: SiteConfig): void {
  if (cluster !== config.cluster)
    throw new InvalidConfigError(
      `cluster: the store belongs to cluster ${cluster}, not ${config.cluster}`,
    );
  if (node !== config.site)
    throw new InvalidConfigError(`site: the store belongs to site ${node}, not ${config.site}`, {
      isOtherSite: true,
    });
}
