/**
 * Traces what a server's process does: each event with a vector clock, the recent ones kept in a
 * ring.
 *
 * The clocks count events, apart from the store's version vector, which counts updates. Their
 * stamps ride on frames between servers, so that of any two events of any two servers it is known
 * which can have caused the other. A frame that only keeps a connection alive carries a stamp, too,
 * but is no event.
 *
 * Recording only fills a slot. Clocks and texts are made when a client reads the events.
 *
 * @see Fidge 1988, Timestamps in Message-Passing Systems That Preserve the Partial Ordering
 * @see Mattern 1989, Virtual Time and Global States of Distributed Systems
 */
import { nodeId, type NodeId, VectorClock, type VersionVector } from "@vclock/clock";
import type { PeerMessage, TracedEvent, TraceReply } from "@vclock/protocol";
import { isReceiptKey } from "@vclock/protocol/internal";
import type { Effects, Envelope } from "@vclock/replica";
import { randomName } from "../../config/identity.js";
import type { Settings } from "../../config/options.js";
import { batchOf, describeHappening, type Happening, happeningOf, sending } from "./happening.js";
import { KnownEvents } from "./known.js";
import { Ring, Slot } from "./ring.js";

export interface TracerParts {
  readonly name: string;
  /** A random id of this process. Each process has its own line of events. */
  readonly run: string;
  /** How many events are kept, at least 1. */
  readonly eventsMax: number;
  /** The wall clock, in milliseconds since 1970. */
  readonly wallMs: () => number;
}

/** Some of the events that are kept. */
export type TracedEvents = Pick<TraceReply, "events" | "next" | "newest" | "dropped">;

export class EventTracer {
  /** This line of events: `s1#k3q9x7`. */
  readonly host: NodeId;
  readonly #wallMs: () => number;
  readonly #ring: Ring<Slot>;
  readonly #known: KnownEvents;
  #stamp: VectorClock | undefined;
  /** Called after an event was recorded, once. */
  #wake: (() => void) | undefined;

  /** Starts with the event that the process has started. */
  constructor({ name, run, eventsMax, wallMs }: TracerParts) {
    this.host = nodeId(`${name}#${run}`);
    this.#wallMs = wallMs;
    this.#ring = new Ring(eventsMax, () => new Slot());
    this.#known = new KnownEvents(this.host);
    this.record({ kind: "started" });
  }

  /** The number of the newest event. */
  get newest(): number {
    return this.#ring.newest;
  }

  /** Records an event, causally after all earlier events and received stamps. O(1). */
  record(happening: Happening, atMs: number = this.#wallMs()): void {
    const slot = this.#ring.next();
    slot.happening = happening;
    slot.known = this.#known.clock;
    slot.atMs = atMs;
    this.#stamp = undefined;
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.();
  }

  /** The stamp for a frame that leaves now: all that is known here, the newest event included. */
  carry(): VectorClock {
    this.#stamp ??= this.#clockOf(this.newest, this.#known.clock);
    return this.#stamp;
  }

  /** Merges the stamp of a received frame, so that later events come after it. Records no event. */
  take(stamp: VectorClock): void {
    if (this.#known.take(stamp)) this.#stamp = undefined;
  }

  /** Records the events of a step, before its messages are sent. */
  stepped({ events, notes }: Effects): void {
    for (const { event, fields } of notes) {
      if (event === "phase")
        this.record({ kind: "phase", from: String(fields["from"]), to: String(fields["to"]) });
    }
    if (events.length === 0) return;
    const atMs = this.#wallMs();
    for (const event of events)
      if (!("key" in event && isReceiptKey(event.key))) this.record(happeningOf(event), atMs);
  }

  /**
   * A message is about to leave for the first time.
   * @param envelopes which it is in, among others.
   * @returns its stamp
   */
  sends(message: PeerMessage, envelopes: readonly Envelope[]): VectorClock {
    const happening = sending(message, envelopes);
    if (happening !== undefined) this.record(happening);
    return this.carry();
  }

  /** A message has arrived, with its stamp if it had one. */
  receives(message: PeerMessage, stamp: VectorClock | undefined, peer: string): void {
    if (stamp !== undefined) this.take(stamp);
    // Other messages become events when the replica takes them in.
    if (message.type === "operations")
      this.record({ kind: "received", batch: batchOf(message), peer });
  }

  /** The events after this number, at most so many, the earliest first. */
  read(after: number, limit: number): TracedEvents {
    const { oldest, newest } = this.#ring;
    const first = Math.max(after + 1, oldest);
    const events: TracedEvent[] = [];
    for (let n = first; n <= newest && events.length < limit; n++) {
      const kept = this.#ring.at(n);
      if (kept !== undefined) events.push(this.#eventOf(n, kept));
    }
    const next = Math.max(after, first - 1 + events.length);
    return { events, next, newest, dropped: Math.max(0, first - 1 - after) };
  }

  /** Calls back at the next event, once; a later call takes the place of an earlier one. */
  onNext(wake: (() => void) | undefined): void {
    this.#wake = wake;
  }

  #eventOf(n: number, { happening, known, atMs }: Slot): TracedEvent {
    const clock = this.#clockOf(n, known);
    return { n, clock, kind: happening.kind, ...describeHappening(happening), atMs };
  }

  #clockOf(n: number, known: VersionVector): VectorClock {
    return VectorClock.fromVersionVector(known.with(this.host, n));
  }
}

/** The length of the process id in stamps: enough to tell a server's processes apart. */
const TRACED_RUN_LENGTH = 8;

/** The tracer of a server's process; `undefined` when it is to trace nothing. */
export function tracerFor({ name, traceEvents }: Settings): EventTracer | undefined {
  if (traceEvents === 0) return undefined;
  const run = randomName().slice(0, TRACED_RUN_LENGTH);
  return new EventTracer({ name, run, eventsMax: traceEvents, wallMs: () => Date.now() });
}
