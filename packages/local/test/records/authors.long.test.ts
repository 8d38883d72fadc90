/** Records with authors, on real servers that have the write rule. @see SPEC.md A-8 */
import { NotAllowedError } from "@vclock/sdk";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { openFiles } from "../../src/files.js";
import type { Local, LocalEvent } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { racing } from "../support/records.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { all, eventually, open } from "../support/world.js";

const SPACE = "spaces/{app:ann/a}/";
const PREFIX = `${SPACE}comments/`;
const RULES = { "comments/": { write: "author" }, "likes/": { write: "author", role: "reader" } };
const schema = z.object({ text: z.string(), isPinned: z.boolean().default(false) });
const commentsOf = (store: Local, prefix = PREFIX) =>
  collection(store, prefix, { schema, authors: true, onInvalid: () => undefined });

/** Ann owns the space, Bob and Cy write, and Dee reads. */
async function startTeam(
  start: (typeof SETUPS)[number]["start"] = (more) => startCluster(1, more),
) {
  const issuer = await startIssuer({ rules: RULES, write: ["shared/"] });
  const { ports } = await start({ accessFile: issuer.accessFile });
  const backend = await clientOf(ports, BACKEND);
  for (const [sub, role] of Object.entries({ bob: "writer", cy: "writer", dee: "reader" }))
    await backend.update(`${SPACE}members/app:${sub}`, role, { consistency: "all" });
  const device = async (sub: string) => {
    const link = await TcpLink.open({ host: LOOPBACK, port: ports[0] ?? 0 });
    onTestFinished(() => link.close());
    const options = { servers: [link.address], token: issuer.token(sub), timeoutMs: 5_000 };
    const local = await open({ ...options, prefixes: [SPACE] });
    const events: LocalEvent[] = [];
    local.onEvent((event) => event.type === "status" || events.push(event));
    await local.synced();
    return {
      local,
      comments: commentsOf(local),
      async goOffline() {
        link.set("reset");
        link.disconnect();
        await eventually(() => expect(local.status.online).toBe(false));
      },
      sync() {
        link.set("pass");
        return local.synced();
      },
      /** All that the app would have to show as a problem. */
      troubles: async () => [...events, ...(await local.rejected()), ...(await local.lost())],
    };
  };
  const client = async (sub: string) => (await clientOf(ports, issuer.token(sub))) as never;
  return { issuer, ports, backend, device, client };
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it("only the author edits a record, and an admin can delete it for good", async () => {
    const { device } = await startTeam(start);
    const [ann, bob, cy] = [await device("ann"), await device("bob"), await device("cy")];
    await bob.goOffline();
    const made = await bob.comments.insert({ text: "first" });
    expect(made).toMatchObject({ id: expect.stringMatching(/~app:bob$/), $author: "app:bob" });
    await bob.comments.update(made, { ...made, text: "second" });
    await bob.comments.delete(made.id);
    await bob.sync();
    await bob.comments.restore(made.id);
    await bob.sync();
    const { id } = made;
    for (const { comments } of [ann, cy]) {
      const expected = { text: "second", $author: "app:bob" };
      await eventually(async () => expect(await comments.get(id)).toMatchObject(expected));
      const record = (await comments.get(id))!;
      const draft = await comments.draft(id);
      draft.set({ text: "x" });
      for (const attempt of [
        () => comments.update(record, { text: "x" }),
        () => comments.upsert({ id, text: "x" }),
        () => comments.resolve(record, { text: "x" }),
        () => comments.insert({ id: "other~app:bob", text: "x" }),
        () => comments.delete(record),
        () => comments.restore(id),
        () => transact((it) => it.update(comments, id, { text: "x" })),
        draft.save,
      ]) {
        await expect(attempt()).rejects.toThrow(NotAllowedError);
        await expect(attempt()).rejects.toThrow("its author is app:bob");
      }
      draft.close();
    }

    await cy.comments.delete(id, { forever: true });
    await cy.sync();
    expect((await cy.local.rejected())[0]?.error.message).toContain('the rule "comments/"');
    expect(await cy.comments.get(id)).toMatchObject({ text: "second" });
    await ann.comments.delete(id, { forever: true });
    await ann.sync();
    await eventually(async () => expect(await all(bob.local.entries(PREFIX))).toEqual([]));
    expect([...(await ann.troubles()), ...(await bob.troubles())]).toEqual([]);
  });
});

