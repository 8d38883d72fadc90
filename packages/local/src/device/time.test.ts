/** What the stories of `test/simulation/time.long.test.ts` do not reach. */
import { expect, it } from "vitest";
import { RULES } from "../rules/index.js";
import { firstMeta } from "./meta.js";
import { type Asked, Calls } from "./outbox/calls.js";
import { adopt } from "./outbox/restore.js";
import { edit } from "./outbox/edit.js";
import { StateChanges, State } from "./state.js";
import { addMark, correctTime, findLastMark } from "./time.js";

const HOUR_MS = 3_600_000;

/** It has synced at hour 100. */
function deviceOf() {
  const state = new State(firstMeta("id"), RULES);
  const hours = { now: 100, ahead: 0 };
  const now = () => ({
    clock: "tab",
    nowMs: hours.now * HOUR_MS,
    wallMs: (hours.now + hours.ahead) * HOUR_MS,
  });
  const run = (step: (delta: StateChanges) => unknown): void => {
    const delta = new StateChanges(state);
    step(delta);
    state.apply(delta);
  };
  const calls = new Calls("opening", now);
  const write = (asked: Asked): void =>
    run((delta) => calls.apply(delta, calls.begin(state, [asked]), () => {}));
  /** @returns the hours at which each change was made, and expires */
  const sync = (): number[][] => {
    run((delta) => correctTime(delta, { ...now(), timeMs: hours.now * HOUR_MS, tookMs: 0 }));
    const changes = new StateChanges(state).list("changes");
    return changes.map(({ atMs, expiresAtMs = 0 }) => [atMs / HOUR_MS, expiresAtMs / HOUR_MS]);
  };
  sync();
  return { state, hours, now, run, write, sync };
}

it("increments with a TTL are added up, but not across a jump", () => {
  const { hours, write, sync } = deviceOf();
  for (const ahead of [0, 0, 2, 2]) {
    hours.ahead = ahead;
    write({ key: "a", amount: 1, ttlMs: 5 * HOUR_MS });
  }
  expect(sync().map(([, expires]) => expires)).toEqual([105, 105]);
});

it("a change that is adopted after an eviction is corrected too", () => {
  const evicted = deviceOf();
  evicted.hours.ahead = -2;
  evicted.write({ key: "a", ttlMs: HOUR_MS });
  const { hours, run, sync } = deviceOf();
  hours.ahead = -2;
  run((delta) => adopt(delta, evicted.state));
  expect(sync()).toEqual([[100, 101]]);
});

it("a change of an earlier release gets an early time and a long TTL", () => {
  const { hours, run, sync } = deviceOf();
  run((delta) => {
    edit(delta, [{ key: "a", atMs: 103 * HOUR_MS, expiresAtMs: 104 * HOUR_MS }]);
    for (const change of delta.list("changes")) delta.setChange(change, { replaces: undefined });
  });
  hours.now = 110;
  hours.ahead = -2;
  expect(sync()).toEqual([[103, 106]]);
});

it("marks have a limit, and end with a contact, even one of an earlier release", () => {
  const { state, now, run, sync } = deviceOf();
  for (let count = 0; count < 40; count++) run((delta) => addMark(delta, now()));
  expect(state.meta.marks).toHaveLength(32);
  run((delta) => delta.setMeta({ time: { offsetMs: 0, atMs: 101 * HOUR_MS, serial: 1 } }));
  expect(findLastMark(state.meta, "tab")).toBeUndefined();
  sync();
  expect(state.meta.marks).toEqual([]);
});
