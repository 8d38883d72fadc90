/** Some members of one space, each with a local copy and a cursor. */
import { setTimeout as delay } from "node:timers/promises";
import { type Local, memoryStorage, openLocal } from "@vclock/local";
import { openPresence, type Presence } from "@vclock/local/presence";
import { TIMEOUT_MS } from "../systems/system.js";

export const SPACE = "spaces/{app:owner/team}/";
export const MOVES_PER_SECOND = 30;
/** About the time between two writes of a member. */
const SPREAD_MS = 400;

export type Activity = "absent" | "resting" | "moving";

export interface SignIn {
  readonly servers: string;
  readonly token: string;
}

export class Members {
  readonly devices: readonly Local[];
  presences: Presence[] = [];
  #mover: NodeJS.Timeout | undefined;
  #moves = 0;

  private constructor(devices: readonly Local[]) {
    this.devices = devices;
  }

  static async open(signIns: readonly SignIn[]): Promise<Members> {
    const open = async (signIn: SignIn): Promise<Local> => {
      const device = await openLocal({ ...signIn, prefixes: [SPACE], storage: memoryStorage() });
      await device.synced({ signal: AbortSignal.timeout(TIMEOUT_MS) });
      return device;
    };
    return new Members(await Promise.all(signIns.map(open)));
  }

  /** The members start one after another. In step, their writes would share batches. */
  async begin(activity: Activity): Promise<void> {
    clearInterval(this.#mover);
    await Promise.all(this.presences.map((presence) => presence.close()));
    this.presences = [];
    if (activity === "absent") return;
    if (activity === "moving")
      this.#mover = setInterval(() => this.#move(), 1_000 / MOVES_PER_SECOND);
    for (const device of this.devices) {
      this.presences.push(openPresence(device, SPACE));
      await delay(SPREAD_MS / this.devices.length);
    }
    this.#move();
  }

  /** Sends a cursor, as a text editor would. */
  #move(): void {
    const item = { client: 3_141_592_653, clock: ++this.#moves };
    const position = { type: null, tname: "text", item, assoc: 0 };
    const state = { user: { color: "#30bced" }, cursor: { anchor: position, head: position } };
    for (const presence of this.presences) presence.set(state);
  }
}
