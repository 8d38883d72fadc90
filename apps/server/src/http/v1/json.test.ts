import { fuzz, isLinear } from "@vclock/toolkit/fuzz";
import { describe, expect, it } from "vitest";
import { HttpError } from "../http-error.js";
import { parseJson } from "./json.js";

describe("a JSON body", () => {
  it("that ends within a string is rejected in linear time", async () => {
    const reject = (text: string) => expect(() => parseJson(text)).toThrow("not valid JSON");
    const pump = { before: '{"at":1767225600000000,"p":"', repeated: '\\"', after: "" };
    expect(await isLinear(reject, pump)).toBe(true);
  });

  it("may have millions of escapes beside a large integer", () => {
    const text = "\n".repeat(6_000_000);
    expect(parseJson(`[${2n ** 63n},${JSON.stringify(text)}]`)).toEqual([2n ** 63n, text]);
  });

  it("has no number as the name of a field", () => {
    expect(() => parseJson("{12345678901234567890:1}")).toThrow("not valid JSON");
  });

  it("survives fuzzing", async () => {
    await fuzz(parseJson, {
      samples: [String.raw`{"at":17672256000000001,"p":["a\"\\","\ud83d\ude00",-1.5e100]}`],
      fragments: ['"f{n}":1,', "17672256000000001,", '{"a":'],
      errors: [HttpError],
    });
  });
});
