/** One server on disk, which end users fill with tasks, and which `vc` backs up. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { fieldKey, headKey } from "@vclock/protocol/internal";
import { type Client, connect, type KeyUpdate } from "@vclock/sdk";
import type { Run } from "../benchmark.js";
import { figure } from "../results/table.js";
import { type EndUsers, endUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import { backUp, vc } from "../systems/vc.js";
import { Cluster } from "../systems/vclock.js";
import { collectionOf, ISSUER, type Tasks, type Write } from "./tasks.js";

const WRITES_IN_FLIGHT = 500;
const WRITES_PER_REPORT = 50_000;

interface Parts {
  readonly run: Run;
  readonly tasks: Tasks;
  readonly users: EndUsers;
  readonly cluster: Cluster;
  /** Has the data folder, the backups, and the files of `vc`. */
  readonly home: string;
}

export class TaskServer {
  readonly #parts: Parts;

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Resolves when all tasks are written and edited. */
  static async start(run: Run, tasks: Tasks): Promise<TaskServer> {
    const home = await run.workspace.folder("tasks");
    const users = endUsers(home, { [ISSUER]: { spaces: "spaces/" } }, { administer: true });
    const optionsOf = () => ({ accessFile: users.accessFile, dataDir: join(home, "s1") });
    const cluster = await Cluster.start(run.workspace, 1, { optionsOf });
    const server = new TaskServer({ run, tasks, users, cluster, home });
    await server.#fill();
    return server;
  }

  get dataDir(): string {
    return this.#parts.cluster.dataDir(0);
  }

  get pids(): readonly number[] {
    return this.#parts.cluster.pids;
  }

  /** What a device of this user needs. */
  signInOf(subject: string): { readonly servers: string; readonly token: string } {
    const { cluster, users } = this.#parts;
    return { servers: `ws://${cluster.httpAddresses[0]}`, token: users.tokenOf(ISSUER, subject) };
  }

  connect(subject: string): Promise<Client> {
    const { cluster, users } = this.#parts;
    const token = users.tokenOf(ISSUER, subject);
    return connect({ servers: cluster.addresses, token, timeoutMs: TIMEOUT_MS });
  }

  async countKeys(): Promise<number> {
    const client = await connect({ servers: this.#parts.cluster.addresses });
    const { keys } = await client.status();
    await client.close();
    return keys;
  }

  /** @returns the folder of the backup */
  async backUp(name: string, ...flags: string[]): Promise<string> {
    const { run, cluster, home } = this.#parts;
    run.progress(["vc backup", ...flags].join(" "));
    const folder = join(home, name);
    await backUp(cluster, home, folder, ...flags);
    return folder;
  }

  stop(): Promise<void> {
    return this.#parts.cluster.stop();
  }

  async kill(): Promise<void> {
    await this.#parts.cluster.processes[0]?.kill();
  }

  /** Resolves when the server serves. */
  startAgain(): Promise<void> {
    return this.#parts.cluster.startAll();
  }

  /** Stops the server, and deletes its data folder. */
  async loseData(): Promise<void> {
    await this.stop();
    await rm(this.dataDir, { recursive: true });
  }

  restore(backup: string): Promise<void> {
    const { cluster, home } = this.#parts;
    return vc(cluster, home, "restore", backup, "--data", home);
  }

  async #fill(): Promise<void> {
    const { run, tasks } = this.#parts;
    const clients = new Map<string, Client>();
    const update = (subject: string, updates: readonly KeyUpdate[]): Promise<unknown> =>
      (clients.get(subject) as Client).updateMany(updates, { atomic: true });
    const writeAll = async (
      what: string,
      writes: Iterable<Write>,
      updatesOf: (write: Write) => KeyUpdate[],
    ): Promise<void> => {
      let count = 0;
      // All loops take their writes from one generator.
      const loop = async (): Promise<void> => {
        for (const write of writes) {
          if (count % WRITES_PER_REPORT === 0)
            run.progress(`${figure(tasks.count)} records: ${figure(count)} ${what}`);
          count += 1;
          await update(write.author, updatesOf(write));
        }
      };
      await Promise.all(Array.from({ length: WRITES_IN_FLIGHT }, loop));
    };
    try {
      for (const subject of tasks.users) clients.set(subject, await this.connect(subject));
      for (const { prefix, members } of tasks.spaces) {
        const [owner = "", ...writers] = members;
        await update(
          owner,
          writers.map((subject) => [`${prefix}members/${ISSUER}:${subject}`, "writer"]),
        );
      }
      await writeAll("inserted", tasks.inserts(), (write) => [
        [headOf(write), true],
        ...fieldUpdatesOf(write),
      ]);
      await writeAll("edited", tasks.edits(), fieldUpdatesOf);
    } finally {
      await Promise.all([...clients.values()].map((client) => client.close()));
    }
  }
}

function headOf({ space, id }: Write): string {
  return headKey(collectionOf(space), id);
}

function fieldUpdatesOf(write: Write): KeyUpdate[] {
  const head = headOf(write);
  return Object.entries(write.fields).map(([name, value]) => [fieldKey(head, name), value]);
}
