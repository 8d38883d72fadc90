// Three forms with autosave, for the same card.
import { openLocal } from "@vclock/local";
import { useDraft, useLocal, useRecord } from "@vclock/local/react";
import { collection } from "@vclock/local/records";
import { createElement as h, StrictMode, useEffect } from "react";
import { createRoot } from "react-dom/client";
import { useForm } from "react-hook-form";
import { z } from "zod";

const schema = z.object({ title: z.string(), assignee: z.string() });

function Controlled({ cards }) {
  const draft = useDraft(cards, "1");
  if (!draft) return null;
  const input = (name) =>
    h("input", {
      name,
      value: draft.values[name],
      onChange: ({ target }) => {
        draft.set({ [name]: target.value });
        void draft.save();
      },
    });
  return h("form", null, input("title"), input("assignee"));
}

function WithDraft({ cards }) {
  const draft = useDraft(cards, "1");
  return draft && h(DraftForm, { draft });
}

function DraftForm({ draft }) {
  const { register, watch } = useForm({ values: draft.values });
  useEffect(() => {
    const { unsubscribe } = watch((values, { name }) => {
      if (name === undefined) return;
      draft.set({ [name]: values[name] });
      void draft.save();
    });
    return unsubscribe;
  }, [watch, draft]);
  return h("form", null, h("input", register("title")), h("input", register("assignee")));
}

function WithRecord({ cards }) {
  const card = useRecord(cards, "1");
  return card && h(RecordForm, { cards, card });
}

/** The form keeps the values that it opened with, and saves them all through the latest record. */
function RecordForm({ cards, card }) {
  const { title, assignee } = card;
  const { register, watch } = useForm({ defaultValues: { title, assignee } });
  useEffect(() => watch((values) => void cards.update(card, values)).unsubscribe);
  return h("form", null, h("input", register("title")), h("input", register("assignee")));
}

function App({ form, servers }) {
  const local = useLocal(() => openLocal({ name: "ann", servers, prefixes: ["a/"] }), []);
  const cards = local && collection(local, "a/cards/", { schema });
  const stored = h("output", null, useRecord(cards, "1")?.assignee);
  return h("div", null, stored, h({ Controlled, WithDraft, WithRecord }[form], { cards }));
}

export function start(props) {
  createRoot(document.querySelector("main")).render(h(StrictMode, null, h(App, props)));
}
