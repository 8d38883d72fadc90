/** An app on a site: each user has a device, a private prefix, and one space with a few others. */
import { setTimeout as delay } from "node:timers/promises";
import { addMembers } from "@vclock/local/spaces";
import { connect } from "@vclock/sdk";
import { STANDARD_LOAD } from "../load/workload.js";
import type { EndUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import type { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";
import { inGroups, KEYS_PER_USER, OPENED_AT_ONCE } from "./app.js";
import { Crowd, WAIT_MS } from "./crowd.js";

const OWN = ["users/{sub}/"];
export const PERMISSIONS = {
  app: { write: OWN, watch: OWN, spaces: "spaces/" },
  backend: { write: ["spaces/", "users/"] },
};
export const PATTERNS = ["users/*/"];
export const TEAM_SIZE = 10;

const VALUE = new Uint8Array(STANDARD_LOAD.valueBytes);
/** A prime, so that the devices take turns, and successive edits are in different spaces. */
const STRIDE = 7_919;

const userOf = (device: number): string => `user-${device}`;
const homeOf = (device: number): string => `users/${userOf(device)}/`;

function spaceOf(device: number): string {
  return `spaces/{app:${userOf(device - (device % TEAM_SIZE))}/team}/`;
}

export class Teams {
  /** In this time, each idle device asks once. They are spread over it, as real ones are. */
  roundMs: number = WAIT_MS;
  /** One for each worker. */
  readonly #crowds: readonly Crowd[];
  readonly #devices: ReturnType<Crowd["add"]>[] = [];
  #edits = 0;

  constructor(
    readonly site: Cluster,
    readonly users: EndUsers,
  ) {
    this.#crowds = site.httpAddresses.map((address) => new Crowd(`ws://${address}`));
    for (const crowd of this.#crowds) crowd.waitMs = ({ phase }) => this.#untilTurnMs(phase);
  }

  /** Writes the data of so many users, and waits until their devices have it. */
  async start(workspace: Workspace, count: number): Promise<void> {
    await this.#fill(count);
    for (let at = 0; at < count; at++) {
      // As behind a load balancer, which knows nothing of parts.
      const crowd = this.#crowds[at % this.#crowds.length] as Crowd;
      this.#devices.push(crowd.add(this.users.tokenOf("app", userOf(at)), homeOf(at), spaceOf(at)));
      if ((at + 1) % OPENED_AT_ONCE === 0 || at + 1 === count)
        await workspace.until("the first sync", async () => this.#online === at + 1);
    }
  }

  /**
   * Makes edits in spaces at a steady rate, and waits until their authors have them back.
   * @returns how many there were
   */
  async edit(perSecond: number, forMs: number): Promise<number> {
    const startMs = performance.now();
    const count = Math.ceil((perSecond * forMs) / 1_000);
    const failures: unknown[] = [];
    const edits: Promise<unknown>[] = [];
    for (let made = 0; made < count; made++) {
      await delay(startMs + (1_000 * made) / perSecond - performance.now());
      const at = (STRIDE * this.#edits++) % this.#devices.length;
      const edit = this.#devices[at]?.edit(`${spaceOf(at)}cards/{${at}}/title`, VALUE);
      edits.push(Promise.resolve(edit).catch((error: unknown) => failures.push(error)));
    }
    await Promise.all(edits);
    if (failures.length > 0) throw failures[0];
    return count;
  }

  close(): void {
    for (const crowd of this.#crowds) crowd.close();
  }

  #untilTurnMs(phase: number): number {
    const { roundMs } = this;
    return Math.ceil(roundMs - ((performance.now() + phase * roundMs) % roundMs));
  }

  get #online(): number {
    return this.#crowds.reduce((sum, { online }) => sum + online, 0);
  }

  async #fill(count: number): Promise<void> {
    const token = this.users.tokenOf("backend", "backend");
    const backend = await connect({ servers: this.site.addresses, token, timeoutMs: TIMEOUT_MS });
    await inGroups(count, async (device) => {
      const keys = Array.from({ length: KEYS_PER_USER }, (_, at) => `${homeOf(device)}{${at}}`);
      await backend.updateMany(keys.map((key) => [key, VALUE] as const));
      if (device % TEAM_SIZE === 0) return;
      const members = { [`app:${userOf(device)}`]: "writer" } as const;
      await addMembers(backend, { space: spaceOf(device), members, list: "users/{sub}/spaces/" });
    });
    await backend.close();
  }
}