it("the servers reject the edit of an app that ignores authors", async () => {
  const { device } = await startTeam();
  const [bob, cy] = [await device("bob"), await device("cy")];
  const { id } = await bob.comments.insert({ text: "mine" });
  await bob.sync();
  await cy.sync();
  await collection(cy.local, PREFIX, { schema }).update(id, { text: "x" });
  const own = await cy.comments.insert({ text: "goes on" });
  await cy.sync();
  await bob.sync();
  expect(await cy.local.rejected()).toMatchObject([{ error: { code: "VC_NOT_ALLOWED" } }]);
  expect(await all(bob.comments.list())).toMatchObject([{ text: "mine" }, own]);
});

it.each(["the admin", "the author"])(
  "an admin's delete that meets an edit troubles no one, if %s syncs first",
  async (first) => {
    const { device } = await startTeam();
    const [ann, bob] = [await device("ann"), await device("bob")];
    const { id } = await bob.comments.insert({ text: "first", isPinned: true });
    await bob.sync();
    await ann.sync();
    await Promise.all([ann.goOffline(), bob.goOffline()]);
    await ann.comments.delete(id, { forever: true });
    await bob.comments.update(id, { text: "second" });
    if (first === "the author") {
      await bob.sync();
      await bob.goOffline();
    }
    await ann.sync();
    await ann.sync();
    expect(await ann.troubles()).toEqual([]);
    for (const each of [bob, bob, ann, ann]) await each.sync();
    for (const { comments, troubles } of [ann, bob]) {
      expect(await comments.get(id)).toMatchObject({ text: "second", isPinned: true });
      expect(await troubles()).toEqual([]);
    }
  },
);

it.each(["device", "client"])(
  "an admin's %s leaves no fragment of a comment that a backend has edited meanwhile",
  async (by) => {
    const { device, backend, client } = await startTeam();
    const [ann, bob] = [await device("ann"), await device("bob")];
    const { id } = await bob.comments.insert({ text: "first" });
    await bob.sync().then(ann.sync).then(ann.goOffline);
    const edit = () => commentsOf(backend as never).update(id, { isPinned: true });
    if (by === "client") {
      await commentsOf(racing(await client("ann"), edit)).delete(id, { forever: true });
    } else {
      await ann.comments.delete(id, { forever: true });
      await edit();
    }
    for (const each of [ann, ann, ann, bob]) await each.sync();
    expect(await all(backend.keys(PREFIX))).toEqual([]);
    expect([...(await ann.troubles()), ...(await bob.troubles())]).toEqual([]);
  },
);

it("another device of the author rescues an edit that has survived an admin's delete", async () => {
  const { device } = await startTeam();
  const [ann, phone, laptop] = [await device("ann"), await device("bob"), await device("bob")];
  const { id } = await laptop.comments.insert({ text: "first", isPinned: true });
  await laptop.sync().then(phone.sync).then(ann.sync).then(ann.goOffline);
  await ann.comments.delete(id, { forever: true });
  await phone.comments.update(id, { text: "second" });
  await phone.sync().then(phone.goOffline);
  for (const each of [ann, laptop, laptop, ann]) await each.sync();
  expect(await ann.comments.get(id)).toMatchObject({ text: "second", isPinned: true });
});

it("an admin also deletes the edits that she has not seen, and records without an author", async () => {
  const { device, backend } = await startTeam();
  const [ann, bob] = [await device("ann"), await device("bob")];
  await collection(backend, PREFIX, { schema }).insert({ id: "old", text: "from before" });
  const { id } = await bob.comments.insert({ text: "first" });
  await bob.sync();
  await ann.sync();
  const seen = (await ann.comments.get(id))!;
  await bob.comments.update(id, { text: "second" });
  await bob.sync();
  await ann.sync();
  expect(await ann.comments.get("old")).not.toHaveProperty("$author");
  await expect(ann.comments.update("old", { text: "x" })).rejects.toThrow("it has no author");
  for (const each of [seen, "old"]) await ann.comments.delete(each, { forever: true });
  await ann.sync();
  expect(await all(ann.local.entries(PREFIX))).toEqual([]);
  expect(await ann.troubles()).toEqual([]);
});

