/** SPEC.md S-14: backups of a site. */
import { randomBytes } from "node:crypto";
import { appendFile, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { jetstreamManager, type StreamAPI } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { VersionVector } from "@vclock/clock";
import { textValue } from "@vclock/protocol/internal";
import { counterAfter } from "@vclock/replica/site";
import { NatsCluster, type NatsSetup, natsVersion, OLD_NATS, skipped } from "@vclock/toolkit/nats";
import { programVersion } from "@vclock/toolkit/programs";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { type Contents, Folder } from "../src/backup/folder.js";
import { connectSite, initSite, type Site } from "../src/index.js";
import { backUpSite, restoreSite } from "../src/internal.js";
import { Snapshots } from "../src/snapshots.js";
import { Worker } from "./support/worker.js";

/** After a log was away, NATS may take a minute to copy it again. */
const PATIENT = { timeout: 120_000, interval: 200 };

// oxlint-disable-next-line typescript/unbound-method -- called with its folder
const { writeAsIs } = Folder.prototype;

interface Servers {
  readonly servers: string[];
  readonly nats: NatsCluster;
  readonly streams: StreamAPI;
}

async function start(setup?: NatsSetup): Promise<Servers> {
  const nats = await NatsCluster.start(setup);
  const connection = await connect({ servers: nats.addresses });
  onTestFinished(() => connection.close().then(() => nats.stop()));
  const { streams } = await jetstreamManager(connection, { timeout: 30_000 });
  return { servers: nats.addresses, nats, streams };
}

async function open({ servers }: Servers, name = "eu"): Promise<Site> {
  const site = await connectSite({ servers, site: name });
  onTestFinished(() => site.close());
  return site;
}

async function backUp({ servers }: Pick<Servers, "servers">, site = "eu"): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "vclock-backup-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  await backUpSite({ servers, site }, dir);
  return dir;
}

function save(site: Site, sequence: number, bytes = Buffer.from("data")): Promise<void> {
  const clock = VersionVector.of([[site.id, counterAfter(sequence)]]);
  return site.snapshots.save({ first: 0, last: 1, clock }, Readable.from([bytes]));
}

/** A site with the entries "a" to "c", and a snapshot of the first two. */
async function startSite(setup?: NatsSetup): Promise<Servers & { site: Site; worker: Worker }> {
  const servers = await start(setup);
  await initSite({ ...servers, site: "eu", parts: 2 });
  const site = await open(servers);
  const worker = await Worker.start(site);
  for (const key of ["a", "b", "c"]) await worker.write(key);
  await save(site, 2);
  return { ...servers, site, worker };
}

async function addMegabytes({ servers }: Servers, count: number): Promise<void> {
  const connection = await connect({ servers });
  for (let at = 0; at < count; at++)
    await connection.request("vc.op.eu.0.m", randomBytes(1_000_000), { timeout: 30_000 });
  await connection.close();
}

/** Calls `trim` whenever NATS has started to archive the log. */
function whileArchived(trim: () => Promise<unknown>): void {
  const writing = vi.spyOn(Folder.prototype, "writeAsIs");
  onTestFinished(() => writing.mockRestore());
  writing.mockImplementation(async function (this: Folder, file, chunks) {
    if (file === "VC_eu") await trim();
    return writeAsIs.call(this, file, chunks);
  });
}

