/**
 * Turns in which all servers process everything that waits for them: to prepare a world and to heal
 * it.
 */
import { DEFAULT_TUNING, type Input } from "@vclock/replica";
import { Draft, type Ground } from "./draft.js";
import type { Cells } from "./layout.js";
import { nameOfServer } from "./machine.js";

/**
 * Each server gets all its messages, and its batch becomes durable.
 *
 * @returns the next state; `undefined` if there is nothing to do
 * @throws Violation
 */
export function takeTurn(ground: Ground, cells: Cells): Draft | undefined {
  const { layout, flights } = ground;
  const draft = new Draft(ground, cells);
  const waiting: number[][] = Array.from({ length: layout.servers }, () => []);
  for (const flight of draft.cells.splice(layout.flights))
    waiting[flights.get(flight).to]?.push(flight);
  let isQuiet = true;
  // Checked before the first step, because steps make new batches.
  const batches = waiting.map((_, server) => hasBatch(draft, server));
  for (let server = 0; server < layout.servers; server++) {
    const flightIds = waiting[server] ?? [];
    const isDurable = batches[server] === true;
    if (!isDurable && flightIds.length === 0) continue;
    isQuiet = false;
    // A server that stopped in this turn gets nothing.
    if (!draft.place(server).isUp) continue;
    draft.take(server, `turn ${isDurable} ${flightIds.join()}`, () => [
      ...(isDurable ? [{ type: "durable" } as const] : []),
      ...flightIds.map((id) => received(ground, id)),
    ]);
  }
  return isQuiet ? undefined : draft;
}

/** The time of one heartbeat passes at every server. @throws Violation */
export function passHeartbeat(ground: Ground, cells: Cells): Draft {
  const { layout, world } = ground;
  const heartbeatMs = world.tuning?.heartbeatMs ?? DEFAULT_TUNING.heartbeatMs;
  const draft = new Draft(ground, cells);
  for (let server = 0; server < layout.servers; server++) {
    const place = draft.place(server);
    if (place.isUp)
      draft.take(server, "heartbeat", () => [{ type: "tick" }], place.nowMs + heartbeatMs);
  }
  return draft;
}

/** All processes stop at once and lose their batches. */
export function powerFailure({ layout, places }: Ground, cells: Cells): Cells {
  const dark = cells.slice(0, layout.flights);
  for (let server = 0; server < layout.servers; server++) {
    const place = places.get(cells[server] as number);
    if (place.isUp) dark[server] = places.crash(place, false).id;
  }
  dark[layout.links] = 0;
  return dark;
}

/** Starts and connects all servers. @throws Violation */
export function connectAll(ground: Ground, cells: Cells): Draft {
  const { layout } = ground;
  const draft = new Draft(ground, cells);
  for (let server = 0; server < layout.servers; server++) draft.start(server);
  for (let b = 1; b < layout.servers; b++) {
    for (let a = 0; a < b; a++) if (!layout.isLinked(draft.cells, a, b)) draft.connect(a, b);
  }
  return draft;
}

function hasBatch(draft: Draft, server: number): boolean {
  const place = draft.place(server);
  return place.isUp && place.batch !== undefined;
}

function received({ flights }: Ground, id: number): Input {
  const { from, message } = flights.get(id);
  return { type: "message", peer: nameOfServer(from), message };
}
