/** Reads tasks back as an app does, and fails unless they are those that were written. */
import { isDeepStrictEqual } from "node:util";
import { memoryStorage, openLocal } from "@vclock/local";
import { collection } from "@vclock/local/records";
import { isReserved } from "@vclock/protocol/internal";
import { anySchema } from "../browser/todos.js";
import { TIMEOUT_MS } from "../systems/system.js";
import type { TaskServer } from "./task-server.js";
import { collectionOf, type Space, type Tasks } from "./tasks.js";

const SPACES_CHECKED_MAX = 100;

/** How long a new device takes to get all spaces of one user. */
export async function firstSyncMs(server: TaskServer, tasks: Tasks): Promise<number> {
  const [subject = ""] = tasks.users;
  const spaces = tasks.spaces.filter(({ members }) => members.includes(subject));
  const prefixes = spaces.map(({ prefix }) => prefix);
  const signIn = server.signInOf(subject);
  const startMs = performance.now();
  const device = await openLocal({ ...signIn, prefixes, storage: memoryStorage() });
  try {
    await device.synced({ signal: AbortSignal.timeout(TIMEOUT_MS) });
    const ms = performance.now() - startMs;
    for (const space of spaces) {
      const records = collection(device, collectionOf(space), { schema: anySchema() });
      await checkSpace(records.list(), tasks, space);
    }
    return ms;
  } finally {
    await device.close();
  }
}

/** Counts all keys, and compares the tasks of evenly spread spaces. */
export async function checkServer(server: TaskServer, tasks: Tasks): Promise<void> {
  const keys = await server.countKeys();
  if (keys !== tasks.keys) throw new Error(`the server has ${keys} keys, not ${tasks.keys}`);
  const step = Math.ceil(tasks.spaces.length / SPACES_CHECKED_MAX);
  for (const space of tasks.spaces.filter(({ number }) => number % step === 0)) {
    const owner = await server.connect(space.members[0] as string);
    const records = collection(owner, collectionOf(space), { schema: anySchema() });
    await checkSpace(records.list(), tasks, space);
    await owner.close();
  }
}

async function checkSpace(found: AsyncIterable<object>, tasks: Tasks, space: Space): Promise<void> {
  const content: object[] = [];
  for await (const record of found) {
    const fields = Object.entries(record).filter(([name]) => !isReserved(name));
    content.push(Object.fromEntries(fields));
  }
  if (!isDeepStrictEqual(content, tasks.contentOf(space)))
    throw new Error(`the records of ${space.prefix} differ from those that were written`);
}
