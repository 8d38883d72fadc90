import type { FieldVersion } from "@vclock/local/records";
import { type ReactNode, useRef } from "react";
import type { ItemFields, ItemRecord } from "../schema.js";
import type { Project } from "../sync.js";
import { formatDay, formatTime, nameOf } from "../ui/format.js";
import { Photo } from "./photo.js";

const LABELS = {
  title: "Title",
  done: "Done",
  due: "Due date",
  assignee: "Assignee",
  photo: "Photo",
};
// Labels and votes merge, so they have no conflicts.
type Field = keyof typeof LABELS;
const FIELDS = Object.keys(LABELS) as Field[];
const SHOWN_MAX = 10;

type Props = { project: Project; item: ItemRecord };

/** The inbox: the fields that two users have changed without seeing each other's change. */
export function Conflicts(props: { project: Project; records: readonly ItemRecord[] }): ReactNode {
  const { project, records } = props;
  // A choice removes its button, so the keyboard's focus moves to the heading.
  const heading = useRef<HTMLHeadingElement>(null);
  return (
    <section className="conflicts card">
      <h2 ref={heading} tabIndex={-1}>
        Conflicts {records.length > 0 && <mark>{records.length}</mark>}
      </h2>
      <small>
        {records.length > 0 ? "Choose what to keep." : "None. Edits of different fields merge."}
      </small>
      {records.slice(0, SHOWN_MAX).map((item) => (
        <article key={item.id} onClick={() => heading.current?.focus({ preventScroll: true })}>
          <h3>{item.title}</h3>
          <DeleteConflict project={project} item={item} />
          {FIELDS.map((field) => (
            <FieldConflict key={field} project={project} item={item} field={field} />
          ))}
        </article>
      ))}
    </section>
  );
}

function FieldConflict({ project, item, field }: Props & { field: Field }): ReactNode {
  const versions = item.$conflicts?.[field];
  if (versions === undefined) return null;
  return (
    <fieldset disabled={!project.canWrite}>
      <legend>{LABELS[field]}</legend>
      {versions.map((version, at) => {
        const choice = { [field]: version.value };
        return (
          <button key={at} onClick={() => project.items.resolve(item, choice)}>
            <Value project={project} choice={choice} /> <Author version={version} />
          </button>
        );
      })}
    </fieldset>
  );
}

function DeleteConflict({ project: { items, canWrite }, item }: Props): ReactNode {
  const [deleted] = item.$conflicts?.$deleted ?? [];
  if (deleted === undefined) return null;
  return (
    <fieldset disabled={!canWrite}>
      <legend>Deleted and edited</legend>
      <button onClick={() => items.delete(item)}>
        Delete it <Author version={deleted} />
      </button>
      <button onClick={() => items.restore(item)}>Keep it</button>
    </fieldset>
  );
}

function Value({ project, choice }: { project: Project; choice: Partial<ItemFields> }): ReactNode {
  if (choice.photo) return <Photo files={project.files} photo={choice.photo} />;
  if (choice.due) return formatDay(choice.due);
  if (choice.assignee) return nameOf(choice.assignee);
  return choice.title ?? (choice.done ? "Done" : "Not done");
}

function Author({ version: { user, writtenAt } }: { version: FieldVersion<unknown> }): ReactNode {
  return (
    <small>
      {nameOf(user ?? "you")} · {formatTime(writtenAt)}
    </small>
  );
}
