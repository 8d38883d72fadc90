import { expect, it } from "vitest";
import type { Connection } from "../network/connection.js";
import type { Core } from "../network/core.js";
import { PushRate } from "./push-rate.js";

/** Those of 2,000 records with six fields. */
const KEYS = 14_000;
const ROUND_TRIP_MS = 100;

function connect(savedRequests?: number): Connection {
  return { hello: { requestsPerSecond: 50, keysPerRequest: 16, savedRequests } } as Connection;
}

function start() {
  const clock = { nowMs: 0, isDue: (atMs: number): boolean => atMs <= clock.nowMs };
  const rate = new PushRate(clock as Core);
  const secondsToPush = (connection: Connection, keys = KEYS): number => {
    const beganMs = clock.nowMs;
    for (let left = keys; left > 0; clock.nowMs += ROUND_TRIP_MS) {
      while (!rate.isDue) clock.nowMs++;
      const sent = Math.min(left, rate.keysMax(connection));
      expect(sent).toBeLessThanOrEqual(256);
      rate.spend(connection, sent);
      left -= sent;
    }
    return (clock.nowMs - beganMs) / 1_000;
  };
  return { clock, secondsToPush };
}

it("pushes a burst, then keeps to its share, and saves up for a minute at most", () => {
  const { clock, secondsToPush } = start();
  const connection = connect(3_000);
  for (const pauseMs of [0, 61_000, 3_600_000]) {
    clock.nowMs += pauseMs;
    expect(secondsToPush(connection)).toBeLessThan(7);
    secondsToPush(connection);
    expect(secondsToPush(connection)).toBeGreaterThan(40);
  }
});

it.each([undefined, 0])("has no burst at a server whose hello has the savings %s", (saved) => {
  const { secondsToPush } = start();
  secondsToPush(connect(3_000), 1);
  expect(secondsToPush(connect(saved))).toBeGreaterThan(40);
});
