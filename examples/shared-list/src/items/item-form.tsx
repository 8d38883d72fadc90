import { useDraft } from "@vclock/local/react";
import type { Draft } from "@vclock/local/records";
import type { ReactNode } from "react";
import { type ItemFields, toggled } from "../schema.js";
import type { Project } from "../sync.js";
import { Dialog } from "../ui/dialog.js";
import { nameOf } from "../ui/format.js";
import { toast } from "../ui/toast.js";
import { Comments } from "./comments.js";
import { Photo } from "./photo.js";

const LABELS = ["Idea", "Urgent", "Waiting"];

type Props = { project: Project; id: string; onClose: () => void };

async function save({ files, space }: Project, draft: Draft<ItemFields>, form: FormData) {
  const before = draft.values.photo;
  await draft.save();
  // The photo comes second, so that one that is too large does not lose the other fields.
  const file = form.get("photo") as File;
  if (file.size === 0 && !form.has("removePhoto")) return;
  draft.set({ photo: file.size > 0 ? await files.save(space.filesPrefix, file) : undefined });
  await draft.save();
  if (before) await files.delete(before);
}

async function remove({ items }: Project, { id, record, values }: Draft<ItemFields>) {
  await items.delete(record ?? id);
  toast(`Deleted “${values.title}”`, () => items.restore(id));
}

/**
 * The draft saves only the fields that this user has changed, and the others follow remote changes.
 * Another user's change of the same field stays, as a conflict.
 */
export function ItemForm({ project, id, onClose }: Props): ReactNode {
  const draft = useDraft(project.items, id);
  if (!draft) return null;
  const { title, due = "", assignee = "", labels, photo } = draft.values;
  // The assignee may have left the project.
  const people = new Set([...project.space.members.keys(), assignee]);
  people.delete("");
  return (
    <Dialog title="Item" onClose={onClose}>
      <form method="dialog" onSubmit={(e) => save(project, draft, new FormData(e.currentTarget))}>
        <fieldset disabled={!project.canWrite}>
          <label>
            Title
            <input value={title} onChange={(e) => draft.set({ title: e.target.value })} required />
          </label>
          <label className="half">
            Due date
            <input
              type="date"
              max="9999-12-31"
              value={due}
              onChange={(e) => draft.set({ due: e.target.value || undefined })}
            />
          </label>
          <label className="half">
            Assignee
            <select
              value={assignee}
              onChange={(e) => draft.set({ assignee: e.target.value || undefined })}
            >
              <option value="">Nobody</option>
              {[...people].map((user) => (
                <option key={user} value={user}>
                  {nameOf(user)}
                </option>
              ))}
            </select>
          </label>
          <div className="row labels" role="group" aria-label="Labels">
            {LABELS.map((label) => (
              <label key={label} className="row">
                <input
                  type="checkbox"
                  checked={labels.includes(label)}
                  onChange={() => draft.set({ labels: toggled(labels, label) })}
                />
                {label}
              </label>
            ))}
          </div>
          {photo && <Photo files={project.files} photo={photo} />}
          <label>
            New photo <input name="photo" type="file" accept="image/*" />
          </label>
          {photo && (
            <label className="row">
              <input name="removePhoto" type="checkbox" /> Remove the photo
            </label>
          )}
          <div className="actions">
            <button className="primary">Save</button>
            <button
              type="button"
              className="danger"
              onClick={() => remove(project, draft).finally(onClose)}
            >
              Delete
            </button>
          </div>
        </fieldset>
      </form>
      <Comments project={project} item={id} />
    </Dialog>
  );
}
