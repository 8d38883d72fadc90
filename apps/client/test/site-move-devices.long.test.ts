/** Devices of this release and of 456d6ca8, whose server moves into a site. @see SPEC.md S-16 */
import { randomBytes } from "node:crypto";
import { createRequire } from "node:module";

import * as core from "@vclock/local";
import { openFiles } from "@vclock/local/files";
import * as records from "@vclock/local/records";
import { openSpaces } from "@vclock/local/spaces";
import type { RunningServer } from "@vclock/server";
import { natsVersion, skipped } from "@vclock/toolkit/nats";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, it, onTestFinished, vi } from "vitest";

import { clientOf, type Move, OPERATOR, PATIENT, prepareMove } from "./support/move.js";

const CURRENT = { ...core, ...records };
const ANY = {
  schema: { "~standard": { version: 1, vendor: "test", validate: (value: any) => ({ value }) } },
} as const;
const QUOTA = 3_000_000;
const BULK_BYTES = 400_000;

async function loadApp(release: string): Promise<typeof CURRENT> {
  const packages = new URL("../../../packages/", import.meta.url);
  // Node 20 has no WebSocket, so this borrows the SDK's.
  vi.stubGlobal("WebSocket", createRequire(new URL("sdk/package.json", packages))("ws"));
  onTestFinished(() => void vi.unstubAllGlobals());
  if (release === "this release") return CURRENT;
  return import(new URL(`local/testdata/bundle-${release}.min.js`, packages).href);
}

const httpOf = ({ adminPort = 0 }: RunningServer) => ({ host: LOOPBACK, port: adminPort });

async function deviceOf(
  app: typeof CURRENT,
  { servers, token }: Move,
  user: string,
  ...shared: string[]
) {
  const link = await TcpLink.open(httpOf(servers[0]!));
  onTestFinished(() => link.close());
  const own = `users/${user}/`;
  const options = { token: token(user), prefixes: [own, ...shared], storage: app.memoryStorage() };
  const local = await app.openLocal({ servers: [`ws://${link.address}`], ...options });
  onTestFinished(() => local.close());
  const troubles: unknown[] = [];
  local.onEvent((event) => event.type === "status" || troubles.push(event));
  return {
    local,
    link,
    troubles,
    todos: app.collection<any>(local, `${own}todos/`, ANY),
    done: app.collection<any>(local, `${own}done/`, ANY),
    cardsOf: (space: string) => app.collection<any>(local, `${space}cards/`, ANY),
    connectTo(server: RunningServer): Promise<void> {
      link.aim(httpOf(server));
      link.set("pass");
      link.disconnect();
      return local.synced();
    },
  };
}

/** Ann's space has a photo, and Bob has joined it on a further device. */
async function share(world: Move) {
  const open = async (user: string) => {
    const device = await deviceOf(CURRENT, world, user);
    return { ...device, spaces: await openSpaces(device.local, { list: `users/${user}/spaces/` }) };
  };
  const [owner, guest] = [await open("ann"), await open("bob")];
  const space = await owner.spaces.create();
  const link = await space.invite({ role: "writer", url: "https://app.example/" });
  const photo = await openFiles(owner.local).save(
    space.filesPrefix,
    new Blob([randomBytes(50_000)]),
  );
  await owner.local.synced();
  await guest.spaces.join(link);
  await expect.poll(() => owner.local.status.unsaved, PATIENT).toBeFalsy();
  await owner.local.close();
  return { space, photo, guest };
}

async function usageOf(server: RunningServer, user: string): Promise<number> {
  const headers = { authorization: `Bearer ${OPERATOR}` };
  const url = `http://${LOOPBACK}:${server.adminPort}/api/users?user=${user}`;
  const document: any = await (await fetch(url, { headers })).json();
  return document.users[0].bytes;
}

