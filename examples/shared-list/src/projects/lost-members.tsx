import { useStatus } from "@vclock/local/react";
import type { Space } from "@vclock/local/spaces";
import { type ReactNode, useEffect, useState } from "react";
import type { Project } from "../sync.js";
import { nameOf } from "../ui/format.js";

/**
 * After a restore, the server may have forgotten a member. An admin decides whether they return.
 */
export function LostMembers({ project: { local, space } }: { project: Project }): ReactNode {
  const [lost, setLost] = useState<Awaited<ReturnType<Space["lostMembers"]>>>([]);
  const status = useStatus(local);
  useEffect(() => {
    space.lostMembers().then(setLost, (error: { code?: string }) => {
      // The user may just have signed out, in any tab.
      if (error.code !== "VC_CLOSED") throw error;
    });
  }, [space, status]);
  return lost.map(({ id, user, role }) =>
    role === "none" ? null : (
      <p key={id} className="notice" role="alert">
        <span>
          Before the server was restored, {nameOf(user)} had the role {role}.
        </span>
        <button onClick={() => space.setRole(user, role)}>Confirm</button>
        <button onClick={() => local.discard(id)}>Ignore</button>
      </p>
    ),
  );
}
