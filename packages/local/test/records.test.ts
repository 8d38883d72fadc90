/** The main paths of records. `records.long.test.ts` has the details. */
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { memoryStorage } from "../src/index.js";
import { collection } from "../src/records.js";
import { annAndBob, conflictsOf, todosOf } from "./support/records.js";
import { all, open } from "./support/world.js";

it("merges edits of different fields, and keeps both edits of one field", async () => {
  const { world, ann, bob, part, sync } = await annAndBob();
  await part();
  await ann.todos.update("1", { title: "rye", done: true });
  await bob.todos.update("1", { title: "toast", tags: ["food"] });
  await sync();
  for (const todos of [ann.todos, bob.todos, todosOf(await world.client())]) {
    const todo = await todos.get("1");
    expect(todo).toMatchObject({ done: true, tags: ["food"] });
    expect(conflictsOf(todo)).toEqual({ title: ["rye", "toast"] });
  }
});

it("restores a record that another device has deleted", async () => {
  const { ann, bob, sync } = await annAndBob();
  await ann.todos.delete("1");
  await sync();
  expect(await bob.todos.get("1")).toBeUndefined();
  await bob.todos.restore("1");
  await sync();
  expect(await all(ann.todos.list())).toEqual([{ id: "1", title: "bread", done: false }]);
});

it("lists and subscribes without timers, which a hidden tab delays", async () => {
  const todos = todosOf(await open());
  await Promise.all(["a", "b", "c"].map((title) => todos.insert({ title })));
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  // Each record takes so long that the listing pauses after it.
  const where = (): boolean => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 15);
    return true;
  };
  expect(await all(todos.list({ where }))).toHaveLength(3);
  const complete = new Promise((resolve) => {
    todos.subscribe((records, isComplete) => isComplete && resolve(records), { where });
  });
  expect(await complete).toHaveLength(3);
});

describe("an asynchronous schema", () => {
  const schemaWith = (check: () => Promise<unknown>) =>
    z.object({ text: z.string() }).refine(() => check().then(() => true));

  it("can read the copy and other collections, while those change", async () => {
    const local = await open();
    const todos = todosOf(local);
    const schema = schemaWith(() =>
      Promise.all([local.get("a/k"), todos.get("1"), all(todos.list())]),
    );
    const notes = collection(local, "a/notes/", { schema });
    await Promise.all([
      notes.insert({ id: "n", text: "first" }),
      notes.update("n", { text: "second" }),
      todos.insert({ id: "1", title: "bread" }),
      local.update("a/k", 1),
    ]);
    expect(await notes.get("n")).toEqual({ id: "n", text: "second" });
  });

  it("delays no other change, but close and destroy wait for it", async () => {
    const storage = memoryStorage();
    const local = await open({ storage });
    let answer = (): void => {};
    const answered = new Promise<void>((resolve) => (answer = resolve));
    const schema = schemaWith(() => answered);
    const inserted = collection(local, "a/notes/", { schema }).insert({ id: "n", text: "late" });
    const destroyed = local.destroy().catch((error: unknown) => error);
    await local.follow("b/");
    const closed = local.close();
    answer();
    await Promise.all([inserted, closed]);
    expect(await destroyed).toMatchObject({ detail: "changes-pending" });
    expect(await (await open({ storage })).get("a/notes/{n}/text")).toBe("late");
  });
});
