/**
 * The hooks for lists and drafts, under StrictMode.
 *
 * @vitest-environment jsdom
 */
import { Activity, createElement as h, StrictMode, useEffect } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { foundationOf } from "../src/foundation/index.js";
import {
  useConflicts,
  useDraft,
  useLocal,
  useRecordList,
  useRecords,
  useSpaces,
} from "../src/react.js";
import { collection } from "../src/records.js";
import { annAndBob, conflictsOf, todosOf } from "./support/records.js";
import { accessFileOf, eventually, open, startWorld } from "./support/world.js";

/** Renders a hook, and keeps what it has returned in each render. */
function render<Props, Result>(use: (props: Props) => Result, first?: Props) {
  const results: Result[] = [];
  const Probe = ({ props }: { props: Props }) => void results.push(use(props));
  const root = createRoot(document.createElement("div"));
  const unmount = (): void => root.unmount();
  onTestFinished(unmount);
  const show = (props: Props, mode: "visible" | "hidden" = "visible"): void =>
    flushSync(() =>
      root.render(h(StrictMode, null, h(Activity, { mode, children: h(Probe, { props }) }))),
    );
  show(first as Props);
  const now = () => results.at(-1) as Result;
  const until = async (expected: unknown): Promise<NonNullable<Result>> => {
    await eventually(() => expect({ now: now() }).toMatchObject({ now: expected }));
    return now() as NonNullable<Result>;
  };
  return { results, now, until, show, unmount };
}

const titled = (...titles: string[]) => titles.map((title) => ({ title }));

async function withTodos(...titles: string[]) {
  const local = await open();
  const todos = todosOf(local);
  await todos.insertMany(titles.map((title, at) => ({ id: `${at + 1}`, title })));
  return { local, todos };
}

describe("useDraft", () => {
  test("is null until the record appears, and keeps its edits when that is deleted", async () => {
    const { local, todos } = await withTodos();
    const hook = render(() => useDraft(todosOf(local), "1"));
    expect(hook.now()).toBeUndefined();
    await hook.until(null);
    await todos.insert({ id: "1", title: "bread" });
    const draft = await hook.until({ values: { title: "bread" } });
    draft.set({ title: "rye" });
    await todos.delete("1");
    await hook.until({ record: undefined, values: { title: "rye" } });
    expect(hook.now()?.save).toBe(draft.save);
  });

  test("renders each change at once, and follows other fields", async () => {
    const { ann, bob, sync } = await annAndBob();
    const hook = render(() => {
      const draft = useDraft(todosOf(ann.local), "1");
      return draft && { draft, ...draft.values, isDirty: draft.isDirty };
    });
    const { draft } = await hook.until({ title: "bread" });
    flushSync(() => draft.set({ title: "rye" }));
    expect(hook.now()).toMatchObject({ title: "rye", isDirty: true });
    await bob.todos.update("1", { done: true });
    await sync();
    await hook.until({ title: "rye", done: true });
    await draft.save();
    await hook.until({ title: "rye", done: true, isDirty: false });
    expect(hook.now()?.draft).not.toBe(draft);
    expect(draft.values).toBe(hook.now()?.draft.values);
    expect(new Set(hook.results.flatMap((each) => each?.draft.set ?? [])).size).toBe(1);
  });

  test("never returns the draft of another id, or one that it has closed", async () => {
    const { local, todos } = await withTodos("bread", "milk");
    const hook = render((id?: string) => [id, useDraft(todosOf(local), id)] as const, "1");
    const [, first] = await hook.until(["1", { id: "1" }]);
    for (const id of ["2", undefined, "1"]) hook.show(id);
    expect(hook.now()[1]).toBeUndefined();
    await hook.until(["1", { id: "1" }]);
    await todos.update("1", { title: "rye" });
    await hook.until(["1", { values: { title: "rye" } }]);
    expect(first?.values.title).toBe("bread");
    expect(hook.results.filter(([id, draft]) => draft && draft.id !== id)).toEqual([]);
  });

  test("saves from an effect that unmounts, and later", async () => {
    const { local, todos } = await withTodos("bread", "milk");
    const hook = render((id: string) => {
      const draft = useDraft(todosOf(local), id);
      useEffect(() => () => void draft?.save(), [draft]);
      return draft;
    }, "1");
    (await hook.until({ id: "1" })).set({ title: "rye" });
    hook.show("2");
    const draft = await hook.until({ id: "2" });
    draft.set({ title: "oat milk" });
    hook.unmount();
    expect([await todos.get("1"), await todos.get("2")]).toMatchObject(titled("rye", "oat milk"));
    await todos.update("2", { title: "cream" });
    draft.set({ title: "soy milk" });
    await draft.save();
    expect(conflictsOf(await todos.get("2"))).toEqual({ title: ["cream", "soy milk"] });
  });

  test("keeps its edits while it is hidden, and then follows again", async () => {
    const { local, todos } = await withTodos("bread");
    const hook = render(() => {
      const draft = useDraft(todosOf(local), "1");
      return draft && { draft, ...draft.values };
    });
    (await hook.until({ title: "bread" })).draft.set({ title: "rye" });
    hook.show(undefined, "hidden");
    await todos.update("1", { done: true });
    hook.show(undefined);
    await hook.until({ title: "rye", done: true });
  });

  test("keeps its edits while it is hidden with its copy and spaces, which close at the end", async () => {
    const closed: string[] = [];
    const hook = render(() => {
      const local = useLocal(() => withTodos("bread").then((each) => each.local), []);
      const { spaces } = useSpaces(local, { list: "a/spaces/" });
      const draft = useDraft(local && spaces && todosOf(local), "1");
      return draft && { local, draft, ...draft.values };
    });
    const { local, draft } = await hook.until({ title: "bread" });
    foundationOf(local!).closed.addEventListener("abort", () => closed.push("copy"));
    draft.set({ title: "rye" });
    hook.show(undefined, "hidden");
    await todosOf(local!).update("1", { done: true });
    hook.show(undefined);
    await hook.until({ title: "rye", done: true });
    hook.show(undefined, "hidden");
    expect(closed).toEqual([]);
    hook.unmount();
    await eventually(() => expect(closed).toEqual(["copy"]));
  });

  test("saves from a cleanup before its copy closes", async () => {
    const saves: Promise<void>[] = [];
    const root = createRoot(document.createElement("div"));
    onTestFinished(() => root.unmount());
    const Form = () => {
      const local = useLocal(() => withTodos("bread").then((each) => each.local), []);
      const { set, save } = useDraft(local && todosOf(local), "1") ?? {};
      useEffect(() => {
        if (!set || !save) return undefined;
        set({ title: "rye" });
        // Not in an event, so React runs the cleanup some time after it has removed the form.
        setTimeout(() => root.render(null));
        return () => void saves.push(save());
      }, [set, save]);
      return null;
    };
    root.render(h(Form));
    await eventually(() => expect(saves).toHaveLength(1));
    await expect(saves[0]).resolves.toBeUndefined();
  });

  test("closes every draft that it opens", async () => {
    const { todos } = await withTodos("bread");
    const closes: unknown[] = [];
    const draft = async (id: string) => {
      const made = await todos.draft(id);
      const isClosed = vi.fn(() => made.close());
      closes.push(isClosed);
      // The component unmounts while its draft opens.
      hook.unmount();
      return { close: isClosed };
    };
    const subscribe = todos.subscribe.bind(todos);
    const hook = render(() => useDraft({ ...todos, subscribe, draft } as never, "1"));
    await eventually(() => expect(closes[0]).toHaveBeenCalled());
    expect(closes).toHaveLength(1);
  });
});

