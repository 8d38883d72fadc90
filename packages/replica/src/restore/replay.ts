/**
 * Builds the store that a worker would have after a restore: it loads the snapshots of a site's
 * backup, and gives the entries of its logs to a replica that never publishes anything.
 *
 * @see SPEC.md S-14
 */
import type { NodeId } from "@vclock/clock";
import type { LogEntry } from "@vclock/protocol";
import { hasPart, type Partitioning } from "@vclock/protocol/internal";
import { DEFAULT_TUNING } from "../config.js";
import { inspectIdentity } from "../inspect.js";
import { StoreFiller } from "../site/fill.js";
import type { PartRange, SiteConfig, SiteInput } from "../site/io.js";
import { SiteReplica } from "../site/site-replica.js";
import { metaOfCopy } from "../site/trimming/lost-entries.js";
import type { Batch, Store } from "../store.js";

export interface SavedEntry {
  readonly sequence: number;
  readonly entry: LogEntry;
}

interface SavedLog {
  readonly site: NodeId;
  /** Its last entry, which may be a mark. */
  readonly last: number;
  /** At least those after the snapshots, in order. */
  entries(): AsyncIterable<SavedEntry>;
}

interface SavedSnapshot extends Pick<PartRange, "first" | "last"> {
  records(): AsyncIterable<Batch>;
}

export interface SavedSite {
  readonly parts: Partitioning;
  /** The oldest first. */
  readonly snapshots: readonly SavedSnapshot[];
  /** The site's own log first. */
  readonly logs: readonly SavedLog[];
}

/** How many entries go into one step, and so into one batch. */
const STEP_ENTRIES = 256;

/**
 * @param store an empty one
 * @param parts those to load
 * @param checkpoint called after each write. It may throw to end the work
 * @returns the name of the cluster; `undefined` if no snapshot says it
 * @throws StoreError, and the errors of `saved`
 */
export async function replay(
  store: Store,
  saved: SavedSite,
  parts: PartRange,
  checkpoint: () => void,
): Promise<string | undefined> {
  const sources = sourcesOf(saved, parts);
  const [first] = sources.keys();
  const cluster = first && inspectIdentity(await metaOfCopy(first.records()))?.cluster;
  const logs = saved.logs.map(({ site }) => site);
  const config: SiteConfig = {
    cluster: cluster ?? "unknown",
    name: "backup",
    run: "a backup",
    site: logs[0] as NodeId,
    logs,
    parts,
    tuning: DEFAULT_TUNING,
  };
  const filler = new StoreFiller(store, config);
  const write = async (batches: Iterable<Batch>): Promise<void> => {
    for (const batch of batches) {
      await store.write(batch);
      checkpoint();
    }
  };
  for (const [snapshot, wanted] of sources) {
    await write(filler.begin(wanted));
    for await (const record of snapshot.records()) await write(filler.add(record));
  }
  await write(filler.finish());
  await applyLogs(SiteReplica.open(config, store), saved.logs, write);
  return cluster;
}

/** The parts to take from each snapshot: from the newest that has them. */
function sourcesOf({ snapshots }: SavedSite, parts: PartRange): Map<SavedSnapshot, Set<number>> {
  const sources = new Map<SavedSnapshot, Set<number>>();
  for (let part = parts.first; part <= parts.last; part++) {
    const source = snapshots.findLast((each) => hasPart(each, part));
    if (source !== undefined) sources.set(source, (sources.get(source) ?? new Set()).add(part));
  }
  return sources;
}

/** Takes turns between the logs, because the entries of one wait for those of another (S-3). */
async function applyLogs(
  replica: SiteReplica,
  logs: readonly SavedLog[],
  write: (batches: readonly Batch[]) => Promise<void>,
): Promise<void> {
  const unread = new Map(logs.map((log) => [log.site, inputsOf(log)]));
  let paused: readonly NodeId[] = [];
  while ([...unread.keys()].some((site) => !paused.includes(site))) {
    for (const [site, steps] of unread) {
      if (paused.includes(site)) continue;
      const { value: inputs = [], done } = await steps.next();
      if (done === true) unread.delete(site);
      let effects = replica.step(0, inputs);
      while (effects.batch !== undefined) {
        await write([effects.batch]);
        effects = replica.step(0, [{ type: "durable" }]);
      }
      ({ paused } = effects);
    }
  }
}

async function* inputsOf(log: SavedLog): AsyncGenerator<SiteInput[], undefined> {
  const { site, last } = log;
  let inputs: SiteInput[] = [];
  for await (const { sequence, entry } of log.entries()) {
    if (inputs.push({ type: "entry", site, sequence, id: undefined, entry }) < STEP_ENTRIES)
      continue;
    yield inputs;
    inputs = [];
  }
  // An entry of another log can depend on a mark at the end of this one.
  yield [...inputs, { type: "looked", site, last, first: 1, passed: true }];
}
