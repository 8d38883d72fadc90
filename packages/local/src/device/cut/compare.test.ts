import { type NodeId, VersionVector } from "@vclock/clock";
import { ValueTag } from "@vclock/protocol";
import { expect, it } from "vitest";
import { RULES } from "../../rules/index.js";
import { firstMeta } from "../meta.js";
import { StateChanges, State, type StoredVersion } from "../state.js";
import { findSafeDots } from "./compare.js";
import { Pull } from "./pull.js";

it("a version after a lost receipt does not prove that earlier dots survived a rollback", () => {
  const node = "s1~00000001" as NodeId;
  const clock = VersionVector.empty.with(node, 8);
  const witness = { number: 1, dot: { node, counter: 7 }, key: "a/own", atMs: 0 };
  const state = new State(
    { ...firstMeta("id"), clock, seen: clock, copied: ["a/"], witness },
    RULES,
  );
  const delta = new StateChanges(state);
  const value = { tag: ValueTag.msgpack, bytes: Uint8Array.of(1) };
  for (const counter of [3, 8])
    delta.setRow(`a/${counter}`, { versions: [{ dot: { node, counter }, value }] });
  state.apply(delta);
  const pull = new Pull({ state }, ["a/"]);
  expect(findSafeDots(delta, pull, true).get(node)).toBe(8);
  pull.lacksWitness = true;
  expect(findSafeDots(delta, pull, true).get(node)).toBe(3);
});

it.each([
  ["another key has a lost dot", { "a/new": [5], "a/5": [] }, 3],
  ["a key is back at an earlier dot", { "a/5": [2] }, 3],
  ["a key was only replaced", { "a/5": [9] }, 8],
  ["a key may have been deleted", { "a/5": [] }, 8],
])("finds the dots that survived a rollback if %s", (_, fresh, last) => {
  const node = "s1~00000001" as NodeId;
  const clock = VersionVector.empty.with(node, 9);
  const state = new State({ ...firstMeta("id"), clock, seen: clock, copied: ["a/"] }, RULES);
  const delta = new StateChanges(state);
  const value = { tag: ValueTag.msgpack, bytes: Uint8Array.of(1) };
  const versionAt = (counter: number): StoredVersion => ({ dot: { node, counter }, value });
  for (const counter of [3, 5, 8]) delta.setRow(`a/${counter}`, { versions: [versionAt(counter)] });
  state.apply(delta);
  const pull = new Pull({ state }, ["a/"]);
  for (const [key, counters] of Object.entries(fresh))
    pull.overlay.rows.set(key, counters.map(versionAt));
  expect(findSafeDots(delta, pull, true).get(node)).toBe(last);
});
