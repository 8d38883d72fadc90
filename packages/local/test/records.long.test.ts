import { raw } from "@vclock/sdk";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { collection, type InvalidRecord, transact } from "../src/records.js";
import { annAndBob, conflictsOf, Todo, type Todos, todosOf } from "./support/records.js";
import { clientOf, SETUPS } from "./support/servers.js";
import { accessFileOf, all, eventually, open, startWorld, valuesOf } from "./support/world.js";

const LAYOUTS = [{ oneKey: false }, { oneKey: true }];
const opened = async (todos: Todos, id = "1") => (await todos.get(id))!;
const idsOf = (records: readonly { id: string }[]) => records.map(({ id }) => id);
const failsWith = (call: Promise<unknown>, code: string) =>
  expect(call).rejects.toMatchObject({ code });

describe.each(LAYOUTS)("with %o", (layout) => {
  test("inserts, updates, deletes and restores, in the order of the calls", async () => {
    const todos = todosOf(await open(), layout);
    const todo = await todos.insert({ title: "bread", tags: ["x"] });
    const { id } = todo;
    expect(todo).toEqual({ id, title: "bread", done: false, tags: ["x"] });
    void todos.update(id, { done: true, tags: undefined });
    void todos.delete(id);
    expect(await todos.get(id)).toBeUndefined();
    await failsWith(todos.update(id, { done: false }), "VC_NO_RECORD");
    await todos.restore(id);
    expect(await all(todos.list())).toEqual([{ id, title: "bread", done: true }]);
    await failsWith(todos.insert({ id, title: "again" }), "VC_RECORD_EXISTS");
    await todos.delete(id, { forever: true });
    await failsWith(todos.restore(id), "VC_NO_RECORD");
  });

  test("an autosave never conflicts with itself, and keeps what arrives meanwhile", async () => {
    const { ann, bob, sync } = await annAndBob(layout);
    const form = await opened(ann.todos);
    for (let count = 0; count < 80; count++) {
      const saving = ann.todos.update(form, { ...form, title: `rye ${count}` });
      if (count % 3 === 0) await saving.then(ann.sync);
      if (count === 39) await bob.sync().then(() => bob.todos.update("1", { done: true }));
      if (count === 39) await sync();
    }
    expect(await ann.todos.get("1")).toEqual({ id: "1", title: "rye 79", done: true });
    await sync();
    await bob.todos.update("1", { title: "spelt" });
    await sync();
    await ann.todos.update(form, { title: "oat" });
    await ann.todos.update(form, { title: "bread" });
    await sync();
    expect(conflictsOf(await bob.todos.get("1"))).toEqual({ title: ["bread", "spelt"] });
    expect(ann.local.status.rejected).toBe(0);
  });

  test("an edit replaces only the shown value, and resolve those that were listed", async () => {
    const { ann, bob, sync, part } = await annAndBob(layout);
    await part();
    await ann.todos.update("1", { title: "rye" });
    await bob.todos.update("1", { title: "spelt" });
    await sync();
    const { title } = await opened(ann.todos);
    const other = title === "rye" ? "spelt" : "rye";
    expect((await opened(bob.todos)).title).toBe(title);
    await ann.todos.update("1", { title: "oat" });
    await sync();
    const inbox = await opened(bob.todos);
    expect([inbox.title, conflictsOf(inbox)]).toEqual(["oat", { title: ["oat", other] }]);
    await ann.todos.update("1", { title: "unseen" });
    await sync();
    await bob.todos.resolve(inbox, { title: "oat" });
    const next = await opened(bob.todos);
    expect(conflictsOf(next)).toEqual({ title: ["oat", "unseen"] });
    await bob.todos.resolve(next, { title: "both" });
    await sync();
    expect(await ann.todos.get("1")).toEqual({ id: "1", title: "both", done: false });
  });

  test("equal values are no conflict, and an edit replaces all of them", async () => {
    const { ann, bob, sync, part } = await annAndBob(layout);
    await part();
    for (const { todos } of [ann, bob]) await todos.update("1", { done: true });
    await sync();
    expect(await ann.todos.get("1")).toEqual({ id: "1", title: "bread", done: true });
    await ann.todos.update("1", { done: false });
    await sync();
    expect(await bob.todos.get("1")).toEqual({ id: "1", title: "bread", done: false });
  });

  test.each(["restore", "delete"] as const)("an edit outlives a delete, until %s", async (end) => {
    const { ann, bob, sync, part } = await annAndBob(layout);
    await part();
    await ann.todos.delete("1");
    await bob.todos.update("1", { done: true });
    await sync();
    const todo = await opened(ann.todos);
    expect(todo).toMatchObject({ title: "bread", done: true });
    expect(conflictsOf(todo)).toEqual({ $deleted: [true] });
    await ann.todos[end](todo);
    await sync();
    const left = end === "restore" ? [{ id: "1", title: "bread", done: true }] : [];
    expect(await all(bob.todos.list())).toEqual(left);
  });

  test("a form saves a record that another user deleted, but not its own user", async () => {
    const { ann, bob, sync } = await annAndBob(layout);
    const form = await opened(ann.todos);
    await bob.todos.delete("1", { forever: true });
    await sync();
    await ann.todos.update(form, { done: true });
    expect(await ann.todos.get("1")).toEqual({ id: "1", title: "bread", done: true });
    await ann.todos.delete(form);
    await failsWith(ann.todos.update(form, { title: "late" }), "VC_NO_RECORD");
    expect(await ann.todos.get("1")).toBeUndefined();
  });

  test("upgrade reads old records, and old apps keep the fields they do not know", async () => {
    const local = await open();
    const old = collection(local, "a/todos/", {
      schema: z.object({ text: z.string() }),
      ...layout,
    });
    const upgrade = ({ text, ...fields }: Record<string, unknown>) => ({ title: text, ...fields });
    const todos = todosOf(local, { upgrade, ...layout });
    await old.insert({ id: "1", text: "bread" });
    await todos.update("1", { done: true });
    await old.update("1", { text: "rye" });
    await old.delete("1");
    await old.restore("1");
    expect(await todos.get("1")).toEqual({ id: "1", title: "rye", done: true });
  });
});

