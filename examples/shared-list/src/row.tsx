import { type Entry, remove } from "@vclock/local";
import { type ReactNode, useRef, useState } from "react";
import { type Item, save } from "./sync.js";

/** One item, and its versions if they conflict. */
export function Row({ entry }: { entry: Entry<Item> }): ReactNode {
  // A draft remembers what the user saw when they began to type.
  const [draft, setDraft] = useState<{ seen: Entry<Item>; item: Item }>();
  const input = useRef<HTMLInputElement>(null);
  const versions = entry.versions.filter((version) => version.type === "value");
  const item = draft?.item ?? versions[0]?.value ?? { text: "", done: false };
  const finish = (): void => {
    if (draft) save(draft.seen, draft.item);
    setDraft(undefined);
  };
  return (
    <li>
      <input
        type="checkbox"
        aria-label={`Done: ${item.text}`}
        checked={item.done}
        disabled={entry.type === "conflict"}
        onChange={() => save(entry, { ...item, done: !item.done })}
      />
      <input
        ref={input}
        aria-label="Item"
        value={item.text}
        onChange={({ target }) =>
          setDraft({ seen: draft?.seen ?? entry, item: { ...item, text: target.value } })
        }
        onKeyDown={({ key }) => key === "Enter" && finish()}
        onBlur={finish}
      />
      <button aria-label={`Delete ${item.text}`} onClick={() => save(entry, remove)} />
      {entry.type === "conflict" && (
        <fieldset onClick={() => input.current?.focus()}>
          <legend aria-live="polite">Conflicting edits. Which one do you want to keep?</legend>
          {versions.map(({ value, user, writtenAt }, index) => (
            <button key={index} onClick={() => save(entry, value)}>
              {value.done ? <s>{value.text} (done)</s> : value.text}
              <small>
                {user?.replace("demo:", "") ?? "you"}, {writtenAt?.toLocaleString()}
              </small>
            </button>
          ))}
        </fieldset>
      )}
    </li>
  );
}
