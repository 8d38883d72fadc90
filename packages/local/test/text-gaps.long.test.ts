/** Updates that Yjs holds back, because an earlier one was lost in a restore, or rejected. */
import { describe, expect, it } from "vitest";
import { type Local, type LocalOptions, memoryStorage } from "../src/index.js";
import { deviceOf } from "./support/device.js";
import { clientOf, startCluster } from "./support/servers.js";
import * as text from "./support/text.js";
import { accessFileOf, eventually, startWorld, writeAccessFile } from "./support/world.js";

const { freshText, keysOf, line, noteOf, READER, WRITER } = text;
const USERS = { ann: WRITER, bob: WRITER, eve: WRITER, roy: READER };
const OF_ANN = line("one") + line("two") + line("three");

async function discardRejected(local: Local): Promise<void> {
  for (const { id } of await local.rejected()) await local.discard(id);
}

describe("after a restore", { timeout: 120_000 }, () => {
  /** Ann's text follows that of Bob. Nothing builds on Eve's. The backup has none of them. */
  async function beforeRestore(options: Partial<LocalOptions> = {}, ofBob = "B") {
    const accessFile = await accessFileOf(USERS);
    const cluster = await startCluster(1, { accessFile });
    const join = async (token: string, more: Partial<LocalOptions> = {}) => {
      const device = await deviceOf(cluster.ports, { token, ...more });
      await device.sync();
      return { ...device, ...(await noteOf(device.local)) };
    };
    const visit = async (token: string, added: string): Promise<void> => {
      const { type, sync, local } = await join(token);
      await type(added);
      await sync();
      await local.close();
    };
    await visit("bob", "old ");
    await cluster.backUp();
    await visit("bob", ofBob);
    const ann = await join("ann", options);
    for (const name of ["one", "two", "three"]) await ann.type(line(name));
    await ann.sync();
    await visit("eve", "spam");
    await ann.sync();
    const restore = async (): Promise<void> => {
      await cluster.restore();
      await ann.sync();
    };
    const expectShared = (expected: string): Promise<void> =>
      eventually(async () => {
        await ann.sync();
        const fresh = await join("roy");
        await fresh.local.close();
        expect(fresh.read()).toBe(expected);
      });
    return { cluster, accessFile, ann, join, restore, expectShared };
  }

  it.each([
    { afterReset: "resend", isOpen: true },
    { afterReset: "resend", isOpen: false },
    { afterReset: "keep", isOpen: true },
    { afterReset: "keep", isOpen: false },
  ] as const)("resent text gets what it needs, and no more: %o", async ({ afterReset, isOpen }) => {
    const { ann, restore, expectShared } = await beforeRestore({ afterReset });
    if (!isOpen) await ann.provider.close();
    await restore();
    if (afterReset === "keep") await ann.local.resend();
    await ann.sync();
    const note = isOpen ? ann : await noteOf(ann.local);
    await expectShared(`old B${OF_ANN}`);
    expect(note.read()).toContain(OF_ANN);
    expect(note.provider.status).toEqual({ error: undefined, skipped: 0 });
    expect((await ann.local.lost()).map(({ user }) => user)).toEqual(["eve"]);
  });

  it("an update of several keys fills a gap", async () => {
    const long = "B".repeat(300_000);
    const { ann, restore, expectShared } = await beforeRestore({ afterReset: "resend" }, long);
    await restore();
    await expectShared(`old ${long}${OF_ANN}`);
    expect(await ann.local.lost()).toHaveLength(1);
  });

  it("nothing is sent until the user types, and then only what the edit needs", async () => {
    const { ann, restore, expectShared } = await beforeRestore();
    await restore();
    await ann.provider.close();
    const { text: shown } = await noteOf(ann.local, ann.doc);
    await expectShared("old ");
    shown.insert(0, "new ");
    await expectShared(`new old B${OF_ANN}`);
  });

  it("the next edit does not bring back what it does not need", async () => {
    const { ann, restore, expectShared } = await beforeRestore();
    await restore();
    ann.text.insert(0, "new ");
    await ann.provider.close();
    await expectShared(`new old B${OF_ANN}`);
  });

  it("the open document fills a gap if the app has discarded the lost versions", async () => {
    const { ann, restore, expectShared } = await beforeRestore();
    await restore();
    ann.text.insert(0, "new ");
    await expectShared(`new old B${OF_ANN}`);
    for (const { id } of await ann.local.lost()) await ann.local.discard(id);
    await ann.type("!");
    await expectShared(`new old B${OF_ANN}spam!`);
  });

  it("a reader reports the updates that are held back, and sends nothing", async () => {
    const { ann, join, restore } = await beforeRestore({ afterReset: "resend" });
    const roy = await join("roy", { afterReset: "resend" });
    await ann.provider.close();
    await restore();
    await roy.sync();
    await eventually(() => expect(roy.provider.status.heldBack).toBe(3));
    expect(roy.local.status).toMatchObject({ pending: 0, rejected: 0 });
    await noteOf(ann.local);
    await eventually(() => expect(roy.provider.status.heldBack).toBeUndefined());
    expect(roy.events.map(({ type }) => type)).toEqual(["reset"]);
  });

  it("a filler that the servers refuse stays lost, and is sent again only by a retry", async () => {
    const { cluster, accessFile, ann, restore, expectShared } = await beforeRestore({
      afterReset: "resend",
    });
    await ann.provider.close();
    await restore();
    await writeAccessFile(accessFile, { ...USERS, ann: READER });
    const probe = await clientOf(cluster.ports, "ann");
    await eventually(() => expect(probe.update("a/probe", 1)).rejects.toThrow());
    const { provider } = await noteOf(ann.local);
    for (const _ of [1, 2, 3]) await ann.sync();
    await eventually(() => expect(provider.status).toEqual({ skipped: 0, heldBack: 3 }));
    expect(ann.events.filter(({ type }) => type === "lost")).toHaveLength(1);
    expect(await ann.local.lost()).toHaveLength(2);
    expect(ann.local.status).toMatchObject({ pending: 0, rejected: 0 });
    await writeAccessFile(accessFile, USERS);
    await eventually(() => probe.update("a/probe", 1));
    await provider.retry();
    await expectShared(`old B${OF_ANN}`);
  });
});

