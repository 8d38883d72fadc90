/** The network between the servers of one cluster, and what is wrong with it at the moment. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { type Delivery, TcpLink } from "@vclock/toolkit/tcp-link";
import { everyServer, type Position } from "../scenario/types.js";
import { type FrameFaults, FrameFilter, type FrameSetup, NO_FRAME_FAULTS } from "./frames.js";

/** Everything that the servers `from` send to the servers `to`. */
export interface Cut {
  readonly from: readonly Position[];
  readonly to: readonly Position[];
}

/** The cuts that keep each group from reaching the others. */
export function cutsBetween(groups: readonly (readonly Position[])[]): Cut[] {
  return groups.flatMap((from) => groups.filter((to) => to !== from).map((to) => ({ from, to })));
}

/**
 * What a cut does: bytes vanish, connections are reset, or whole frames vanish while connections
 * survive.
 */
export type CutStyle = "silent" | "reset" | "swallow";

/** Where several cuts meet, the first of these wins. */
const STYLES: readonly (readonly [CutStyle, Delivery])[] = [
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
  readonly #cuts = new Set<Cut & { readonly how: CutStyle }>();
  readonly #faults = new Set<Cut & { readonly faults: FrameFaults }>();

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
   * Adds cuts to those that exist.
   *
   * @returns a function that undoes only these
   */
  cut(cuts: readonly Cut[], how: CutStyle): () => void {
    const added = cuts.map((each) => ({ ...each, how }));
    for (const each of added) this.#cuts.add(each);
    this.#apply();
    return () => {
      for (const each of added) this.#cuts.delete(each);
      this.#apply();
    };
  }

  /** Replaces all cuts by these. */
  partition(cuts: readonly Cut[], how: CutStyle): void {
    this.#cuts.clear();
    this.cut(cuts, how);
  }

  /**
   * Adds frame faults to those that exist.
   *
   * @returns a function that ends only these
   */
  disturb(where: Cut, faults: FrameFaults): () => void {
    const added = { ...where, faults };
    this.#faults.add(added);
    return () => void this.#faults.delete(added);
  }

  /** Undoes all cuts and ends all frame faults. */
  heal(): void {
    this.#cuts.clear();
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
    const cuts = [...this.#cuts].filter((each) => affects(each, from, to));
    const found = STYLES.find(([style]) => cuts.some(({ how }) => how === style));
    if (found !== undefined) return found[1];
    return this.#paused.has(from) || this.#paused.has(to) ? "hold" : "pass";
  }
}

function affects(cut: Cut, from: Position, to: Position): boolean {
  return cut.from.includes(from) && cut.to.includes(to);
}
