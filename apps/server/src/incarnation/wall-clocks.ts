/**
 * This server's wall clock, and how far those of the other members are from it. Servers ask each
 * other over HTTP.
 *
 * @see SPEC.md R-13
 */
import type { PeerStatus } from "@vclock/protocol";
import type { Log } from "../telemetry/log.js";
import type { WallTime } from "./loop.js";
import { adminPortOf, type Settings } from "../config/options.js";
import { type Neighbour, Neighbours } from "../http/page/neighbours.js";
import type { Trust } from "../trust/trust.js";

/** The reply to `GET /clock`. */
export interface ClockDocument {
  readonly name: string;
  readonly timeMs: number;
  /** What the server adds to its clock for expiry times, because most other clocks are ahead. */
  readonly correctionMs: number;
}

/**
 * Clocks are kept as offsets from the monotonic clock, so a measurement stays true when this
 * server's wall clock jumps.
 */
interface Measurement {
  readonly offsetMs: number;
  /** Half the round trip. */
  readonly errorMs: number;
  readonly correctionMs: number;
  readonly ownOffsetMs: number;
}

const MEASURE_MS = 1_000;
/** A smaller change of this server's clock does not count as a jump. */
const JUMP_MS = 500;

export class WallClocks {
  readonly #peers: readonly Neighbour[];
  readonly #neighbours: Neighbours;
  readonly #log: Log;
  readonly #measured = new Map<string, Measurement>();
  #ownOffsetMs = ownOffsetMs();
  #timer: NodeJS.Timeout | undefined;

  constructor({ name, members, admin }: Settings, trust: Trust, log: Log) {
    this.#neighbours = new Neighbours(members, name, trust);
    // If the member list is wrong about this server's HTTP port, those of the others may belong to
    // other programs.
    const isListed = members.some(
      (each) => each.name === name && adminPortOf(each) === admin?.port,
    );
    this.#peers = isListed && admin?.port !== 0 ? this.#neighbours.all : [];
    this.#log = log;
  }

  /**
   * Measures all members, and from then on those that are up. Await it before serving: a fast clock
   * would expire values meanwhile.
   */
  async start(peers: () => readonly PeerStatus[]): Promise<void> {
    await Promise.all(this.#peers.map((peer) => this.#measure(peer)));
    this.#timer = setInterval(() => this.#tick(peers()), MEASURE_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /**
   * The corrected clock, and its lead over the slowest corrected clock of a member. So the errors
   * that remain make values stay longer.
   */
  read(): WallTime {
    const timeMs = Date.now();
    const own = ownOffsetMs(timeMs);
    const correctionMs = this.#correctionMs(own);
    let leadMs = 0;
    for (const each of this.#measured.values())
      leadMs = Math.max(leadMs, -skewMs(each, own + correctionMs - each.correctionMs));
    return { timeMs: timeMs + correctionMs, leadMs };
  }

  /** This server's clock, as the other members get it. */
  report(): Omit<ClockDocument, "name"> {
    const timeMs = Date.now();
    return { timeMs, correctionMs: this.#correctionMs(ownOffsetMs(timeMs)) };
  }

  /** By member, how far its clock is at least ahead of this server's. Negative if it is behind. */
  skewsMs(): Record<string, number> {
    const own = ownOffsetMs();
    return Object.fromEntries([...this.#measured].map(([name, each]) => [name, skewMs(each, own)]));
  }

  /** If most of the clocks are ahead of this server's, the distance to their median. */
  #correctionMs(own: number): number {
    // Called for every read, and clocks seldom differ.
    let isBehind = false;
    for (const each of this.#measured.values()) isBehind ||= skewMs(each, own) > 0;
    if (!isBehind) return 0;
    const skews = [0, ...Array.from(this.#measured.values(), (each) => skewMs(each, own))];
    return Math.max(0, skews.sort((a, b) => a - b)[(skews.length - 1) >> 1] ?? 0);
  }

  #tick(peers: readonly PeerStatus[]): void {
    const own = ownOffsetMs();
    const jumpMs = Math.round(own - this.#ownOffsetMs);
    this.#ownOffsetMs = own;
    if (Math.abs(jumpMs) >= JUMP_MS)
      this.#log.warn({ event: "clock-jump", jumpMs }, `the wall clock jumped by ${jumpMs} ms`);
    for (const peer of this.#peers) {
      if (peers.some(({ name, up }) => up && name === peer.name)) void this.#measure(peer);
      else this.#missed(peer);
    }
  }

  async #measure(peer: Neighbour): Promise<void> {
    const options = { timeoutMs: MEASURE_MS, token: undefined };
    const sentMs = performance.now();
    const reply = await this.#neighbours.ask(peer, "/clock", options).catch(() => undefined);
    const { name, timeMs, correctionMs } = (reply ?? {}) as Partial<ClockDocument>;
    if (name !== peer.name || typeof timeMs !== "number" || typeof correctionMs !== "number")
      return this.#missed(peer);
    const errorMs = (performance.now() - sentMs) / 2;
    const offsetMs = timeMs - sentMs - errorMs;
    this.#measured.set(name, { offsetMs, errorMs, correctionMs, ownOffsetMs: ownOffsetMs() });
  }

  /**
   * The last measurement stays, unless this server's clock has jumped since and another member
   * agrees with it now: after a suspend, the missing member's clock has moved on, too.
   */
  #missed({ name }: Neighbour): void {
    const own = ownOffsetMs();
    const isRecent = (each: Measurement): boolean => Math.abs(own - each.ownOffsetMs) < JUMP_MS;
    const agrees = (each: Measurement): boolean => Math.abs(skewMs(each, own)) < JUMP_MS;
    const last = this.#measured.get(name);
    if (last === undefined || isRecent(last) || agrees(last)) return;
    if ([...this.#measured.values()].some(agrees)) this.#measured.delete(name);
  }
}

/**
 * A time and its correction must come from one reading: the clock can jump between two, and values
 * would then expire early.
 */
function ownOffsetMs(timeMs = Date.now()): number {
  return timeMs - performance.now();
}

/** Only the part of the difference that the delay of the measurement cannot explain. */
function skewMs({ offsetMs, errorMs }: Measurement, ownMs: number): number {
  const certainMs = Math.floor(Math.abs(offsetMs - ownMs) - errorMs);
  return certainMs <= 1 ? 0 : Math.sign(offsetMs - ownMs) * certainMs;
}
