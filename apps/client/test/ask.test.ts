/**
 * The questions of `vc ask`, answered with keys, on real servers.
 */
import { PassThrough } from "node:stream";

import type { Client } from "@vclock/sdk";
import { afterAll, beforeAll, expect, it } from "vitest";

import { Conversation } from "../src/ask/conversation.js";
import { resolveSettings } from "../src/settings/settings.js";
import { Ui } from "../src/cli/ui.js";
import { type Commands, sharedCluster } from "./support/cluster.js";
import { type Step, terminalOf } from "./support/terminal.js";

const DOWN = "\u001B[B";
const ENTER = "\r";
const ESCAPE = "\u0003";

let cluster: Commands;
let client: Client;
beforeAll(async () => {
  cluster = await sharedCluster();
  client = await cluster.connect();
});
afterAll(() => client.close());

/** Does these steps. Returns what was printed besides the questions. */
async function ask(...steps: Step[]): Promise<string> {
  const printed = Object.assign(new PassThrough(), { isTTY: true, columns: 100 });
  let text = "";
  printed.on("data", (chunk: Buffer) => (text += chunk.toString()));
  const settings = resolveSettings({}, cluster.env, "/");
  const ui = new Ui(printed, printed, { NO_COLOR: "1" }, false);
  await new Conversation(client, settings, ui, terminalOf(steps)).run();
  expect(steps).toEqual([]);
  return text;
}

it("reads a key, shows its conflict, resolves it, and names the commands", async () => {
  await client.update("ask:lunch", "pizza", { context: "none" });
  await client.update("ask:lunch", "sushi", { context: "none" });
  const text = await ask(
    ["Which server", ENTER],
    ["What do you want to do?", ENTER],
    ["Which key?", `ask:lunch${ENTER}`],
    ["Do you want to resolve the conflict?", ENTER],
    ["Which value of ask:lunch", "2"],
    ["1 match", ENTER],
    ["What do you want to do?", ESCAPE],
  );
  expect(text).toContain("ask:lunch has 2 conflicting values:\n  1  pizza\n");
  expect(text).toContain("The same as a command:  vc read ask:lunch\n");
  expect(text).toContain("kept sushi");
  expect(text).toContain("The same as a command:  vc resolve ask:lunch\n");
  expect(await client.read("ask:lunch")).toMatchObject({ type: "value", value: "sushi" });
});

it("updates a key at the chosen server, as JSON if it is JSON", async () => {
  await client.update("ask:n", 5);
  const text = await ask(
    ["Which server", `${DOWN}${DOWN}${ENTER}`],
    ["What do you want to do?", `${DOWN}${ENTER}`],
    ["Which key?", `ask:n${ENTER}`],
    ["New value, as JSON:", `6${ENTER}`],
    ["What do you want to do?", `${DOWN}${DOWN}${DOWN}${DOWN}${ENTER}`],
  );
  expect(text).toMatch(/^5\nupdated ask:n /);
  expect(text).toContain("The same as a command:  vc update ask:n 6 --parse --server s2\n");
  expect(await client.read("ask:n")).toMatchObject({ value: 6 });
});

it("keeps the TTL of a value that it updates", async () => {
  await client.update("ask:session", "ann", { ttlMs: 3_600_000 });
  const text = await ask(
    ["Which server", ENTER],
    ["What do you want to do?", `${DOWN}${ENTER}`],
    ["Which key?", `ask:session${ENTER}`],
    ["New value:", `bob${ENTER}`],
    ["What do you want to do?", ESCAPE],
  );
  expect(text).toContain("vc update ask:session bob --keep-ttl\n");
  const ttlMs = expect.closeTo(3_600_000, -6);
  expect(await client.read("ask:session")).toMatchObject({ value: "bob", ttlMs });
});

it("an error leads back to the first question", async () => {
  const text = await ask(
    ["Which server", ENTER],
    ["What do you want to do?", ENTER],
    ["Which key?", `${"k".repeat(1_025)}${ENTER}`],
    ["What do you want to do?", ESCAPE],
  );
  expect(text).toMatch(/^error: .*1024 bytes/);
});

it("needs a terminal", async () => {
  const { code, stderr } = await cluster.vc("ask");
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining("vc read KEY") });
});
