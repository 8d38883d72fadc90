import { dot, nodeId } from "@vclock/clock";
import { expect, it } from "vitest";
import { Fingerprint } from "./fingerprint.js";
import { type Stamped, VersionHasher } from "./version-hasher.js";

/** Some need escapes in JSON. The two faces share the first half of their surrogate pairs. */
const ENDS = ["", "a", "a/b", '"', "\\", "\n", "\u007f", "é", "😀", "😁", "\ud83d", "\ude00"];
const KEYS = ENDS.flatMap((first) => ENDS.map((second) => first + second));
const TIMES = [undefined, 0, 1_798_566_711_990, 1_798_566_711_990, undefined];

function versionAt(at: number): Stamped {
  return {
    dot: dot(nodeId(at % 3 === 0 ? "s1~a" : "s2~b"), at % 2 === 0 ? at + 1 : 2 ** 52 + at),
    value: { tag: at % 200, bytes: new Uint8Array(at % 4).fill(at) },
    writtenAtMs: TIMES[at % TIMES.length],
  };
}

it("hashes a version as all releases do, whatever it has hashed before", () => {
  const wrong: string[][] = [];
  let count = 0;
  for (const first of KEYS) {
    for (const second of KEYS) {
      const hasher = new VersionHasher();
      for (const key of [first, second, first]) {
        const version = versionAt(count++);
        const { dot: own, value, writtenAtMs } = version;
        const head = [key, own.node, own.counter, writtenAtMs, value.tag];
        const expected = new Fingerprint().add(head, value.bytes).value;
        if (hasher.hash(key, version) !== expected) wrong.push([first, second]);
      }
    }
  }
  expect(wrong).toEqual([]);
});
