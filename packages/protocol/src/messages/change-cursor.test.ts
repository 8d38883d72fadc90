import { CausalContext, nodeId, VersionVector } from "@vclock/clock";
import { expect, it } from "vitest";
import { ChangeCursor } from "./change-cursor.js";

const at = (counter: number) =>
  counter === 0 ? VersionVector.empty : VersionVector.of([[nodeId("s1"), counter]]);
const token = (counter: number) => CausalContext.of(at(counter)).toToken();

/** The keys and tokens of a reply's items. */
function take(cursor: ChangeCursor, keys: string[], next: number, clock: number, floor = 0) {
  const changes = keys.map((key) => ({ key, versions: [] }));
  const clocks = { next: at(next), clock: at(clock), floor: at(floor) };
  const items = cursor.take({ type: "changesReply", id: 1, server: "s1", changes, ...clocks });
  return [...items].map((item) => [item.change?.key ?? "gap", item.token]);
}

it("advances the token only with the last change of a complete reply", () => {
  const cursor = new ChangeCursor(at(1), undefined);
  expect(take(cursor, ["a"], 2, 4)).toEqual([["a", token(1)]]);
  expect(cursor).toMatchObject({ since: at(2), session: at(4), token: token(1) });
  expect(take(cursor, ["b", "c"], 4, 4)).toEqual([
    ["b", token(1)],
    ["c", token(4)],
  ]);
  expect(take(cursor, [], 6, 6)).toEqual([]);
  expect(cursor.token).toBe(token(6));
});

it("reports a gap if the server has forgotten deletes since the token", () => {
  expect(take(new ChangeCursor(at(1), undefined), [], 5, 5, 2)).toEqual([["gap", token(1)]]);
});

it("reports no gap for deletes before a start from the beginning", () => {
  const cursor = new ChangeCursor(at(0), undefined);
  expect(take(cursor, [], 1, 5, 3)).toEqual([]);
  expect(take(cursor, [], 2, 5, 3)).toEqual([]);
  expect(take(cursor, [], 7, 7, 6)).toEqual([["gap", token(0)]]);
});
