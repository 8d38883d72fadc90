import { describe, expect, it } from "vitest";

import { COMMANDS } from "./index.js";
import { wayOf, type Loaders } from "./start.js";

const loaders = Object.fromEntries(
  Object.entries(COMMANDS).map(([name, command]) => [name, async () => ({ default: command })]),
) as Loaders;

describe("wayOf", () => {
  it("runs every command at once, but for the one that lists the others", () => {
    const direct = Object.keys(COMMANDS).filter(
      (name) => wayOf(name.split(" "), loaders).type === "command",
    );
    expect(direct).toEqual(Object.keys(COMMANDS).filter((name) => name !== "completion"));
  });

  it.each([
    [["--version"], "version"],
    [["-V"], "version"],
    [["read", "a"], "command"],
    [["read", "a", "--version"], "command"],
    [["update", "a", "--", "--help"], "command"],
    [["update", "a", "--help"], "oclif"],
    [["read", "-h"], "oclif"],
    [[], "oclif"],
    [["help", "read"], "oclif"],
    [["--help"], "oclif"],
    [["raed"], "oclif"],
    [["completion", "bash"], "oclif"],
    [["completion", "--servers"], "servers"],
    [["__proto__"], "oclif"],
    [["constructor"], "oclif"],
  ])("%j", (argv, type) => {
    expect(wayOf(argv, loaders).type).toBe(type);
  });
});
