/** A site of three workers loses one. @see SPEC.md D-21 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { initSite } from "@vclock/nats";
import { partOfPrefix } from "@vclock/protocol/internal";
import { connect, VclockError } from "@vclock/sdk";
import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { serverCommand, ServerProcess } from "@vclock/toolkit/server-process";
import { describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { WORKER_DOWN } from "../../src/device/failure.js";
import { type FileState, openFiles } from "../../src/files.js";
import { type Local, memoryStorage } from "../../src/index.js";
import { openPresence } from "../../src/presence.js";
import { collection, followRecords } from "../../src/records.js";
import type { Space } from "../../src/spaces.js";
import { contentOf, fill } from "../support/device.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { personOf } from "../support/people.js";
import { loadRelease } from "../support/release.js";
import { clientOf } from "../support/servers.js";
import { all, deadAddress, eventually, temporaryFolder, valuesOf } from "../support/world.js";

const MAIN = new URL("../../node_modules/@vclock/server/dist/main.js", import.meta.url);
const PARTS = { count: 4, patterns: ["users/*/"] };
/** The parts of the worker that the devices connect to, of another, and of the one that fails. */
const [NEAR, OTHER, DOWN] = [0, 1, 3];

const FAULTS = process.env["FULL"] === undefined ? ["frozen"] : ["frozen", "stopped"];

const schema = z.object({ title: z.string() });

type Person = Awaited<ReturnType<typeof personOf>>;

async function startTeams() {
  const nats = await NatsCluster.start();
  onTestFinished(() => nats.stop());
  const { count: parts, patterns } = PARTS;
  await initSite({ servers: nats.addresses, site: "eu", parts, patterns, replicas: 1 });
  const issuer = await startIssuer({ storageBytes: 10_000_000 });
  const [folder, ports] = [await temporaryFolder(), await freePorts(3)];
  const start = async (at: number): Promise<ServerProcess> => {
    const name = `w${at + 1}`;
    const command = serverCommand(fileURLToPath(MAIN), {
      name,
      members: [{ name, host: LOOPBACK, port: ports[at] }],
      site: { name: "eu", nats: nats.addresses, parts: `${at + 1}/3` },
      dataDir: join(folder, name),
      accessFile: issuer.accessFile,
      admin: null,
    });
    const worker = new ServerProcess({ name, command });
    onTestFinished(async () => void (await worker.kill()));
    await worker.untilListening();
    return worker;
  };
  const [, , last] = await Promise.all([start(0), start(1), start(2)]);
  const near = ports.slice(0, 1);
  return {
    ports,
    last,
    startLast: () => start(2),
    backend: await clientOf(near, BACKEND),
    issuer,
    person: (name: string, more?: Parameters<typeof personOf>[3]) =>
      personOf(name, issuer, near, more),
  };
}

/** A name whose private prefix is in this part. */
function userIn(part: number, name: string): string {
  for (let n = 1; ; n++)
    if (partOfPrefix(`users/${name}${n}/`, PARTS) === part) return `${name}${n}`;
}

async function spaceIn(part: number, { spaces, sync }: Person): Promise<Space> {
  for (;;) {
    const space = await spaces.create();
    if (partOfPrefix(space.prefix, PARTS) === part) return space;
    await sync();
    await space.delete();
  }
}

async function invite(owner: Person, space: Space): Promise<string> {
  const link = await owner.now(space).invite({ role: "writer", url: "https://app.example/" });
  await owner.sync();
  return link;
}

const shows = (local: Pick<Local, "get">, key: string, value: unknown) =>
  eventually(async () => expect(await local.get(key)).toBe(value));
const waitsFor = ({ local }: Person, ...unreachable: string[]) =>
  eventually(() => expect(local.status).toMatchObject({ online: true, unreachable }));

