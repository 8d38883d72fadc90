import { describe, expect, it } from "vitest";

import { fuzz } from "./fuzz.js";

describe("fuzz", () => {
  it("passes a linear parser that throws only its own errors", async () => {
    const options = { samples: ['{"a":[1,"b"]}'], errors: [SyntaxError], rounds: 50 };
    await expect(fuzz(JSON.parse, options)).resolves.toBeUndefined();
  });

  it("names the input and the seed of another error", async () => {
    await expect(fuzz(decodeURIComponent, { samples: ["%20"] })).rejects.toThrow(
      /^URIError.* for "%null", length 5 \(VC_TEST_SEED=/,
    );
  });

  it("rejects a sample that is not valid", async () => {
    await expect(fuzz(JSON.parse, { samples: ["{"], errors: [SyntaxError] })).rejects.toThrow(
      SyntaxError,
    );
  });

  it("finds a quadratic parser", async () => {
    await expect(fuzz((text) => /a+$/.test(text), { samples: ["ab"] })).rejects.toThrow(
      /The cost per byte grows for .*"repeated":"a"/,
    );
  });
});
