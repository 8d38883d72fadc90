import fc from "fast-check";
import { pack } from "msgpackr";
import { describe, expect, it } from "vitest";
import type { RawValue } from "../api/types.js";
import { toBase64 } from "./bytes.js";
import { DraftError, draftOf, isNumberAsText, retype, parseDraft } from "./draft.js";
import type { Data } from "./msgpack.js";
import { dataOf } from "./show.js";

function stored(value: unknown): RawValue {
  return { tag: 1, base64: toBase64(pack(value)) };
}

describe("a value that is edited", () => {
  it.each<[unknown, string, unknown]>([
    [42, "43", 43],
    ["42", "43", "43"],
    [true, "false", false],
    ["two\r\nlines", "two\nwords", "two\r\nwords"],
    ["a\nb\r\nc", String.raw`"a\nb\r\nd"`, "a\nb\r\nd"],
    ["", "a", "a"],
  ])("%j keeps its type", (value, text, changed) => {
    const draft = draftOf(stored(value));
    expect(draft && dataOf(parseDraft({ ...draft, text }))).toEqual(changed);
  });

  it("is a text without quotes if the reader chooses so", () => {
    const mixed = draftOf(stored("a\nb\r\nc"));
    expect(mixed?.type).toBe("json");
    const text = mixed && retype(mixed, "text");
    expect(text?.text).toBe("a\nb\nc");
    expect(text && dataOf(parseDraft(text))).toBe("a\r\nb\r\nc");
    expect(retype({ text: "{", type: "json" }, "text")).toEqual({ text: "{", type: "text" });
  });

  it.each([
    ["5", true],
    ["-1.5", true],
    ["007", false],
    ["9007199254740993", false],
    ["1 apple", false],
    ["NaN", false],
    ["", false],
  ])("as the text %j looks like a number: %s", (text, isNumber) => {
    expect(isNumberAsText({ text, type: "text" })).toBe(isNumber);
    expect(isNumberAsText({ text, type: "json" })).toBe(false);
    if (isNumber)
      expect(dataOf(parseDraft(retype({ text, type: "text" }, "json")))).toBe(Number(text));
  });

  it("is the same when nothing was changed", () => {
    fc.assert(
      fc.property(fc.jsonValue() as fc.Arbitrary<Data>, (value) => {
        fc.pre(value !== "" && !JSON.stringify(value).includes("__proto__"));
        const before = stored(value);
        const draft = draftOf(before);
        expect(draft && dataOf(parseDraft(draft))).toEqual(dataOf(before));
      }),
    );
  });

  it.each<[string, unknown, string, string, unknown]>([
    ["dates", { at: new Date(0), n: 1 }, "1\n", "2\n", { at: new Date(0), n: 2 }],
    ["large integers", [2n ** 60n, 1], "1\n", "2\n", [2n ** 60n, 2]],
    ["bytes", [Uint8Array.of(9, 8), 1], "1\n", "2\n", [Uint8Array.of(9, 8), 2]],
    ["no numbers", [Number.NaN, 1], "1\n", "2\n", [Number.NaN, 2]],
    ["a special field", { $date: "soon" }, "soon", "late", { $date: "late" }],
  ])("keeps %s beside what is changed", (_, value, from, to, changed) => {
    const draft = draftOf(stored(value));
    const text = draft?.text.replace(from, to) ?? "";
    expect(text).not.toBe(draft?.text);
    expect(dataOf(parseDraft({ type: "json", text }))).toStrictEqual(changed as Data);
  });

  it.each([
    [[1, 255], "hex", "01 ff", "0AfF 00", [10, 255, 0]],
    [[111, 107], "plain", "ok", "no", [110, 111]],
  ])("keeps the bytes %j bytes", (bytes, type, text, typed, changed) => {
    const value = { tag: 0, base64: toBase64(Uint8Array.from(bytes)) };
    const draft = draftOf(value);
    expect(draft).toEqual({ type, text });
    expect(draft && parseDraft(draft)).toEqual(value);
    expect(draft && parseDraft({ ...draft, text: typed })).toEqual({
      tag: 0,
      base64: toBase64(Uint8Array.from(changed)),
    });
  });

  it("is not offered as text if only other programs can read it, or if it is long", () => {
    expect(draftOf({ tag: 7, base64: "AA==" })).toBeUndefined();
    expect(draftOf({ tag: 0, base64: toBase64(new Uint8Array(5_000)) })).toBeUndefined();
  });

  it.each([
    ["", "text", "Enter a value"],
    [" ", "json", "Enter a value"],
    ["{", "json", "not valid JSON"],
    ['{"a": 1, "a": 2}', "json", 'the field "a" twice'],
    ["[12345678901234567890]", "json", '{"$bigint": "12345678901234567890"}'],
    ["1e999", "json", "would round 1e999"],
    ['{"$date": "soon"}', "json", '"soon" is not valid after $date'],
    ["0 1 2", "hex", "two digits for each byte"],
    ["xy", "hex", "two digits for each byte"],
  ] as const)("rejects %j as %s", (text, type, why) => {
    expect(() => parseDraft({ text, type })).toThrow(DraftError);
    expect(() => parseDraft({ text, type })).toThrow(why);
  });

  it("takes large numbers that are exact, and any digits in a text", () => {
    const text = `[9007199254740993.5, 1152921504606846976, "12345678901234567890 \\" 99999999999999999999"]`;
    expect(dataOf(parseDraft({ text, type: "json" }))).toEqual(JSON.parse(text));
  });
});