it.skipIf(natsVersion === undefined).each(["this release", "456d6ca8"])(
  `devices of %s go on at the site, with their pending changes${skipped}`,
  async (release) => {
    const app = await loadApp(release);
    const world = await prepareMove(1, { storageBytes: QUOTA });
    const { space, photo, guest } = await share(world);
    const ann = await deviceOf(app, world, "ann", space.prefix);
    const bob = await deviceOf(app, world, "bob", space.prefix);
    const [anns, bobs] = [ann.cardsOf(space.prefix), bob.cardsOf(space.prefix)];
    for (const id of ["edited", "deleted", "unheard", "late"]) await anns.insert({ id, title: id });
    await anns.insert({ id: "bulk", title: randomBytes(BULK_BYTES / 2).toString("hex") });
    await ann.todos.insert({ id: "milk", title: "milk" });
    for (const { local } of [ann, bob]) await local.synced();
    const backend = await clientOf(world.servers);
    const followed = records.followRecords(backend, "spaces/*/cards/", { ...ANY, once: true });
    for await (const _ of followed);

    // The server applies a push with keys of two parts, but Ann gets no reply.
    ann.link.set({ toServer: "pass", toClient: "drop" });
    await ann.local.updateMany([
      ["users/ann/note", "once"],
      [`${space.prefix}note`, "once"],
    ]);
    await expect.poll(() => backend.get("users/ann/note"), PATIENT).toBe("once");
    ann.link.set("reset");
    ann.link.disconnect();
    await anns.update("edited", { title: "by Ann" });
    await anns.delete("deleted");
    await ann.local.counter("users/ann/visits").add(1);
    await app.transact((tx) => {
      tx.delete(ann.todos, "milk");
      tx.insert(ann.done, { id: "milk", title: "milk" });
    });
    await bobs.update("late", { title: "by Bob" });
    await bob.local.synced();
    const usage = await usageOf(world.servers[0]!, "app:ann");

    await world.init("eu", "--pattern", "users/*/");
    expect((await world.move("eu", ["--yes"])).code).toBe(0);
    const shares = ["1/3", "2/3", "3/3"];
    const workers = await Promise.all(shares.map((each, at) => world.worker("eu", `w${at}`, each)));
    // Only the receipts no longer count.
    expect(usage).toBeGreaterThan(BULK_BYTES);
    expect(usage - (await usageOf(workers[0]!, "app:ann"))).toSatisfy(
      (less) => less > 0 && less < 1_000,
    );
    const received = () => ann.link.bytes.toClient + bob.link.bytes.toClient;
    const before = received();
    await Promise.all([ann.connectTo(workers[0]!), bob.connectTo(workers[1]!)]);
    await bob.local.synced();
    expect(received() - before).toBeLessThan(BULK_BYTES / 10);

    for (const { local, troubles, cardsOf } of [ann, bob]) {
      const cards = cardsOf(space.prefix);
      const titles = [
        await cards.get("edited"),
        await cards.get("late"),
        await cards.get("deleted"),
      ];
      expect(titles).toMatchObject([{ title: "by Ann" }, { title: "by Bob" }, undefined]);
      expect([...troubles, ...(await local.lost()), ...(await local.rejected())]).toEqual([]);
    }
    const site = await clientOf(workers);
    for await (const { key, siblings } of site.keys("")) expect(siblings, key).toBe(1);
    expect((await site.read("users/ann/note")).versions).toMatchObject([{ user: "app:ann" }]);
    expect(await site.get("users/ann/visits")).toBe(1);
    const moved = records.collection(site, "users/ann/done/", ANY);
    expect(await moved.get("milk")).toMatchObject({ title: "milk" });
    await guest.connectTo(workers[2]!);
    const file = await openFiles(guest.local).get(photo);
    expect(file).toMatchObject({ type: "ready", blob: { size: 50_000 } });
    expect(guest.spaces.all).toMatchObject([{ prefix: space.prefix, role: "writer" }]);
    const since = { ...ANY, since: followed.token, once: true };
    const changes: string[] = [];
    for await (const change of records.followRecords(site, "spaces/*/cards/", since))
      changes.push(change.type === "gap" ? "gap" : `${change.type} ${change.id}`);
    expect(changes.toSorted()).toEqual(["changed edited", "changed late", "deleted deleted"]);
  },
);