test("edits of different fields merge, and each field knows its author", async () => {
  const rights = { read: ["a/"], write: ["a/"], watch: ["a/"] };
  const accessFile = await accessFileOf({ ann: rights, bob: rights });
  const { ann, bob, sync, part } = await annAndBob({}, { accessFile });
  await part();
  await ann.todos.update("1", { done: true });
  await bob.todos.update("1", { title: "rye bread" });
  expect(bob.todos.versionOf(await opened(bob.todos), "title")?.pending).toBe(true);
  await sync();
  const todo = await opened(ann.todos);
  expect(todo).toEqual({ id: "1", title: "rye bread", done: true });
  expect([ann.todos.versionOf(todo, "title"), ann.todos.versionOf(todo, "done")]).toEqual([
    { value: "rye bread", user: "bob", writtenAt: expect.any(Date), pending: false },
    { value: true, user: "ann", writtenAt: expect.any(Date), pending: false },
  ]);
});

test("the conflicts of a record that is one key are resolved together", async () => {
  const { ann, bob, sync, part } = await annAndBob({ oneKey: true });
  await part();
  await ann.todos.update("1", { done: true });
  await bob.todos.update("1", { title: "rye" });
  await sync();
  const todo = await opened(ann.todos);
  expect(conflictsOf(todo)).toEqual({ title: ["bread", "rye"], done: [false, true] });
  await failsWith(ann.todos.resolve(todo, { title: "rye" }), "VC_INVALID_OPTION");
  await ann.todos.resolve(todo, { title: "rye", done: true });
  expect(await valuesOf(ann.local, "a/todos/{1}")).toEqual([{ title: "rye", done: true }]);
  // The option does not change a record that exists.
  await todosOf(ann.local).update("1", { done: false });
  expect(await all(ann.local.entries("a/"))).toHaveLength(1);
});

test("invalid records are set aside, and invalid siblings are left out", async () => {
  const reported: InvalidRecord[] = [];
  const local = await open();
  const todos = todosOf(local, { onInvalid: (invalid) => reported.push(invalid) });
  for (const id of ["1", "2", "3", "4"]) await todos.insert({ id, title: "bread" });
  await local.updateMany([
    ["a/todos/{1}/title", null],
    ["a/todos/{2}/done", raw(200, new Uint8Array([1]))],
    ["a/todos/{3}", null],
    ["a/todos/{4}/title", null],
    ["a/todos/{4}/id", "other"],
    ["a/todos/{4}/$conflicts", 5],
    ["a/todos/{4}/__proto__", { tags: 5 }],
    ["a/todos/{4}stray", 1],
  ]);
  await local.update("a/todos/{4}/title", "rye", { context: "none" });
  expect(await all(todos.list())).toEqual([{ id: "4", title: "rye", done: false }]);
  expect(idsOf(reported)).toEqual(["1", "2", "3"]);
  expect(reported[0]).toMatchObject({ raw: { title: null }, reason: /at title/ });
  await todos.update("1", { title: "repaired" });
  expect(idsOf(await all(todos.invalid()))).toEqual(["2", "3"]);
});

