/** A user's device in Node, which fills and checks projects faster than a page can. */
import { memoryStorage, openLocal } from "@vclock/local";
import { collection } from "@vclock/local/records";
import { openSpaces, type Space } from "@vclock/local/spaces";
import { onTestFinished } from "vitest";
import { About, ITEMS } from "../../src/schema.js";

export async function openDevice(
  origin: string,
  user: string,
  servers = origin.replace("http", "ws"),
) {
  const local = await openLocal({
    storage: memoryStorage(),
    servers,
    prefixes: [`users/${user}/`],
    token: async () => (await fetch(`${origin}/demo/token/${user}`)).text(),
  });
  onTestFinished(() => local.close());
  const spaces = await openSpaces(local, { list: `users/${user}/spaces/` });
  const itemsOf = (space: Space) => collection(local, `${space.prefix}items/`, ITEMS);
  async function createProject(name: string): Promise<Space> {
    const space = await spaces.create();
    const about = collection(local, `${space.prefix}about/`, { schema: About });
    await about.insert({ id: "project", name });
    return space;
  }
  return { local, spaces, itemsOf, createProject };
}
