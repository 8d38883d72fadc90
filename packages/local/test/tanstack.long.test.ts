import lowest from "@tanstack/db-lowest/package.json" with { type: "json" };
import * as vueDb from "@tanstack/vue-db";
import { describe, expect, onTestFinished, test } from "vitest";
import { effectScope, reactive, ref } from "vue";
import { z } from "zod";
import manifest from "../package.json" with { type: "json" };
import { collection } from "../src/records.js";
import { collectionOptions, commit } from "../src/tanstack.js";
import { annAndBob, conflictsOf, todosOf } from "./support/records.js";
import { VERSIONS } from "./support/tanstack.js";
import { eventually, open } from "./support/world.js";

test("the lowest version that is tested is the lowest that the package allows", () => {
  expect(manifest.peerDependencies["@tanstack/db"]).toMatch(`>=${lowest.version} `);
});

describe.each(VERSIONS)("with the $version version", ({ version, db }) => {
  const { createCollection, createLiveQueryCollection, createTransaction, eq } = db;

  test("a transaction over two collections is one update, and a join shows it", async () => {
    const { ann, bob, sync } = await annAndBob();
    const schema = z.object({ todo: z.string(), text: z.string() });
    const [here, there] = [ann, bob].map(({ local, todos }) => ({
      todos: createCollection(collectionOptions(todos)),
      notes: createCollection(collectionOptions(collection(local, "a/notes/", { schema }))),
    }));
    const joined = createLiveQueryCollection((q) =>
      q
        .from({ todo: there.todos })
        .innerJoin({ note: there.notes }, ({ todo, note }) => eq(todo.id, note.todo))
        .select(({ todo, note }) => ({ done: todo.done, text: note.text })),
    );
    await Promise.all([here.todos.preload(), joined.preload()]);
    const updates: string[][] = [];
    onTestFinished(ann.local.subscribe("a/", (reads) => updates.push(reads.map(({ key }) => key))));
    const finish = (text: string) =>
      createTransaction({ mutationFn: commit }).mutate(() => {
        here.todos.update("1", (todo) => void (todo.done = true));
        here.notes.insert({ id: "n", todo: "1", text });
      }).isPersisted.promise;

    await expect(finish(5 as never)).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
    expect([here.todos.get("1")?.done, here.notes.size]).toEqual([false, 0]);
    await finish("bought");
    expect([here.todos.get("1")?.done, here.notes.size]).toEqual([true, 1]);
    expect(updates[1]).toEqual([
      "a/notes/{n}",
      "a/notes/{n}/text",
      "a/notes/{n}/todo",
      "a/todos/{1}/done",
    ]);
    await sync();
    await eventually(() => expect(joined.toArray).toMatchObject([{ done: true, text: "bought" }]));
    await here.notes.delete("n").isPersisted.promise;
    await sync();
    await eventually(() => expect(joined.size).toBe(0));
  });

  test("an edit that arrives before a transaction commits stays as a conflict", async () => {
    const { ann, bob, sync } = await annAndBob();
    const rows = createCollection(collectionOptions(ann.todos));
    await rows.preload();
    const transaction = createTransaction({ mutationFn: commit, autoCommit: false });
    transaction.mutate(() => rows.update("1", (todo) => void (todo.title = "rye")));
    await bob.todos.update("1", { title: "spelt" });
    await bob.sync().then(ann.sync);
    await transaction.commit();
    expect(conflictsOf(rows.get("1"))).toEqual({ title: ["rye", "spelt"] });
    await ann.todos.resolve(rows.utils.recordOf("1")!, { title: "both" });
    await sync();
    await eventually(() => expect(conflictsOf(rows.get("1"))).toEqual({}));
  });

  test("fast edits of a row neither conflict nor flicker", async () => {
    const todos = todosOf(await open());
    const rows = createCollection(collectionOptions(todos));
    await rows.preload();
    const shown: unknown[] = [];
    rows.subscribeChanges(
      () => shown.at(-1) === rows.get("1")?.title || shown.push(rows.get("1")?.title),
    );
    let last = rows.insert({ id: "1", title: "", done: false, tags: ["x"] });
    const titles = Array.from({ length: 40 }, (_, at) => (at % 5 === 0 ? "again" : `title ${at}`));
    for (const [at, title] of titles.entries()) {
      last = rows.update("1", (todo) => void (todo.title = title));
      for (let ticks = 0; ticks < 7 * at; ticks++) await Promise.resolve();
    }
    await last.isPersisted.promise;
    await rows.update("1", (todo) => void delete todo.tags).isPersisted.promise;
    expect(await todos.get("1")).toEqual({ id: "1", title: "title 39", done: false });
    expect(shown).toEqual(["", ...titles]);
  });

  // The lowest version cannot delete and insert a row in one transaction.
  const steps = ["update", "delete", "second transaction"];
  test.each(version === "lowest" ? steps : [...steps, "delete and insert"])(
    "an edit that arrives under an optimistic row survives: %s",
    async (next) => {
      const { ann, bob } = await annAndBob();
      const options = collectionOptions(ann.todos);
      const rows = createCollection(options);
      await rows.preload();
      const begin = () => createTransaction({ mutationFn: commit, autoCommit: false });
      const rename = (title: string) => rows.update("1", (todo) => void (todo.title = title));
      const first = begin();
      first.mutate(() => (next === "delete and insert" ? rows.delete("1") : rename("r")));
      await bob.todos.update("1", { title: "spelt" });
      await bob.sync().then(ann.sync);
      await eventually(() => expect(options.utils.recordOf("1")?.title).toBe("spelt"));
      const last = next === "second transaction" ? begin() : first;
      last.mutate(() => {
        if (next === "delete") rows.delete("1");
        else if (next === "delete and insert") rows.insert({ id: "1", title: "rye", done: false });
        else rename("rye");
      });
      for (const transaction of new Set([first, last])) await transaction.commit();
      const record = await ann.todos.get("1");
      if (next === "delete") expect(record?.title).toBe("spelt");
      else expect(conflictsOf(record)).toEqual({ title: ["rye", "spelt"] });
    },
  );

  test("a row that is changed and then deleted in one transaction is gone", async () => {
    const todos = todosOf(await open());
    const rows = createCollection(collectionOptions(todos));
    await rows.preload();
    for (const id of ["1", "2"])
      await rows.insert({ id, title: "bread", done: false }).isPersisted.promise;
    await createTransaction({ mutationFn: commit }).mutate(() => {
      rows.update("1", (todo) => void (todo.title = "rye"));
      rows.delete("1");
      rows.delete("2", { metadata: { forever: true } });
    }).isPersisted.promise;
    expect(rows.size).toBe(0);
    await todos.restore("1");
    await expect(todos.restore("2")).rejects.toMatchObject({ code: "VC_NO_RECORD" });
  });

  test.each(["TanStack", "a subscription"])(
    "an open form keeps an edit that was made in a list of %s",
    async (list) => {
      const todos = todosOf(await open());
      await todos.insert({ id: "1", title: "bread" });
      const rows = createCollection(collectionOptions(todos));
      await rows.preload();
      const record = rows.utils.recordOf("1")!;
      if (list === "TanStack")
        await rows.update("1", (todo) => void (todo.done = true)).isPersisted.promise;
      else await todos.update(record, { done: true });
      for (const title of ["r", "rye"]) await todos.update(record, { title, done: false });
      expect(await todos.get("1")).toEqual({ id: "1", title: "rye", done: true });
      // The user ticks the box in the form too, and then takes back both edits.
      await todos.update(record, { title: "rye", done: true });
      await todos.update(record, { title: "bread", done: false });
      expect(await todos.get("1")).toEqual({ id: "1", title: "bread", done: false });
    },
  );
});

