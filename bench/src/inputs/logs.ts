import { Random } from "@vclock/simulation";

/** A file that is read as a stream comes in chunks of this size, in characters. */
const CHUNK_LENGTH = 1 << 16;

interface Message {
  readonly from: number;
  readonly clock: Float64Array;
}

/**
 * A log without a mistake, in ShiViz's default format, in chunks.
 *
 * A quarter of the events are local. The others send a message, or receive one that is in flight.
 */
export function* shivizLog(events: number, hosts: number): Generator<string> {
  const random = new Random(1n);
  const clocks = Array.from({ length: hosts }, () => new Float64Array(hosts));
  const inFlight: Message[] = [];
  let chunk = "";
  for (let event = 0; event < events; event++) {
    const host = random.below(hosts);
    const clock = clocks[host] as Float64Array;
    clock[host] = (clock[host] as number) + 1;
    let text = `computes step ${event}`;
    if (random.chance(0.75)) {
      const message = inFlight.length < 2 * hosts ? undefined : inFlight.shift();
      text = message ? `receives from s${message.from + 1}` : `sends request ${event}`;
      if (message === undefined) inFlight.push({ from: host, clock: clock.slice() });
      message?.clock.forEach((counter, at) => (clock[at] = Math.max(clock[at] as number, counter)));
    }
    chunk += `${text}\ns${host + 1} ${clockJson(clock)}\n`;
    if (chunk.length < CHUNK_LENGTH) continue;
    yield chunk;
    chunk = "";
  }
  yield chunk;
}

/** Hosts without a known event are left out, as GoVector does. */
function clockJson(clock: Float64Array): string {
  let json = "";
  for (let at = 0; at < clock.length; at++) {
    if (clock[at] !== 0) json += `${json === "" ? "" : ", "}"s${at + 1}":${clock[at]}`;
  }
  return `{${json}}`;
}
