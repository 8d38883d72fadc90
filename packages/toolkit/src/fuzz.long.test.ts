import { describe, expect, it } from "vitest";

import { fuzz } from "./fuzz.js";

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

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
    // It takes the same CPU time on every machine: just enough for the verdict at 64 KiB.
    const parse = (text: string): void => {
      const run = /^a*/.exec(text)![0].length;
      const untilMs = cpuMs() + (run / 1_600) ** 2;
      while (cpuMs() < untilMs);
    };
    await expect(fuzz(parse, { samples: ["ab"] })).rejects.toThrow(
      /The cost per byte grows for .*"repeated":"a"/,
    );
  });
});
