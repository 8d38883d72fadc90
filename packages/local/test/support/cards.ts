/** A board of cards that three users share, for the tests of what an app sees. */
import type { ServerOptions } from "@vclock/server";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { onTestFinished, vi } from "vitest";
import { z } from "zod";
import { type Local, type LocalOptions, memoryStorage } from "../../src/index.js";
import { collection, type CollectionOptions } from "../../src/records.js";
import { loadRelease } from "./release.js";
import { clientOf, startCluster } from "./servers.js";
import { accessFileOf, openLinked } from "./world.js";

export const LAYOUTS = [{ oneKey: false }, { oneKey: true }];

export const MERGE = { labels: "set", details: "fields", updatedAt: "latest" } as const;

export const Card = z.object({
  title: z.string(),
  assignee: z.string().optional(),
  labels: z.array(z.string()).default([]),
  details: z.object({ priority: z.number(), due: z.date().optional() }).optional(),
  updatedAt: z.number().optional(),
});
type Options = Partial<CollectionOptions<z.output<typeof Card>, z.input<typeof Card>>>;

export function cardsOf(store: object, options: Options = {}) {
  return collection(store as Local, "a/cards/", { schema: Card, ...options });
}

export const RIGHTS = { read: ["a/"], list: ["a/"], write: ["a/"], watch: ["a/"] };

/** Ann and Bob both have the card "1". Eve may only read. The server has its data in memory. */
export function startBoard(options: Options = {}, users: Record<string, object> = {}) {
  return startBoardWith({ dataDir: null }, options, users);
}

/** For tests that restart or restore the server. It takes much longer to start. */
export function startBoardOnDisk(options: Options = {}, users: Record<string, object> = {}) {
  return startBoardWith({}, options, users);
}

async function startBoardWith(
  server: Partial<ServerOptions>,
  options: Options,
  users: Record<string, object>,
) {
  const eve = { read: ["a/"], watch: ["a/"] };
  const accessFile = await accessFileOf({ ann: RIGHTS, bob: RIGHTS, cy: RIGHTS, eve, ...users });
  const cluster = await startCluster(1, {
    accessFile,
    admin: { host: LOOPBACK, port: 0 },
    ...server,
  });
  const device = async (token: LocalOptions["token"], more: Partial<LocalOptions> = {}) => {
    const linked = await openLinked(cluster.ports[0], { token, ...more });
    const { local } = linked;
    return {
      ...linked,
      // The pull that ends one sync can start a rescue.
      sync: () => linked.sync().then(linked.sync),
      /** A getter, so that a test can leave the collection closed. */
      get cards() {
        return cardsOf(local, options);
      },
      card: async () => (await cardsOf(local, options).get("1"))!,
    };
  };
  const [ann, bob] = [await device("ann"), await device("bob")];
  const sync = async (): Promise<void> => {
    for (const each of [ann, bob, ann]) await each.sync();
  };
  const part = () => Promise.all([ann.goOffline(), bob.goOffline()]);
  const backend = async () => cardsOf(await clientOf(cluster.ports, "cy"), options);
  await ann.cards.insert({ id: "1", title: "bread", labels: ["food"], details: { priority: 1 } });
  for (const { local } of [ann, bob]) await local.synced();
  /** Leaves the assignees "ann" and "bob" in conflict. */
  const conflict = async (): Promise<void> => {
    await part();
    await ann.cards.update("1", { assignee: "ann" });
    await bob.cards.update("1", { assignee: "bob" });
    await sync();
  };
  return { cluster, accessFile, ann, bob, sync, part, device, backend, conflict };
}

/** The cards in an app of release c9607f31, which has synced. */
export async function openOldApp(
  cluster: Awaited<ReturnType<typeof startCluster>>,
  token: string,
  options: object = {},
) {
  const release = await loadRelease();
  const servers = [`ws://${LOOPBACK}:${cluster.httpPorts()[0]}`];
  const local = await release.openLocal({
    servers,
    token,
    prefixes: ["a/"],
    storage: memoryStorage(),
  });
  onTestFinished(() => local.close());
  await local.synced();
  const cards = release.collection(local, "a/cards/", { schema: Card, ...options });
  return { cards, sync: () => local.synced() };
}

/** Collects warnings until the test ends. */
export function warnings(): string[] {
  const messages: string[] = [];
  const spy = vi.spyOn(console, "warn").mockImplementation((text) => void messages.push(text));
  onTestFinished(() => spy.mockRestore());
  return messages;
}
