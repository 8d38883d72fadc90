/** Begins the incarnations of a server. */
import type { NodeId } from "@vclock/clock";
import { InvalidConfigError, Replica } from "@vclock/replica";
import {
  checkFolder,
  checkProtected,
  forgetRestored,
  isRestored,
  markProtected,
  openStore,
  refused,
  type OpenedStore,
} from "./data-dir.js";
import { InvalidOptionsError, messageOf } from "../errors.js";
import { freshNode, randomName } from "./identity.js";
import type { Edge, Life } from "./incarnation.js";
import { Loop } from "./loop.js";
import type { Settings } from "../config/options.js";
import { loadWorker } from "../site/load.js";

/**
 * Opens the store and a replica on it. The loop does not run yet.
 *
 * @throws InvalidOptionsError when the store belongs to another server or cluster, or lacks its access file
 * @throws DataDirectoryError when the store, or what is in it, will not do
 * @throws SiteFailedError when the site of a worker cannot be used
 */
export async function beginLife(settings: Settings, edge: Edge): Promise<Life> {
  const { dataDir, accessFile, site } = settings;
  if (dataDir !== undefined) checkProtected(dataDir, accessFile);
  if (site !== undefined) {
    const beginWorker = await loadWorker();
    return beginWorker(settings, site, edge);
  }
  const store = await openStore(dataDir);
  try {
    if (dataDir !== undefined && accessFile !== undefined) markProtected(dataDir);
    return lifeOn(store, settings, edge, freshNode(settings.name));
  } catch (error) {
    await store.close();
    if (error instanceof InvalidConfigError) {
      const hint = "give each server its own data directory, and keep its name and cluster";
      throw new InvalidOptionsError(messageOf(error), { cause: error, hint });
    }
    throw refused(dataDir, error);
  }
}

/**
 * Creates a replica on an open store. The loop is not running yet.
 *
 * @param fresh the id to use if the replica needs one; after an end of type `new-id`, that of the previous incarnation
 */
export function lifeOn(store: OpenedStore, settings: Settings, edge: Edge, fresh: NodeId): Life {
  const { cluster, name, members, tuning, traceEvents, dataDir, mergeRules } = settings;
  const run = randomName();
  const config = {
    cluster,
    name,
    members: members.map((member) => member.name),
    freshNode: fresh,
    run,
    tuning,
    storeWentBack: store.lostBatch !== undefined || isRestored(dataDir),
    events: traceEvents > 0,
    mergeRules,
  };
  const replica = Replica.open(config, store);
  if (replica.node === fresh) forgetRestored(dataDir);
  const loop = new Loop({ replica, store, ...edge, checkFolder: () => checkFolder(dataDir) });
  return {
    node: replica.node,
    freshNode: fresh,
    run,
    store,
    loop,
    front: loop,
    start: () => loop.start(),
    close: async () => {
      await loop.halt();
      await store.close();
    },
  };
}
