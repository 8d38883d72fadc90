/**
 * Thousands of devices in one process. They make the requests of `@vclock/local`, and pause as it
 * does after a failure, but keep no copy. With the library itself, this process would need several
 * times the server's CPU time, and the benchmark would measure that.
 */
import type { Workspace } from "../workspace.js";
import type { SignIn } from "./connector.js";
import { Device, type Shared } from "./device.js";
import { Ledger } from "./ledger.js";

/** How long an idle device lets the server wait for a change. */
export const WAIT_MS = 24_000;
/** How long devices may take to catch up. */
export const CATCH_UP_MS_MAX = 600_000;
const CONNECTED_AT_ONCE = 100;

export class Crowd implements Shared {
  readonly devices: Device[] = [];
  readonly ledger: Ledger = new Ledger();
  readonly counts = { changedKeys: 0, gaps: 0, listedPages: 0, errors: 0 };
  onChange: Shared["onChange"] = () => {};
  waitMs: Shared["waitMs"] = () => WAIT_MS;
  readonly fail: Shared["fail"];
  readonly #workspace: Workspace;

  constructor(workspace: Workspace) {
    this.#workspace = workspace;
    this.fail = workspace.fail;
  }

  /** The device is not connected yet. */
  add(signIn: SignIn, prefixes: readonly string[]): Device {
    const device = new Device(this, signIn, prefixes);
    this.devices.push(device);
    return device;
  }

  /** Connects devices group by group, and waits until they have caught up. */
  async connect(devices: readonly Device[] = this.devices): Promise<void> {
    for (let first = 0; first < devices.length; first += CONNECTED_AT_ONCE) {
      const group = devices.slice(first, first + CONNECTED_AT_ONCE);
      for (const device of group) device.connect();
      const isDone = async (): Promise<boolean> => group.every(({ isOnline }) => isOnline);
      await this.#workspace.until("the sync of the devices", isDone, CATCH_UP_MS_MAX);
    }
  }

  disconnect(): void {
    for (const device of this.devices) device.disconnect();
  }
}
