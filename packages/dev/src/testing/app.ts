/** A server, a backend and devices for one test. */
import { addMembers, type MemberRole, type Space } from "@vclock/local/spaces";
import { type Client, connect } from "@vclock/sdk";
import { DevError } from "../errors.js";
import { ISSUER, warningsOf } from "../server/access.js";
import { type DevServer, startDevServer } from "../server/dev-server.js";
import type { TestApp, TestAppOptions, TestDevice, TestDeviceOptions } from "./api.js";
import { type Device, openDevice } from "./device.js";
import { settle } from "./settle.js";
import { checkTimer } from "./timers.js";

const OPTIONS = ["rules", "storageBytes", "list"];
/** Test machines are busy, and the test runner has its own timeout. */
const TIMEOUT_MS = 60_000;

/**
 * Starts a server in this process, on free ports of loopback. Start one for each test.
 *
 * @throws {DevError} for invalid options or rules, and under fake timers that stand still
 * @example
 * await using app = await startTestApp({ rules });
 * const ann = await app.device("ann");
 * const bob = await app.device("bob");
 * const space = await app.createSpace(ann, { bob: "writer" });
 * await bob.offline();
 */
export async function startTestApp(options: TestAppOptions = {}): Promise<TestApp> {
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name));
  if (unknown !== undefined) {
    const message = `Unknown option ${JSON.stringify(unknown)}. The options are: ${OPTIONS.join(", ")}`;
    throw new DevError("VC_DEV_OPTIONS", message);
  }
  const { list = "users/{sub}/spaces/", ...access } = options;
  if (typeof list !== "string" || !list.startsWith("users/{sub}/"))
    throw new DevError("VC_DEV_OPTIONS", 'list must start with "users/{sub}/"');
  await checkTimer(setImmediate);
  const server = await startDevServer(access);
  try {
    for (const warning of warningsOf(access)) console.warn(`vclock: ${warning}`);
    const timeouts = { timeoutMs: TIMEOUT_MS, connectTimeoutMs: TIMEOUT_MS };
    const backend = await connect({
      servers: server.address,
      token: server.backendToken,
      ...timeouts,
    });
    return new App(server, backend, list);
  } catch (error) {
    await server.close();
    throw error;
  }
}

class App implements TestApp {
  readonly backend: Client;
  readonly #server: DevServer;
  readonly #list: string;
  readonly #devices: Device[] = [];
  /** `close` waits for these, or a device that is still opening would keep the process alive. */
  readonly #openings: Promise<unknown>[] = [];
  #spaceCount = 0;
  #closing: Promise<void> | undefined;

  constructor(server: DevServer, backend: Client, list: string) {
    this.backend = backend;
    this.#server = server;
    this.#list = list;
  }

  async device(name: string, options: TestDeviceOptions = {}): Promise<TestDevice> {
    this.#checkOpen();
    const host = { server: this.#server, list: this.#list, sync: () => this.sync() };
    const opening = openDevice(host, name, options).then((opened) => {
      this.#devices.push(opened);
      return opened;
    });
    this.#openings.push(opening);
    const device = await opening;
    try {
      await settle([device], this.backend);
    } catch (error) {
      // It would fail each later sync too.
      await device.close();
      throw error;
    }
    return device;
  }

  async createSpace(
    owner: TestDevice,
    members: Readonly<Record<string, MemberRole>> = {},
  ): Promise<Space> {
    this.#checkOpen();
    if (!this.#devices.some((device) => device === owner && device.isOnline))
      throw new DevError("VC_DEV_OPTIONS", "The owner must be a device of this app that is online");
    const roles: Record<string, MemberRole | "owner"> = { [owner.user]: "owner" };
    for (const [name, role] of Object.entries(members))
      roles[name.startsWith(`${ISSUER}:`) ? name : `${ISSUER}:${name}`] = role;
    const prefix = `spaces/{${owner.user}/space${++this.#spaceCount}}/`;
    await checkTimer(setImmediate);
    await addMembers(this.backend, { space: prefix, members: roles, list: this.#list });
    await this.sync();
    return owner.space({ prefix });
  }

  async sync(): Promise<void> {
    this.#checkOpen();
    await settle(this.#devices, this.backend);
  }

  async close(): Promise<void> {
    // Before anything is closed, so that a later call with real timers still works.
    if (this.#closing === undefined)
      await Promise.all([checkTimer(setImmediate), checkTimer(setTimeout)]);
    return (this.#closing ??= this.#closeAll());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #closeAll(): Promise<void> {
    await Promise.allSettled(this.#openings);
    const closings = [...this.#devices, this.backend].map((each) => each.close());
    await Promise.allSettled(closings);
    await this.#server.close();
    await Promise.all(closings);
  }

  #checkOpen(): void {
    if (this.#closing !== undefined) throw new DevError("VC_DEV_OPTIONS", "The test app is closed");
  }
}