test("bad calls are rejected, and change nothing", async () => {
  const local = await open();
  const todos = todosOf(local);
  const todo = await todos.insert({ title: "bread" });
  for (const fields of [{ titel: 5 }, { title: 5 }, { title: undefined }, { id: "2" }, null])
    await failsWith(todos.update(todo, fields as never), "VC_INVALID_VALUE");
  await failsWith(todos.update({ title: "x" } as never, { done: true }), "VC_INVALID_OPTION");
  await failsWith(todos.insert({ id: "a}b", title: "x" }), "VC_INVALID_KEY");
  await failsWith(all(todos.list({ limt: 1 } as never)), "VC_INVALID_OPTION");
  expect(() => collection(local, "a/", {} as never)).toThrow(/Standard Schema/);
  expect(await all(todos.list())).toEqual([todo]);
});

test("a form saves an array that it changes in place", async () => {
  const todos = todosOf(await open());
  await todos.insert({ id: "1", title: "bread", tags: [] });
  const form = await opened(todos);
  for (const tag of ["x", "y"]) {
    form.tags?.push(tag);
    await todos.update(form, form);
  }
  expect(await todos.get("1")).toEqual({ id: "1", title: "bread", done: false, tags: ["x", "y"] });
});

test("an input that saves through the records of a subscription makes no conflict", async () => {
  const todos = todosOf(await open());
  await todos.insert({ id: "1", title: "" });
  const rendered: Awaited<ReturnType<typeof opened>>[] = [];
  onTestFinished(todos.subscribe((records) => rendered.push(...records)));
  await eventually(() => expect(rendered).toHaveLength(1));
  await todos.update(rendered[0], { title: "a" });
  await eventually(() => expect(rendered).toHaveLength(2));
  // Each render is one keystroke behind. The last keystroke is a backspace.
  await todos.update(rendered[0], { title: "ab" });
  await todos.update(rendered[1], { title: "a" });
  expect(await todos.get("1")).toEqual({ id: "1", title: "a", done: false });
});

test("a record that is too large for its undo can be deleted", async () => {
  const todos = todosOf(await open());
  const long = "x".repeat(700_000);
  await todos.insert({ id: "1", title: long });
  await todos.update("1", { tags: [long] });
  await todos.delete("1");
  expect(await todos.get("1")).toBeUndefined();
});

test("a transaction over two collections is all or nothing, also in a subscription", async () => {
  const { ann, bob, sync } = await annAndBob();
  const lists = collection(ann.local, "a/lists/", { schema: z.object({ name: z.string() }) });
  const seen: string[][] = [];
  onTestFinished(bob.todos.subscribe((records) => seen.push(idsOf(records))));
  await eventually(() => expect(seen).toHaveLength(1));
  const move = (name: string) =>
    transact((transaction) => {
      transaction.delete(ann.todos, "1");
      transaction.insert(ann.todos, { id: "2", title: "milk" });
      return transaction.insert(lists, { name });
    });
  await failsWith(move(5 as never), "VC_INVALID_VALUE");
  expect(idsOf(await all(ann.todos.list()))).toEqual(["1"]);
  expect(await lists.get(await move("shop"))).toMatchObject({ name: "shop" });
  await sync();
  await eventually(() => expect(seen).toEqual([["1"], ["2"]]));
});

