import type { MemberRole, Space } from "@vclock/local/spaces";
import { type ReactNode, useState } from "react";
import type { Project } from "../sync.js";
import { Dialog } from "../ui/dialog.js";
import { Avatar, nameOf } from "../ui/format.js";
import { Invite, RoleOptions } from "./invite.js";

export function Members({ project }: { project: Project }): ReactNode {
  const { space, canManage } = project;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button className="members" onClick={() => setOpen(true)}>
        {[...space.members.keys()].slice(0, 3).map((user) => (
          <Avatar key={user} user={user} />
        ))}
        {canManage ? "Share" : "Members"}
      </button>
      {isOpen && (
        <Dialog title="Members" onClose={() => setOpen(false)}>
          <ul>
            {[...space.members].map(([user, role]) => (
              <Member key={user} user={user}>
                {canManage && nameOf(user) !== project.user && role !== "owner" ? (
                  <Manage space={space} user={user} />
                ) : (
                  <small className="role">{role}</small>
                )}
              </Member>
            ))}
            {space.pendingRemovals.map((user) => (
              <Member key={user} user={user}>
                <small>Can still read, until you are online</small>
              </Member>
            ))}
          </ul>
          {canManage && <Invite space={space} />}
          <Ending space={space} />
        </Dialog>
      )}
    </>
  );
}

function Member({ user, children }: { user: string; children: ReactNode }): ReactNode {
  return (
    <li className="row">
      <Avatar user={user} />
      <b>{nameOf(user)}</b>
      {children}
    </li>
  );
}

function Manage({ space, user }: { space: Space; user: string }): ReactNode {
  const name = nameOf(user);
  const remove = (): unknown =>
    confirm(`Remove ${name}? No link will let them back in.`) && space.remove(user);
  const handOver = async (): Promise<void> => {
    if (!confirm(`Hand this project over to ${name}? You will both be admins.`)) return;
    await space.setRole(user, "admin");
    await space.stepDown();
  };
  const choose = (role: string): unknown =>
    role === "owner" ? handOver() : space.setRole(user, role as MemberRole);
  return (
    <>
      <select
        aria-label={`Role of ${name}`}
        value={space.members.get(user)}
        onChange={({ target }) => choose(target.value)}
      >
        <RoleOptions />
        {space.role === "owner" && <option value="owner">Hand over</option>}
      </select>
      <button className="quiet" aria-label={`Remove ${name}`} onClick={remove}>
        Remove
      </button>
    </>
  );
}

/** The owner cannot leave. Once they have handed the project over, each admin can delete it. */
function Ending({ space }: { space: Space }): ReactNode {
  const isOwner = space.role === "owner";
  const leave = (): unknown => confirm("Leave this project?") && space.leave();
  const destroy = (): unknown =>
    confirm("Delete this project for all its members?") && space.delete();
  return (
    <div className="row">
      {!isOwner && (
        <button className="danger" onClick={leave}>
          Leave project
        </button>
      )}
      {(isOwner || (space.hasSteppedDown && space.role === "admin")) && (
        <button className="danger" onClick={destroy}>
          Delete project
        </button>
      )}
    </div>
  );
}
