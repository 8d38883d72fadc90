/**
 * When the connections of this process send their requests.
 *
 * Waking a server costs more than a request. So if there are several requests, they wait until the
 * program has handled all pending socket input. The requests that it makes in response then share
 * one write, and a server receives those of several clients at once.
 */

/** Requests of all connections, queued or in flight. */
let requests = 0;
let waiting: (() => void)[] = [];
/** A test's fake timers can drop the call of `sendAll`, and no connection would send again. */
let scheduledWith: typeof setImmediate | undefined;

export function countRequest(change: 1 | -1): void {
  requests += change;
}

/** Calls `send` later in this turn of the event loop. */
export function sendSoon(send: () => void): void {
  // A single request has no others to wait for.
  if (requests === 1) process.nextTick(send);
  else if (waiting.push(send) === 1 || scheduledWith !== setImmediate) {
    scheduledWith = setImmediate;
    setImmediate(sendAll);
  }
}

function sendAll(): void {
  const all = waiting;
  waiting = [];
  for (const send of all) send();
}
