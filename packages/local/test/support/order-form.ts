/** A form with each kind of field and input, and what it must show for an order. */
import { createElement as h, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import type { UseFieldArrayReturn, UseFormReturn } from "react-hook-form";
import { z } from "zod";
import { useDraft } from "../../src/react.js";
import type { Draft, LocalCollection } from "../../src/records.js";
import type { Library } from "./hook-form.js";

const text = z.string().trim().optional();
const place = z.object({ street: text, city: text, note: text }).optional();
const Row = z.object({ label: z.string(), count: z.number().optional(), note: text, by: text });
export const Order = z.object({
  title: text,
  note: text,
  by: text,
  from: place,
  to: place,
  tags: z.array(z.string()),
  rows: z.array(Row).optional(),
});
export type Order = z.output<typeof Order>;
export const MERGE = { to: "fields", tags: "set" } as const;
export const TAGS = ["red", "green", "blue"];

const TEXTS = ["title", "note", "by"].concat(
  ["from", "to"].flatMap((field) => ["street", "city", "note"].map((part) => `${field}.${part}`)),
);
const CELLS = ["count", "note", "by"];

export function inputsOf({ rows = [] }: Order): string[] {
  return [...TEXTS, ...rows.flatMap((_, at) => CELLS.map((cell) => `rows.${at}.${cell}`))];
}

export function valueOf(order: unknown, name: string): string | number | undefined {
  return name.split(".").reduce((parent, step) => Object(parent)[step], order) as string;
}

export function screenOf(order: Order): object {
  return {
    ...Object.fromEntries(inputsOf(order).map((name) => [name, `${valueOf(order, name) ?? ""}`])),
    labels: (order.rows ?? []).map(({ label }) => label),
    tags: TAGS.filter((tag) => order.tags.includes(tag)),
  };
}

export function showOrder(
  { useDraftForm, useFieldArray, Controller }: Library,
  orders: LocalCollection<Order>,
  id: string,
  { autosave, isStrict }: { autosave: boolean; isStrict: boolean },
) {
  const now = {} as { form: UseFormReturn; rows: UseFieldArrayReturn; draft: Draft<Order> };
  const Inputs = ({ draft }: { draft: Draft<Order> }) => {
    const form = useDraftForm(draft) as unknown as UseFormReturn;
    const { control, register, formState } = form;
    const rows = useFieldArray({ control, name: "rows" });
    Object.assign(now, { form, rows, draft });
    const input = (name: string) => {
      if (name.endsWith("count"))
        return h("input", { type: "number", ...register(name, { valueAsNumber: true }) });
      if (name.endsWith("note"))
        return h("input", register(name, { setValueAs: (typed) => typed || undefined }));
      if (!/by|city/.test(name)) return h("input", register(name));
      return h(Controller, {
        control,
        name,
        render: ({ field }) => h("input", { ...field, value: field.value ?? "" }),
      });
    };
    return h(
      "form",
      { "data-dirty": formState.isDirty },
      ...TEXTS.map(input),
      ...TAGS.map((value) => h("input", { type: "checkbox", value, ...register("tags") })),
      rows.fields.map((row, at) => {
        const cells = CELLS.map((cell) => input(`rows.${at}.${cell}`));
        return h("p", { key: row.id }, valueOf(row, "label"), ...cells);
      }),
    );
  };
  const Form = () => {
    const draft = useDraft(orders, id, { autosave });
    return draft && h(Inputs, { draft });
  };
  const page = document.body.appendChild(document.createElement("div"));
  const root = createRoot(page);
  root.render(isStrict ? h(StrictMode, null, h(Form)) : h(Form));
  const all = (selector: string) => Array.from(page.querySelectorAll<HTMLInputElement>(selector));
  return {
    now,
    find: (selector: string) => all(selector)[0],
    screen: (): object => ({
      ...Object.fromEntries(
        all("input:not([type=checkbox])").map(({ name, value }) => [name, value]),
      ),
      labels: all("p").map(({ textContent }) => textContent),
      tags: all("[type=checkbox]").flatMap(({ checked, value }) => (checked ? value : [])),
    }),
    close: () => {
      root.unmount();
      page.remove();
    },
  };
}
