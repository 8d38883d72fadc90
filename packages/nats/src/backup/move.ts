/**
 * Gives a new site the data of a cluster, as its first snapshot.
 *
 * @see SPEC.md S-16
 */
import type { Dot, NodeId, VersionVector } from "@vclock/clock";
import type { Partitioning } from "@vclock/protocol/internal";
import { type Attempts, attemptsWithin } from "../attempts.js";
import { type Nats, type NatsOptions, openNats } from "../connection.js";
import { SiteMismatchError } from "../errors.js";
import { checkName, describe, type Description, parseDescription, streamOf } from "../names.js";
import { Site } from "../site.js";

/** The site that a cluster moves into. */
export interface Destination {
  readonly id: NodeId;
  readonly parts: Partitioning;
}

export interface MovingCluster {
  /** What its servers have together. */
  readonly clock: VersionVector;
  /** The site for which all of them are closed already. */
  readonly movedTo: NodeId | undefined;
  /** Called when the site can take the cluster, and before anything changes. It may throw. */
  confirm(site: Destination): Promise<void>;
  /**
   * Closes all servers to their clients.
   *
   * @returns a snapshot with everything that a client may have seen, and its clock
   */
  close(site: Destination): Promise<FirstSnapshot>;
}

export interface FirstSnapshot {
  readonly clock: VersionVector;
  readonly pieces: AsyncIterable<Uint8Array>;
}

export interface MoveReport {
  readonly id: NodeId;
  /** False if an earlier call has finished the move, and workers have started since. */
  readonly isNew: boolean;
}

/** How long to retry connecting, in case the NATS server was only just started. */
const CONNECT_MS = 3_000;

/**
 * It can be repeated after a failure at any point. Until it has finished, no worker starts.
 *
 * @throws {NatsUnavailableError}, {NatsRefusedError}, {SiteMissingError}
 * @throws {SiteMismatchError} if the site is not new
 */
export async function moveIntoSite(
  options: NatsOptions & { readonly site: string },
  cluster: MovingCluster,
): Promise<MoveReport> {
  const name = checkName(options.site);
  const connecting = attemptsWithin({ waitMs: CONNECT_MS });
  const nats = await connecting(() => openNats(options, `vclock move ${name}`));
  try {
    const attempt = attemptsWithin();
    return await move(
      await Site.find(nats, name, attempt),
      new OwnLog(nats, name, attempt),
      cluster,
    );
  } finally {
    await nats.connection.close();
  }
}

async function move(site: Site, log: OwnLog, cluster: MovingCluster): Promise<MoveReport> {
  const { id, name, parts: count, patterns } = site;
  const { origin, isUsed } = await log.read();
  if (origin !== undefined && cluster.movedTo !== id && !cluster.clock.covers(origin))
    throw notNew(`site ${name} has the data of another cluster`);
  if (origin !== undefined && cluster.movedTo === id) {
    // Snapshots are cleared before a cluster closes, so this one is complete. It must stay: a
    // worker may be loading it, although the log is still empty.
    const snapshots = await site.snapshots.list();
    if (snapshots.some(({ clock }) => clock?.covers(origin))) return { id, isNew: !isUsed };
  }
  await checkNew(site, log);
  const destination = { id, parts: { count, patterns } };
  await cluster.confirm(destination);
  // The operator may have taken minutes to agree.
  await checkNew(site, log);
  // The cluster may have served again since an earlier call saved a snapshot.
  await site.snapshots.clear();
  // From here on, a worker waits for the snapshot, even if this process dies.
  await log.setOrigin(newestOf(cluster.clock));
  const { clock, pieces } = await cluster.close(destination);
  await checkNew(site, log);
  await site.snapshots.save({ first: 0, last: count - 1, clock }, pieces);
  return { id, isNew: true };
}

/** @throws {SiteMismatchError} if a worker, or another site, would go on without the snapshot */
async function checkNew({ name, logs }: Site, log: OwnLog): Promise<void> {
  const { copiers = {}, isUsed } = await log.read();
  if (isUsed) throw notNew(`workers have run in site ${name}`);
  // Their copies of the log would not say that it starts with a snapshot.
  if (logs.length > 1 || Object.keys(copiers).length > 0)
    throw notNew(`site ${name} is connected to other sites`);
}

function notNew(message: string): SiteMismatchError {
  const hint =
    "a cluster moves only into a new site: create one with another name, and start its workers and connect other sites after the move";
  return new SiteMismatchError(message, { hint });
}

/** One dot stands for the whole clock, which could be too long for the description of a stream. */
function newestOf(clock: VersionVector): Dot {
  const [node, counter] = [...clock].reduce((a, b) => (b[1] > a[1] ? b : a));
  return { node, counter };
}

/** The log of the site. */
class OwnLog {
  readonly #nats: Nats;
  readonly #stream: string;
  readonly #attempt: Attempts;

  constructor(nats: Nats, name: string, attempt: Attempts) {
    this.#nats = nats;
    this.#stream = streamOf(name);
    this.#attempt = attempt;
  }

  /** Every worker appends a mark when it starts, so an empty log has had none. */
  async read(): Promise<Description & { readonly isUsed: boolean }> {
    const { streams } = this.#nats.manager;
    const { config, state } = await this.#attempt(() => streams.info(this.#stream));
    return { ...(parseDescription(config.description) as Description), isUsed: state.last_seq > 0 };
  }

  async setOrigin(origin: Dot): Promise<void> {
    const description = describe({ ...(await this.read()), origin });
    await this.#attempt(() => this.#nats.manager.streams.update(this.#stream, { description }));
  }
}
