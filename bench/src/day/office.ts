/** Everything that takes part in a working day, and the day before it. */
import type { Client } from "@vclock/sdk";
import type { Run } from "../benchmark.js";
import { changesInAbsence, type Company, prefixesOf, type User } from "../company/company.js";
import { Importer } from "../company/importer.js";
import type { Servers } from "../company/servers.js";
import { CATCH_UP_MS_MAX, Crowd } from "../crowd/crowd.js";
import type { Device } from "../crowd/device.js";
import type { Space } from "../storage/tasks.js";
import { Backend } from "./backend.js";
import { RealDevice } from "./real-device.js";

export const REAL_DEVICES = 4;
const REPORT_MS = 10_000;

export class Office {
  readonly run: Run;
  readonly company: Company;
  readonly servers: Servers;
  readonly importer: Importer;
  readonly backend: Backend;
  readonly crowd: Crowd;
  /** The users of the crowd. */
  readonly desks: readonly { readonly user: User; readonly device: Device }[];
  /** Their users share a space. */
  readonly realDevices: readonly RealDevice[];
  readonly #client: Client;

  /** @param client of the backend. The office closes it */
  constructor(run: Run, company: Company, servers: Servers, client: Client) {
    this.run = run;
    this.company = company;
    this.servers = servers;
    this.#client = client;
    this.importer = new Importer(client);
    this.backend = new Backend(run.workspace, client);
    this.crowd = new Crowd(run.workspace);
    const shared = company.spaces[0] as Space;
    const withCopy = company.membersOf(shared).slice(0, REAL_DEVICES);
    this.realDevices = withCopy.map(
      (user) => new RealDevice(servers.signInOf(user), prefixesOf(user), shared),
    );
    this.desks = company.users
      .filter((user) => !withCopy.includes(user))
      .map((user) => ({ user, device: this.crowd.add(servers.signInOf(user), prefixesOf(user)) }));
  }

  /** Afterwards, each device has synced with its running server, and has then missed a night. */
  async prepare(): Promise<void> {
    const { run, company, servers, importer, backend, crowd } = this;
    run.progress("writing the records");
    await importer.fill(company, crowd);
    // This keeps the import out of the day's memory and profiles.
    await servers.cluster.stop();
    await servers.cluster.startAll();
    run.progress("the day before");
    await crowd.connect();
    crowd.disconnect();
    for (const device of this.realDevices) {
      await device.open();
      await device.synced();
      await device.close();
    }
    run.progress("the night");
    await backend.start();
    const night = company.spaces.flatMap((space) => changesInAbsence(company, [space]));
    for (const change of night) backend.expect(change);
    await importer.write(night);
    await backend.check();
  }

  async untilCurrent(): Promise<void> {
    const { workspace, progress } = this.run;
    const devices = [...this.crowd.devices, ...this.realDevices];
    const countBehind = (): number => devices.filter(({ isOnline }) => !isOnline).length;
    const report = (): void =>
      progress(`devices behind: ${countBehind()}; pages listed: ${this.crowd.counts.listedPages}`);
    const timer = setInterval(report, REPORT_MS);
    await workspace
      .until("the return of all devices", async () => countBehind() === 0, CATCH_UP_MS_MAX)
      .finally(() => clearInterval(timer));
  }

  /** Fails unless the copies and the backend agree with the store. The work must have ended. */
  async check(): Promise<void> {
    const { workspace, progress } = this.run;
    progress("checking the copies and the backend");
    await Promise.all(this.realDevices.map((device) => device.synced()));
    for (const device of this.realDevices)
      await workspace.until("a copy that matches the store", () => device.matches(this.#client));
    await this.backend.check();
  }

  async close(): Promise<void> {
    this.backend.stop();
    this.crowd.disconnect();
    await Promise.all(this.realDevices.map((device) => device.close()));
    await this.#client.close();
  }
}
