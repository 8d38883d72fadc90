import { usePresence } from "@vclock/local/react";
import type { ReactNode } from "react";
import type { Project } from "../sync.js";
import { nameOf } from "../ui/format.js";

/** The other users who have this project open. */
export function Here({ project: { local, space, user } }: { project: Project }): ReactNode {
  const { others } = usePresence(local, space.prefix, true);
  const names = new Set(others.map((peer) => nameOf(peer.user)));
  names.delete(user);
  return names.size > 0 && <small className="here">Here now: {[...names].join(", ")}</small>;
}
