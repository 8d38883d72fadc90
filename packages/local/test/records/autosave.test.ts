/** @see SPEC.md C-9 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { memoryStorage, openLocal } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { startBoard } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { eventually, open } from "../support/world.js";

const schema = z
  .object({
    title: z.string().min(1),
    notes: z.string().optional(),
    start: z.number().default(1),
    end: z.number().default(2),
    rows: z.array(z.object({ text: z.string().trim() })).default([]),
  })
  .refine(({ start, end }) => end === start + 1, "The end must follow the start");
const autosave = { autosave: true };

async function openTask() {
  const tasks = collection(await open(), "a/tasks/", { schema });
  await tasks.insert({ id: "1", title: "bread" });
  const draft = await tasks.draft("1", autosave);
  const stored = (fields: object) =>
    eventually(async () => expect(await tasks.get("1")).toMatchObject(fields));
  const failing = (...fields: string[]) =>
    eventually(() => expect(Object.keys(draft.errors).sort()).toEqual(fields));
  return { tasks, draft, stored, failing };
}

describe("autosave", () => {
  test("stores each change before the next read", async () => {
    const { tasks, draft } = await openTask();
    for (const title of ["r", "ry", "rye"]) draft.set({ title });
    const task = await tasks.get("1");
    expect([task?.title, task?.$conflicts]).toEqual(["rye", undefined]);
    await eventually(() => expect(draft.isDirty).toBe(false));
  });

  test("stores the other fields while one is invalid", async () => {
    const { draft, stored, failing } = await openTask();
    draft.set({ title: "" });
    for (const notes of ["n", "no", "not"]) draft.set({ notes });
    await stored({ title: "bread", notes: "not" });
    await failing("title");
    expect(draft.errors.title).toMatchObject({ code: "VC_INVALID_VALUE", path: "title" });
    expect(draft).toMatchObject({ isDirty: true, values: { title: "", notes: "not" } });
    await expect(draft.save()).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
    draft.set({ title: "rye" });
    await stored({ title: "rye" });
    await failing();
  });

  test("stores fields that are valid only together", async () => {
    const { draft, stored, failing } = await openTask();
    draft.set({ start: 5 });
    draft.set({ notes: "soon" });
    await stored({ start: 1, notes: "soon" });
    await failing("start");
    draft.set({ title: "" });
    draft.set({ end: 6 });
    await stored({ start: 5, end: 6 });
    await failing("title");
    draft.reset();
    await failing();
  });

  test("shows a nested string as it was typed", async () => {
    const { draft, stored } = await openTask();
    draft.set({ rows: [{ text: "rye " }] });
    await draft.save();
    await stored({ rows: [{ text: "rye" }] });
    expect(draft).toMatchObject({ isDirty: false, values: { rows: [{ text: "rye " }] } });
  });

  test("reports no change if there is none", async () => {
    const { draft } = await openTask();
    let calls = 0;
    draft.subscribe(() => calls++);
    draft.set({ title: "bread" });
    draft.reset();
    expect(calls).toBe(0);
  });

  test("finishes before the copy closes", async () => {
    const options = { prefixes: ["a/"], storage: { ...memoryStorage(), close: async () => {} } };
    const local = await openLocal(options);
    const tasks = collection(local, "a/tasks/", { schema });
    await tasks.insert({ id: "1", title: "bread" });
    (await tasks.draft("1", autosave)).set({ title: "", notes: "kept" });
    await local.close();
    const reopened = collection(await open(options), "a/tasks/", { schema });
    expect(await reopened.get("1")).toMatchObject({ title: "bread", notes: "kept" });
  });

  test("keeps a concurrent edit, reports a rejection, and does not undo a delete", async () => {
    const { ann, bob, sync, part, device } = await startBoard();
    const draft = await ann.cards.draft("1", autosave);
    await part();
    draft.set({ title: "rye" });
    await bob.cards.update("1", { title: "toast" });
    await sync();
    expect(conflictsOf(await bob.card())).toEqual({ title: ["rye", "toast"] });

    const eve = await device("eve");
    await eve.sync();
    const refused = await eve.cards.draft("1", autosave);
    refused.set({ assignee: "eve" });
    await eventually(() => expect(refused.errors.assignee?.code).toBe("VC_NOT_ALLOWED"));
    refused.set({ title: "stale" });
    await eve.sync();
    expect(await eve.local.rejected()).toMatchObject([{ value: "eve" }, { value: "stale" }]);
    expect(refused.values).toMatchObject({ assignee: "eve", title: "stale" });

    await ann.cards.delete("1");
    draft.set({ title: "late" });
    await eventually(() => expect(draft.errors.title?.code).toBe("VC_NO_RECORD"));
    expect(await ann.cards.get("1")).toBeUndefined();
  });

  test.each([{ autosave: 500 }, { autoSave: true }])("refuses %o", async (options) => {
    const { tasks } = await openTask();
    const opening = tasks.draft("1", options as never);
    await expect(opening).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
  });
});
