import { describe, expect, it } from "vitest";
import { help, parseCommandLine, UsageError } from "./command-line.js";

const parse = (line: string) => parseCommandLine(line.split(" ").filter(Boolean));

describe("parseCommandLine", () => {
  it("has defaults for everything", () => {
    const { names, settings } = parse("");
    expect(names).toEqual([]);
    expect(settings).toMatchObject({
      quick: false,
      write: false,
      connections: 50,
      reads: "quorum",
    });
    expect(settings.repetitions).toBeUndefined();
  });

  it("takes names and flags in any order, also after the separators of npm and turbo", () => {
    const { names, settings } = parse("-- disk --quick --repetitions 3 clocks --json out.json");
    expect(names).toEqual(["disk", "clocks"]);
    expect(settings).toMatchObject({ quick: true, repetitions: 3, json: "out.json" });
  });

  it("takes the flags of load", () => {
    const { settings } = parse("load --read-share .95 --reads one --seconds 1.5");
    expect(settings).toMatchObject({ "read-share": 0.95, reads: "one", seconds: 1.5 });
  });

  it.each([
    [".5", 0.5],
    ["500ms", 0.5],
    ["2m", 120],
  ])("reads --seconds %s", (given, seconds) => {
    expect(parse(`load --seconds ${given}`).settings.seconds).toBe(seconds);
  });

  it.each([
    ["load --seconds 1h", '--seconds: must be a time up to 1000s, such as 5 or 2m, not "1h".'],
    ["--repetitions 0", '--repetitions: must be an integer from 1, not "0".'],
    ["load --read-share 2", '--read-share: must be a number from 0 to 1, not "2".'],
    ["load --read-share 1x", '--read-share: must be a number from 0 to 1, not "1x".'],
    ["load --reads some", '--reads: must be one, quorum or all, not "some".'],
    ["disk --depth 3", "--depth only works with the benchmark load."],
    ["--unknown", "Unknown option '--unknown'"],
    ["--json", "argument missing"],
  ])("rejects %s", (line, message) => {
    expect(() => parse(line)).toThrow(UsageError);
    expect(() => parse(line)).toThrow(message);
  });
});

it("the help has a line for each benchmark and each flag", () => {
  const lines = help([{ name: "disk", title: "The disk alone" }]).split("\n");
  expect(lines).toContainEqual(expect.stringMatching(/^ {2}disk +The disk alone$/));
  expect(lines).toContainEqual(expect.stringMatching(/^ {2}--repetitions N +repeat/));
  expect(lines).toContainEqual(expect.stringMatching(/^ {2}--depth N +requests/));
});
