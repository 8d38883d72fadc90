/** Connects the app to vclock. Components read with its hooks, and write through these objects. */
import { type Local, openLocal } from "@vclock/local";
import { type Files, openFiles } from "@vclock/local/files";
import { useLocal } from "@vclock/local/react";
import { collection } from "@vclock/local/records";
import { openSpaces, type Space, type Spaces } from "@vclock/local/spaces";
import { syncDoc } from "@vclock/local/yjs";
import { useEffect, useState } from "react";
import type { Doc } from "yjs";
import { About, ITEMS } from "./schema.js";

export type Session = { user: string; local: Local; spaces: Spaces; files: Files };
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
  const [session, setSession] = useState<Session>();
  useEffect(() => {
    if (local === undefined) return;
    const files = openFiles(local);
    void openSpaces(local, { list: `users/${user}/spaces/` }).then((spaces) =>
      setSession({ user, local, spaces, files }),
    );
  }, [local, user]);
  return session?.local === local ? session : undefined;
}

/** A project is a space with a name, items, a note and photos. */
export function projectOf(session: Session, space: Space) {
  const { local } = session;
  return {
    ...session,
    space,
    canWrite: space.role !== undefined && space.role !== "reader",
    about: collection(local, `${space.prefix}about/`, { schema: About }),
    items: collection(local, `${space.prefix}items/`, ITEMS),
    syncNote: (doc: Doc) => syncDoc(local, `${space.prefix}note/`, doc),
  };
}
