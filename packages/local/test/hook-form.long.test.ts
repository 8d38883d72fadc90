/**
 * What react-hook-form does to its values by itself must not become an edit.
 *
 * @vitest-environment jsdom
 */
import { Activity, createElement as h, type ReactNode, StrictMode, useEffect } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import type { UseFormReturn } from "react-hook-form";
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { useDraft } from "../src/react.js";
import { collection, type Draft } from "../src/records.js";
import { fill, type Library, VERSIONS } from "./support/hook-form.js";
import { eventually, open } from "./support/world.js";

type Values = Record<string, unknown>;

/** A form with an input for the title, and whatever `more` renders. */
async function openFormWith(
  { useDraftForm }: Library,
  fields: Values,
  { autosave = true, more = (_: UseFormReturn): ReactNode => null, options = {} } = {},
) {
  const cards = collection(await open(), "a/cards/", { schema: z.looseObject({}) });
  await cards.insert({ id: "1", title: "bread", ...fields });
  const now = {} as { form: UseFormReturn; draft: Draft<Values> };
  const Fields = ({ draft }: { draft: Draft<Values> }) => {
    const form = useDraftForm(draft, options);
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

describe.each(VERSIONS)("with the $version version", ({ library }) => {
  const openForm = openFormWith.bind(undefined, library);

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

  test("tabbing past a select that is watched or validated keeps its value too", async () => {
    const more = ({ register, watch }: UseFormReturn) =>
      h("select", { title: watch("status"), ...register("status") }, h("option"));
    const { now, input, stored } = await openForm({ status: "new" }, { more });
    for (const name of ["status", "title", "status", "title"]) input(name).focus();
    await now.form.trigger("status");
    fill(input("title"), "rye");
    await stored({ title: "rye" });
  });

  test("a box can be ticked again after a reset", async () => {
    const more = ({ register }: UseFormReturn) =>
      h("input", { type: "checkbox", ...register("done") });
    const { now, input } = await openForm({}, { autosave: false, more });
    input("done").click();
    flushSync(() => now.form.reset());
    input("done").click();
    expect(now.draft.values).toEqual({ title: "bread", done: true });
  });

  test("a reset drops an edit that another user has made too", async () => {
    const { cards, now, input } = await openForm({}, { autosave: false });
    fill(input("title"), "rye");
    await cards.update("1", { title: "rye" });
    await eventually(() => expect(now.draft.record).toMatchObject({ title: "rye" }));
    now.form.reset();
    expect(now.draft.isDirty).toBe(false);
  });

  test("setValues keeps the fields that it does not name", async () => {
    const { now, stored } = await openForm({});
    now.form.setValues({ owner: "ann" });
    await stored({ owner: "ann" });
  });

  test("a Controller shows that its value is removed, and the resolver gets none", async () => {
    const more = ({ control }: UseFormReturn) =>
      h(library.Controller, {
        control,
        name: "size",
        render: ({ field }) => h("input", { ...field, value: field.value ?? "" }),
      });
    const options = { resolver: (values: Values) => ({ values, errors: {} }) };
    const { cards, now, input } = await openForm({ size: 3 }, { more, options });
    await cards.update("1", { size: undefined });
    await eventually(() => expect(input("size").value).toBe(""));
    const submitted = await new Promise((resolve) => void now.form.handleSubmit(resolve)());
    expect(submitted).toEqual({ title: "bread" });
  });

  describe("rows", () => {
    const apples = { label: "apples", note: "ripe" };
    const pears = { label: "pears" };
    const Rows = ({ form, name }: { form: UseFormReturn; name: string }): ReactNode => {
      const { fields, append } = library.useFieldArray({ control: form.control, name });
      const rows = fields.map((row: Values & { id: string }, at) =>
        h(
          "div",
          { key: row.id, title: row["label"] },
          h("input", form.register(`${name}.${at}.note`)),
          name === "rows" && h(Rows, { form, name: `rows.${at}.parts` }),
        ),
      );
      return h("div", null, rows, h("input", { type: "button", name, onClick: () => append({}) }));
    };
    const more = (form: UseFormReturn) => h(Rows, { form, name: "rows" });
    const beside = (label: string) =>
      document.querySelector<HTMLInputElement>(`[title=${label}] input`)!;

    test.each([{}, { rows: [apples, pears] }])("opening %j writes nothing", async (fields) => {
      const { input, stored } = await openForm(fields, { more });
      fill(input("title"), "rye");
      await stored({ title: "rye" });
    });

    test("the labels and the focus follow another user's swap", async () => {
      const { cards, input, stored } = await openForm({ rows: [apples, pears] }, { more });
      beside("pears").focus();
      await cards.update("1", { rows: [pears, apples] });
      await eventually(() => expect(input("rows.1.note").value).toBe("ripe"));
      expect(document.activeElement).toBe(beside("pears"));
      fill(beside("pears"), "7");
      await stored({ rows: [{ ...pears, note: "7" }, apples] });
    });

    test("so do those of nested rows", async () => {
      const box = (...parts: object[]) => ({ rows: [{ label: "box", parts }] });
      const { cards, input, stored } = await openForm(box(apples, pears), { more });
      beside("pears").focus();
      await cards.update("1", box(pears, apples));
      await eventually(() => expect(input("rows.0.parts.1.note").value).toBe("ripe"));
      expect(document.activeElement).toBe(beside("pears"));
      fill(beside("pears"), "7");
      input("rows.0.parts").click();
      await stored(box({ ...pears, note: "7" }, apples, { note: "" }));
    });

    test("only an appended row gets the values of its empty inputs", async () => {
      const { input, stored } = await openForm({ rows: [pears] }, { more });
      input("rows").click();
      await stored({ rows: [pears, { note: "" }] });
    });

    test("resetField brings back all values of the saved rows", async () => {
      const rows = [{ ...apples, size: 1 }];
      const { now } = await openForm({ rows }, { more, autosave: false });
      flushSync(() => now.form.setValue("rows", [pears]));
      expect(beside("pears").value).toBe("");
      flushSync(() => now.form.resetField("rows"));
      expect(now.draft.values["rows"]).toEqual(rows);
      expect(beside("apples").value).toBe("ripe");
    });

    test.each(["setValue", "reset"])("%s moves rows without changing them", async (method) => {
      const { now, stored } = await openForm({ rows: [apples, pears] }, { more });
      const rows = [...now.form.getValues("rows")].reverse();
      if (method === "reset") now.form.reset({ rows });
      else now.form.setValue("rows", rows);
      await stored({ rows: [pears, apples] });
    });
  });
});
