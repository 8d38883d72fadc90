/** A backend that follows the tasks of all spaces, as a search index does. */
import { collection, followRecords } from "@vclock/local/records";
import { headKey } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";
import { anySchema } from "../browser/todos.js";
import type { TaskChange } from "../company/company.js";
import { CATCH_UP_MS_MAX } from "../crowd/crowd.js";
import { inGroups } from "../devices/app.js";
import { collectionOf } from "../storage/tasks.js";
import type { Workspace } from "../workspace.js";

const schema = anySchema<{ readonly title: string }>();

export class Backend {
  gaps = 0;
  readonly #workspace: Workspace;
  readonly #client: Client;
  readonly #end = new AbortController();
  /** What it has been sent, by the heads of the tasks. `null` stands for a delete. */
  readonly #titles = new Map<string, string | null>();
  readonly #expected: TaskChange[] = [];

  constructor(workspace: Workspace, client: Client) {
    this.#workspace = workspace;
    this.#client = client;
  }

  /** Follows the changes from now on. */
  async start(): Promise<void> {
    const terms = { since: "now", giveUpMs: CATCH_UP_MS_MAX, signal: this.#end.signal };
    const changes = followRecords(this.#client, "spaces/*/tasks/", { schema, ...terms });
    const follow = async (): Promise<void> => {
      for await (const change of changes) {
        const title = change.type === "changed" ? change.record.title : null;
        if (change.type === "gap") this.gaps++;
        else this.#titles.set(headKey(change.prefix, change.id), title);
      }
    };
    follow().catch(this.#workspace.fail);
    await this.#workspace.until("the backend's start", async () => changes.token !== undefined);
  }

  expect(change: TaskChange): void {
    this.#expected.push(change);
  }

  /** Fails unless it gets each task that has changed since the last check as the store has it. */
  check(): Promise<void> {
    const expected = this.#expected.splice(0);
    return inGroups(expected.length, async (at) => {
      const { type, space, id } = expected[at] as TaskChange;
      const prefix = collectionOf(space);
      const head = headKey(prefix, id);
      const stored = await collection(this.#client, prefix, { schema, neverWrites: true }).get(id);
      if ((stored === undefined) !== (type === "delete"))
        throw new Error(`the store lacks the ${type} of ${head}`);
      const isSame = async (): Promise<boolean> =>
        this.#titles.get(head) === (stored?.title ?? null);
      await this.#workspace.until(`the ${type} of ${head} at the backend`, isSame);
    });
  }

  stop(): void {
    this.#end.abort();
  }
}
