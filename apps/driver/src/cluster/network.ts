/** The network between the servers of one cluster, and what is wrong with it at the moment. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { type Delivery, TcpLink } from "@vclock/toolkit/tcp-link";
import { everyServer, type Position } from "../scenario/types.js";
import { type FrameFaults, FrameFilter, type FrameSetup, NO_FRAME_FAULTS } from "./frames.js";

/** Everything that the servers `from` send to the servers `to`. */
export interface Direction {
  readonly from: readonly Position[];
  readonly to: readonly Position[];
}

/** The directions from each group to the others. */
export function directionsBetween(groups: readonly (readonly Position[])[]): Direction[] {
  return groups.flatMap((from) => groups.filter((to) => to !== from).map((to) => ({ from, to })));
}

/**
 * What a disconnect does: bytes vanish, connections are reset, or whole frames vanish while
 * connections survive.
 */
export type DisconnectStyle = "silent" | "reset" | "swallow";

/** Where several disconnects meet, the first of these wins. */
const STYLES: readonly (readonly [DisconnectStyle, Delivery])[] = [
  ["reset", "reset"],
  ["silent", "drop"],
  ["swallow", "swallow"],
];

/** What the server `from` connects to in order to reach the server `to`. */
interface PeerLink {
  readonly from: Position;
  readonly to: Position;
  readonly link: TcpLink;
}

export class Network {
  readonly #links: PeerLink[] = [];
  readonly #paused = new Set<Position>();
  readonly #disconnects = new Set<Direction & { readonly how: DisconnectStyle }>();
  readonly #faults = new Set<Direction & { readonly faults: FrameFaults }>();

  private constructor() {}

  /** @param frames needed to disturb single frames */
  static async open(servers: number, frames?: FrameSetup): Promise<Network> {
    const network = new Network();
    for (const from of everyServer(servers)) {
      for (const to of everyServer(servers).filter((each) => each !== from)) {
        const link = await TcpLink.open(undefined, (emit) => ({
          toServer:
            frames && new FrameFilter(emit.toServer, frames, () => network.faults(from, to)),
          toClient:
            frames && new FrameFilter(emit.toClient, frames, () => network.faults(to, from)),
        }));
        network.#links.push({ from, to, link });
      }
    }
    return network;
  }

  /** The port at which `from` reaches `to`; 0 when they are the same. */
  port(from: Position, to: Position): number {
    return this.#links.find((each) => each.from === from && each.to === to)?.link.port ?? 0;
  }

  /** Tells all links to a server where it listens; `undefined` while it is down. */
  aim(to: Position, port: number | undefined): void {
    const target = port === undefined ? undefined : { host: LOOPBACK, port };
    for (const each of this.#links) if (each.to === to) each.link.aim(target);
  }

  /** Holds back everything to and from a paused server. */
  setPaused(position: Position, isPaused: boolean): void {
    if (isPaused) this.#paused.add(position);
    else this.#paused.delete(position);
    this.#apply();
  }

  /**
   * Adds disconnects to those that exist.
   *
   * @returns a function that undoes only these
   */
  disconnect(directions: readonly Direction[], how: DisconnectStyle): () => void {
    const added = directions.map((each) => ({ ...each, how }));
    for (const each of added) this.#disconnects.add(each);
    this.#apply();
    return () => {
      for (const each of added) this.#disconnects.delete(each);
      this.#apply();
    };
  }

  /** Replaces all disconnects by these. */
  partition(directions: readonly Direction[], how: DisconnectStyle): void {
    this.#disconnects.clear();
    this.disconnect(directions, how);
  }

  /**
   * Adds frame faults to those that exist.
   *
   * @returns a function that ends only these
   */
  disturb(where: Direction, faults: FrameFaults): () => void {
    const added = { ...where, faults };
    this.#faults.add(added);
    return () => void this.#faults.delete(added);
  }

  /** Undoes all disconnects and ends all frame faults. */
  heal(): void {
    this.#disconnects.clear();
    this.#faults.clear();
    this.#apply();
  }

  /** The faults of frames from one server to another: of each kind the worst. */
  faults(from: Position, to: Position): FrameFaults {
    const names = Object.keys(NO_FRAME_FAULTS) as (keyof FrameFaults)[];
    const found = [...this.#faults].filter((each) => affects(each, from, to));
    return found.reduce<FrameFaults>((worst, { faults }) => {
      const entries = names.map((name) => [name, Math.max(worst[name], faults[name])]);
      return Object.fromEntries(entries);
    }, NO_FRAME_FAULTS);
  }

  async close(): Promise<void> {
    await Promise.all(this.#links.map(({ link }) => link.close()));
  }

  #apply(): void {
    for (const { from, to, link } of this.#links) {
      link.set({ toServer: this.#delivery(from, to), toClient: this.#delivery(to, from) });
    }
  }

  #delivery(from: Position, to: Position): Delivery {
    const disconnects = [...this.#disconnects].filter((each) => affects(each, from, to));
    const found = STYLES.find(([style]) => disconnects.some(({ how }) => how === style));
    if (found !== undefined) return found[1];
    return this.#paused.has(from) || this.#paused.has(to) ? "hold" : "pass";
  }
}

function affects(direction: Direction, from: Position, to: Position): boolean {
  return direction.from.includes(from) && direction.to.includes(to);
}
