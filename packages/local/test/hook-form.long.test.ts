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
import { warnings } from "./support/cards.js";
import { fill, type Library, VERSIONS } from "./support/hook-form.js";
import { eventually, open } from "./support/world.js";

type Values = Record<string, unknown>;

/** A form with an input for the title, and whatever `more` renders. */
async function openFormWith(
  { useDraftForm }: Library,
  fields: Values,
  {
    autosave = true,
    more = (_: UseFormReturn, _draft: object): ReactNode => null,
    options = {},
  } = {},
) {
  const cards = collection(await open(), "a/cards/", { schema: z.looseObject({}) });
  await cards.insert({ id: "1", title: "bread", ...fields });
  const now = {} as { form: UseFormReturn; draft: Draft<Values> };
  const Fields = ({ draft }: { draft: Draft<Values> }) => {
    const form = useDraftForm(draft, options);
    Object.assign(now, { form, draft });
    return h("form", null, h("input", form.register("title")), more(form, draft));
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

  test("setValues removes a field that it names as undefined", async () => {
    const { now, stored } = await openForm({ serves: 4 });
    now.form.setValues({ serves: undefined });
    await stored({ serves: undefined });
  });

  test("a group of checkboxes keeps a member that it does not offer", async () => {
    const more = ({ register }: UseFormReturn) =>
      ["a", "b"].map((value) =>
        h("input", { key: value, type: "checkbox", value, ...register("tags") }),
      );
    const { input, stored } = await openForm({ tags: ["b", "z"] }, { more });
    input("tags").click();
    await stored({ tags: ["a", "b", "z"] });
    input("tags").click();
    await stored({ tags: ["b", "z"] });
  });

  test("a reset in the cleanup of an effect on the draft waits until the form closes", async () => {
    const printed = warnings();
    const useReset = (form: UseFormReturn, draft: object) => {
      useEffect(() => () => form.reset(), [draft]);
      return null;
    };
    const { now, input, show } = await openForm({}, { autosave: false, more: useReset });
    for (const title of ["r", "ry", "rye"]) flushSync(() => fill(input("title"), title));
    expect([input("title").value, now.draft.values["title"]]).toEqual(["rye", "rye"]);
    expect(printed).toEqual([expect.stringMatching(/reset.*ignored/)]);
    show("hidden");
    expect(now.draft.isDirty).toBe(false);
  });

  test("a new object lacks the number of an empty input", async () => {
    const more = ({ register }: UseFormReturn) =>
      h("input", register("to.zip", { valueAsNumber: true }));
    const { now, stored } = await openForm({}, { more });
    now.form.setValue("to", { ...now.form.getValues("to"), street: "Quay" });
    await stored({ to: { street: "Quay" } });
  });

  describe("ingredients", () => {
    const flour = { name: "flour", count: 1, sku: "F" };
    const egg = { name: "egg", count: 2 };
    async function openRecipe() {
      const array = {} as ReturnType<Library["useFieldArray"]>;
      const useRows = ({ control, register }: UseFormReturn) => {
        Object.assign(array, library.useFieldArray({ control, name: "rows" }));
        return array.fields.map((row: Values & { id: string }, at) =>
          h(
            "p",
            { key: row.id, title: row["name"] },
            h("input", register(`rows.${at}.name`, { required: true })),
            h("input", register(`rows.${at}.count`, { valueAsNumber: true })),
            h("input", { type: "date", ...register(`rows.${at}.due`) }),
          ),
        );
      };
      const page = await openForm({ rows: [flour, egg], tags: ["a"] }, { more: useRows });
      const bobSets = async (...rows: (typeof egg)[]): Promise<void> => {
        await page.cards.update("1", { rows });
        await eventually(() => expect(page.input("rows.1.count").value).toBe(`${rows[1].count}`));
      };
      return { ...page, array, bobSets };
    }

    test("half a number stays when another user edits another row", async () => {
      const { input, bobSets } = await openRecipe();
      fill(input("rows.0.count"), "1.");
      await bobSets(flour, { name: "yolk", count: 7 });
      await eventually(() => expect(input("rows.1.name").parentElement?.title).toBe("yolk"));
      expect(document.activeElement).toHaveProperty("value", "1.");
    });

    test.each([
      ["date", ""],
      ["number", "1"],
    ])("a %s input that hides its text stays mounted", async (type, value) => {
      const { input, bobSets } = await openRecipe();
      const due = Object.assign(input("rows.0.due"), { type, value });
      due.focus();
      await bobSets(flour, { ...egg, count: 7 });
      expect(document.activeElement).toBe(due);
    });

    test.each([0, 1])("row %i keeps the focus when all counts double", async (at) => {
      const { input, bobSets } = await openRecipe();
      input(`rows.${at}.name`).focus();
      await bobSets({ ...flour, count: 2 }, { ...egg, count: 4 });
      expect(document.activeElement).toBe(input(`rows.${at}.name`));
    });

    test.each(["getValues", "watch"] as const)(
      "the app may change the result of %s",
      async (method) => {
        const { now, array, stored } = await openRecipe();
        const read = now.form[method] as UseFormReturn["getValues"];
        expect(read("rows")).toBe(read("rows"));
        flushSync(() => array.replace(read("rows").reverse()));
        await stored({ rows: [egg, flour] });
        flushSync(() => array.update(0, Object.assign(read("rows.0"), { count: 50 })));
        const { tags } = read();
        tags.push("b");
        now.form.setValue("tags", tags);
        await stored({ rows: [{ ...egg, count: 50 }, flour], tags: ["a", "b"] });
      },
    );

    test.each(["setValues", "reset"] as const)(
      "%s completes only the same rows",
      async (method) => {
        const { now, input, stored } = await openRecipe();
        flushSync(() => now.form[method]({ rows: [{ name: "flour", count: 5 }, { name: "egg" }] }));
        await stored({ rows: [{ ...flour, count: 5 }, egg] });
        const rows = [{ name: "rye" }, { name: "salt" }];
        flushSync(() => now.form[method]({ rows }));
        await stored({ rows });
        expect(input("rows.0.count").value).toBe("");
        expect(input("rows.0.name").parentElement?.title).toBe("rye");
      },
    );

    test("a reset replaces the text of the focused input", async () => {
      const { now, input, stored } = await openRecipe();
      input("rows.0.count").focus();
      flushSync(() => now.form.reset({ rows: [{ name: "flour", count: 5 }, egg] }));
      await stored({ rows: [{ ...flour, count: 5 }, egg] });
      expect(input("rows.0.count").value).toBe("5");
    });

    test("an error follows its row", async () => {
      const { now, bobSets } = await openRecipe();
      now.form.setError("rows.0.name", { message: "sold out" });
      await bobSets(egg, flour);
      const errors = [0, 1].map((at) => now.form.getFieldState(`rows.${at}.name`).error?.message);
      expect(errors).toEqual([undefined, "sold out"]);
    });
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
