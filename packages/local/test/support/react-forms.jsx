// Forms for the same card, written as apps write them. The tests run them compiled and not.
import { openLocal } from "@vclock/local";
import { useDraft, useLocal, useRecord, useRecords, useStatus } from "@vclock/local/react";
import { useDraftForm } from "@vclock/local/react-hook-form";
import { collection } from "@vclock/local/records";
import { memo, StrictMode, useEffect } from "react";
import { createRoot } from "react-dom/client";
import { Controller, useFieldArray, useForm } from "react-hook-form";
import { z } from "zod";

const schema = z.object({
  title: z.string().min(1),
  assignee: z.string(),
  notes: z.string().optional(),
  points: z.number().default(0),
  rows: z.array(z.object({ text: z.string().trim() })).default([]),
});

function Controlled({ cards }) {
  const draft = useDraft(cards, "1");
  if (!draft) return null;
  const change = ({ target }) => {
    draft.set({ [target.name]: target.value });
    void draft.save();
  };
  return (
    <form>
      <input name="title" value={draft.values.title} onChange={change} />
      <input name="assignee" value={draft.values.assignee} onChange={change} />
    </form>
  );
}

const Field = memo(function Field({ draft, name }) {
  const change = ({ target }) => draft.set({ [name]: target.value });
  return <input name={name} value={draft.values[name] ?? ""} onChange={change} />;
});

function Autosaved({ cards }) {
  const draft = useDraft(cards, "1", { autosave: true });
  if (!draft) return null;
  return (
    <form>
      {["title", "assignee", "notes"].map((name) => (
        <Field key={name} draft={draft} name={name} />
      ))}
      <p role="alert">{Object.keys(draft.errors).join()}</p>
    </form>
  );
}

function ByValues({ cards }) {
  const draft = useDraft(cards, "1");
  return draft && <ValuesForm draft={draft} />;
}

/** The recipe of release 456d6ca8. */
function ValuesForm({ draft }) {
  const { register, watch } = useForm({ values: draft.values });
  useEffect(() => {
    const { unsubscribe } = watch((values, { name }) => {
      if (name === undefined) return;
      draft.set({ [name]: values[name] });
      void draft.save();
    });
    return unsubscribe;
  }, [watch, draft]);
  return (
    <form>
      <input {...register("title")} />
      <input {...register("assignee")} />
    </form>
  );
}

function ByAdapter({ cards, autosave = true }) {
  const draft = useDraft(cards, "1", { autosave });
  return draft && <AdapterForm draft={draft} />;
}

function AdapterForm({ draft }) {
  const form = useDraftForm(draft);
  const { fields, append } = useFieldArray({ control: form.control, name: "rows" });
  return (
    <form onSubmit={(event) => void form.handleSubmit(draft.save)(event)}>
      <input {...form.register("title")} />
      <Controller
        control={form.control}
        name="assignee"
        render={({ field }) => <input {...field} />}
      />
      <input {...form.register("notes")} />
      <input type="number" {...form.register("points", { valueAsNumber: true })} />
      {fields.map(({ id }, at) => (
        <input key={id} {...form.register(`rows.${at}.text`)} />
      ))}
      <input type="button" value="Add" onClick={() => append({ text: "" })} />
      <input type="button" value="Cancel" onClick={() => form.reset()} />
      <input type="submit" value="Save" />
      <h1>{form.watch("title")}</h1>
      <p role="status">{`form ${form.formState.isDirty}, draft ${draft.isDirty}`}</p>
    </form>
  );
}

function ByRecord({ cards }) {
  const card = useRecord(cards, "1");
  return card && <RecordForm cards={cards} card={card} />;
}

/** The form keeps the values that it opened with, and saves them all through the latest record. */
function RecordForm({ cards, card }) {
  const { title, assignee } = card;
  const { register, watch } = useForm({ defaultValues: { title, assignee } });
  useEffect(() => watch((values) => void cards.update(card, values)).unsubscribe);
  return (
    <form>
      <input {...register("title")} />
      <input {...register("assignee")} />
    </form>
  );
}

const FORMS = { Controlled, Autosaved, ByValues, ByAdapter, ByRecord };

function App({ form, servers, ...props }) {
  const local = useLocal(() => openLocal({ name: "ann", servers, prefixes: ["a/"] }), [servers]);
  const cards = local && collection(local, "a/cards/", { schema });
  const [card] = useRecords(cards) ?? [];
  const { online, pending } = useStatus(local);
  const Form = FORMS[form];
  return (
    <div>
      <output>{JSON.stringify(card)}</output>
      <footer>{online && pending === 0 ? "Synced" : "Waiting"}</footer>
      {form && <Form cards={cards} {...props} />}
      <input type="button" value="Sign out" onClick={() => void local.destroy({ force: true })} />
    </div>
  );
}

export function start(props) {
  const app = (
    <StrictMode>
      <App {...props} />
    </StrictMode>
  );
  createRoot(document.querySelector("main")).render(app);
}
