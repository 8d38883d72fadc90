import { createHash } from "node:crypto";

import { expect, it } from "vitest";

import { generator, randomSeed } from "../../test/support/random.js";
import { diff, type Piece } from "./diff.js";

function joined(base: Buffer, pieces: readonly Piece[]): Buffer {
  return Buffer.concat(
    pieces.map((piece) => (piece instanceof Uint8Array ? piece : base.subarray(...piece))),
  );
}

function names(first: number, count: number): string {
  const nameOf = (n: number): string => createHash("md5").update(`${n}`).digest("hex");
  return Array.from({ length: count }, (_, i) => nameOf(first + i)).join("");
}

const SEED = randomSeed();

it(`gives pieces that make up the target, whatever was edited (seed ${SEED})`, () => {
  const random = generator(SEED);
  const below = (count: number): number => Math.floor(random() * count);
  for (let round = 0; round < 300; round++) {
    // With few different bytes, a probe matches in many wrong places.
    const kinds = [1, 2, 256][round % 3] as number;
    const noise = (length: number): number[] => Array.from({ length }, () => below(kinds));
    const base = Buffer.from(noise(below(3000)));
    const target = [...base];
    for (let edits = below(20); edits > 0; edits--)
      target.splice(below(target.length), below(100), ...noise(below(100)));
    expect(joined(base, diff(base, Buffer.from(target))).equals(Buffer.from(target))).toBe(true);
  }
});

it.each([1, 10, 50])(
  "has only the new names after %i increments in each of three parts",
  (count) => {
    const container = (first: number): Buffer =>
      Buffer.from(
        [0, 1000, 2000].map((part) => `sum ${first}${names(part + first, 256)}`).join(""),
      );
    const pieces = diff(container(0), container(count));
    const added = Buffer.concat(pieces.filter((piece) => piece instanceof Uint8Array));
    expect(added.length).toBeLessThanOrEqual(3 * (32 * count + "sum 50".length));
  },
);
