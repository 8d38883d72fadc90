import type { ReactNode } from "react";
import { type ItemRecord, toggled } from "../schema.js";
import type { Project } from "../sync.js";
import { Avatar, formatDay, nameOf } from "../ui/format.js";
import { Photo } from "./photo.js";

type Props = { project: Project; item: ItemRecord; onOpen: () => void };

export function ItemRow({ project, item, onOpen }: Props): ReactNode {
  const details = [
    item.due && formatDay(item.due),
    item.assignee && nameOf(item.assignee),
    ...[...item.labels].sort(),
  ];
  return (
    <li>
      <input
        type="checkbox"
        aria-label={`Done: ${item.title}`}
        checked={item.done}
        disabled={!project.canWrite}
        onChange={() => project.items.update(item, { done: !item.done })}
      />
      <button className="open" onClick={onOpen}>
        <span>{item.title}</span> <small>{details.filter(Boolean).join(" · ")}</small>
      </button>
      {item.$conflicts && <mark>Conflict</mark>}
      {item.photo && <Photo files={project.files} photo={item.photo} />}
      {item.assignee && <Avatar user={item.assignee} />}
      <button
        className="votes"
        aria-label={`Votes for ${item.title}: ${item.votes.length}`}
        aria-pressed={item.votes.includes(project.user)}
        disabled={!project.canWrite}
        onClick={() => project.items.update(item, { votes: toggled(item.votes, project.user) })}
      >
        ▲ {item.votes.length}
      </button>
    </li>
  );
}