test("a live query of Vue follows another device, and records work in its proxies", async () => {
  const { ann, bob, sync } = await annAndBob();
  // The package for Vue brings an older TanStack DB, with types of its own.
  const options = collectionOptions(ann.todos);
  const rows = vueDb.createCollection<{ title: string; done: boolean }>(options as never);
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const { data } = scope.run(() =>
    vueDb.useLiveQuery((q) =>
      q
        .from({ todo: rows })
        .where(({ todo }) => vueDb.eq(todo.done, false))
        .orderBy(({ todo }) => todo.title),
    ),
  )!;
  const shows = (...titles: string[]) =>
    eventually(() => expect(data.value.map(({ title }) => title)).toEqual(titles));
  await shows("bread");
  await bob.todos.insert({ id: "2", title: "apples", tags: [] });
  await sync();
  await shows("apples", "bread");
  await rows.update("1", (todo) => void (todo.title = "rye")).isPersisted.promise;
  expect(await ann.todos.get("1")).toEqual({ id: "1", title: "rye", done: false });
  const form = reactive(options.utils.recordOf("2")!);
  form.tags?.push("fruit");
  await ref(ann.todos).value.update(form, { ...form, done: true });
  await shows("rye");
  expect(await ann.todos.get("2")).toEqual({
    id: "2",
    title: "apples",
    done: true,
    tags: ["fruit"],
  });
});
