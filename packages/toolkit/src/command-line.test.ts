import { Args, Config, Flags } from "@oclif/core";
import { expect, test } from "vitest";
import { CheckedCommand, usageProblem } from "./command-line.js";

const config = new Config({ root: import.meta.dirname });
config.runHook = async () => ({ successes: [], failures: [] });

class Example extends CheckedCommand {
  static override args = {
    key: Args.string({ required: true, ignoreStdin: true }),
    shell: Args.string({ options: ["bash", "zsh", "fish"], ignoreStdin: true }),
  };
  static override flags = {
    consistency: Flags.string({ options: ["one", "quorum", "all"] }),
    delete: Flags.boolean({ exclusive: ["value"] }),
    json: Flags.boolean(),
    parse: Flags.boolean({ dependsOn: ["value"] }),
    trim: Flags.boolean({ dependsOn: ["value"] }),
    ports: Flags.integer({ min: 1, max: 65_535, multiple: true }),
    value: Flags.string(),
    width: Flags.integer({ min: 20 }),
  };

  static problem: unknown;
  static output: unknown;

  /** What is wrong with a line, after it was run. */
  static async problemOf(line: string): Promise<unknown> {
    [Example.output, Example.problem] = [undefined, undefined];
    await new Example(line.split(" ").filter(Boolean), config)._run();
    return Example.problem;
  }

  async run(): Promise<void> {
    Example.output = await this.parse(Example);
  }

  override async catch(error: unknown): Promise<void> {
    // Without it, oclif warns that the line was not parsed.
    this.parsed = true;
    Example.problem = usageProblem(error);
  }
}

test.each<[line: string, message: string, hint?: string]>([
  ["", "Missing argument: KEY"],
  ["--ports 1 2 a --json", '--ports needs an integer from 1 to 65535, not "a".', "takes all"],
  ["--ports 1 2", "Missing argument: KEY", "--ports takes all words that follow it. Put other"],
  ["a bash b c", "Unexpected arguments: b and c"],
  ["a tcsh", 'Unknown shell "tcsh". Use bash, zsh or fish.'],
  ["a --consistency two", 'Unknown value "two" for --consistency. Use one, quorum or all.'],
  ["a --vaule=1", "Unknown flag: --vaule", "Did you mean --value?"],
  ["--key a", "Unknown flag: --key", "KEY needs no flag: leave out --key."],
  ["a --xyzxyz --zyxzyx", "Unknown flags: --xyzxyz and --zyxzyx", "start with - after --."],
  ["a --json=yes", "--json does not take a value."],
  ["a --parse", "--parse needs --value."],
  ["a --trim", "--trim needs --value."],
  ["a --delete --value x", "--delete and --value cannot be used together."],
  ["a --width 5", '--width needs an integer of at least 20, not "5".'],
  ["a --width", "Flag --width expects a value."],
])("%j: %s", async (line, message, hint) => {
  const problem = (await Example.problemOf(line)) as { message: string; hint?: string };
  expect(problem.message).toBe(message);
  if (hint === undefined) expect(problem.hint).toBeUndefined();
  else expect(problem.hint).toContain(hint);
});

test("names the flags that a command cannot do without", async () => {
  class Strict extends CheckedCommand {
    static override flags = {
      site: Flags.string({ required: true }),
      to: Flags.string({ required: true }),
    };

    static async messageOf(...words: string[]): Promise<string | undefined> {
      const error: unknown = await new Strict(words, config).run().catch((reason) => reason);
      return usageProblem(error)?.message;
    }

    async run(): Promise<void> {
      await this.parse(Strict);
    }
  }
  expect(await Strict.messageOf()).toBe("Missing --site and --to.");
  expect(await Strict.messageOf("--to", "a")).toBe("Missing --site.");
});

test("a command line without mistakes is parsed as oclif does", async () => {
  expect(await Example.problemOf("a --value --json=1 --ports 1 2 --width=20")).toBeUndefined();
  expect(Example.output).toMatchObject({
    args: { key: "a" },
    flags: { value: "--json=1", ports: [1, 2], width: 20 },
  });
});

test("other errors are not about the command line", () => {
  expect(usageProblem(new Error("no"))).toBeUndefined();
});
