/**
 * What react-hook-form does to its values by itself must not become an edit.
 *
 * @vitest-environment jsdom
 */
import { Activity, createElement as h, type ReactNode, StrictMode, useEffect } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import type { UseFormReturn } from "react-hook-form";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { useDraftForm } from "../src/react-hook-form.js";
import { useDraft } from "../src/react.js";
import { collection, type Draft } from "../src/records.js";
import { eventually, open } from "./support/world.js";

type Values = Record<string, unknown>;

/** A form with an input for the title, and whatever `more` renders. */
async function openForm(
  fields: Values,
  { autosave = true, more = (_: UseFormReturn): ReactNode => null } = {},
) {
  const cards = collection(await open(), "a/cards/", { schema: z.looseObject({}) });
  await cards.insert({ id: "1", title: "bread", ...fields });
  const now = {} as { form: UseFormReturn; draft: Draft<Values> };
  const Fields = ({ draft }: { draft: Draft<Values> }) => {
    const form = useDraftForm(draft);
    Object.assign(now, { form, draft });
    return h("form", null, h("input", form.register("title")), more(form));
  };
  const Form = () => {
    const draft = useDraft(cards, "1", { autosave });
    return draft && h(Fields, { draft });
  };
  const page = document.body.appendChild(document.createElement("div"));
  const root = createRoot(page);
  onTestFinished(() => root.unmount());
  const show = (mode: "visible" | "hidden"): void =>
    flushSync(() => root.render(h(StrictMode, null, h(Activity, { mode, children: h(Form) }))));
  show("visible");
  const input = (name: string) => page.querySelector<HTMLInputElement>(`[name="${name}"]`)!;
  await eventually(() => expect(input("title")).not.toBeNull());
  const stored = (changed: Values) =>
    eventually(async () =>
      expect(await cards.get("1")).toEqual({ id: "1", title: "bread", ...fields, ...changed }),
    );
  return { cards, now, input, show, stored };
}

test("tabbing past a select keeps a value that it does not offer", async () => {
  const more = ({ register }: UseFormReturn) =>
    ["status", "meta.status"].map((key) => h("select", { key, ...register(key) }, h("option")));
  const meta = { status: "new", note: "" };
  const { now, input, stored } = await openForm({ status: "new", meta }, { more });
  for (const name of ["status", "meta.status", "title"]) input(name).focus();
  expect(now.form.getValues("status")).toBe("");
  now.form.setValue("title", "rye");
  now.form.setValue("meta.note", "soon");
  await stored({ title: "rye", meta: { status: "new", note: "soon" } });
});

test("empty inputs for an absent date and number are no edits", async () => {
  const more = ({ register }: UseFormReturn) => [
    h("input", { key: 1, type: "date", ...register("due", { valueAsDate: true }) }),
    h("input", { key: 2, type: "number", ...register("size", { valueAsNumber: true }) }),
  ];
  const { now, stored } = await openForm({}, { autosave: false, more });
  now.form.setValue("title", "mistake");
  now.form.reset();
  expect(now.draft.isDirty).toBe(false);
  now.form.setValues({ title: "rye" });
  await now.draft.save();
  await stored({ title: "rye" });
  await eventually(() => expect(now.form.formState.isDirty).toBe(false));
});

test("a reset with some of the fields removes no other", async () => {
  const { now, stored } = await openForm({ owner: "bob", meta: { a: 1, b: 2 } });
  now.form.reset({ title: "rye", meta: { a: 3 } });
  await stored({ title: "rye", meta: { a: 3, b: 2 } });
  expect(now.form.getValues()).toEqual({ title: "rye", owner: "bob", meta: { a: 3, b: 2 } });
});

test("a reset shows the last values of a record that is deleted", async () => {
  const { cards, now, input } = await openForm({ owner: "bob" }, { autosave: false });
  await cards.delete("1");
  await eventually(() => expect(now.draft.record).toBeUndefined());
  now.form.setValue("title", "rye");
  now.form.reset();
  expect(now.draft).toMatchObject({ isDirty: false, values: { title: "bread", owner: "bob" } });
  await eventually(() => expect(input("title").value).toBe("bread"));
});

test("saves a value that a child sets when it mounts, or while the form is hidden", async () => {
  const Child = ({ setValue }: Pick<UseFormReturn, "setValue">) => {
    useEffect(() => setValue("owner", "ann"), [setValue]);
    return null;
  };
  const { now, show, stored } = await openForm({}, { more: (form) => h(Child, form) });
  await stored({ owner: "ann" });
  show("hidden");
  now.form.setValue("photo", "cat.png");
  await stored({ owner: "ann", photo: "cat.png" });
});

test("follows a nested key that has a dot", async () => {
  const { cards, now, stored } = await openForm({ votes: { "bob@a.example": 1 } });
  await cards.update("1", { votes: { "bob@a.example": 2 } });
  await eventually(() => expect(now.form.getValues("votes")).toEqual({ "bob@a.example": 2 }));
  now.form.setValue("votes.ann", 5);
  await stored({ votes: { "bob@a.example": 2, ann: 5 } });
});

test("erased letters are no edits, and the input then shows another user's title", async () => {
  const more = ({ register }: UseFormReturn) => h("input", register("note"));
  const { cards, now, input, stored } = await openForm({}, { autosave: false, more });
  now.form.setValue("title", "breads");
  now.form.setValue("note", "x");
  await cards.update("1", { title: "toast", note: "soon" });
  await eventually(() => expect(now.draft.record).toMatchObject({ title: "toast" }));
  now.form.setValue("title", "bread");
  now.form.setValue("note", "");
  await eventually(() =>
    expect([input("title").value, input("note").value]).toEqual(["toast", "soon"]),
  );
  now.form.setValue("done", true);
  await now.draft.save();
  await stored({ title: "toast", note: "soon", done: true });
});
