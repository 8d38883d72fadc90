/** Measures the CPU time that a server needs for the sync of one device. */
import { setTimeout as delay } from "node:timers/promises";
import type { Run } from "../benchmark.js";
import { changesInAbsence, type Company, type TaskChange, type User } from "../company/company.js";
import { countCost } from "../load/usage.js";
import type { Rounds } from "../statistics.js";
import { KEYS_PER_TASK, type Space } from "../storage/tasks.js";
import type { Host } from "./host.js";

const IDLE = { forMs: 300, cpuMsMax: 20 };

/** The keys that another user writes and deletes while the devices are away. */
export interface Elsewhere {
  readonly written: number;
  readonly deleted: number;
}

export class Syncs {
  readonly #run: Run;
  readonly #company: Company;
  readonly #hosts: readonly Host[];

  /** The methods return the rounds of each host, in this order. */
  constructor(run: Run, company: Company, hosts: readonly Host[]) {
    this.#run = run;
    this.#company = company;
    this.#hosts = hosts;
  }

  first(users: readonly User[]): Promise<Rounds[]> {
    return this.#inRounds(`first syncs, ${users.length} at once`, () =>
      this.#onEach(users, (host) => host.syncNew(users)),
    );
  }

  /** With the same user each time, the caches would have the data. */
  firstInTurn(users: readonly User[]): Promise<Rounds[]> {
    return this.#inRounds("first syncs, one after the other", () =>
      this.#onEach(users, async (host) => {
        for (const user of users) await host.syncNew([user]);
      }),
    );
  }

  /** The users must have synced before. */
  afterChanges(users: readonly User[], elsewhere: Elsewhere): Promise<Rounds[]> {
    return this.#inRounds("returns after changes", async () => {
      const company = this.#company;
      const own = users.flatMap(({ spaces }) => changesInAbsence(company, spaces));
      const length = Math.ceil(elsewhere.written / KEYS_PER_TASK);
      const inserts = Array.from({ length }, () => company.insert(company.spaces.at(-1) as Space));
      // The head of a deleted task stays.
      const deleted = inserts.slice(0, Math.ceil(elsewhere.deleted / (KEYS_PER_TASK - 1)));
      const deletes = Array.from(deleted, (task): TaskChange => ({ ...task, type: "delete" }));
      for (const host of this.#hosts) {
        for (const changes of [own, inserts, deletes]) await host.write(changes);
      }
      return this.#onEach(users, (host) => host.syncAgain(users));
    });
  }

  afterRestart(users: readonly User[], restart: () => Promise<void>): Promise<Rounds[]> {
    return this.#inRounds("returns after a restart", async () => {
      await restart();
      return this.#onEach(users, (host) => host.syncAgain(users));
    });
  }

  async #inRounds(what: string, round: () => Promise<Rounds>): Promise<Rounds[]> {
    const rounds = await inRounds(this.#run, what, round);
    return this.#hosts.map((_, at) => rounds.map((figures) => figures[at]));
  }

  async #onEach(users: readonly User[], sync: (host: Host) => Promise<void>): Promise<Rounds> {
    const figures = [];
    for (const host of this.#hosts) {
      // A server still works for a while after writes, and after its start.
      await this.#run.workspace.until("an idle server", () => isIdle(host));
      const cpuMs = await cpuMsOf(host, () => sync(host));
      figures.push(cpuMs && cpuMs / users.length);
    }
    return figures;
  }
}

/** The first round warms up, and does not count. */
export async function inRounds<T>(run: Run, what: string, round: () => Promise<T>): Promise<T[]> {
  const { quick, repetitions = quick ? 1 : 3 } = run.settings;
  const results = [];
  run.progress(what);
  if (!quick) await round();
  while (results.length < repetitions) results.push(await round());
  return results;
}

async function isIdle(host: Host): Promise<boolean> {
  return ((await cpuMsOf(host, () => delay(IDLE.forMs))) ?? 0) <= IDLE.cpuMsMax;
}

async function cpuMsOf(host: Host, work: () => Promise<void>): Promise<number | undefined> {
  const end = countCost(host.pids());
  await work();
  return end().serversCpuMs;
}