describe.skipIf(natsVersion === undefined)(`a worker${skipped}`, { timeout: 180_000 }, () => {
  it.each(FAULTS)("that is %s holds up only its own prefixes", async (how) => {
    const site = await startTeams();
    const { backend } = site;
    const [annName, storage] = [userIn(NEAR, "ann"), memoryStorage()];
    let ann = await site.person(annName, { storage });
    const [red, blue] = [await spaceIn(DOWN, ann), await spaceIn(OTHER, ann)];
    const [title, gone] = [`${red.prefix}title`, `${red.prefix}gone`];
    const news = `${blue.prefix}news`;
    await ann.sync();
    await fill(backend, `${red.prefix}bulk/`, 50, 10_000);
    for (const key of [title, gone]) await backend.update(key, "tea");
    const bob = await site.person(userIn(OTHER, "bob"));
    const link = await invite(ann, blue);
    await bob.spaces.join(link);
    await bob.sync();
    const bobsStatuses = new Set<string>();
    bob.local.onEvent(() => {
      const { online, error, unreachable } = bob.local.status;
      bobsStatuses.add(JSON.stringify({ online, error, unreachable }));
    });

    // Ann misses the last changes of the worker.
    await ann.goOffline();
    await backend.update(title, "milk");
    await backend.delete(gone);
    await (how === "stopped" ? site.last.stop() : site.last.pause());
    ann.link.set("pass");
    await bob.local.update(news, "from Bob");
    await shows(ann.local, news, "from Bob");
    await waitsFor(ann, red.prefix);
    await ann.local.update(news, "from Ann");
    await shows(bob.local, news, "from Ann");

    // Bob needs no part of that worker.
    const [ofAnn, ofBob] = [ann, bob].map(({ local }) => openPresence(local, blue.prefix));
    ofBob?.set("here");
    await eventually(() => expect(ofAnn?.others).toHaveLength(1));
    const photo = await openFiles(bob.local).save(blue.filesPrefix, new Blob(["photo"]));
    await Promise.all([openFiles(bob.local).synced(), bob.sync()]);
    expect(await openFiles(ann.local).get(photo)).toMatchObject({ type: "ready" });

    await collection(bob.local, `${blue.prefix}cards/`, { schema }).insert({ title: "card" });
    await bob.sync();
    const client = await clientOf(site.ports, site.issuer.token(annName));
    const cards = followRecords(client, `${blue.prefix}cards/`, { schema, once: true });
    expect(await all(cards)).toMatchObject([{ record: { title: "card" } }]);

    const tablet = await site.person(annName, { timeoutMs: 2_000 });
    await shows(tablet.local, news, "from Ann");
    await waitsFor(tablet, red.prefix);
    expect(tablet.find(red)?.state).toBe("loading");

    await ann.local.close();
    ann = await site.person(annName, { storage });
    expect(ann.find(red)).toMatchObject({ state: "current", role: "owner" });
    await ann.local.update(title, "coffee");
    await bob.local.update(news, "again");
    await shows(ann.local, news, "again");
    await waitsFor(ann, red.prefix);
    expect(await ann.local.get(gone)).toBe("tea");

    // After a reload, the edit is not even sent until the worker has answered.
    await ann.local.close();
    ann = await site.person(annName, { storage });
    await eventually(() => expect(ann.local.status.error?.detail).toBe("part-unavailable"));

    const bytesBefore = ann.link.bytes.toClient;
    if (how === "stopped") await site.startLast();
    else site.last.resume();
    await eventually(() => expect(ann.local.status.unreachable).toBeUndefined());
    await ann.sync();
    expect(ann.link.bytes.toClient - bytesBefore).toBeLessThan(50_000);
    expect(await valuesOf(ann.local, title)).toEqual(["coffee", "milk"]);
    expect(await ann.local.get(gone)).toBeUndefined();
    await tablet.sync();
    expect(await contentOf(tablet.local, red.prefix)).toEqual(
      await contentOf(ann.local, red.prefix),
    );
    expect([ann.events, await ann.local.lost(), await ann.local.rejected()]).toEqual([[], [], []]);
    expect([...bobsStatuses]).toEqual(['{"online":true}']);
  });

  it("that is stopped with the user's list leaves the spaces, also to a released tab", async () => {
    const site = await startTeams();
    const [name, storage] = [userIn(DOWN, "ann"), memoryStorage()];
    const [own, note] = [`users/${name}/`, `users/${name}/note`];
    const ann = await site.person(name, { storage });
    const blue = await spaceIn(NEAR, ann);
    await ann.local.update(note, "tea");
    await ann.sync();
    await site.last.stop();
    await site.backend.update(`${blue.prefix}news`, "new");
    await shows(ann.local, `${blue.prefix}news`, "new");
    await waitsFor(ann, own);
    // End users see this message.
    const client = await clientOf(site.ports.slice(0, 1), site.issuer.token(name));
    const write = client.update(note, "milk", { id: "a", context: "none", timeoutMs: 2_000 });
    await expect(write).rejects.toThrow(/^part \d is unavailable: no worker serves it$/);
    expect(ann.spaces.all).toMatchObject([{ state: "current" }]);
    await ann.local.close();

    // The cut's clock may cover updates of the note that Ann has not seen.
    const { openLocal } = await loadRelease("456d6ca8");
    const servers = [`ws://${await deadAddress()}`];
    const token = site.issuer.token(name);
    const released = await openLocal({ servers, token, prefixes: [own], storage });
    onTestFinished(() => released.close());
    const { context } = await released.read(note);
    expect([...context.cut.nodes()].filter((node) => node.startsWith("eu"))).toEqual([]);
    await released.update(note, "milk");
    await released.close();

    await site.startLast();
    const again = await site.person(name, { storage });
    await again.sync();
    expect(await valuesOf(again.local, note)).toEqual(["milk"]);
    expect(again.local.status.unreachable).toBeUndefined();
  });

  it("that is stopped holds up a follower of all spaces, for as long as giveUpMs says", async () => {
    const site = await startTeams();
    const ann = await site.person(userIn(NEAR, "ann"));
    const blue = await spaceIn(OTHER, ann);
    await collection(ann.local, `${blue.prefix}cards/`, { schema }).insert({ title: "card" });
    await ann.sync();
    const servers = `${LOOPBACK}:${site.ports[0]}`;
    await using client = await connect({ servers, token: BACKEND, timeoutMs: 1_000 });
    const follow = (space: string, giveUpMs?: number) =>
      all(followRecords(client, `${space}cards/`, { schema, once: true, giveUpMs }));
    await site.last.stop();

    const patient = follow("spaces/*/", Infinity).catch((error: unknown) => error);
    const card = [{ record: { title: "card" } }];
    expect(await follow(blue.prefix, Infinity)).toMatchObject(card);
    for (const giveUpMs of [undefined, 0])
      await expect(follow("spaces/*/", giveUpMs)).rejects.toThrow(VclockError);
    await site.startLast();
    expect(await patient).toMatchObject(card);
  });

  it("that is killed does not keep a user from joining a space of another", async () => {
    const site = await startTeams();
    const ann = await site.person(userIn(NEAR, "ann"));
    const bob = await site.person(userIn(NEAR, "bob"));
    const red = await spaceIn(DOWN, bob);
    const blue = await spaceIn(OTHER, ann);
    const link = await invite(ann, blue);
    await bob.sync();
    const wasOnline = new Set<boolean>();
    bob.local.onEvent(() => wasOnline.add(bob.local.status.online));
    await site.last.kill();
    await waitsFor(bob, red.prefix);
    await bob.spaces.join(link);
    await bob.until(blue, { role: "writer", state: "current" });
    expect([...wasOnline]).toEqual([true]);
    // A removal from that space needs no other worker either.
    await eventually(() => expect(ann.now(blue).members.size).toBe(2));
    await ann.local.update(`${blue.prefix}members/${bob.local.status.user}`, "none");
    await bob.until(blue, { state: "denied" });
    expect(bob.find(red)?.state).toBe("current");
  });

  it("that is frozen holds up only its own files", async () => {
    const site = await startTeams();
    const name = userIn(NEAR, "ann");
    const ann = await site.person(name);
    const [red, blue] = [await spaceIn(DOWN, ann), await spaceIn(OTHER, ann)];
    const photo = new Blob([new Uint8Array(300_000)]);
    const save = ({ local }: Person, space: Space) =>
      openFiles(local).save(space.filesPrefix, photo);
    const ofRed = await Promise.all([1, 2, 3, 4].map(() => save(ann, red)));
    const ofBlue = await save(ann, blue);
    await Promise.all([openFiles(ann.local).synced(), ann.sync()]);
    await ann.local.close();
    await site.last.pause();

    const tablet = await site.person(name, { timeoutMs: 2_000 });
    const files = openFiles(tablet.local);
    await waitsFor(tablet, red.prefix);
    const waiting = await save(tablet, red);
    await save(tablet, blue);
    await eventually(() => expect(files.pending).toMatchObject([{ file: waiting }]));

    // No request is made for these, so they cannot fill the slots of downloads.
    const states = new Map<string, FileState>();
    for (const file of ofRed) files.watch(file, (state) => states.set(file.key, state));
    expect(await files.get(ofBlue)).toMatchObject({ type: "ready" });
    const missing = { type: "missing", error: WORKER_DOWN };
    expect([...states.values()]).toMatchObject(ofRed.map(() => missing));

    // A device that follows neither space learns of the worker only from the failed upload.
    const phone = await site.person(name, { timeoutMs: 1_000, sync: "opened" });
    await phone.sync();
    const failing = await save(phone, red);
    await save(phone, blue);
    await eventually(() =>
      expect(openFiles(phone.local).pending).toMatchObject([
        { file: failing, error: { detail: "part-unavailable" } },
      ]),
    );

    site.last.resume();
    await files.synced();
    const types = () => [...states.values()].map(({ type }) => type);
    await eventually(() => expect(types()).toEqual(ofRed.map(() => "ready")));
  });

  it("that is frozen leaves nothing of an aborted join, and lets another one wait", async () => {
    const site = await startTeams();
    const ann = await site.person(userIn(NEAR, "ann"));
    const name = userIn(NEAR, "bob");
    const bob = await site.person(name, { timeoutMs: 1_000 });
    const red = await spaceIn(DOWN, ann);
    const link = await invite(ann, red);
    await bob.sync();
    await site.last.pause();
    const aborted = bob.spaces.join(link, { signal: AbortSignal.timeout(2_500) });
    await expect(aborted).rejects.toMatchObject({ code: "VC_ABORTED" });
    expect(await bob.local.pending()).toEqual([]);

    const joining = bob.spaces.join(link);
    await bob.local.update(`users/${name}/note`, "tea");
    await bob.sync();
    site.last.resume();
    await joining;
    await bob.until(red, { role: "writer", state: "current" });
  });
});