describe("lists", () => {
  test("follow a change of the order", async () => {
    const { local, todos } = await withTodos("milk", "bread", "tea");
    type Order = "title" | number;
    const hook = render<Order, unknown>((by) => {
      const orderBy = by === "title" ? by : ({ title }: { title: string }) => by * title.length;
      return useRecords(todosOf(local), { orderBy, limit: 2 }, [by === -1]);
    }, "title");
    await hook.until(titled("bread", "milk"));
    await todos.update("3", { title: "ale" });
    await hook.until(titled("ale", "bread"));
    hook.show(1);
    await hook.until(titled("ale", "milk"));
    hook.show(-1);
    await hook.until(titled("bread", "milk"));
  });

  test("never show other records in place of the deleted ones", async () => {
    const { local, todos } = await withTodos("bread", "milk");
    await todos.delete("1");
    const hook = render((deleted: boolean) => useRecords(todosOf(local), { deleted }), false);
    await hook.until(titled("milk"));
    hook.show(true);
    expect(hook.now()).toBeUndefined();
    await hook.until([{ title: "bread", $deleted: {} }]);
    await todos.restore("1");
    await hook.until([]);
  });

  test("have invalid records only if they ask for them", async () => {
    const { local } = await withTodos("bread");
    await collection(local, "a/todos/", { schema: z.looseObject({}) }).insert({
      id: "2",
      title: 5,
    });
    const todos = todosOf(local, { onInvalid: () => {} });
    const hook = render((includeInvalid: boolean) => {
      const records = useRecords(todos, (includeInvalid ? { includeInvalid } : {}) as object);
      return { records, conflicts: useConflicts(todos, { includeInvalid }) };
    }, true);
    const invalid = { title: 5, $invalid: expect.stringContaining("title") };
    await hook.until({ records: [{ title: "bread" }, invalid], conflicts: [invalid] });
    hook.show(false);
    expect(hook.now()).toEqual({ records: undefined, conflicts: undefined });
    await hook.until({ records: titled("bread"), conflicts: [] });
  });

  test("are complete only with all records of the download", async () => {
    const world = await startWorld();
    const many = Array.from({ length: 1_500 }, (_, at) => ({ title: `${at}` }));
    await todosOf(await world.client()).insertMany(many);
    const { local, sync } = await world.device({}, { online: false });
    const hook = render((limit?: number) => {
      const { records, isComplete } = useRecordList(todosOf(local), { limit });
      return `${records?.length} ${isComplete}`;
    });
    await hook.until("0 false");
    await sync();
    await hook.until("1500 true");
    hook.show(2);
    expect(hook.now()).toBe("1500 false");
    await hook.until("2 true");
    const complete = new Set(hook.results.filter((each) => each.endsWith("true")));
    expect([...complete]).toEqual(["1500 true", "2 true"]);
  });

  test("are complete when an empty prefix is current or denied, and not before it is followed", async () => {
    const ann = { read: ["a/", "b/"], watch: ["a/", "b/"] };
    const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
    const { local } = await world.device({ token: "ann" });
    for (const prefix of ["b/", "c/"]) {
      const hook = render(() => useRecordList(collection(local, prefix, { schema: z.object({}) })));
      await hook.until({ records: [], isComplete: false });
      await local.follow(prefix);
      await hook.until({ records: [], isComplete: true });
    }
  });
});
