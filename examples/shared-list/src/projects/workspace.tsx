import { useStatus } from "@vclock/local/react";
import type { ReactNode } from "react";
import { Notices } from "../account/status.js";
import { projectOf, type Session } from "../sync.js";
import { Join } from "./join.js";
import { ProjectPage } from "./project-page.js";
import { hashOf, useHash } from "./route.js";
import { Sidebar } from "./sidebar.js";

export function Workspace({ session }: { session: Session }): ReactNode {
  const projects = session.all.map((space) => projectOf(session, space));
  const { syncedAt } = useStatus(session.local);
  const hash = useHash();
  const isJoining = hash.startsWith("#join=");
  const chosen = projects.find(({ space }) => hashOf(space) === hash) ?? projects[0];
  const current = isJoining ? undefined : chosen;
  return (
    <div className="workspace">
      <Sidebar session={session} projects={projects} current={current} />
      <main>
        <Notices session={session} />
        {isJoining && <Join key={hash} spaces={session.spaces} />}
        {current && <ProjectPage key={current.space.prefix} project={current} />}
        {!isJoining && !current && (
          <div className="welcome">
            <h1>{syncedAt ? "No projects yet" : "Waiting for the server…"}</h1>
            <p>Create a project, or open an invitation link.</p>
          </div>
        )}
      </main>
    </div>
  );
}