describe.skipIf(natsVersion === undefined)(`a backup${skipped}`, { timeout: 300_000 }, () => {
  it("keeps the newest snapshot, and the numbers and times of the entries", async () => {
    const old = await startSite();
    const bytes = randomBytes(1_000_000);
    await save(old.site, 2, bytes);
    // More than NATS sends without an acknowledgement.
    await addMegabytes(old, 40);
    await old.worker.write("d");
    await old.streams.purge("VC_eu", { seq: 3 });
    const fresh = await start();
    await restoreSite(fresh, await backUp(old));

    const site = await open(fresh);
    const [snapshot, ...others] = await site.snapshots.list();
    expect([snapshot?.clock?.get(site.id), others]).toEqual([counterAfter(2), []]);
    const loaded = await Readable.from(site.snapshots.load(snapshot!.id)).toArray();
    expect(Buffer.concat(loaded).equals(bytes)).toBe(true);
    const worker = await Worker.start(site, { after: 2 });
    await worker.write("e");
    expect(worker.all("entry").slice(0, 2)).toEqual(old.worker.all("entry").slice(2));
  });

  it("keeps the patterns, in a format that earlier releases refuse", async () => {
    const [old, fresh] = [await start(), await start()];
    await initSite({ ...old, site: "eu", parts: 2, patterns: ["users/*/"] });
    const dir = await backUp(old);
    expect(JSON.parse(await readFile(join(dir, "site.json"), "utf8"))).toMatchObject({ format: 2 });
    await restoreSite(fresh, dir);
    expect((await open(fresh)).patterns).toEqual(["users/*/"]);
  });

  it("fails if the logs do not continue the snapshots", async () => {
    const old = await startSite();
    await old.streams.purge("VC_eu");
    await expect(backUp(old)).rejects.toThrow("the snapshot of part 0 lacks");
  });

  describe.each(["nats-server", OLD_NATS].filter(programVersion))("on %s", (program) => {
    it.each([40, 44])("is complete if the log is trimmed to entry %i meanwhile", async (seq) => {
      const [old, fresh] = [await startSite({ program }), await start({ program })];
      await addMegabytes(old, 40);
      await save(old.site, 43);
      whileArchived(() => old.streams.purge("VC_eu", { seq }));
      await restoreSite(fresh, await backUp(old));
      const { state } = await fresh.streams.info("VC_eu");
      expect(state).toMatchObject({ last_seq: 43, messages: 44 - seq });
    });

    it("is not restored if a log ends too early", async () => {
      const [dir, fresh] = [await backUp(await startSite({ program })), await start({ program })];
      const path = join(dir, "site.json");
      const contents = JSON.parse(await readFile(path, "utf8")) as Contents;
      contents.logs[0].state.last_seq += 1;
      await writeFile(path, JSON.stringify(contents));
      await expect(restoreSite(fresh, dir)).rejects.toThrow("ends at entry 3 instead of 4");
      await expect(open(fresh)).rejects.toThrow("has no log yet");
    });
  });

  it("fails if the log is trimmed during each attempt", async () => {
    const old = await startSite();
    await save(old.site, 3);
    let seq = 1;
    whileArchived(() => old.streams.purge("VC_eu", { seq: ++seq }));
    await expect(backUp(old)).rejects.toThrow("was trimmed during each of 3 attempts");
  });

  it("is completed over a slow link", async () => {
    const old = await startSite();
    await addMegabytes(old, 6);
    const link = await TcpLink.open({
      host: "127.0.0.1",
      port: Number(old.servers[0]!.split(":").at(-1)),
    });
    onTestFinished(() => link.close());
    link.limit(600_000);
    const fresh = await start();
    await restoreSite(fresh, await backUp({ servers: [link.address] }));
    expect((await fresh.streams.info("VC_eu")).state.messages).toBe(9);
  });

  it("replaces no folder, no log and no newer snapshot", async () => {
    const old = await startSite();
    const dir = await backUp(old);
    await expect(backUpSite({ ...old, site: "eu" }, dir)).rejects.toThrow("is not empty");
    await expect(restoreSite(old, dir)).rejects.toThrow("has the log VC_eu already");
    await old.worker.write("d");
    await save(old.site, 4);
    await old.streams.delete("VC_eu");
    await expect(restoreSite(old, dir)).rejects.toThrow("newer than the backup");
  });

  it("is not restored if it is damaged, incomplete or of a later format", async () => {
    const [dir, fresh] = [await backUp(await startSite()), await start()];
    await appendFile(join(dir, "VC_eu"), "x");
    await expect(restoreSite(fresh, dir)).rejects.toThrow("VC_eu is damaged");
    await writeFile(join(dir, "site.json"), '{"format": 99}');
    await expect(restoreSite(fresh, dir)).rejects.toThrow("unknown format");
    await rm(join(dir, "site.json"));
    await expect(restoreSite(fresh, dir)).rejects.toThrow("has no backup");
    expect(await fresh.streams.names().next()).toEqual([]);
  });

  it("gives workers no site until a restore is complete, which can be repeated", async () => {
    const [dir, fresh] = [await backUp(await startSite()), await start()];
    const saving = vi.spyOn(Snapshots.prototype, "save").mockRejectedValueOnce(new Error("killed"));
    onTestFinished(() => saving.mockRestore());
    await expect(restoreSite(fresh, dir)).rejects.toThrow("killed");
    await expect(open(fresh)).rejects.toThrow("has no log yet");
    await restoreSite(fresh, dir);
    const worker = await Worker.start(await open(fresh));
    await expect.poll(() => worker.keys).toEqual(["a", "b", "c"]);
  });

  it("needs only the permissions of the guide", async () => {
    const pages = ["sites.md", "site-backups.md"].map((page) =>
      readFile(join(import.meta.dirname, "../../../docs/operate", page), "utf8"),
    );
    const guide = (await Promise.all(pages)).join("\n");
    const lists = [/publish: (\[[^\]]*\])/, /also publish to `(\[[^\]]*\])/];
    const publish = lists.flatMap((list) => JSON.parse(list.exec(guide)![1]!) as string[]);
    const users = [{ user: "ann", password: "x", permissions: { publish } }];
    const setup = { settings: { authorization: { users }, no_auth_user: "ann" } };
    const old = await startSite(setup);
    const fresh = await start(setup);
    await restoreSite(fresh, await backUp(old));
    expect((await open(fresh)).id).toBe(old.site.id);
  });

  describe("of a site that another one copies, and that copies it", () => {
    async function startBoth() {
      const eu = await startSite({ domain: "eu" });
      const us = await start({ domain: "us", leafOf: eu.nats });
      await initSite({ ...us, site: "us", parts: 2, copies: [{ site: "eu", domain: "eu" }] });
      await initSite({ ...eu, site: "eu", copies: [{ site: "us", domain: "us" }] });
      const far = await Worker.start(await open(us, "us"));
      await expect.poll(() => far.keys, PATIENT).toContain("c");
      const remove = async (): Promise<void> => {
        await eu.site.close();
        for (const stream of ["VC_eu", "VC_eu_us"]) await eu.streams.delete(stream);
      };
      return { eu, far, remove };
    }

    it("converts logs that cannot be purged, while the other site runs", async () => {
      const { eu, far, remove } = await startBoth();
      await far.write("far-1");
      for (const stream of ["VC_eu", "VC_eu_us"])
        await eu.streams.update(stream, { deny_purge: true });
      const dir = await backUp(eu);
      await remove();
      await far.write("far-2");
      await restoreSite(eu, dir);

      const site = await open(eu);
      const worker = await Worker.start(site);
      await worker.write("d");
      await expect.poll(() => far.keys, PATIENT).toEqual(["a", "b", "c", "far-1", "far-2", "d"]);
      await expect
        .poll(() => worker.keys.toSorted(), PATIENT)
        .toEqual(["a", "b", "c", "d", "far-1", "far-2"]);
      await site.guardLogs();
      expect((await eu.streams.info("VC_eu")).state.first_seq).toBe(2);
      expect((await eu.streams.info("VC_eu_us")).config.deny_purge).toBe(false);
      expect([...far.errors, ...worker.errors]).toEqual([]);
    });

    it("repeats a restore that was killed after the other site had copied its members", async () => {
      const { eu, far, remove } = await startBoth();
      const dir = await backUp(eu);
      await remove();
      const key = "spaces/{app:ann/a}/members/app:bob";
      const clock = VersionVector.of([[eu.site.id, counterAfter(9)]]);
      const dot = { node: eu.site.id, counter: counterAfter(8) + 1 };
      const containers = new Map([[key, [{ dot, value: textValue("none") }]]]);
      const stored = { cluster: "vclock", node: eu.site.id, parts: undefined, clock, containers };
      const membership = { ...stored, clockOf: () => clock, isEmptied: () => false };
      const carrier = {
        replaced: async () => [{ path: "w1", membership }],
        readCopy: () => Readable.from([]),
      };
      await restoreSite({ ...eu, carrier }, dir);
      await expect.poll(() => far.keys, PATIENT).toContain(key);
      const { logs } = await new Folder(dir).verify();
      const description = `vclock is restoring this stream from ${logs[0].sha256}`;
      await eu.streams.update("VC_eu", { description });

      await restoreSite({ ...eu, carrier }, dir);
      await (await Worker.start(await open(eu))).write("d");
      await expect.poll(() => far.keys, PATIENT).toEqual(["a", "b", "c", key, key, "d"]);
    });

    it("is not restored if the other site has later entries", async () => {
      const { eu, far, remove } = await startBoth();
      const dir = await backUp(eu);
      await eu.worker.write("d");
      await expect.poll(() => far.keys, PATIENT).toContain("d");
      await remove();
      await expect(restoreSite(eu, dir)).rejects.toThrow("site us would have updates of site eu");
    });
  });
});
