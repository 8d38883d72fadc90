/**
 * Keeps sites apart whose workers could never start together.
 *
 * A worker takes each part from one snapshot, which must have all that came before the logs. Say
 * one cluster has moved into `eu`, and another into `us`. No snapshot has both, and no worker can
 * save one.
 *
 * @see SPEC.md S-16
 */
import { formatDot } from "@vclock/clock";
import { attemptsWithin } from "./attempts.js";
import { copiedBy } from "./copies.js";
import { SiteMismatchError } from "./errors.js";
import { parseDescription, streamOf } from "./names.js";
import { streamAt, type Survivor } from "./retire/survivors.js";

/** What only the snapshots of a site have. */
interface Past {
  readonly name: string;
  /** Those of its own log, and of its copies. */
  readonly origins: ReadonlySet<string>;
  /** Whether its own log has lost its first entries. */
  readonly isTrimmed: boolean;
}

/** @throws {SiteMismatchError} if each site needs snapshots that lack the data of the other */
export async function checkOrigins(own: Survivor, other: Survivor): Promise<void> {
  const [ours, theirs] = await Promise.all([pastOf(own), pastOf(other)]);
  checkFollows(ours, theirs);
  checkFollows(theirs, ours);
}

function checkFollows(site: Past, moved: Past): void {
  if (!hasMore(moved, site) || !(site.isTrimmed || hasMore(site, moved))) return;
  const message = `sites ${site.name} and ${moved.name} cannot copy each other: ${moved.name} continues a cluster, and ${site.name} has other data that is in no log`;
  const hint = "export the keys of one site, and import them into the other";
  throw new SiteMismatchError(message, { hint });
}

function hasMore(site: Past, than: Past): boolean {
  return [...site.origins].some((origin) => !than.origins.has(origin));
}

async function pastOf(site: Survivor): Promise<Past> {
  const { name, nats } = site;
  const copied = await copiedBy(name, nats.manager, attemptsWithin());
  const streams = [streamOf(name), ...copied.map((other) => streamOf(other, name))];
  const logs = await Promise.all(streams.map((stream) => streamAt(site, stream)));
  const origins = logs.flatMap((log) => parseDescription(log?.config.description)?.origin ?? []);
  const isTrimmed = (logs[0]?.state.first_seq ?? 0) > 1;
  return { name, origins: new Set(origins.map((origin) => formatDot(origin))), isTrimmed };
}
