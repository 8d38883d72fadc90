import { describe, expect, it } from "vitest";

import { parseArguments, flagValue } from "./arguments.js";

const command = { name: "add", usage: "add KEY", flags: ["--parse", "--ttl="] };

describe("a flag with a value", () => {
  it.each([
    [
      ["--ttl", "30m", "k", "5"],
      ["k", "5"],
    ],
    [
      ["k", "5", "--ttl", "30m"],
      ["k", "5"],
    ],
    [["k", "--ttl=30m", "--parse"], ["k"]],
    [
      ["--ttl", "30m", "--", "k", "--ttl"],
      ["k", "--ttl"],
    ],
  ])("stands anywhere before a double dash: %j", (line, words) => {
    const parsed = parseArguments(command, line, false);
    expect(parsed.words).toEqual(words);
    expect(flagValue(parsed.flags, "--ttl")).toBe("30m");
  });

  it("needs its value", () => {
    expect(() => parseArguments(command, ["k", "--ttl"], false)).toThrow("--ttl needs a value");
  });
});
