/**
 * In release 456d6ca8, `useDraft` returned one object, so the cleanup of an effect on `[draft]` ran
 * only when the form closed.
 *
 * @vitest-environment jsdom
 */
import { Activity, createElement as h, StrictMode, useEffect } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { useDraft } from "../src/react.js";
import { collection, type Draft } from "../src/records.js";
import { warnings } from "./support/cards.js";
import { eventually, open } from "./support/world.js";

type Card = { title: string };

async function openForm(method: "save" | "reset" | "close", place: "owner" | "child") {
  const printed = warnings();
  const cards = collection(await open(), "a/", { schema: z.object({ title: z.string() }) });
  await cards.insert({ id: "1", title: "bread" });
  const drafts: Draft<Card>[] = [];
  const useCleanup = (draft?: Draft<Card> | null) =>
    useEffect(() => () => void draft?.[method](), [draft]);
  const Child = ({ draft }: { draft: Draft<Card> }) => {
    useCleanup(place === "child" ? draft : undefined);
    return draft.values.title;
  };
  const Form = ({ hasChild }: { hasChild: boolean }) => {
    const draft = useDraft(cards, "1");
    useCleanup(place === "owner" ? draft : undefined);
    if (draft) drafts.push(draft);
    return draft && hasChild && h(Child, { draft });
  };
  const page = document.createElement("div");
  const root = createRoot(page);
  onTestFinished(() => root.unmount());
  const show = (state: string): void => {
    const children = state !== "closed" && h(Form, { hasChild: state !== "childless" });
    const mode = state === "hidden" ? "hidden" : "visible";
    root.render(h(StrictMode, null, h(Activity, { mode, children })));
  };
  show("open");
  await eventually(() => expect(page.textContent).toBe("bread"));
  const draft = drafts[0];
  const type = (title: string, state = "open"): void =>
    flushSync(() => {
      draft.set({ title });
      show(state);
    });
  return { cards, draft, page, type, printed, stored: async () => (await cards.get("1"))?.title };
}

test.each(["owner", "child"] as const)("a reset in the %s loses no keystroke", async (place) => {
  const { draft, page, type, printed } = await openForm("reset", place);
  type("r");
  type("rye");
  expect(page.textContent).toBe("rye");
  expect(printed).toEqual([expect.stringMatching(/reset.*ignored/)]);
  type("rye", "closed");
  expect(draft.isDirty).toBe(false);
});

test.each(["closed", "hidden"])("a form that is %s saves without a warning", async (state) => {
  const { type, stored, printed } = await openForm("save", "owner");
  type("rye", state);
  expect(await stored()).toBe("rye");
  expect(printed).toEqual([]);
});

test.each(["owner", "child"] as const)(
  "a save in the %s warns, and is never dropped",
  async (place) => {
    const { type, stored, printed } = await openForm("save", place);
    type("rye", "childless");
    expect(await stored()).toBe("rye");
    expect(printed).toEqual([expect.stringContaining("saves each keystroke")]);
  },
);

test("a close does not stop other users' changes", async () => {
  const { cards, page } = await openForm("close", "owner");
  for (const title of ["toast", "rye"]) {
    await cards.update("1", { title });
    await eventually(() => expect(page.textContent).toBe(title));
  }
});