describe("a transaction that deletes a finding with the comments of others", () => {
  const findingsOf = (store: Local) => collection(store, `${SPACE}findings/`, { schema });
  const deleteAll = async (store: Local, options?: { forever: boolean }) => {
    const comments = await all(commentsOf(store).list());
    await transact((tx) => {
      tx.delete(findingsOf(store), "crack");
      for (const comment of comments) tx.delete(commentsOf(store), comment, options);
    });
  };
  async function startFinding() {
    const team = await startTeam();
    const [ann, bob, cy] = await Promise.all(["ann", "bob", "cy"].map(team.device));
    await findingsOf(ann.local).insert({ id: "crack", text: "A crack" });
    for (const each of [ann, bob, cy]) await each.comments.insert({ text: "Seen" });
    for (const each of [ann, bob, cy, ann, bob]) await each.sync();
    return { ...team, ann, bob, cy };
  }

  it.each(["device", "client", "backend"])("works on an admin's %s", async (by) => {
    const { ann, bob, client, backend } = await startFinding();
    const store = by === "device" ? ann.local : by === "client" ? await client("ann") : backend;
    await deleteAll(store as Local, { forever: true });
    await ann.sync().then(bob.sync);
    expect(await all(bob.local.entries(PREFIX))).toEqual([]);
    const trash = await all(findingsOf(bob.local).list({ deleted: true }));
    expect(trash).toMatchObject([{ id: "crack" }]);
    expect([...(await ann.troubles()), ...(await bob.troubles())]).toEqual([]);
  });

  it("changes nothing without forever, with a misspelt option, or for a writer", async () => {
    const { ann, cy } = await startFinding();
    await expect(deleteAll(ann.local)).rejects.toThrow(NotAllowedError);
    const misspelt = deleteAll(ann.local, { forEver: true } as never);
    await expect(misspelt).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
    await deleteAll(cy.local, { forever: true });
    await cy.sync().then(ann.sync);
    expect((await cy.local.rejected())[0]?.error.message).toContain('the rule "comments/"');
    for (const { local, comments } of [ann, cy]) {
      expect(await findingsOf(local).get("crack")).toBeDefined();
      expect(await all(comments.list())).toHaveLength(3);
    }
  });

  it("leaves a comment that its author has edited offline", async () => {
    const { ann, bob } = await startFinding();
    await bob.goOffline();
    const [own] = await all(bob.comments.list({ where: (it) => it.$author === "app:bob" }));
    await bob.comments.update(own, { text: "Worse" });
    await deleteAll(ann.local, { forever: true });
    for (const each of [ann, bob, bob, ann, ann]) await each.sync();
    expect(await all(ann.comments.list())).toMatchObject([{ text: "Worse", isPinned: false }]);
    expect([...(await ann.troubles()), ...(await bob.troubles())]).toEqual([]);
  });

  it("skips the trash if one update has no room for it", async () => {
    const { ann } = await startFinding();
    const [half, other] = ["x".repeat(700_000), "y".repeat(700_000)];
    await findingsOf(ann.local).update("crack", { text: half });
    await findingsOf(ann.local).insert({ id: "leak", text: other });
    const [foreign] = await all(ann.comments.list({ where: (it) => it.$author === "app:bob" }));
    await transact((tx) => {
      for (const id of ["crack", "leak"]) tx.delete(findingsOf(ann.local), id);
      tx.delete(ann.comments, foreign, { forever: true });
    });
    expect(await ann.comments.get(foreign.id)).toBeUndefined();
    expect(await all(ann.local.entries(`${SPACE}findings/`))).toEqual([]);
  });
});

