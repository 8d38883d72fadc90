/**
 * Edits a draft with react-hook-form.
 *
 * Its own option `values` does not suit a draft: it resets the form after each keystroke, which
 * erases half a number and takes the focus from a row. So this writes into the form only what has
 * changed elsewhere.
 *
 * @packageDocumentation
 */
import type { Fields } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { useLayoutEffect, useMemo, useState } from "react";
import { type FieldValues, useForm, type UseFormProps, type UseFormReturn } from "react-hook-form";
import type { Draft } from "./records/api.js";
import { warnIfInCleanup } from "./records/draft/effect-guard.js";
import { FormBinding } from "./records/draft/form-binding.js";
import { snapshotOf } from "./records/draft/snapshot.js";

/** The draft has the values, and must keep a field whose input is gone. */
const TAKEN = ["values", "defaultValues", "resetOptions", "shouldUnregister"] as const;

/** For each result of the hook: the draft of the same render. */
const drafts = new WeakMap<object, object>();

/**
 * Like `useForm`, with the values of a draft. Each change goes into the draft, and other users'
 * changes appear in the fields that this user has not edited. `formState.isDirty` is `true` until
 * the draft has saved the changes.
 *
 * @throws {InvalidOptionError} for an option that sets values, and before react-hook-form 7.77
 * @example
 * const { register, handleSubmit } = useDraftForm(draft);
 * <form onSubmit={handleSubmit(draft.save)}><input {...register("title")} /></form>
 */
export function useDraftForm<T, Input extends FieldValues, Context = unknown, Output = Input>(
  draft: Draft<T, Input>,
  options: Omit<
    UseFormProps<NoInfer<Input>, Context, Output>,
    "values" | "defaultValues" | "resetOptions" | "shouldUnregister"
  > = {},
): UseFormReturn<Input, Context, Output> {
  const taken = TAKEN.find((name) => (options as UseFormProps)[name]);
  if (taken) throw new InvalidOptionError(`useDraftForm does not take the option ${taken}`);
  const [defaultValues] = useState(() => draft.values as Fields);
  const given = (options as UseFormProps).resolver;
  const resolver: UseFormProps["resolver"] =
    given && ((values, ...rest) => given(binding.withoutBlanks(values), ...rest));
  const form: UseFormReturn = useForm({ ...options, defaultValues, resolver } as UseFormProps);
  if (!("resetDefaultValues" in form))
    throw new InvalidOptionError("useDraftForm needs react-hook-form 7.77 or later");
  const [binding] = useState(() => new FormBinding(form, draft as Draft<Fields>, defaultValues));
  const [methods] = useState(() => ({
    getValues: withSnapshots(form.getValues),
    setValues: bindSetValues(form, binding),
    reset: guardReset(form),
  }));
  // Before the effects of children, which may set values. The draft is a new object after each
  // change, but `set` changes only with the record.
  // oxlint-disable-next-line typescript/unbound-method -- the methods of a draft are bound
  useLayoutEffect(() => binding.connect(draft as Draft<Fields>), [draft.set]);
  useLayoutEffect(() => binding.didRender(), [form.formState]);
  // The React Compiler repeats a call only if the function or its object is new.
  const shown = useMemo(
    () => ({
      ...form,
      ...methods,
      watch: withSnapshots(form.watch),
      register: form.register.bind(form),
    }),
    [form.formState, draft],
  );
  drafts.set(shown, draft);
  return shown as unknown as UseFormReturn<Input, Context, Output>;
}

function withSnapshots<Args extends unknown[]>(read: (...args: Args) => unknown) {
  return (...args: Args): unknown => snapshotOf(read(...args));
}

function guardReset(form: UseFormReturn): UseFormReturn["reset"] {
  return function (this: object, ...args) {
    if (!warnIfInCleanup(drafts.get(this), "reset")) form.reset(...args);
  };
}

/** Version 7.77 empties each input that the values lack, which would remove its field. */
function bindSetValues(form: UseFormReturn, binding: FormBinding): UseFormReturn["setValues"] {
  return (given, options) => {
    const completed = (now: FieldValues): FieldValues => ({
      ...now,
      ...(typeof given === "function" ? given(snapshotOf(now)) : given),
    });
    binding.batch(() => form.setValues(completed, options));
  };
}
