/** The server of an app, and the ways in which its users reach it. */
import { type Local, memoryStorage, openLocal } from "@vclock/local";
import { connect } from "@vclock/sdk";
import type { SignIn } from "../crowd/connector.js";
import { Crowd } from "../crowd/crowd.js";
import type { Connect } from "../load/client.js";
import { STANDARD_LOAD } from "../load/workload.js";
import type { EndUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";

/** The space of an author and the audience. */
const SHARED = "spaces/{app:author/shared}/";
/** Each user also has a prefix. */
const KEYS = ["users/{sub}/"];
export const PERMISSIONS = {
  app: { write: KEYS, watch: KEYS, spaces: "spaces/" },
  importer: { write: ["users/"] },
};
export const KEYS_PER_USER = 10;

const GROUP_SIZE = 100;

export class App {
  readonly cluster: Cluster;
  readonly #users: EndUsers;
  readonly #workspace: Workspace;

  private constructor(workspace: Workspace, cluster: Cluster, users: EndUsers) {
    this.#workspace = workspace;
    this.cluster = cluster;
    this.#users = users;
  }

  static async start(workspace: Workspace, users: EndUsers, clientsMax: number): Promise<App> {
    const options = { accessFile: users.accessFile, limits: { clientsMax } };
    const cluster = await Cluster.start(workspace, 1, { optionsOf: () => options });
    return new App(workspace, cluster, users);
  }

  get url(): string {
    return `ws://${this.cluster.httpAddresses[0]}`;
  }

  /** Adds a device for each of so many users, and waits until all have their keys. */
  async addIdle(crowd: Crowd, count: number): Promise<void> {
    const token = this.#users.tokenOf("importer", "importer");
    const importer = await connect({ servers: this.url, token, timeoutMs: TIMEOUT_MS });
    const value = new Uint8Array(STANDARD_LOAD.valueBytes);
    await inGroups(count, async (index) => {
      const keys = Array.from({ length: KEYS_PER_USER }, (_, at) => `users/idle-${index}/${at}`);
      await importer.updateMany(keys.map((key) => [key, value] as const));
    });
    await importer.close();
    await this.#gather(crowd, count, "idle", (user) => `users/${user}/`);
  }

  /** A write is an edit with `@vclock/local`. It ends when a pull has brought the edit back. */
  readonly editor: Connect = async (index) => {
    const prefix = `users/editor-${index}/`;
    const device = await this.#open(`editor-${index}`, prefix);
    return {
      read: (key) => device.read(prefix + key),
      write: (key, value) => edit(device, prefix + key, value),
      close: () => device.close(),
    };
  };

  /** The same with a device that keeps no copy, and so is as fast as an SDK client. */
  readonly fastEditor: Connect = async (index) => {
    const prefix = `users/editor-${index}/`;
    const crowd = new Crowd(this.#workspace);
    const device = crowd.add(this.#signIn(`editor-${index}`), [prefix]);
    await crowd.connect();
    return {
      read: () => Promise.reject(new Error("this device keeps no copy")),
      write: (key, value) => device.edit({ prefix, updates: [[prefix + key, value]] }),
      close: async () => crowd.disconnect(),
    };
  };

  /** The same user with the SDK, also over a WebSocket. */
  readonly updater: Connect = async (index) => {
    const prefix = `users/editor-${index}/`;
    const client = await connect({ ...this.#signIn(`editor-${index}`), timeoutMs: TIMEOUT_MS });
    return {
      read: (key) => client.read(prefix + key),
      write: (key, value) => client.update(prefix + key, value),
      close: () => client.close(),
    };
  };

  /** A write is an edit on one device. It ends when so many members of its space have it. */
  audience(count: number): Connect {
    return async () => {
      const owner = await connect({ ...this.#signIn("author"), timeoutMs: TIMEOUT_MS });
      await inGroups(count, async (index) => {
        await owner.update(`${SHARED}members/app:reader-${index}`, "reader");
      });
      await owner.close();
      const author = await this.#open("author", SHARED);
      const crowd = new Crowd(this.#workspace);
      const arrivals = new Arrivals(count);
      crowd.onChange = () => arrivals.add();
      await this.#gather(crowd, count, "reader", () => SHARED);
      return {
        read: (key) => author.read(SHARED + key),
        write: (key, value) => Promise.all([arrivals.ofAll(), edit(author, SHARED + key, value)]),
        close: () => {
          crowd.disconnect();
          return author.close();
        },
      };
    };
  }

  /** Adds the devices of so many users to an empty crowd, and waits until all are online. */
  async #gather(
    crowd: Crowd,
    count: number,
    name: string,
    prefixOf: (user: string) => string,
  ): Promise<void> {
    for (let at = 0; at < count; at++) {
      const user = `${name}-${at}`;
      crowd.add(this.#signIn(user), [prefixOf(user)]);
    }
    await crowd.connect();
  }

  #signIn(user: string): SignIn {
    return { servers: [this.url], token: this.#users.tokenOf("app", user) };
  }

  async #open(user: string, prefix: string): Promise<Local> {
    const options = { ...this.#signIn(user), prefixes: [prefix], storage: memoryStorage() };
    const device = await openLocal(options);
    await device.synced({ signal: AbortSignal.timeout(TIMEOUT_MS) });
    return device;
  }
}

/** Counts the devices at which an update has arrived. */
export class Arrivals {
  readonly #count: number;
  #missing = 0;
  #complete: (() => void) | undefined;

  constructor(count: number) {
    this.#count = count;
  }

  /** Resolves when the next update has arrived at all devices. */
  ofAll(): Promise<void> {
    this.#missing = this.#count;
    return new Promise((resolve) => (this.#complete = resolve));
  }

  add(): void {
    if (--this.#missing === 0) this.#complete?.();
  }
}

async function edit(device: Local, key: string, value: Uint8Array): Promise<void> {
  await device.update(key, value);
  await until(device, () => device.status.pending === 0);
}

function until(device: Local, isDone: () => boolean): Promise<void> {
  if (isDone()) return Promise.resolve();
  return new Promise((resolve) => {
    const stop = device.onEvent(() => isDone() && resolve(stop()));
  });
}

export async function inGroups(
  count: number,
  act: (index: number) => Promise<void>,
): Promise<void> {
  for (let first = 0; first < count; first += GROUP_SIZE) {
    const length = Math.min(GROUP_SIZE, count - first);
    await Promise.all(Array.from({ length }, (_, at) => act(first + at)));
  }
}
