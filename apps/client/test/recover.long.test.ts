/** `vc recover` with a real server and real devices. */
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";

import { memoryStorage } from "@vclock/local";
import { collection, type RecordSchema } from "@vclock/local/records";
import { type Client, type KeyUpdate, raw, remove } from "@vclock/sdk";
import { expect, it, onTestFinished, vi } from "vitest";

import type { RequestScope } from "../src/base/command.js";
import { Plan } from "../src/recover/plan.js";
import { carryOut, prepare } from "../src/recover/recovery.js";
import { resolveSettings } from "../src/settings/settings.js";
import { runCommand, runJson } from "./support/in-process.js";
import { finished, startVc, untilPrinted } from "./support/processes.js";
import { CARDS, Recovery, SPACE } from "./support/recovery.js";
import { linkKey, spaceOf } from "./support/team.js";

vi.setConfig({ testTimeout: 180_000 });

const schema: RecordSchema<Record<string, any>> = {
  "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) },
};
const FILES = `${SPACE.slice(0, -1)}+files/`;
const member = (name: string, space = SPACE): string => `${space}members/app:${name}`;
const card = (id: number | string): string => `${CARDS}{${id}}`;

async function write(client: Client, updates: readonly KeyUpdate[]): Promise<void> {
  for (let at = 0; at < updates.length; at += 600)
    await client.updateMany(updates.slice(at, at + 600));
}

/** Ann's cards, of which the first ten have a later title of Bob in conflict. */
async function withCards(count: number): Promise<Recovery> {
  const site = await Recovery.start();
  const ids = Array.from({ length: count }, (_, id) => id);
  await site.team.set("ann", { [member("bob")]: "writer", [member("cy")]: "writer" });
  await site.team.set("ann", { [linkKey(SPACE, "old")]: "writer" });
  const keysOf = (id: number): KeyUpdate[] => [
    [card(id), true],
    [`${card(id)}/title`, `card ${id}`],
    [`${card(id)}/column`, "todo"],
  ];
  await site.team.as("ann", (ann) => write(ann, ids.flatMap(keysOf)));
  const titles = ids.slice(0, 10).map((id) => [`${card(id)}/title`, `Bob's ${id}`] as const);
  await site.team.as("bob", (bob) => bob.updateMany(titles, { context: "none" }));
  return site;
}

function garble(site: Recovery, count: number): Promise<void> {
  const keysOf = (_: unknown, id: number): KeyUpdate[] => [
    [`${card(id)}/title`, "garbled"],
    [`${card(id)}/column`, remove],
    [`${card(id)}/junk`, id],
  ];
  return site.team.as("cy", (cy) => write(cy, Array.from({ length: count }, keysOf).flat()));
}

