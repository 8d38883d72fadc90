/** A collection of todos, for the tests of records. */
import type { Access } from "@vclock/sdk";
import { z } from "zod";
import type { Local } from "../../src/index.js";
import { collection, type CollectionOptions, type LocalCollection } from "../../src/records.js";
import { startWorld } from "./world.js";

export const Todo = z.object({
  title: z.string(),
  done: z.boolean().default(false),
  tags: z.array(z.string()).optional(),
});
type Output = z.output<typeof Todo>;
type Options = Partial<CollectionOptions<Output, z.input<typeof Todo>>>;
export type Todos = LocalCollection<Output, z.input<typeof Todo>>;

export function todosOf(store: Local | Access, options: Options = {}): Todos {
  return collection(store as Local, "a/todos/", { schema: Todo, ...options });
}

/** Two devices that both have the record "1". */
export async function annAndBob(options: Options = {}, server: object = {}) {
  const world = await startWorld(server);
  const device = async (token: string) => {
    const made = await world.device("accessFile" in server ? { token } : {});
    return { ...made, todos: todosOf(made.local, options) };
  };
  const [ann, bob] = [await device("ann"), await device("bob")];
  const sync = async (): Promise<void> => {
    for (const each of [ann, bob, ann]) await each.sync();
  };
  const part = () => Promise.all([ann.goOffline(), bob.goOffline()]);
  await ann.todos.insert({ id: "1", title: "bread" });
  await sync();
  return { world, ann, bob, sync, part };
}

/** The values of each conflict, sorted. */
export function conflictsOf(record: { $conflicts?: object } | undefined): object {
  const entries = Object.entries(record?.$conflicts ?? {}) as [string, { value: unknown }[]][];
  return Object.fromEntries(
    entries.map(([field, versions]) => [field, versions.map(({ value }) => value).sort(byText)]),
  );
}

const byText = (a: unknown, b: unknown): number => String(a).localeCompare(String(b));

/** Makes a client run `between` after a collection has read a record, and before it writes. */
export function racing<Client extends object>(
  client: Client,
  between: () => Promise<unknown>,
): Client {
  const page = Reflect.get(client, "page") as (...args: unknown[]) => Promise<unknown>;
  Reflect.set(client, "page", async (...args: unknown[]) => {
    Reflect.set(client, "page", page);
    const result = await page.apply(client, args);
    await between();
    return result;
  });
  return client;
}
