/** Changes the value of a key, or writes the first one. */
import { useMemo, useRef, useState } from "preact/hooks";
import { NOTHING_SEEN, update } from "../../api/client.js";
import { useCluster } from "../../api/live.js";
import { Button, submitting } from "../../ui/controls.js";
import { DraftError, draftOf, EMPTY, parseDraft } from "../../values/draft.js";
import { ChangedNote, loadText } from "./changed-note.js";
import { useFocusInto } from "./focus.js";
import { ttlOf } from "./ttl.js";
import { TtlField } from "./ttl-field.js";
import type { EditedKey } from "./use-key.js";
import { ValueField } from "./value-field.js";
import { defaultOptions, WriteOptions } from "./write-options.js";

export function ChangeForm({ edited }: { edited: EditedKey }) {
  const { editing, task, act, edit } = edited;
  const { ttl: choice, expiresAtMs } = editing;
  const [options, setOptions] = useState(defaultOptions(useCluster()));
  const current = editing.reading?.versions[0]?.value;
  const start = useMemo(() => current && draftOf(current), [current]);
  const draft = editing.draft ?? start ?? EMPTY;
  const write = (isLatest: boolean) => {
    const { isBlind, ...asking } = options;
    act(
      ({ key, context, merged }) => {
        const isSame = draft.text === start?.text && draft.type === start.type;
        const ttl = ttlOf(choice, expiresAtMs);
        const isTtlSame = expiresAtMs === undefined ? ttl === undefined : choice.isKept;
        // A merged value replaces the values that it was merged from.
        if (isSame && isTtlSame && !isBlind && !isLatest && merged === undefined)
          throw new DraftError("Nothing to write: the value is unchanged.");
        // What was not edited is written as it is, byte for byte.
        const value = isSame && current !== undefined ? current : parseDraft(draft);
        return update({ key, value, ttl, context: isBlind ? NOTHING_SEEN : context, ...asking });
      },
      "Written.",
      { draft: editing.draft, isLatest },
    );
  };
  const isBegun = editing.isOpen || editing.draft !== undefined;
  const leave = ({ currentTarget, relatedTarget }: FocusEvent) => {
    const isInside = (currentTarget as Node).contains(relatedTarget as Node | null);
    if (!isInside && !isBegun && !task.isBusy) editing.release();
  };
  const form = useRef<HTMLFormElement>(null);
  useFocusInto(form, editing.isOpen);
  return (
    <form
      class="stack"
      ref={form}
      onSubmit={submitting(() => (editing.news ? edited.load() : write(false)))}
      onFocusIn={() => editing.hold()}
      onFocusOut={leave}
    >
      {current !== undefined && start === undefined ? (
        <p class="note">
          These bytes cannot be edited here. What you write replaces them. To edit them with another
          program, cancel and save them as a file.
        </p>
      ) : null}
      {current !== undefined && editing.isContinued ? (
        <p class="note warn">Your draft is not merged with the value above. “Write” replaces it.</p>
      ) : null}
      <ValueField
        label={current === undefined ? "Value" : "New value"}
        draft={draft}
        change={(draft) => edit({ draft })}
      />
      <TtlField choice={choice} expiresAtMs={expiresAtMs} change={(ttl) => edit({ ttl })} />
      <WriteOptions options={options} change={setOptions} />
      <ChangedNote edited={edited} isBlind={options.isBlind} write={write} />
      <div class="row">
        <Button type="submit" look="main" disabled={task.isBusy}>
          {task.isBusy ? "Writing…" : editing.news ? loadText(editing) : "Write"}
        </Button>
        {isBegun ? (
          <Button onClick={editing.release}>
            {editing.draft === undefined ? "Cancel" : "Discard my draft"}
          </Button>
        ) : null}
      </div>
    </form>
  );
}
