/** Connects the app to vclock. Components read with its hooks, and write through these objects. */
import { type Local, openLocal } from "@vclock/local";
import { type Files, openFiles } from "@vclock/local/files";
import { useLocal, useSpaces } from "@vclock/local/react";
import { collection } from "@vclock/local/records";
import type { Space, Spaces } from "@vclock/local/spaces";
import { useMemo } from "react";
import { About, COMMENTS, ITEMS } from "./schema.js";

export type Session = {
  user: string;
  local: Local;
  files: Files;
  spaces: Spaces;
  all: readonly Space[];
};
export type Project = ReturnType<typeof projectOf>;

function open(user: string): Promise<Local> {
  return openLocal({
    name: `shared-list-${user}`,
    servers: import.meta.env["VITE_SERVER"] ?? location.origin.replace("http", "ws"),
    prefixes: [`users/${user}/`],
    token: async () => (await fetch(`/demo/token/${user}`)).text(),
    afterReset: "resend",
  });
}

/** Opens the user's data on this device. It does not wait for the network. */
export function useSession(user: string): Session | undefined {
  const local = useLocal(() => open(user), [user]);
  const files = useMemo(() => local && openFiles(local), [local]);
  const { spaces, all } = useSpaces(local, { list: `users/${user}/spaces/` });
  return local && files && spaces && { user, local, files, spaces, all };
}

/** A project is a space with a name, items, comments, a note and photos. */
export function projectOf(session: Session, space: Space) {
  const { local } = session;
  return {
    ...session,
    space,
    canWrite: space.role !== undefined && space.role !== "reader",
    canManage: space.role === "owner" || space.role === "admin",
    about: collection(local, `${space.prefix}about/`, { schema: About }),
    items: collection(local, `${space.prefix}items/`, ITEMS),
    comments: collection(local, `${space.prefix}comments/`, COMMENTS),
  };
}
