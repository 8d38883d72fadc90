import { nodeId, VersionVector } from "@vclock/clock";
import type { Pull, Pulled } from "@vclock/protocol";
import { expect, it } from "vitest";
import type { Core } from "../../state/core.js";
import { NextAnswer } from "./next-answer.js";

const until = VersionVector.of([[nodeId("a~00000001"), 9]]);
const none = VersionVector.empty;

const question = (request: number, key: string): Pull => ({
  type: "pull",
  request,
  clock: none,
  since: none,
  cursor: { until, key, dot: undefined },
});

/** Parts of one letter: "a", "b" and so on. */
function source() {
  const made: string[] = [];
  const state = { durable: {}, identity: {} };
  const next = new NextAnswer({ state } as Core, (_, { request, cursor }) => {
    const key = String.fromCharCode((cursor?.key ?? "").charCodeAt(0) + 1);
    made.push(key);
    const reply: Partial<Pulled> = { request, part: "chunk", everyKey: true };
    return { ...reply, cursor: { until, key, dot: undefined } } as Pulled;
  });
  return { made, state, next };
}

it("prepares a part once, for the next question (R-4)", () => {
  const { made, next } = source();
  next.answer("s2", question(1, "a"));
  expect(next.isWanted).toBe(true);
  next.prepare();
  next.prepare();
  expect(next.isWanted).toBe(false);
  expect(made).toEqual(["b", "c"]);
  expect(next.answer("s2", question(2, "b"))).toMatchObject({ request: 2, cursor: { key: "c" } });
  expect(made).toEqual(["b", "c"]);
});

it("answers other questions anew (R-4)", () => {
  const { made, next } = source();
  for (const [peer, pull] of [
    ["s3", question(2, "b")],
    ["s2", question(2, "x")],
    ["s2", question(3, "b")],
    ["s2", { ...question(2, "b"), clock: until }],
    ["s2", { ...question(2, "b"), since: until }],
    ["s2", { ...question(2, "b"), cursor: { until: none, key: "b", dot: undefined } }],
  ] as const) {
    next.answer("s2", question(1, "a"));
    next.prepare();
    const before = made.length;
    next.answer(peer, pull);
    expect(made).toHaveLength(before + 1);
  }
  next.answer("s2", question(1, "a"));
  next.drop("s2");
  expect(next.isWanted).toBe(false);
});

it.each(["durable", "identity"] as const)(
  "sends nothing that was prepared before a change, and then rests for a while: %s (R-4)",
  (changed) => {
    const { made, state, next } = source();
    next.answer("s2", question(1, "a"));
    next.prepare();
    state[changed] = {};
    next.answer("s2", question(2, "b"));
    expect(made).toEqual(["b", "c", "c"]);
    let rested = 1;
    for (; !next.isWanted; rested++) next.answer("s2", question(3, "b"));
    expect(rested).toBe(17);
  },
);

it("prepares nothing if the state has changed since the last answer (R-4)", () => {
  const { made, state, next } = source();
  next.answer("s2", question(1, "a"));
  state.durable = {};
  expect(next.isWanted).toBe(false);
  next.prepare();
  expect(made).toEqual(["b"]);
});
