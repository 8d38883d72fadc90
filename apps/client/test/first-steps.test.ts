/** What a newcomer types: help, the commands of other stores, flags in any order. */
import { join } from "node:path";

import { Config } from "@oclif/core";
import { beforeAll, describe, expect, it } from "vitest";

import VcHelp from "../src/help/help.js";
import { TOPICS } from "../src/help/topics.js";
import { COMMANDS } from "../src/index.js";
import { resolveSettings } from "../src/settings/settings.js";
import { type Commands, sharedCluster } from "./support/cluster.js";
import { freePorts } from "./support/processes.js";

let cluster: Commands;
let config: Config;
beforeAll(async () => {
  [cluster, config] = await Promise.all([
    sharedCluster(),
    Config.load(join(import.meta.dirname, "..")),
  ]);
});

async function help(...words: string[]): Promise<string> {
  let text = "";
  class Captured extends VcHelp {
    protected override log(page: string): void {
      text += page;
    }
  }
  await new Captured(config, { maxWidth: 80 }).showHelp(words);
  return text;
}

describe("help", () => {
  it("lists every command and topic in 50 lines", async () => {
    const text = await help();
    expect(text.split("\n").length).toBeLessThanOrEqual(50);
    for (const name of [...Object.keys(COMMANDS), ...TOPICS.map((topic) => topic.name)]) {
      expect(text).toMatch(new RegExp(`^  ${name.split(" ")[0]}[, ]`, "m"));
    }
  });

  it.each(Object.entries(COMMANDS))(
    "of %s has 50 lines, and leads to every flag",
    async (name, { flags }) => {
      const text = await help(...name.split(" "));
      expect(text.split("\n").length).toBeLessThanOrEqual(50);
      const topics = [...text.matchAll(/^ {2}vc help (\w+) +--/gm)].map(([, topic = ""]) =>
        help(topic),
      );
      const pages = [text, ...(await Promise.all(topics))].join("\n");
      for (const flag of Object.keys(flags))
        expect(pages).toMatch(new RegExp(`^  (?:-\\w, )?--${flag}\\s`, "m"));
    },
  );

  it("of an alias is that of its command", async () => {
    expect(await help("get", "--help")).toBe(await help("read"));
  });

  it("has the exit codes of all commands, or of one", async () => {
    expect(await help("exit-codes")).toContain("no such key");
    expect(await help("exit-codes", "status")).not.toContain("no such key");
  });
});

it("set, put, get, ls, del and rm work", async () => {
  const out = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await cluster.spawn(args);
    expect([code, stderr]).toEqual([0, ""]);
    return stdout;
  };
  await Promise.all([out("set", "alias:a", "1"), out("put", "alias:b", "2")]);
  expect(await Promise.all([out("get", "alias:a"), out("ls", "alias:")])).toEqual([
    "1\n",
    "alias:a\nalias:b\n",
  ]);
  await Promise.all([out("del", "alias:a"), out("rm", "alias:b")]);
  expect((await cluster.vc("keys", "alias:")).stdout).toBe("");
});

it("arguments may follow the ports, and suggested commands do not take them for ports", async () => {
  const ports = ["--ports", ...cluster.ports];
  expect((await cluster.vc("update", ...ports, "after:ports", "5")).code).toBe(0);
  await cluster.vc("update", "after:ports", ...ports, "--parse", "6", "--context", "none");
  const { stderr } = await cluster.vc("read", ...ports, "after:ports");
  expect(stderr).toContain(`vc resolve after:ports ${ports.join(" ")}\n`);
  expect((await cluster.json("read", "after:ports")).document.values).toEqual(["5", 6]);
  expect((await cluster.vc("add", ...ports, "after:ports:n", "-5")).stdout).toBe("-5\n");
});

it("a number after the ports is never taken for a key", async () => {
  const { code, stderr } = await cluster.vc("delete", "--ports", ...cluster.ports);
  expect([code, stderr]).toEqual([2, expect.stringContaining("Missing argument: KEY")]);
});

it.each([
  ["5s", 5_000],
  ["1.5m", 90_000],
  ["250ms", 250],
  ["250", 250],
  ["1e3", 1_000],
])("a timeout of %s", (timeout, ms) => {
  expect(resolveSettings({ timeout }, {}, "/").timeoutMs).toBe(ms);
  expect(resolveSettings({}, { VC_TIMEOUT_MS: timeout }, "/").timeoutMs).toBe(ms);
});

it("status --require fails if a server is missing that the level needs", async () => {
  const ports = ["--ports", ...cluster.ports, ...(await freePorts(1))];
  const codeOf = async (...flags: string[]): Promise<number | null> =>
    (await cluster.vc("status", ...ports, ...flags)).code;
  await expect.poll(() => codeOf("--require", "quorum"), { timeout: 30_000 }).toBe(0);
  expect([await codeOf(), await codeOf("--require", "all")]).toEqual([0, 5]);
});

it("servers report their release", async () => {
  const client = await cluster.connect();
  const reports = await client.statusAll();
  await client.close();
  expect(reports[0]).toMatchObject({
    release: expect.stringMatching(/^\d+\.\d+\.\d+.*\+denials\..*\.patches/),
  });
});
