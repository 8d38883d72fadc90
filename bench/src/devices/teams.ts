/** An app on a site: each user has a device, a private prefix, and one space with a few others. */
import { setTimeout as delay } from "node:timers/promises";
import { addMembers } from "@vclock/local/spaces";
import { connect } from "@vclock/sdk";
import { Crowd, WAIT_MS } from "../crowd/crowd.js";
import type { Device } from "../crowd/device.js";
import { STANDARD_LOAD } from "../load/workload.js";
import type { EndUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import type { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";
import { inGroups, KEYS_PER_USER } from "./app.js";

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
  readonly #workspace: Workspace;
  readonly #crowd: Crowd;
  #edits = 0;

  constructor(
    workspace: Workspace,
    readonly site: Cluster,
    readonly users: EndUsers,
  ) {
    this.#workspace = workspace;
    this.#crowd = new Crowd(workspace);
    this.#crowd.waitMs = ({ phase }) => this.#untilTurnMs(phase);
  }

  /** Writes the data of so many users, and waits until their devices have it. */
  async start(count: number): Promise<void> {
    await this.#fill(count);
    const { httpAddresses } = this.site;
    for (let at = 0; at < count; at++) {
      // As behind a load balancer, which knows nothing of parts.
      const servers = [`ws://${httpAddresses[at % httpAddresses.length]}`];
      const token = this.users.tokenOf("app", userOf(at));
      this.#crowd.add({ servers, token }, [homeOf(at), spaceOf(at)]);
    }
    await this.#crowd.connect();
  }

  /**
   * Makes edits in spaces at a steady rate, and waits until their authors have them back.
   * @returns how many there were
   */
  async edit(perSecond: number, forMs: number): Promise<number> {
    const startMs = performance.now();
    const count = Math.ceil((perSecond * forMs) / 1_000);
    const { devices, counts } = this.#crowd;
    const { errors } = counts;
    let synced = 0;
    for (let made = 0; made < count; made++) {
      await delay(startMs + (1_000 * made) / perSecond - performance.now());
      const at = (STRIDE * this.#edits++) % devices.length;
      const prefix = spaceOf(at);
      const updates = [[`${prefix}cards/{${at}}/title`, VALUE]] as const;
      void (devices[at] as Device).edit({ prefix, updates }).then(() => synced++);
    }
    await this.#workspace.until("the edits", async () => synced === count);
    if (counts.errors > errors)
      throw new Error(
        "a device got an error, or lost its connection: the machine may be overloaded",
      );
    return count;
  }

  close(): void {
    this.#crowd.disconnect();
  }

  #untilTurnMs(phase: number): number {
    const { roundMs } = this;
    return Math.ceil(roundMs - ((performance.now() + phase * roundMs) % roundMs));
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
