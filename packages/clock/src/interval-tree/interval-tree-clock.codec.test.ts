import fc from "fast-check";
import { describe, expect, it } from "vitest";

import { testCodec } from "../../test/support/codec-tests.js";
import { bytesOf, hexOf } from "../../test/support/hex.js";
import { wildClock } from "../../test/support/interval-tree.js";
import { law } from "../../test/support/laws.js";
import { codeOf, thrownBy } from "../../test/support/thrown.js";
import { IntervalTreeClock } from "./interval-tree-clock.js";

const { fromBytes, fromJSON, fromString, of } = IntervalTreeClock;
const MAX = Number.MAX_SAFE_INTEGER;

/**
 * The bytes of these bits, with spaces anywhere, behind the format byte; the last byte is padded
 * with 0 bits.
 */
function bits(text: string): string {
  const digits = text.replaceAll(" ", "");
  const padded = digits.padEnd(Math.ceil(digits.length / 8) * 8, "0");
  const bytes = (padded.match(/.{8}/g) ?? []).map((byte) => parseInt(byte, 2));
  return hexOf(Uint8Array.of(0xa1, ...bytes));
}

testCodec<IntervalTreeClock>({
  format: 0xa1,
  sample: wildClock,
  encode: (clock) => clock.toBytes(),
  decode: fromBytes,
  fromJSON,
  json: [[of([1, 0], [0, 1, 0]), '"((1, 0), (0, 1, 0))"']],
  notJson: [null, undefined, 5, [], {}].map((value) => [value, "INVALID_JSON"] as const),
  bytes: [
    [fromString("(1, 0)"), "a1 30"],
    [fromString("(((0, 1), 1), (1, 0, 1))"), "a1 d2 59 32"],
    ...[
      ["(1, 0)", "001 1000"],
      ["(0, 0)", "000 1000"],
      ["((1, 0), 0)", "10 001 1000"],
      ["((0, 1), 3)", "01 001 1011"],
      ["((0, 1), (0, 0, 1))", "01 001 000 1001"],
      ["((1, 0), (0, 1, 0))", "10 001 001 1001"],
      ["(((0, 1), 1), (1, 0, 1))", "11 01 001 001 01100 1001 1001"],
      ["(0, (0, (0, 1, 0), 1))", "000 010 001 1001 1001"],
      ["(0, (1, 2, (0, (1, 0, 2), 0)))", "000 0111 1001 1010 001 01100 1001 1010"],
      ["(0, (2, (0, 0, 1), (0, 1, 0)))", "000 0111 1010 000 1001 001 1001"],
      ["(0, 4)", "000 1 10000"],
      ["(0, 8)", "000 1 10100"],
      ["(0, 13)", "000 1 1100001"],
      ["(0, 1000)", "000 1 11111110 111101100"],
    ].map(([text = "", digits = ""]) => [fromString(text), bits(digits)] as const),
  ],
  notBytes: [
    ["padding with a 1 bit", bits("001 1000 1"), "NON_CANONICAL", 1],
    ["the id (0, 0)", bits("10 000 1000"), "NON_CANONICAL", 1],
    ["the id (0, 1) with its 0 written", bits("11 000 001 1000"), "NON_CANONICAL", 1],
    ["the id (1, 1)", bits("11 001 001 1000"), "NON_CANONICAL", 1],
    ["the event tree (0, 1, 1)", bits("000 010 1001 1001"), "NON_CANONICAL", 1],
    ["the event tree (0, 1, 2)", bits("000 010 1001 1010"), "NON_CANONICAL", 1],
    ["the event tree (0, 0, 0)", bits("000 000 1000"), "NON_CANONICAL", 1],
    ["a base of 0 that is written", bits("000 01100 1000 1001"), "NON_CANONICAL", 1],
    ["a left half of 0 that is written", bits("000 010 1000 1001"), "NON_CANONICAL", 1],
    ["a node as a base", bits("000 01100 000 1001"), "MALFORMED", 2],
    ["the count 2^53", bits(`000 1 ${"1".repeat(51)}0 ${"0".repeat(50)}100`), "MALFORMED", 14],
    ["a count without end", `a1 1f ${"ff".repeat(50)}`, "MALFORMED", 7],
  ],
});

