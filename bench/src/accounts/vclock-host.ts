/** The accounts of a company on one server of vclock. */
import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@vclock/sdk";
import { type Company, prefixesOf, type User } from "../company/company.js";
import { Importer } from "../company/importer.js";
import { startServers } from "../company/servers.js";
import { Crowd } from "../crowd/crowd.js";
import type { Device } from "../crowd/device.js";
import { KEYS_PER_TASK } from "../storage/tasks.js";
import { TIMEOUT_MS } from "../systems/system.js";
import type { Workspace } from "../workspace.js";
import type { Host } from "./host.js";

const WRITE_PAUSE_MS = 10;

export interface VclockHost extends Host {
  readonly restart: () => Promise<void>;
  /** The longest wait of a user who writes again and again during some work. */
  readonly longestWriteMs: (user: User, work: () => Promise<void>) => Promise<number>;
  readonly close: () => Promise<void>;
}

export async function startVclockHost(workspace: Workspace, company: Company): Promise<VclockHost> {
  const { cluster, signInOf, connectBackend } = await startServers(workspace, 1);
  const backend = await connectBackend();
  const importer = new Importer(backend);
  const crowd = new Crowd(workspace);
  const addDevice = (user: User): Device => crowd.add(signInOf(user), prefixesOf(user));
  const devices = company.users.map(addDevice);
  const syncAgain = async (users: readonly User[]): Promise<void> => {
    await crowd.connect(users.map(({ number }) => devices[number] as Device));
    crowd.disconnect();
  };
  await importer.fill(company, crowd);
  return {
    pids: () => cluster.pids,
    syncAgain,
    syncNew: async (users) => {
      for (const user of users) devices[user.number] = addDevice(user);
      const tasks = users.flatMap(({ spaces }) => spaces).length * company.sizes.tasksPerSpace;
      const expected = crowd.counts.changedKeys + tasks * KEYS_PER_TASK;
      await syncAgain(users);
      if (crowd.counts.changedKeys < expected) throw new Error("a first sync has missed keys");
    },
    write: (changes) => importer.write(changes),
    restart: () => cluster.stop().then(() => cluster.startAll()),
    longestWriteMs: async (user, work) => {
      const client = await connect({ ...signInOf(user), timeoutMs: TIMEOUT_MS });
      const ended = work().then(() => true);
      let longestMs = 0;
      do {
        const startMs = performance.now();
        await client.update(`${user.home}view`, startMs);
        longestMs = Math.max(longestMs, performance.now() - startMs);
      } while (!(await Promise.race([ended, delay(WRITE_PAUSE_MS, false)])));
      await client.close();
      return longestMs;
    },
    close: () => backend.close().then(() => cluster.stop()),
  };
}
