/**
 * Each system for real: started, filled and used. Systems that are not installed are named and left out.
 */
import { describe, expect, it } from "vitest";
import { BENCHMARKS } from "../src/benchmarks.js";
import type { Connect } from "../src/load/client.js";
import { run } from "../src/run.js";
import { SYSTEMS } from "../src/systems/start.js";
import { isInstalled, preload } from "../src/systems/system.js";
import { Workspace } from "../src/workspace.js";

const value = new Uint8Array(100).fill(7);

async function use(connect: Connect, key: string, canLose: boolean): Promise<void> {
  const [client, other] = [await connect(0), await connect(0)];
  expect(await client.read(key)).toBeUndefined();
  await client.write(key, value);
  await client.write(key, value);
  // Any replica may answer a read.
  await expect.poll(() => client.read(key)).toBeDefined();
  const seen = await client.read(key);
  await other.write(key, new Uint8Array(50));
  expect(await client.replace(key, value, seen)).toBe(!canLose);
  await expect.poll(async () => client.replace(key, value, await client.read(key))).toBe(true);
  await Promise.all([client.close(), other.close()]);
  await expect(client.write(key, value)).rejects.toThrow(Error);
}

// The echo keeps nothing that can be read.
describe.each(SYSTEMS.filter(({ name }) => name !== "echo"))("$name", ({ name, needs, start }) => {
  it("keeps what it is given, and replaces only what was read", { timeout: 120_000 }, async () => {
    if (!isInstalled({ needs })) {
      console.log(`left out: ${name} is not installed`);
      return;
    }
    await Workspace.use({}, async (workspace) => {
      const { ways, versions } = await start(workspace);
      expect(versions).toMatch(/\d+\.\d+\.\d+/);
      const records = Array.from({ length: 250 }, (_, at) => [`record-${at}`, value] as const);
      await preload(ways.at(-1)!.connect, records);
      for (const [at, { connect, connectDeep }] of ways.entries()) {
        await use(connect, `own-${at}`, name !== "vclock");
        if (connectDeep) await use(connectDeep, `deep-${at}`, true);
        const client = await connect(0);
        await expect.poll(() => client.read("record-249")).toBeDefined();
        await client.close();
      }
    });
  });
});

it.each(BENCHMARKS.map(({ name }) => name))(
  "the benchmark %s runs, and no operation fails",
  { timeout: 300_000 },
  async (name) => {
    const printed: string[] = [];
    const output = { print: (text: string) => void printed.push(text), progress: () => undefined };
    await run([name, "--quick"], output, new AbortController().signal);
    // A row below the rule of the table.
    expect(printed.join()).toMatch(/─\n *\w|Left out/);
    expect(printed.join()).not.toContain("operations failed");
  },
);