it("gets 2,000 garbled cards back, and devices follow", async () => {
  const site = await withCards(2_000);
  const before = await site.keys(CARDS);
  await site.backUp();
  await garble(site, 2_000);
  await site.team.set("ann", { [member("cy")]: "none" });
  await site.team.as("ann", (ann) => ann.delete(linkKey(SPACE, "old")));
  const online = await site.device("ann");
  const cards = collection(online, CARDS, { schema });
  await online.synced();
  await cards.insert({ id: "new", title: "since the backup" });
  await cards.delete("20");
  await online.synced();
  const storage = memoryStorage();
  const synced = await site.device("bob", storage);
  await synced.synced();
  await synced.close();
  const offline = await site.device("bob", storage, true);
  await collection(offline, CARDS, { schema }).update("30", { title: "made offline" });
  await offline.close();

  const asked = await site.text(site.backup, SPACE);
  expect(asked).toMatchObject({ code: 2, stderr: expect.stringContaining("add --yes") });
  expect(asked.stdout).toMatch(/^cards\/ +1,999 +1 +1 +0$/m);
  expect(asked.stdout).toMatch(
    /title +backup: +"Bob's 0" \(by app:bob.*\n +and +"card 0".*\n +live: +"garbled" \(by app:cy/,
  );
  expect(asked.stdout).toContain("add --members");
  expect(asked.stdout).toContain("since the backup are replaced, good ones too");
  expect(site.undoFiles).toEqual([]);

  expect(await site.text(site.backup, SPACE, "--yes")).toMatchObject({ code: 0 });
  const { [card("new")]: head, [`${card("new")}/title`]: _, ...old } = await site.keys(CARDS);
  expect(head).toBeDefined();
  expect(old).toEqual(before);
  expect(await site.team.read("cy", card(1))).toBe("removed");
  expect(await site.team.join("stranger", SPACE, "old")).toBe("not-a-member");
  expect(await site.run(site.backup, SPACE)).toMatchObject({ writes: 0, result: null });

  const returned = await site.device("bob", storage);
  await returned.synced();
  await online.synced();
  for (const device of [online, returned]) {
    const seen = collection(device, CARDS, { schema });
    for (let id = 0; id < 10; id++)
      expect((await seen.get(`${id}`))?.["title"]).toBe(`Bob's ${id}`);
    expect(await seen.get("20")).toEqual({ id: "20", title: "card 20", column: "todo" });
    const edited = await seen.get("30");
    expect(edited).toMatchObject({ title: "made offline", column: "todo" });
    expect(edited?.$conflicts?.["title"]).toHaveLength(2);
    expect([await device.lost(), await device.rejected()]).toEqual([[], []]);
  }
  expect(site.events).not.toContain("reset");
  expect(readdirSync(site.tmp)).toEqual([]);
});

it("recovers each layout and kind of value exactly, and can be undone", async () => {
  const site = await withCards(3);
  const ann = await site.device("ann");
  const merge = { labels: "set", details: "fields" } as const;
  const notes = collection(ann, `${SPACE}notes/`, { schema, oneKey: true, merge });
  const fields = { text: "a", labels: ["x"], details: { due: 1 } };
  const first = await notes.insert(fields);
  const { id } = await notes.insert(fields);
  await notes.update(id, { labels: ["x", "z", "y"] });
  const second = await notes.get(id);
  await ann.synced();
  const operate = (work: (client: Client) => Promise<unknown>) => site.team.as("operator", work);
  await operate(async (client) => {
    await client.counter(`${SPACE}visits`).add(5);
    await client.update(`${SPACE}lasting`, new Date(7), { ttlMs: 3_600_000 });
    await client.update(`${SPACE}\u001b[2J`, raw(9, Uint8Array.of(1)));
    for (const score of [1, 2]) await client.update(`${SPACE}best`, score, { context: "none" });
    await client.update(`${FILES}{f}/0`, new Uint8Array(262_144).fill(7));
    await client.update(`${FILES}{f}/index`, "index");
    await client.update(`${SPACE}brief`, "soon", { ttlMs: 3_000 });
  });
  await site.team.set("ann", { [`${SPACE.slice(0, -1)}+presence/app:ann/0`]: "here" });
  await site.backUp();
  await expect.poll(() => site.keys(`${SPACE}brief`), { timeout: 30_000 }).toEqual({});
  const all = async () => ({ ...(await site.keys()), ...(await site.keys(FILES)) });
  const before = await all();

  await notes.update(first, { labels: ["junk"], details: { due: 2 } });
  await notes.update(id, { labels: ["y", "junk"] });
  await notes.insert({ id: "new", text: "b" });
  await collection(ann, CARDS, { schema }).delete("0", { forever: true });
  await ann.synced();
  await operate(async (client) => {
    await client.counter(`${SPACE}visits`).add(100);
    await client.update(`${SPACE}best`, 9);
    const gone = [`${SPACE}lasting`, `${SPACE}\u001b[2J`, `${FILES}{f}/0`, `${FILES}{f}/index`];
    for (const key of [...gone, `${SPACE.slice(0, -1)}+presence/app:ann/0`])
      await client.delete(key);
  });
  const garbled = await all();

  const { stdout } = await site.text(site.backup, SPACE, "--dry-run");
  expect(stdout).toMatch(/^files +0 +1 +0 +0$/m);
  expect(stdout).toMatch(/Counters go back.*visits\nLeft out, because their TTL is over: 1 key/);
  expect(stdout).not.toContain("\u001b");
  expect(stdout).toMatch(/labels +backup: +\["x",.{7}\] .*\n +live: +\["y","junk"\] /);
  expect(stdout).toMatch(/details +backup: +\{"due":1\} .*\n +live: +\{"due":2\} /);
  expect(stdout).not.toMatch(/\$set|\$fields/);
  const { result } = await site.run(site.backup, SPACE.slice(0, -1), "--delete-new");
  expect(await all()).toEqual(before);
  expect(await site.keys(`${SPACE.slice(0, -1)}+presence/`)).toEqual({});
  expect(await site.run(site.backup, SPACE, "--delete-new")).toMatchObject({ writes: 0 });
  await ann.synced();
  expect([await notes.get(first.id), await notes.get(id)]).toEqual([first, second]);
  expect([await ann.pending(), await notes.get("new")]).toEqual([[], undefined]);
  await operate(async (client) => {
    expect(await client.read(`${SPACE}lasting`)).toMatchObject({ ttlMs: expect.any(Number) });
    expect((await client.read(`${SPACE}best`, { unmerged: true })).versions).toHaveLength(2);
    expect(await client.counter(`${SPACE}visits`).add()).toMatchObject({ value: 6 });
  });

  expect(statSync(result.undoFile).mode & 0o777).toBe(0o600);
  await site.team.set("bob", { [`${SPACE}later`]: "stays" });
  const undone = await site.text(result.undoFile, SPACE, "--yes");
  expect(undone.stdout).toContain("What the recovery has brought back is deleted again.");
  expect(await all()).toEqual({ ...garbled, [`${SPACE}later`]: [["stays", "app:bob"]] });
});

it("leaves what a user changes after the preview", async () => {
  const site = await withCards(3);
  await site.backUp();
  await garble(site, 3);
  const plan = await Plan.create();
  onTestFinished(() => plan.close());
  const progress = await site.team.as("operator", async (client) => {
    const settings = resolveSettings({}, site.env, site.tmp);
    const { signal } = new AbortController();
    const scope = { client, settings, signal, progress: () => {} } as unknown as RequestScope;
    const off = { isDryRun: false, deletesNew: false, changesMembers: false, allowsForeign: false };
    const on = { includesBanned: true, keepsAuthors: true };
    const task = { backup: site.backup, prefix: SPACE, httpPorts: undefined, ...off, ...on };
    await prepare(scope, task, plan);
    await site.team.set("bob", { [`${card(0)}/title`]: "repaired by hand" });
    await site.team.as("bob", (bob) => collection(bob, CARDS, { schema }).delete("1"));
    return carryOut(scope, task, plan, "");
  });
  expect(progress.edited.first).toEqual(expect.arrayContaining([`${card(0)}/title`, card(1)]));
  await site.team.as("ann", async (ann) => {
    const cards = collection(ann, CARDS, { schema });
    expect(await cards.get("0")).toEqual({ id: "0", title: "repaired by hand", column: "todo" });
    expect(await cards.get("1")).toBeUndefined();
    expect(await cards.get("2")).toMatchObject({ title: "Bob's 2" });
  });
});

it("finishes after a kill, Ctrl-C and a restart of the server", async () => {
  const site = await withCards(2_000);
  const before = await site.keys();
  await site.backUp();
  await garble(site, 2_000);
  const garbled = await site.keys();
  /** Starts a recovery, and waits for its first write. */
  const started = () =>
    site.team.as("ann", async (client) => {
      const since = (await client.read(SPACE)).context;
      const child = startVc(site.command([site.backup, SPACE, "--yes"]), site.env);
      const result = finished(child);
      await untilPrinted(child, "saved the live values");
      for await (const _ of client.changes(CARDS, { since })) break;
      return { child, result };
    });

  const killed = await started();
  killed.child.kill("SIGKILL");
  await once(killed.child, "close");
  expect(readdirSync(site.tmp)).toEqual([]);
  const [firstFile = ""] = site.undoFiles;
  const saved = readFileSync(firstFile);
  const partly = await site.keys();
  const isHalfDone = (id: number): boolean =>
    `${card(id)}/junk` in partly === `${card(id)}/column` in partly;
  expect(Array.from({ length: 2_000 }, (_, id) => id).filter(isHalfDone)).toEqual([]);

  const stopped = await started();
  stopped.child.kill("SIGINT");
  const { code, stderr } = await stopped.result;
  expect([code, stderr]).toEqual([130, expect.stringContaining("run the same command again")]);

  const { writes } = (await runJson(site.command([site.backup, SPACE, "--dry-run"]), site.env))
    .document;
  const restarted = await started();
  await site.stop();
  await site.serve();
  const all = expect.stringContaining(`recovered ${writes.toLocaleString("en-US")} keys`);
  expect(await restarted.result).toMatchObject({ code: 0, stdout: all });
  expect(await site.keys()).toEqual(before);
  expect(await site.run(site.backup, SPACE)).toMatchObject({ writes: 0 });

  expect(site.undoFiles).toHaveLength(3);
  expect(readFileSync(firstFile).equals(saved)).toBe(true);
  await site.run(firstFile, SPACE);
  expect(await site.keys()).toEqual(garbled);
});

it("recovers members and a deleted space only when asked, and names who gets access", async () => {
  const site = await withCards(1);
  const { team } = site;
  await site.backUp();
  await team.set("ann", { [member("cy")]: "none", [member("bob")]: "admin" });
  await team.join("dan", SPACE, "old");
  await team.as("ann", (ann) => ann.delete(linkKey(SPACE, "old")));
  const { stdout } = await site.text(site.backup, SPACE, "--members", "--yes");
  expect(stdout).toContain("app:bob changes from admin to writer");
  expect(stdout).toContain("app:cy gains access as writer");
  expect(stdout).toContain("app:dan loses access as writer");
  expect(stdout).toMatch(/the link \w+… works again/);
  expect([await team.read("cy", card(0)), await team.read("dan", card(0))]).toEqual([
    [true],
    "removed",
  ]);
  expect(await site.run(site.backup, SPACE, "--members")).toMatchObject({ writes: 0 });

  await team.set("ann", { [`${SPACE}members/.deleted`]: "app:ann" });
  await team.as("ann", (ann) => ann.delete(`${SPACE}members/.contents`));
  for (const words of [[SPACE], [CARDS, "--members"]]) {
    const withheld = { locked: { first: [SPACE] } };
    expect(await site.run(site.backup, ...words)).toMatchObject({ writes: 0, withheld });
  }
  const preview = await site.text(site.backup, SPACE, "--members", "--dry-run");
  expect(preview.stdout).toContain("app:ann gains access as owner");
  expect(preview.stdout).toContain("The app of the user who deleted a space does not list it");
  const { access } = await site.run(site.backup, SPACE, "--members");
  expect(access.first).toContainEqual({ type: "lock", space: SPACE, isLocked: false });
  const bob = await site.device("bob");
  await bob.synced();
  expect(await collection(bob, CARDS, { schema }).get("0")).toMatchObject({ title: "Bob's 0" });
});

it("counts what it wrote before a refusal, and does not advise a reader to repeat it", async () => {
  const site = await withCards(1);
  await site.team.set("ann", { [member("dan")]: "reader" });
  await site.backUp();
  await site.team.set("ann", { [`${card(0)}/column`]: "done" });
  // No user may write the ceiling of a member who has joined, so the writes go separately.
  await site.team.join("eve", SPACE, "old");
  const recoverAs = async (name: string): Promise<string> => {
    const words = site.command([site.backup, SPACE, "--yes", "--members", "--no-authors"]);
    const run = await runCommand(words, { ...site.env, VC_TOKEN: site.team.token(name) });
    expect(run.code, run.stderr).not.toBe(0);
    return run.stderr;
  };
  const ofReader = await recoverAs("dan");
  expect(ofReader).toContain("Recovered so far: 0 of 3 keys.\n");
  expect.soft(ofReader).not.toMatch(/same command|To undo/);

  const ofWriter = await recoverAs("bob");
  expect(await site.team.read("ann", `${card(0)}/column`)).toEqual(["todo"]);
  expect(ofWriter).toContain("Recovered so far: 1 of 3 keys.\n");
  expect(ofWriter).toMatch(/First remove the cause\. To finish.*\n.*To undo it/);
});

it("brings back the data of an erased user only when asked", async () => {
  const site = await withCards(1);
  const own = spaceOf("bob", "own");
  const profile = `${member("bob")}/profile`;
  await site.team.set("bob", { [`${own}diary`]: "private", [profile]: "Bob" });
  await site.team.set("operator", { [`${own}score`]: "by a backend" });
  await site.backUp();
  await garble(site, 1);
  const erase = startVc(
    ["access", "erase", "app:bob", "--yes", "--http-ports", site.httpPort],
    site.env,
  );
  expect(await finished(erase)).toMatchObject({ code: 0 });
  const unbanned = await site.text(site.backup, "spaces/", "--dry-run");
  expect(unbanned.stdout).toContain("Deleted data of app:bob comes back");

  site.team.write("app", ["app:bob"]);
  await site.stop();
  await site.serve();
  const { withheld } = await site.run(site.backup, "spaces/");
  expect(withheld.banned).toEqual({ count: 1, first: ["app:bob"] });
  expect([await site.keys(own), await site.keys(profile)]).toEqual([{}, {}]);
  expect((await site.keys())[`${card(0)}/title`]?.[0]).toEqual(["Bob's 0", "app:bob"]);
  await site.run(site.backup, "spaces/", "--banned");
  expect(await site.team.read("operator", `${own}diary`)).toEqual(["private"]);
});
