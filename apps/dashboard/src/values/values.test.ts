import fc from "fast-check";
import { unpackValue } from "@vclock/protocol";
import { pack, unpack } from "msgpackr";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { toBase64 } from "./bytes.js";
import { type Data, encode } from "./msgpack.js";
import { isWhole, quote, quoteApart, show, showShort } from "./show.js";

const json = fc.jsonValue({ maxDepth: 4 }) as fc.Arbitrary<Data>;
/** JSON has no negative zero. */
const same = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe("names of several values", () => {
  const namesOf = (...values: readonly string[]) =>
    quoteApart(values.map((value) => ({ value: { tag: 1, base64: toBase64(pack(value)) } })));

  it("are short, and never the same", () => {
    const begin = "the same beginning of all, ";
    expect(namesOf("tea", "milk")).toEqual(["“tea”", "“milk”"]);
    expect(namesOf(`${begin}tea`, `${begin}milk`)).toEqual([`“${begin}tea”`, `“${begin}milk”`]);
    expect(new Set(namesOf(`${begin.repeat(9)}tea`, `${begin.repeat(9)}milk`)).size).toBe(2);
  });
});

describe("a value that is rendered repeatedly", () => {
  it.each([
    ["a string", { tag: 1, base64: toBase64(pack("text")) }],
    ["bytes", { tag: 0, base64: toBase64(Uint8Array.of(0, 255)) }],
  ])("is decoded only for the first render: %s", (_, value) => {
    const render = () => [show(value), isWhole(value), quote([{ value }])];
    const first = render();
    const decode = vi.spyOn(globalThis, "atob");
    onTestFinished(() => decode.mockRestore());
    expect(render()).toEqual(first);
    expect(decode).not.toHaveBeenCalled();
  });
});

describe("msgpack", () => {
  it("writes what others read", () => {
    fc.assert(
      fc.property(json, (value) => {
        // The one name that msgpackr gives back as another.
        fc.pre(!JSON.stringify(value).includes('"__proto__"'));
        expect(same(unpack(encode(value)))).toEqual(same(value));
      }),
    );
  });

  it("keeps the name __proto__", () => {
    const value = JSON.parse('{"__proto__": 1}') as Data;
    expect(Object.entries(unpackValue(encode(value)) as object)).toEqual([["__proto__", 1]]);
  });

  it.each([0, 127, 128, 255, 256, 65_535, 65_536, 2 ** 32 - 1, 2 ** 32, -1, -32, -33, -128, -129])(
    "writes %i",
    (value) => {
      expect(unpack(encode(value))).toBe(value);
      expect(unpackValue(encode(value))).toBe(value);
      expect(unpackValue(encode(-value))).toBe(-value);
    },
  );

  it("keeps the type of what JSON lacks", () => {
    const value: Data = {
      dates: [-8.64e15, -1, 0, 1.5e12 + 7, 8.64e15].map((ms) => new Date(ms)),
      integers: [5n, -5n, -(2n ** 63n), 2n ** 64n - 1n],
      bytes: [Uint8Array.of(), new Uint8Array(300).fill(7)],
      numbers: [-0, Number.NaN, Number.NEGATIVE_INFINITY],
    };
    expect(unpackValue(encode(value))).toStrictEqual(value);
  });

  it("reads what others write", () => {
    fc.assert(
      fc.property(json, (value) => {
        const base64 = toBase64(pack(value));
        const { text, kind } = show({ tag: 1, base64 });
        if (typeof value === "string") expect([text, kind]).toEqual([value, "string"]);
        else expect(JSON.parse(text)).toEqual(same(value));
      }),
    );
  });
});

describe("what is shown", () => {
  it.each<[string, unknown, string, string]>([
    ["a string", "12", "12", "string"],
    ["a number", 12, "12", "number"],
    ["JSON", { a: [1, "b"] }, '{\n  "a": [\n    1,\n    "b"\n  ]\n}', "JSON"],
    ["a large integer", 2n ** 60n, '{ "$bigint": "1152921504606846976" }', "data"],
    ["a date", [new Date(0)], '[\n  { "$date": "1970-01-01T00:00:00.000Z" }\n]', "data"],
    ["bytes in an object", { a: Uint8Array.of(1) }, '{\n  "a": { "$binary": "AQ==" }\n}', "data"],
  ])("%s", (_, value, text, kind) => {
    expect(show({ tag: 1, base64: toBase64(pack(value)) })).toEqual({ text, kind });
  });

  it("is bytes where no client wrote msgpack, and one line where that is asked for", () => {
    const bytes = (...all: readonly number[]) =>
      show({ tag: 0, base64: toBase64(Uint8Array.from(all)) });
    expect(bytes(0, 255)).toEqual({ text: "00 ff", kind: "bytes" });
    expect(bytes(111, 107)).toEqual({ text: "ok", kind: "bytes" });
    expect(showShort({ tag: 1, base64: toBase64(pack("a\nb".repeat(40))) }, 10)).toBe(
      "a ba ba ba…",
    );
  });

  it("quotes a number differently from a text with the same digits", () => {
    const versions = ["5", 5].map((value) => ({
      value: { tag: 1, base64: toBase64(pack(value)) },
    }));
    expect(quote(versions)).toBe("“5” and “5” (number)");
  });
});
