import { nodeId, VersionVector } from "@vclock/clock";
import { expect, it } from "vitest";
import { counterAfter } from "../sequence.js";
import { removable } from "./removable.js";

const eu = nodeId("eu~k3q9x7");

function snapshot(first: number, last: number, sequence?: number) {
  const clock = sequence && VersionVector.of([[eu, counterAfter(sequence)]]);
  return { first, last, clock: clock || undefined };
}

it.each([
  ["nothing without snapshots", [], [], 1, 0],
  ["nothing while a part has none", [snapshot(0, 2, 9)], [], 1, 0],
  ["nothing while a part has too few", [snapshot(0, 3, 9), snapshot(0, 2, 9)], [], 2, 0],
  ["nothing while one has no clock", [snapshot(0, 3, 9), snapshot(0, 3)], [], 1, 0],
  ["what the oldest snapshot has", [snapshot(0, 1, 9), snapshot(2, 3, 7)], [8], 1, 7],
  ["what the slowest site has", [snapshot(0, 3, 9)], [8, 5], 1, 5],
])("lets go of %s (S-12)", (_, snapshots, copied, snapshotsMin, last) => {
  expect(removable(eu, { parts: 4, snapshots, snapshotsMin, copied })).toBe(last);
});