describe("a long collection", () => {
  const idOf = (at: number): string => String(at).padStart(4, "0");
  async function fill(todos: Todos, count: number): Promise<void> {
    for (let from = 0; from < count; from += 300)
      await transact((transaction) => {
        for (let at = from; at < from + 300; at++)
          transaction.insert(todos, { id: idOf(at), title: "x", done: at % 500 === 0 });
      });
  }

  test("is listed in pages, and no page divides a record", async () => {
    const world = await startWorld();
    const { local, sync } = await world.device();
    await fill(todosOf(local), 1_200);
    await sync();
    const ids = Array.from({ length: 1_200 }, (_, at) => idOf(at));
    for (const todos of [todosOf(local), todosOf(await world.client())]) {
      expect(idsOf(await all(todos.list()))).toEqual(ids);
      expect(idsOf(await all(todos.list({ after: "0007", limit: 2 })))).toEqual(["0008", "0009"]);
    }
    const done = todosOf(local).list({ reverse: true, after: "1000", where: (todo) => todo.done });
    expect(idsOf(await all(done))).toEqual(["0500", "0000"]);
    expect(idsOf(await all(todosOf(local).list({ reverse: true })))).toEqual(ids.reverse());
  });

  test("a subscription decodes only its page and what changes, and refills the page", async () => {
    const local = await open();
    const writer = todosOf(local);
    const upgrade = vi.fn((fields: object) => fields);
    await fill(writer, 1_200);
    let shown: readonly { id: string }[] = [];
    const query = { limit: 3, reverse: true };
    onTestFinished(todosOf(local, { upgrade }).subscribe((records) => (shown = records), query));
    const shows = (...ids: string[]) => eventually(() => expect(idsOf(shown)).toEqual(ids));
    await shows("1199", "1198", "1197");
    const [first] = shown;
    await writer.update("0005", { done: true });
    await writer.delete("1198");
    await shows("1199", "1197", "1196");
    await writer.insert({ id: "2000", title: "new" });
    await shows("2000", "1199", "1197");
    expect(shown[1]).toBe(first);
    expect(upgrade).toHaveBeenCalledTimes(5);
  });

  test("a subscription without a limit lets other tasks run, and delivers in steps", async () => {
    const local = await open();
    await fill(todosOf(local), 1_200);
    // Each record seems to take a millisecond.
    let nowMs = Date.now();
    const clock = vi.spyOn(Date, "now").mockImplementation(() => nowMs);
    onTestFinished(() => clock.mockRestore());
    const decodedAtTimer = new Promise((resolve) => setTimeout(() => resolve(decoded)));
    let decoded = 0;
    const upgrade = (fields: object) => (nowMs++, decoded++, fields);
    const steps: [number, boolean][] = [];
    const todos = todosOf(local, { upgrade });
    onTestFinished(todos.subscribe(({ length }, isComplete) => steps.push([length, isComplete])));
    expect(await decodedAtTimer).toBeLessThan(50);
    await eventually(() => expect(steps.at(-1)).toEqual([1_200, true]));
    expect(steps[0]).toEqual([333, false]);
  });
});

test.each(SETUPS)("a backend and a device share records in $name", async ({ start }) => {
  const { ports } = await start();
  const client = await clientOf(ports);
  const backend = collection(client, "a/todos/", { schema: Todo });
  const local = await open({ servers: ports.map((port) => `127.0.0.1:${port}`) });
  const todos = todosOf(local);
  const forms = [];
  for (let at = 0; at < 8; at++) forms.push(await backend.insert({ title: `todo ${at}` }));
  await local.synced();
  expect(await all(todos.list())).toEqual(forms);
  for (const { id } of forms) await todos.update(id, { title: "device", done: true });
  await todos.delete(forms[7].id);
  await local.synced();
  for (const title of ["a", "ab", "abc"]) await backend.update(forms[0], { title });
  const records = await all(backend.list());
  expect(records.map(({ done }) => done)).toEqual(Array(7).fill(true));
  expect(conflictsOf(records[0])).toEqual({ title: ["abc", "device"] });
  await backend.restore(forms[7].id);
  expect(await backend.get(forms[7].id)).toMatchObject({ title: "device" });
  await failsWith(all(backend.list({ reverse: true })), "VC_INVALID_OPTION");
});

test("synced, close and destroy wait for the changes that were made before", async () => {
  const world = await startWorld();
  const { local } = await world.device();
  await local.synced();
  void todosOf(local).insert({ id: "1", title: "bread" });
  await local.synced();
  expect(await todosOf(await world.client()).get("1")).toBeDefined();

  const offline = await open();
  const todos = todosOf(offline);
  void todos.insert({ id: "1", title: "bread" });
  await expect(offline.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
  await Promise.all([todos.update("1", { done: true }), offline.close()]);
});

test("a transaction can have more keys than the user's rate limit", async () => {
  const ann = { read: ["a/"], write: ["a/"], watch: ["a/"], requestsPerSecond: 50 };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  const { local, sync } = await world.device({ token: "ann" });
  await transact((transaction) => {
    for (let count = 0; count < 20; count++) transaction.insert(todosOf(local), { title: "x" });
  });
  await sync();
  expect(local.status).toMatchObject({ pending: 0, rejected: 0 });
});
