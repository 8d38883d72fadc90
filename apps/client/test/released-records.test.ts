/**
 * Data folders with records, before and in format 7. Each is of a server that wrote the first 30
 * todos, was restarted, wrote the rest of {@link CONTENT}, and was killed.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { connect } from "@vclock/sdk";
import { startTestServer } from "@vclock/server";
import { expect, it } from "vitest";

import { unpacked } from "./support/released.js";

const CONTENT = new Map<string, unknown>([
  ...Array.from({ length: 40 }, (_, n): [string, unknown][] => [
    [`todos/{${n}}`, true],
    [`todos/{${n}}/title`, `todo ${n}`],
    [`todos/{${n}}/done`, n === 1],
  ]).flat(),
  ["todos/{0}/notes", "long ".repeat(100)],
  ["color", "blue"],
]);
CONTENT.delete("todos/{2}/done");

/** Starts a server, checks all keys, and writes one again. Returns the format of the folder. */
async function formatAfterUse(dataDir: string, options = {}): Promise<number> {
  const server = await startTestServer({ dataDir, ...options });
  const client = await connect({ servers: server.address });
  try {
    const listed: string[] = [];
    for await (const { key } of client.keys()) listed.push(key);
    expect(listed).toEqual([...CONTENT.keys()].toSorted());
    expect(await client.getMany([...CONTENT.keys()])).toEqual([...CONTENT.values()]);
    await client.update("todos/{3}/title", "todo 3");
  } finally {
    await client.close();
    await server.stop();
  }
  return JSON.parse(readFileSync(join(dataDir, "vclock-store.json"), "utf8")).version;
}

it("records of 0af3bfa1 keep their format under a hold, and then move to format 7", async () => {
  const dataDir = unpacked("0af3bfa1-records");
  expect(await formatAfterUse(dataDir, { holdFormat: 6 })).toBeLessThan(7);
  expect(await formatAfterUse(dataDir)).toBe(7);
  expect(await formatAfterUse(dataDir)).toBe(7);
});

it("records of format 7 open, also under a hold that comes too late", async () => {
  expect(await formatAfterUse(unpacked("format-7-records"), { holdFormat: 6 })).toBe(7);
});
