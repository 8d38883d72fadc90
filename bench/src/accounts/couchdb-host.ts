/**
 * The accounts of a company in CouchDB, with a database for each space, and a document for each
 * task. A device pulls with the replication protocol, and keeps its checkpoints to itself.
 */
import type { Company, TaskChange, User } from "../company/company.js";
import type { Space } from "../storage/tasks.js";
import type { CouchDb } from "../systems/couchdb.js";
import type { Host } from "./host.js";

/** PouchDB's default of 100 would need more requests. */
const BATCH = 1_000;

interface Changes {
  readonly results: readonly { id: string; changes: readonly { rev: string }[] }[];
  readonly last_seq: string;
  readonly pending: number;
}

interface Documents {
  readonly results: readonly { docs: readonly { ok?: object }[] }[];
}

export async function fillCouchDb(server: CouchDb, company: Company): Promise<Host> {
  const databases: Database[] = [];
  for (const { number } of company.spaces)
    databases.push(new Database(await server.createDatabase(`space-${number}`)));
  const databaseOf = ({ number }: Space): Database => databases[number] as Database;
  const pull = async (users: readonly User[], since?: string): Promise<void> => {
    const spaces = users.flatMap((user) => user.spaces);
    await Promise.all(spaces.map((space) => databaseOf(space).pull(since)));
  };
  const write = async (changes: Iterable<TaskChange>): Promise<void> => {
    const all = [...changes];
    for (const space of new Set(all.map((change) => change.space)))
      await databaseOf(space).write(all.filter((change) => change.space === space));
  };
  await write(company.history());
  return { pids: () => [server.pid], syncNew: (users) => pull(users, "0"), syncAgain: pull, write };
}

/** A space with one member. */
class Database {
  readonly #url: string;
  readonly #revisions = new Map<string, string>();
  #checkpoint = "0";

  constructor(url: string) {
    this.#url = url;
  }

  async write(changes: readonly TaskChange[]): Promise<void> {
    const latest = new Map(changes.map((change) => [change.id, change]));
    const docs = Array.from(latest.values(), ({ type, id, fields }) => ({
      _id: id,
      _rev: this.#revisions.get(id),
      ...(type === "delete" ? { _deleted: true } : fields),
    }));
    const results = await this.#ask<{ id: string; rev?: string }[]>("_bulk_docs", { docs });
    for (const { id, rev } of results) {
      if (rev === undefined) throw new Error(`CouchDB has rejected ${id}`);
      this.#revisions.set(id, rev);
    }
  }

  async pull(since: string = this.#checkpoint): Promise<void> {
    const query = `style=all_docs&limit=${BATCH}&seq_interval=${BATCH}&since=${since}`;
    const page = await this.#ask<Changes>(`_changes?${query}`);
    const docs = page.results.flatMap(({ id, changes }) => changes.map(({ rev }) => ({ id, rev })));
    if (docs.length > 0) await this.#fetch(docs);
    this.#checkpoint = page.last_seq;
    if (page.pending > 0) await this.pull();
  }

  async #fetch(docs: readonly object[]): Promise<void> {
    const { results } = await this.#ask<Documents>("_bulk_get?revs=true&latest=true", { docs });
    const found = results.filter((result) => result.docs[0]?.ok !== undefined);
    if (found.length < docs.length) throw new Error("CouchDB has left out documents");
  }

  async #ask<Reply>(path: string, body?: object): Promise<Reply> {
    const headers = { accept: "application/json", "content-type": "application/json" };
    const post = body && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`${this.#url}/${path}`, { headers, ...post });
    if (!response.ok) throw new Error(`CouchDB replied to ${path} with status ${response.status}`);
    return (await response.json()) as Reply;
  }
}
