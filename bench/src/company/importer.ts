/** Writes the data of a company as a backend, many tasks at once. */
import type { Dot } from "@vclock/clock";
import { addMembers } from "@vclock/local/spaces";
import { fieldKey, headKey } from "@vclock/protocol/internal";
import { type Client, type KeyUpdate, remove } from "@vclock/sdk";
import type { Crowd } from "../crowd/crowd.js";
import type { Edit } from "../crowd/outbox.js";
import { collectionOf, ISSUER } from "../storage/tasks.js";
import type { Company, TaskChange } from "./company.js";

const KEYS_PER_REQUEST = 700;
const REQUESTS_IN_FLIGHT = 8;
const TRASH_MS = 30 * 86_400_000;

export class Importer {
  readonly #client: Client;
  /** By the number of a task. The spaces take turns, so it is about the same in all of them. */
  readonly #insertedAt: Dot[] = [];

  constructor(client: Client) {
    this.#client = client;
  }

  /**
   * Gives the users their roles, and writes the history. The devices follow their prefixes before
   * that, as in a company that has grown. They skip the download, and end up disconnected.
   */
  async fill(company: Company, crowd: Crowd): Promise<void> {
    for (const { prefix, members } of company.spaces) {
      const writers = members.slice(1).map((name) => [`${ISSUER}:${name}`, "writer"] as const);
      const roles = { members: Object.fromEntries(writers), list: "users/{sub}/spaces/" };
      if (writers.length > 0) await addMembers(this.#client, { space: prefix, ...roles });
    }
    await crowd.connect();
    crowd.disconnect();
    await this.write(company.history());
    const { context } = await this.#client.read("users/", { consistency: "all" });
    for (const device of crowd.devices) device.skipTo(context.ceiling());
  }

  async write(changes: Iterable<TaskChange>): Promise<void> {
    // All loops take their requests from one generator.
    const requests = requestsOf(changes);
    const loop = async (): Promise<void> => {
      for (const { updates, inserted } of requests) {
        // Level `all` keeps the servers in step.
        const [first] = await this.#client.updateMany(updates.values(), { consistency: "all" });
        if (first?.type !== "written") continue;
        for (const number of inserted) this.#insertedAt[number] ??= first.dot;
      }
    };
    await Promise.all(Array.from({ length: REQUESTS_IN_FLIGHT }, loop));
  }

  /** The same change for a device to push. */
  editOf(change: TaskChange): Edit {
    const replaces = this.#insertedAt[change.number];
    return { prefix: change.space.prefix, updates: updatesOf(change), replaces };
  }
}

interface Request {
  readonly updates: Map<string, KeyUpdate>;
  /** The numbers of the new tasks. */
  readonly inserted: number[];
}

function* requestsOf(changes: Iterable<TaskChange>): Generator<Request> {
  let request: Request = { updates: new Map(), inserted: [] };
  for (const change of changes) {
    for (const update of updatesOf(change)) request.updates.set(update[0], update);
    if (change.type === "insert") request.inserted.push(change.number);
    if (request.updates.size < KEYS_PER_REQUEST) continue;
    yield request;
    request = { updates: new Map(), inserted: [] };
  }
  yield request;
}

/** @see SPEC.md C-1, C-3 */
function updatesOf({ type, space, id, fields }: TaskChange): KeyUpdate[] {
  const head = headKey(collectionOf(space), id);
  const values = Object.entries(fields)
    .filter(([name]) => type !== "edit" || name === "title")
    .map(([name, value]): KeyUpdate => [fieldKey(head, name), value]);
  if (type === "edit") return values;
  if (type === "insert") return [[head, true], ...values];
  const removals = values.map(([key]): KeyUpdate => [key, remove]);
  return [...removals, [head, { $deleted: fields }, { ttlMs: TRASH_MS }]];
}
