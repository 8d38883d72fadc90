/**
 * A site with the pattern that apps use. The real bundle of release 05a0193e knows no patterns, and
 * so takes a user's keys to be in other parts than they are.
 *
 * @see SPEC.md S-15
 */
import { partOf } from "@vclock/protocol";
import { natsVersion } from "@vclock/toolkit/nats";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { describe, expect, it, onTestFinished } from "vitest";
import { type LocalEvent, memoryStorage, openLocal } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { openSpaces } from "../../src/spaces.js";
import { Card } from "../support/cards.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { personOf } from "../support/people.js";
import { loadRelease } from "../support/release.js";
import { clientOf, startSite } from "../support/servers.js";
import { all, eventually, valuesOf } from "../support/world.js";

const PARTS = 256;
const HOME = "users/bob/";
const CURRENT = { openLocal, openSpaces, collection, transact };

/** The index of the worker that has a space, or a user's prefix. */
const workerOf = (prefix: string): number => Math.floor((2 * partOf(prefix, PARTS)) / PARTS);

async function start(release: "05a0193e" | "today", terms: object = {}) {
  const issuer = await startIssuer(terms);
  const init = { parts: PARTS, patterns: ["users/*/"] };
  const site = await startSite({ accessFile: issuer.accessFile, admin: { port: 0 } }, init);
  const app = release === "today" ? CURRENT : await loadRelease(release);
  const link = await TcpLink.open();
  onTestFinished(() => link.close());
  const servers = [`ws://${link.address}`];
  const options = { servers, token: issuer.token("bob"), prefixes: [HOME] };
  const local = await app.openLocal({ ...options, storage: memoryStorage() });
  onTestFinished(() => local.close());
  const events: LocalEvent[] = [];
  local.onEvent((event) => event.type === "status" || events.push(event));
  const spaces = await app.openSpaces(local, { list: `${HOME}spaces/` });
  const goOffline = async (): Promise<void> => {
    link.set("reset");
    link.disconnect();
    await eventually(() => expect(local.status.online).toBe(false));
  };
  const sync = async (): Promise<void> => {
    // A worker has another HTTP port after a restart.
    link.aim({ host: LOOPBACK, port: site.httpPorts()[workerOf(HOME)]! });
    link.set("pass");
    await local.synced();
    expect([...(await local.rejected()), ...(await local.lost())]).toEqual([]);
  };
  await sync();
  const ann = await personOf("ann", issuer, site.ports);
  /** Bob joins a space of Ann's that is at another worker than his own keys. */
  const join = async () => {
    let space = await ann.spaces.create();
    while (workerOf(space.prefix) === workerOf(HOME)) space = await ann.spaces.create();
    const invitation = await space.invite({ role: "writer", url: "https://app.example/" });
    await ann.sync();
    const joined = await spaces.join(invitation);
    await sync();
    return joined;
  };
  const backend = await clientOf(site.ports, BACKEND);
  const stored = (key: string) => valuesOf(backend, key);
  return { site, app, local, spaces, events, goOffline, sync, join, stored };
}

describe.skipIf(natsVersion === undefined).each(["05a0193e", "today"] as const)(
  "a device of %s",
  (release) => {
    it("creates, leaves and deletes spaces while it is offline", async () => {
      const { local, spaces, goOffline, sync, join, stored } = await start(release);
      const joined = await join();
      await goOffline();
      const [kept, deleted] = [await spaces.create(), await spaces.create()];
      for (const { prefix } of [kept, deleted, joined]) await local.update(`${prefix}title`, "x");
      await joined.leave();
      await sync();
      await deleted.delete();
      await sync();
      expect(spaces.all.map(({ prefix }) => prefix)).toEqual([kept.prefix]);
      expect(await stored(`${HOME}spaces/${kept.prefix}`)).toEqual([true]);
      expect(await stored(`${kept.prefix}title`)).toEqual(["x"]);
      expect(await stored(`${HOME}spaces/${joined.prefix}`)).toEqual([false]);
      expect(await stored(`${joined.prefix}members/app:bob`)).toEqual(["none"]);
      expect(await stored(`${joined.prefix}title`)).toEqual(["x"]);
      await eventually(async () => expect(await stored(`${deleted.prefix}title`)).toEqual([]));
    });

    it("leaves a space at the quota, and creates one with the room of a delete", async () => {
      const bob = await start(release, { storageBytes: 20_000 });
      const { local, spaces, goOffline, sync, stored } = bob;
      const [joined, other] = [await bob.join(), await bob.join()];
      let filled = 0;
      for (; local.status.error?.detail !== "quota"; filled++) {
        await local.update(`${joined.prefix}${filled}`, new Uint8Array(1_000));
        await eventually(() =>
          expect(local.status.error ?? local.status.pending === 0).toBeTruthy(),
        );
      }
      await other.leave();
      await eventually(async () => {
        expect(await stored(`${other.prefix}members/app:bob`)).toEqual(["none"]);
        expect(await stored(`${HOME}spaces/${other.prefix}`)).toEqual([false]);
      });
      await goOffline();
      const created = await spaces.create();
      await local.update(`${created.prefix}title`, "x");
      for (let at = 0; at < filled - 1; at++) await local.delete(`${joined.prefix}${at}`);
      await sync();
      expect(await stored(`${HOME}spaces/${created.prefix}`)).toEqual([true]);
      expect(await stored(`${created.prefix}title`)).toEqual(["x"]);
      expect(await stored(`${joined.prefix}${filled - 1}`)).toHaveLength(1);
    });

    it("changes two private collections together, and sends a long outbox", async () => {
      const { app, local, goOffline, sync, stored } = await start(release);
      const todos = app.collection(local, `${HOME}todos/`, { schema: Card });
      const archive = app.collection(local, `${HOME}archive/`, { schema: Card });
      await todos.insert({ id: "a", title: "rye" });
      await sync();
      await goOffline();
      await app.transact((tx) => {
        tx.delete(todos, "a", { forever: true });
        tx.insert(archive, { id: "b", title: "rye" });
      });
      for (let at = 0; at < 400; at++) await local.update(`${HOME}notes/${at}`, at);
      await sync();
      expect(await stored(`${HOME}todos/{a}/title`)).toEqual([]);
      expect(await stored(`${HOME}archive/{b}/title`)).toEqual(["rye"]);
      expect(await all(local.entries(`${HOME}notes/`))).toHaveLength(400);
    });

    it.each(["restarts", "is down"])(
      "does not reset if its last receipt is at a worker that it has left, which %s",
      async (fault) => {
        const { site, local, events, goOffline, sync, join, stored } = await start(release);
        const { prefix } = await join();
        await local.update(`${prefix}title`, "x");
        await sync();
        await local.unfollow(prefix);
        await goOffline();
        await site.restart();
        if (fault === "is down") await site.stopWorker(workerOf(prefix));
        await local.update(`${HOME}theme`, "dark");
        await sync();
        expect(events.map(({ type }) => type)).not.toContain("reset");
        expect(await stored(`${HOME}theme`)).toEqual(["dark"]);
      },
    );
  },
);