it("the greatest count takes 106 bits", () => {
  expect(of(0, MAX).toBytes()).toHaveLength(15);
});

it("counts that add up to too much are named as cause", () => {
  const most = [...of(0, MAX).toBytes().subarray(1)];
  const number = most.map((byte) => byte.toString(2).padStart(8, "0")).join("");
  const hex = bits(`000 01101 ${number.slice(3, 109)} 1001`);
  const error = thrownBy(() => fromBytes(bytesOf(hex)));
  expect(error).toMatchObject({
    code: "VC_CLOCK_BYTES_MALFORMED",
    cause: { code: "VC_CLOCK_INVALID_INTERVAL_TREE" },
  });
});

describe("text", () => {
  it.each([
    ["(1,0)", "(1, 0)"],
    [" ( 1 , 0 ) ", "(1, 0)"],
    ["((1,1),(2,1,1))", "(1, 3)"],
    ["(((0,(1,0)),(((1,1),1),0)),(2,(2,1,0),3))", "(((0, (1, 0)), (1, 0)), (4, (0, 1, 0), 1))"],
    ["(0, 9007199254740991)", "(0, 9007199254740991)"],
    ["(0, (9007199254740990, 0, 1))", "(0, (9007199254740990, 0, 1))"],
  ])("%s is read as %s", (text, normal) => {
    expect(fromString(text).toString()).toBe(normal);
    expect(fromString(normal).toString()).toBe(normal);
  });

  it.each([
    ["", '"(" expected at character 0'],
    ["1, 0", '"(" expected at character 0'],
    ["(1 0)", '"," expected at character 3'],
    ["(1, 0", '")" expected at character 5'],
    ["(1, 0) x", "nothing more expected at character 7"],
    ["(2, 0)", "0, 1 or a pair expected at character 1"],
    ["(01, 0)", "0, 1 or a pair expected at character 1"],
    ["(, 0)", "0, 1 or a pair expected at character 1"],
    ["((1), 0)", '"," expected at character 3'],
    ["((1, 0, 1), 0)", '")" expected at character 6'],
    ["(1, -1)", "an integer from 0 to 2^53 - 1 or a triple expected at character 4"],
    ["(1, 1.5)", '")" expected at character 5'],
    ["(1, 007)", "an integer from 0 to 2^53 - 1 or a triple expected at character 4"],
    ["(1, (1, 0))", '"," expected at character 9'],
    ["(1, (1, 0, 1, 0))", '")" expected at character 12'],
    ["(1, ((0, 1, 0), 1, 0))", "an integer from 0 to 2^53 - 1 or a triple expected at character 5"],
    ["(1, 9007199254740992)", "an integer from 0 to 2^53 - 1 or a triple expected at character 4"],
    [
      `(1, ${"9".repeat(400)})`,
      "an integer from 0 to 2^53 - 1 or a triple expected at character 4",
    ],
    ["(1, (9007199254740991, 0, 1))", "the event tree counts more than 2^53 - 1 events"],
    ["(1,\n0)", "an integer from 0 to 2^53 - 1 or a triple expected at character 3"],
  ])("%j is rejected: %s", (text, reason) => {
    const error = thrownBy(() => fromString(text));
    expect(error).toMatchObject({
      code: "VC_CLOCK_INVALID_INTERVAL_TREE",
      message: `Not an interval tree clock: ${reason}.`,
    });
  });

  it.each([null, undefined, 5, [], {}])("%o is rejected", (value) => {
    expect(codeOf(() => fromString(value as string))).toBe("VC_CLOCK_INVALID_INTERVAL_TREE");
  });

  law(
    "that is nearly right is rejected, or read as a clock",
    [fc.stringMatching(/^\([01(), ]{0,30}\)$/)],
    (text) => {
      let clock: IntervalTreeClock | undefined;
      const code = codeOf(() => (clock = fromString(text)));
      if (clock === undefined) expect(code).toMatch(/^VC_CLOCK_/);
      else expect(fromString(clock.toString()).equals(clock)).toBe(true);
    },
  );
});