describe("an accepted edit that builds on a rejected one", { timeout: 120_000 }, () => {
  const BOTH = line("rejected") + line("accepted");

  /** Bob is offline, and has both edits. */
  async function afterPromotion() {
    const accessFile = await accessFileOf({ bob: READER });
    const world = await startWorld({ accessFile });
    const options = { token: "bob", storage: memoryStorage() };
    const bob = await text.deviceOf(world, options);
    await bob.type(line("rejected"));
    await eventually(() => expect(bob.provider.status.error).toBeDefined());
    await bob.goOffline();
    await writeAccessFile(accessFile, { bob: WRITER });
    const probe = await world.client("bob");
    await eventually(() => probe.update("a/probe", 1));
    await bob.type(line("accepted"));
    const expectShared = ({ sync, local }: Pick<typeof bob, "sync" | "local"> = bob) =>
      eventually(async () => {
        await sync();
        expect(await freshText(world, { token: "bob" })).toBe(BOTH);
        expect(await local.rejected()).toEqual([]);
      });
    return { world, options, bob, expectShared };
  }

  it("sends it again", async () => {
    await (await afterPromotion()).expectShared();
  });

  it("sends it again after a reload", async () => {
    const { world, options, bob, expectShared } = await afterPromotion();
    await bob.local.close();
    const again = await world.device(options);
    await again.sync();
    await noteOf(again.local);
    await expectShared(again);
  });

  it.each([true, false])("stays visible if the app discards it (open: %s)", async (isOpen) => {
    const { bob, expectShared } = await afterPromotion();
    if (!isOpen) await bob.provider.close();
    await discardRejected(bob.local);
    await expectShared();
  });

  it("stays visible if the app discards it, and closes at once", async () => {
    const { world, options, bob, expectShared } = await afterPromotion();
    await discardRejected(bob.local);
    bob.doc.destroy();
    await bob.local.close();
    await expectShared(await world.device(options));
  });
});

it("an open document does not bring back keys that are deleted one by one", async () => {
  const world = await startWorld();
  const ann = await text.deviceOf(world);
  const keys: string[] = [];
  for (const name of ["one", "two", "three"]) {
    await ann.type(line(name));
    keys.push(...(await keysOf(ann.local)).filter((key) => !keys.includes(key)));
  }
  await ann.sync();
  const client = await world.client();
  for (const key of keys) {
    await client.delete(key);
    for (const _ of [1, 2]) await ann.sync();
  }
  expect(await keysOf(ann.local)).toEqual([]);
});
