/**
 * When the connections of this process send their requests.
 *
 * Waking a server costs more than a request. So if there are several requests, they wait until the
 * program has handled all pending socket input. The requests that it makes in response then share
 * one write, and a server receives those of several clients at once.
 */

// Not the global: if the fake timers of a test dropped the call, no connection would send again.
import { setImmediate } from "node:timers";

/** Requests of all connections, queued or in flight. */
let requests = 0;
let waiting: (() => void)[] = [];

export function countRequest(change: 1 | -1): void {
  requests += change;
}

/** Calls `send` later in this turn of the event loop. */
export function sendSoon(send: () => void): void {
  // A single request has no others to wait for.
  if (requests === 1) process.nextTick(send);
  else if (waiting.push(send) === 1) setImmediate(sendAll);
}

function sendAll(): void {
  const all = waiting;
  waiting = [];
  for (const send of all) send();
}
