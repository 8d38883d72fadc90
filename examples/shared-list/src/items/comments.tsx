import { useRecords } from "@vclock/local/react";
import { type ReactNode, useState } from "react";
import type { CommentRecord } from "../schema.js";
import type { Project } from "../sync.js";
import { Avatar, nameOf } from "../ui/format.js";

/** Every member can comment, even a reader. The servers let only its author change a comment. */
export function Comments({ project, item }: { project: Project; item: string }): ReactNode {
  const where = (comment: CommentRecord): boolean => comment.item === item;
  const comments = useRecords(project.comments, { where }, [item]) ?? [];
  const add = (form: FormData): void =>
    void project.comments.insert({ item, text: form.get("text") as string });
  return (
    <section className="comments" aria-label="Comments">
      <h3>Comments</h3>
      {comments.map((comment) => (
        <Comment key={comment.id} project={project} comment={comment} />
      ))}
      <form className="row" action={add}>
        <input name="text" aria-label="New comment" placeholder="Add a comment…" required />
        <button>Send</button>
      </form>
    </section>
  );
}

function Comment({ project, comment }: { project: Project; comment: CommentRecord }): ReactNode {
  const { comments, user, canManage } = project;
  /** The comment as it was when the edit began. A later edit on another device then stays. */
  const [edited, setEdited] = useState<CommentRecord>();
  const author = comment.$author ?? "";
  const isMine = nameOf(author) === user;
  const texts = comment.$conflicts?.text?.map(({ value }) => value) ?? [comment.text];
  const save = (form: FormData): void => {
    void comments.update(edited ?? comment, { text: form.get("text") as string });
    setEdited(undefined);
  };
  return (
    <article className="row">
      <Avatar user={author} />
      {edited ? (
        <form className="row" action={save}>
          <input
            name="text"
            aria-label="Your comment"
            defaultValue={edited.text}
            required
            autoFocus
          />
          <button>Update</button>
        </form>
      ) : (
        <p>
          <b>{nameOf(author)}</b> {texts.join(" / ")}
        </p>
      )}
      {isMine && !edited && (
        <button className="quiet" onClick={() => setEdited(comment)}>
          Edit
        </button>
      )}
      {(isMine || canManage) && !edited && (
        <button className="quiet" onClick={() => comments.delete(comment, { forever: true })}>
          Remove
        </button>
      )}
    </article>
  );
}
