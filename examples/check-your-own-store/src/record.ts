/**
 * Runs clients that read and write a store, and records what they did and saw: one JSON object a
 * line, the input of the checker.
 *
 * To check your own store, replace the three calls marked "your store". The clients can also be
 * real ones, in many processes and any language: a history is only text.
 */
import { CausalContext, formatDot } from "@vclock/clock";

import type { StoreNode } from "./store.js";

const STEPS = 60;
const KEYS = ["lunch", "colour"];

/** @param seed the same seed gives the same history */
export function record<Node extends StoreNode<Node>>(
  open: (name: string, now: () => number) => Node,
  seed: number,
): string {
  const below = generator(seed);
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T;
  let nowMs = 0;
  const history: object[] = [{ history: 1, model: "multi-value", servers: 3 }];

  // Three clients, each with its own node. The nodes' clocks are wrong by up to 50 ms.
  const clients = ["ada", "bob", "cy"].map((session, i) => {
    const server = `s${i + 1}`;
    const offMs = below(100) - 50;
    const node = open(server, () => nowMs + offMs);
    /** What this client has seen of each key. */
    const seen = new Map<string, CausalContext>();
    const log = (what: object): unknown =>
      history.push({ session, server, start: nowMs, end: nowMs + 1, outcome: "ok", ...what });

    function read(key: string, final = false): void {
      const { versions, clock } = node.read(key); // your store: a read
      seen.set(key, CausalContext.of(clock));
      const values = versions.map(({ value }) => value);
      const dots = versions.map(({ dot }) => formatDot(dot));
      log({ operation: "read", key, values, dots, clock, final });
    }

    function write(key: string): void {
      const value = `${session}'s of ${nowMs} ms`; // every write has a different value
      const context = seen.get(key) ?? CausalContext.empty;
      const dot = node.write(key, value, context); // your store: a write
      log({ operation: "update", key, value, context, dot: formatDot(dot) });
    }

    return { node, read, write };
  });

  for (let step = 0; step < STEPS; step++, nowMs += 10) {
    const { node, read, write } = pick(clients);
    const key = pick(KEYS);
    const other = pick(clients).node;
    pick([() => read(key), () => write(key), () => node.pull(other)])(); // your store: two nodes synchronize
  }

  // In the end, all nodes synchronize, and every client reads every key once more.
  for (let round = 0; round < 2; round++) {
    for (const a of clients) for (const b of clients) a.node.pull(b.node);
  }
  for (const { read } of clients) for (const key of KEYS) read(key, true);
  return history.map((line) => `${JSON.stringify(line)}\n`).join("");
}

/**
 * Random numbers from 0 up to, not including, a limit: the linear congruential generator of ANSI C.
 */
function generator(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}
