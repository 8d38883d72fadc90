import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { repeatedField, replaceNumbers } from "./json-text.js";

describe("a repeated field", () => {
  it.each([
    ['{"a":1,"a":2}', "a"],
    ['[{"b":{"a":1}},{"b":1, "c":[], "b" :1}]', "b"],
    [String.raw`{"a":1,"\u0061":2}`, "a"],
    [String.raw`{"\\":1,"\"":2,"\\":3}`, "\\"],
    ['{"__proto__":1,"__proto__":2}', "__proto__"],
    ['{"a":{"a":["a","a"]},"b":"a"}', undefined],
  ])("is found in %s", (json, name) => {
    expect(repeatedField(json)).toBe(name);
  });

  it("is in no JSON that JSON.stringify writes", () => {
    fc.assert(fc.property(fc.json(), (json) => repeatedField(json) === undefined));
  });
});

describe("replacing numbers", () => {
  it("changes the numbers that JSON.parse finds, and nothing else", () => {
    fc.assert(
      fc.property(fc.json(), (json) => {
        const expected = JSON.parse(json, (_, part) => (typeof part === "number" ? 7 : part));
        expect(JSON.parse(replaceNumbers(json, () => "7"))).toEqual(expected);
      }),
    );
  });

  it("leaves a string without its end alone", () => {
    expect(replaceNumbers(String.raw`[1,"\"2`, () => "7")).toBe(String.raw`[7,"\"2`);
  });
});
