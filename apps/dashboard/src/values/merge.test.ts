import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { BOTH, LEFT_OUT, mergeOf, picksLike } from "./merge.js";
import type { Data } from "./msgpack.js";

const AS_IT_BEGINS = new Map<number, number>();

describe("a merge", () => {
  it.each<[string, readonly Data[], Data]>([
    ["two lists", ["milk\nbread\neggs", "milk\ncheese\nbread"], "milk\ncheese\nbread\neggs"],
    ["three lists", ["a\nb\n", "a\nc", "d\na\nb"], "d\na\nb\nc\n"],
    ["lists in another order", ["milk\nbread", "bread\nmilk"], "milk\nbread"],
    ["a line that one list has twice", ["a\na", "a\nb"], "a\na\nb"],
    ["lines of another system", ["a\r\nb\r\n", "a\r\nc\r\n"], "a\r\nb\r\nc\r\n"],
    ["blocks that end alike", ["a\n}\nx\ny\n1", "x\ny\n2\n}"], "a\n}\nx\ny\n1\n2\n}"],
    [
      "arrays",
      [
        ["a", { b: 1 }],
        [{ b: 1 }, "c"],
      ],
      ["a", { b: 1 }, "c"],
    ],
    [
      "objects",
      [
        { a: 1, both: { x: 1 } },
        { both: { x: 1 }, b: 2 },
      ],
      { a: 1, both: { x: 1 }, b: 2 },
    ],
    [
      "fields in another order",
      [
        { a: 1, b: 2 },
        { b: 2, a: 1 },
      ],
      { a: 1, b: 2 },
    ],
    ["objects in objects", [{ a: { b: 1 } }, { a: { c: [2n] } }], { a: { b: 1, c: [2n] } }],
  ])("of %s starts with all they have", (_, values, merged) => {
    expect(mergeOf(values).compose(AS_IT_BEGINS)).toEqual(merged);
  });

  it.each<[string, Data, readonly Data[], Data | undefined]>([
    [
      "lines that both added",
      "milk\neggs",
      ["milk\neggs\nbread", "milk\neggs\ncoffee"],
      "milk\neggs\nbread\ncoffee",
    ],
    ["a line that one deleted", "a\nb\nc", ["a\nc", "a\nb\nc\nd"], "a\nc\nd"],
    ["a line that one changed", "a\n1 egg\nc", ["a\n2 egg\nc", "a\n1 egg"], "a\n2 egg"],
    ["a line that both changed", "old", ["mine", "theirs"], undefined],
    ["a line that one moved", "a\nb\nc", ["b\nc\na", "a\nb\nc\nd"], "b\nc\na\nd"],
    ["a line break that one deleted", "a\n", ["a", "a\nb\n"], "a\nb"],
    [
      "fields",
      { a: 1, b: 1, c: 1 },
      [
        { a: 2, b: 1, c: 1 },
        { a: 1, b: 3 },
      ],
      { a: 2, b: 3 },
    ],
    ["items", ["a", "b"], [["a"], ["a", "b", "c"]], ["a", "c"]],
  ])("with the common ancestor has the changes of both: %s", (_, base, values, merged) => {
    expect(mergeOf(values, base).compose(AS_IT_BEGINS)).toEqual(merged);
  });

  it("leaves out what is not wanted", () => {
    const merge = mergeOf([{ tags: ["a", "b"], old: 1 }, { tags: ["b", "c"] }]);
    expect(merge.choices.map(({ path, options }) => [path, ...options])).toEqual([
      ["tags", { text: '"a"', owners: [0] }],
      ["tags", { text: '"c"', owners: [1] }],
      ["old", { text: "1", owners: [0] }],
    ]);
    expect(merge.compose(new Map([0, 2].map((at) => [at, LEFT_OUT])))).toEqual({
      tags: ["b", "c"],
    });
  });

  it("waits for a choice where only one value can stay", () => {
    const merge = mergeOf([{ size: 1, a: 1 }, { size: 2 }, { size: 2, b: 1 }]);
    expect(merge.choices[0]).toEqual({
      path: "size",
      isMoved: false,
      areItems: false,
      options: [
        { text: "1", owners: [0] },
        { text: "2", owners: [1, 2] },
      ],
    });
    expect(merge.compose(AS_IT_BEGINS)).toBeUndefined();
    expect(merge.compose(new Map([[0, 1]]))).toEqual({ size: 2, a: 1, b: 1 });
  });

  it("lets the reader choose between similar lines, or keep both", () => {
    const merge = mergeOf(["milk\neggs\napples", "milk\ncheese\n2 kg apples"]);
    expect(merge.choices.map(({ options }) => options.map(({ text }) => text))).toEqual([
      ["eggs"],
      ["cheese"],
      ["apples", "2 kg apples"],
    ]);
    expect(merge.compose(AS_IT_BEGINS)).toBeUndefined();
    expect(merge.compose(new Map([[2, 1]]))).toBe("milk\neggs\ncheese\n2 kg apples");
    expect(merge.compose(new Map([[2, BOTH]]))).toBe("milk\neggs\ncheese\napples\n2 kg apples");
  });

  it("tells a number from a text, and a date from its text", () => {
    const date = new Date(0);
    const texts = (values: readonly Data[]) =>
      mergeOf(values).choices[0]?.options.map(({ text }) => text);
    expect(texts([5, "5"])).toEqual(["5", '"5"']);
    expect(texts([{ at: date }, { at: date.toISOString() }])).toHaveLength(2);
  });

  it.each([
    ["[x] soap\nmilk \n\n", "milk "],
    ["a\nb\n", "a\nb"],
    ["a\r\nb", "a\nb"],
  ])("can be like each of two texts, to the last line break: %j and %j", (...values) => {
    const merge = mergeOf(values);
    expect(merge.choices).not.toEqual([]);
    values.forEach((value, i) => expect(merge.compose(picksLike(merge, i))).toBe(value));
  });

  it("can be like each of its values", () => {
    const json = fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<Data>;
    const object = fc.dictionary(fc.constantFrom("a", "b", "c"), json);
    fc.assert(
      fc.property(fc.array(fc.oneof(object, fc.array(json)), { minLength: 2 }), (values) => {
        const merge = mergeOf(values);
        values.forEach((value, i) => {
          expect(merge.compose(picksLike(merge, i))).toEqual(value);
        });
      }),
    );
  });

  it("offers whole values if there are too many differences, and stays quick", () => {
    const text = (seed: number) =>
      Array.from({ length: 100_000 }, (_, i) => `line ${i * seed}`).join("\n");
    const values = [text(2), text(3)];
    const merge = mergeOf(values);
    expect(merge.choices).toHaveLength(1);
    expect(merge.compose(new Map([[0, 1]]))).toBe(values[1]);
  }, 20_000);
});