it("purges only the user's own records, and gives a reader one record for a name", async () => {
  const { device } = await startTeam();
  const [bob, cy, dee] = [await device("bob"), await device("cy"), await device("dee")];
  for (const each of [bob, cy]) {
    await each.comments.delete(await each.comments.insert({ text: "gone" }));
    await each.sync();
  }
  await cy.comments.purge();
  await cy.sync();
  expect(await all(cy.comments.list({ deleted: true }))).toMatchObject([{ $author: "app:bob" }]);

  const likes = commentsOf(dee.local, `${SPACE}likes/`);
  const name = bob.comments.newId();
  for (const text of ["+1", "+2"]) await likes.upsert({ id: likes.newId({ name }), text });
  await dee.sync();
  expect(await all(likes.list())).toMatchObject([{ text: "+2", $author: "app:dee" }]);
  expect([...(await cy.troubles()), ...(await dee.troubles())]).toEqual([]);
});

it("after a restore, each author sends their own records again", async () => {
  let cluster!: Awaited<ReturnType<typeof startCluster>>;
  const { device } = await startTeam(async (more) => (cluster = await startCluster(1, more)));
  const [ann, bob] = [await device("ann"), await device("bob")];
  const early = await bob.comments.insert({ text: "early" });
  await bob.sync();
  await cluster.backUp();
  await bob.comments.update(early, { text: "edited" });
  await bob.comments.insert({ text: "Bob's" });
  await ann.comments.insert({ text: "Ann's" });
  for (const each of [bob, ann, bob]) await each.sync();
  await Promise.all([ann.goOffline(), bob.goOffline()]);
  await ann.comments.delete(early.id, { forever: true });
  await cluster.restore();
  for (const each of [ann, bob]) {
    await each.sync();
    await each.local.resend();
    await each.sync();
  }
  for (const each of [ann, bob, ann]) await each.sync();
  for (const { comments, local } of [ann, bob]) {
    const texts = (await all(comments.list())).map(({ text }) => text);
    expect(texts).toEqual(["edited", "Bob's", "Ann's"]);
    expect([...(await local.rejected()), ...(await local.lost())]).toEqual([]);
  }
});

it("an upload that a rule denies fails, and holds up no other", async () => {
  const { device } = await startTeam();
  const files = openFiles((await device("bob")).local);
  await files.save("shared/comments/", new Blob(["denied"]));
  await files.save("shared/files/", new Blob(["allowed"]));
  await files.synced();
  const error = { message: expect.stringContaining('the rule "comments/"') };
  expect(files.pending).toMatchObject([{ isFailed: true, error }]);
});

it("a client knows its user, and a backend writes for any", async () => {
  const { client, backend } = await startTeam();
  const warn = vi.spyOn(console, "warn");
  onTestFinished(() => warn.mockRestore());
  const [ann, bob] = [commentsOf(await client("ann")), commentsOf(await client("bob"))];
  const id = await transact((it) => it.insert(bob, { text: "first" }));
  expect(await ann.get(id)).toMatchObject({ $author: "app:bob" });
  await expect(ann.update(id, { text: "x" })).rejects.toThrow("its author is app:bob");
  await ann.delete(id, { forever: true });
  expect(await bob.get(id)).toBeUndefined();

  const imported = collection(backend, PREFIX, { schema, authors: true });
  const made = await imported.insert({ id: imported.newId({ author: "app:bob" }), text: "a" });
  await bob.update(made.id, { text: "b" });
  expect(await imported.insert({ text: "c" })).toMatchObject({ $author: "backend" });
  expect(() => imported.newId({ author: "bob" })).toThrow("author must be the name");
  const plain = collection(backend, PREFIX, { schema });
  expect(() => plain.newId({ author: "app:bob" })).toThrow("the option authors");
  expect(warn).not.toHaveBeenCalled();
});

it("says so if no server has named the user yet", async () => {
  const { issuer, ports } = await startTeam();
  const link = await TcpLink.open({ host: LOOPBACK, port: ports[0] ?? 0 });
  onTestFinished(() => link.close());
  link.set("reset");
  const options = { servers: [link.address], token: issuer.token("bob"), prefixes: [SPACE] };
  const comments = commentsOf(await open(options));
  await expect(comments.insert({ text: "a" })).rejects.toMatchObject({ detail: "not-signed-in" });
});
