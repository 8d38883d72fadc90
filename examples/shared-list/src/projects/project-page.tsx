import { useConflicts } from "@vclock/local/react";
import { type ReactNode, useState } from "react";
import { Conflicts } from "../items/conflicts.js";
import { ItemList } from "../items/item-list.js";
import type { Project } from "../sync.js";
import { nameOf } from "../ui/format.js";
import { Here } from "./here.js";
import { LostMembers } from "./lost-members.js";
import { Members } from "./members.js";
import { useName } from "./name.js";
import { Note } from "./note.js";

const VIEWS = ["Items", "Note", "Conflicts"];

/** A wide screen shows all views at once, and a phone one of them. */
export function ProjectPage({ project }: { project: Project }): ReactNode {
  const name = useName(project);
  const conflicts = useConflicts(project.items) ?? [];
  const [view, setView] = useState("Items");
  if (project.space.state === "denied") return <Removed project={project} />;
  return (
    <>
      <div className="title">
        <h1>{name}</h1>
        {project.space.role === "reader" && <small>View only</small>}
        <Here project={project} />
        <Members project={project} />
      </div>
      {project.canManage && <LostMembers project={project} />}
      <div className="views segments">
        {VIEWS.map((each) => (
          <button key={each} aria-pressed={each === view} onClick={() => setView(each)}>
            {each} {each === "Conflicts" && conflicts.length > 0 && <mark>{conflicts.length}</mark>}
          </button>
        ))}
      </div>
      <div className="project" data-view={view}>
        <ItemList project={project} />
        <div className="side">
          <Conflicts project={project} records={conflicts} />
          <Note project={project} />
        </div>
      </div>
    </>
  );
}

function Removed({ project: { space } }: { project: Project }): ReactNode {
  return (
    <div className="welcome" role="alert">
      <h1>You no longer have access to {nameOf(space.owner)}’s project</h1>
      <p>
        You were removed, or the project was deleted. Its items, note and photos are no longer on
        this device.
      </p>
      <button onClick={() => space.leave()}>Take it off my list</button>
    </div>
  );
}
