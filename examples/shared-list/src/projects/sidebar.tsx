import { useStatus } from "@vclock/local/react";
import { type ReactNode, useState } from "react";
import { OfflineSwitch } from "../account/offline-switch.js";
import { SignOut } from "../account/sign-out.js";
import { Status } from "../account/status.js";
import type { Project, Session } from "../sync.js";
import { Avatar } from "../ui/format.js";
import { createProject, useName } from "./name.js";
import { hashOf } from "./route.js";

type Props = { session: Session; projects: Project[]; current: Project | undefined };

/** On a phone, it is a bar with a menu. */
export function Sidebar({ session, projects, current }: Props): ReactNode {
  const [isOpen, setOpen] = useState(current === undefined && location.hash === "");
  const { unreachable = [] } = useStatus(session.local);
  const create = (form: FormData): void => {
    void createProject(session, form.get("name") as string);
    setOpen(false);
  };
  return (
    <header className="sidebar">
      <p className="brand">
        <img src="/icon.svg" alt="" width={26} height={26} /> <span>Shared list</span>
      </p>
      <Status session={session} />
      <button className="menu" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Menu
      </button>
      <nav aria-label="Projects">
        {projects.map((project) => (
          <a
            key={project.space.prefix}
            href={hashOf(project.space)}
            aria-current={project === current && "page"}
            onClick={() => setOpen(false)}
          >
            <Name project={project} />
            {unreachable.includes(project.space.prefix) && " (delayed)"}
          </a>
        ))}
        <form className="row" action={create}>
          <input name="name" aria-label="New project" placeholder="New project" required />
          <button aria-label="Create project">+</button>
        </form>
      </nav>
      <div className="account">
        <OfflineSwitch />
        <div className="row">
          <Avatar user={session.user} />
          <b>{session.user}</b>
          <SignOut local={session.local} />
        </div>
      </div>
    </header>
  );
}

function Name({ project }: { project: Project }): ReactNode {
  return useName(project);
}
