/**
 * What a browser does for the tabs of one user: they share a storage, hear of each other's writes,
 * and elect the one that syncs. It stands in for `sync/tabs.ts`, which needs real locks.
 *
 * @see SPEC.md D-8
 */
import { type DeviceStorage, memoryStorage } from "../../../src/index.js";
import type { Engine } from "../../../src/sync/engine.js";
import type { World } from "../world.js";

export interface BrowserOptions {
  /** How long a message takes from one tab to the others. */
  readonly messageMs: number;
  /** Without locks, each tab syncs. */
  readonly hasLocks: boolean;
}

export class Browser {
  readonly storage: DeviceStorage;
  /** In the order in which they have opened. The first one has the lock. */
  readonly #engines: Engine[] = [];
  readonly #hasLocks: boolean;

  constructor(world: World, { messageMs, hasLocks }: BrowserOptions) {
    const shared = memoryStorage();
    this.#hasLocks = hasLocks;
    this.storage = {
      ...shared,
      append: async (entry) => {
        const isAdded = await shared.append(entry);
        if (isAdded && this.#engines.length > 1) world.after(messageMs, () => void this.refresh());
        return isAdded;
      },
    };
  }

  /** Call it when the engine is open. */
  add(engine: Engine): void {
    this.#engines.push(engine);
    if (!this.#hasLocks || this.#engines.length === 1) return;
    engine.lead(false);
    for (const each of this.#engines) each.monitor.listen(this.#reportStatus);
    this.#reportStatus();
  }

  remove(engine: Engine): void {
    const at = this.#engines.indexOf(engine);
    this.#engines.splice(at, 1);
    if (at === 0 && this.#hasLocks) this.#engines[0]?.lead(true);
  }

  /** Lets each tab read what the others have stored. */
  async refresh(): Promise<void> {
    if (this.#engines.length > 1)
      await Promise.all(this.#engines.map(({ database }) => database.refresh()));
  }

  readonly #reportStatus = (): void => {
    const [leader, ...others] = this.#engines;
    if (leader === undefined) return;
    const { online, error, progress } = leader.monitor.status;
    for (const engine of others) {
      engine.monitor.update(engine.state, engine.prefixes, { online, error, progress });
      // This makes a call of `synced` look at the new status.
      engine.lead(false);
    }
  };
}
