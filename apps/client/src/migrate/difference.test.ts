import { BitmappedVersionVector, parseDot } from "@vclock/clock";
import { expect, it } from "vitest";

import { difference, type DottedVersion, unrecorded } from "./difference.js";

/** `blue@s1:3`; `lease@s1:3 60` expires at 60 seconds */
function versions(texts: readonly string[]): DottedVersion[] {
  return texts.map((text) => {
    const [, word = "", dot = "", seconds] = /^(\S+)@(\S+)(?: (\d+))?$/.exec(text) ?? [];
    const value = /^\d+$/.test(word) ? Number(word) : word;
    const expiresMs = seconds === undefined ? undefined : Number(seconds) * 1_000;
    return { value, stored: value, dot: parseDot(dot), expiresMs };
  });
}

/**
 * The dots of the cluster `s1` that were copied, and those of the site `eu` that a copy has
 * written.
 */
const KNOWN = BitmappedVersionVector.of({ s1: 9, eu: 9 });
const copied = {
  hasCopied: (dot: ReturnType<typeof parseDot>) => KNOWN.covers(dot),
  hasWritten: (dot: ReturnType<typeof parseDot>) => KNOWN.covers(dot),
};

it.each([
  // what, in the cluster, in the site, missing, outdated, the same
  ["a new key", ["a@s1:10"], [], ["a"], [], false],
  ["a copied key", ["a@s1:1"], ["a@eu:1"], [], [], true],
  ["an update", ["b@s1:10"], ["a@eu:1"], ["b"], ["eu:1"], false],
  ["a delete", [], ["a@eu:1"], [], ["eu:1"], false],
  ["a key that the site has replaced", ["a@s1:1"], ["c@eu:10"], [], [], false],
  ["a key that the site has deleted", ["a@s1:1"], [], [], [], false],
  ["a key that both have replaced", ["b@s1:10"], ["c@eu:10"], ["b"], [], false],
  ["a delete of a key that the site has replaced", [], ["c@eu:10"], [], [], false],
  ["new siblings", ["a@s1:1", "b@s1:10"], ["a@eu:1"], ["b"], [], false],
  ["resolved siblings", ["c@s1:10"], ["a@eu:1", "b@eu:2"], ["c"], ["eu:1", "eu:2"], false],
  ["siblings that the site has resolved", ["a@s1:1", "b@s1:2"], ["b@eu:10"], [], [], false],
  ["the same value from a client", ["a@s1:10"], ["a@eu:10"], [], [], true],
  ["a longer time to live", ["a@s1:10 90"], ["a@eu:1 60"], ["a"], ["eu:1"], false],
  ["a time that was measured later", ["a@s1:1 60"], ["a@eu:1 61"], [], [], true],
  ["a copy that took long to arrive", ["a@s1:1 60"], ["a@eu:1 600"], [], [], true],
  ["a TTL that the site has renewed", ["a@s1:1 60"], ["a@eu:10 600"], [], [], false],
  ["one of two TTLs was deleted", ["a@s1:1 60"], ["a@eu:1 60", "a@eu:2 90"], [], ["eu:2"], false],
  ["a counter that keeps its dot", ["7@s1:1"], ["5@eu:1"], ["7"], ["eu:1"], false],
  ["a counter of the site", ["7@s1:1"], ["9@eu:10"], [], [], false],
])("%s", (_what, source, site, missing, outdated, isSame) => {
  const found = difference(versions(source), versions(site), copied);
  expect(found.missing.map(({ value }) => String(value))).toEqual(missing);
  expect(found.outdated).toEqual(outdated.map(parseDot));
  expect(found.isSame).toBe(isSame);
});

it("a counter to which both sides have added", () => {
  const sides = [versions(["7@s1:1"]), versions(["9@eu:10"])] as const;
  expect(difference(...sides, copied, true).missing).toEqual(sides[0]);
});

it("after an interruption, values that only the copy can have written are known again", () => {
  const [source, site] = [versions(["a@s1:10", "b@s1:1"]), versions(["a@eu:10", "b@eu:11"])];
  expect(unrecorded(source, site, copied)).toEqual([parseDot("eu:10")]);
});
