import { describe, expect, it } from "vitest";

import { DirectoryHeldError } from "../src/errors.js";
import { isStoreOpen } from "../src/hold.js";
import { openLmdbStore } from "../src/open.js";
import { lastWhole } from "./support/batches.js";
import { Child, childProgram } from "./support/child.js";
import { lastIncrement } from "./support/counters.js";
import { freshDirectory } from "./support/directory.js";

const program = childProgram();

const ROUNDS = Number(
  process.env["VC_KILL_ROUNDS"] ?? (process.env["FULL"] === undefined ? 2 : 20),
);

function run(command: string, directory: string, ...more: readonly string[]): Child {
  return new Child(process.execPath, [program.path, command, directory, ...more]);
}

describe("a second opener", { timeout: 60_000 }, () => {
  it("is refused while another process has the store open, and is told which", async () => {
    const directory = freshDirectory();
    const holder = run("open", directory);
    await holder.next("open");
    const refused = await run("open", directory).next("open", "held");
    expect(refused).toMatchObject({ event: "held", holder: holder.process.pid });
    expect(refused["message"]).toContain(`process ${holder.process.pid} has the store open`);
    expect(isStoreOpen(directory)).toBe(true);
    await holder.end();
    expect(isStoreOpen(directory)).toBe(false);
    const store = await openLmdbStore({ directory });
    await store.close();
  });

  it("is refused while the same process has it open", async () => {
    const directory = freshDirectory();
    const store = await openLmdbStore({ directory });
    const again = openLmdbStore({ directory });
    await expect(again).rejects.toThrow(DirectoryHeldError);
    await expect(again).rejects.toMatchObject({ holder: process.pid });
    await expect(run("open", directory).next("open", "held")).resolves.toMatchObject({
      event: "held",
      holder: process.pid,
    });
    await store.write({ puts: [[Buffer.from("a"), Buffer.from("1")]], deletes: [] });
    await store.close();
    await (await openLmdbStore({ directory })).close();
  });

  it("is refused though the holder has copied its own directory", async () => {
    const directory = freshDirectory();
    const holder = run("copy", directory);
    await holder.next("open");
    const refused = await run("open", directory).next("open", "held");
    expect(refused).toMatchObject({ event: "held", holder: holder.process.pid });
    holder.process.stdin.write("\n");
    await holder.next("durable");
    await holder.kill();
    const store = await openLmdbStore({ directory });
    expect(lastWhole(store)).toBe(0);
    await store.close();
  });

  it("is refused though the holder is stopped in the midst of writing, and let in once it is killed", async () => {
    const directory = freshDirectory();
    for (let round = 0; round < ROUNDS / 2; round++) {
      const holder = run("write", directory);
      await holder.next("durable");
      holder.process.kill("SIGSTOP");
      const refused = await run("open", directory).next("open", "held");
      expect(refused).toMatchObject({ event: "held", holder: holder.process.pid });
      await holder.kill();
    }
    await expect(run("open", directory).next("open", "held")).resolves.toMatchObject({
      event: "open",
    });
  });

  it("is the only one let in of many at once, on a new directory and on an old one", async () => {
    const directory = freshDirectory();
    for (let round = 0; round < ROUNDS / 2; round++) {
      const openers = Array.from({ length: 5 }, () => run("open", directory));
      const events = await Promise.all(openers.map(async (opener) => opener.next("open", "held")));
      expect(events.map(({ event }) => event).sort()).toEqual([
        ...Array.from({ length: 4 }, () => "held"),
        "open",
      ]);
      await Promise.all(openers.map((opener) => opener.kill()));
    }
  });
});

it("opens and writes where addresses have 39 bits", { timeout: 60_000 }, async () => {
  const writer = run("cramped", freshDirectory());
  await writer.next("open");
  writer.process.stdin.write("\n");
  await writer.next("durable");
  await writer.end();
});

/** Kills writers, and checks what each next one finds. Returns the last batch that was durable. */
async function killWriters(start: () => Child): Promise<number> {
  let durable = -1;
  for (let round = 0; round < ROUNDS; round++) {
    const writer = start();
    // What the one before left behind when it was killed.
    const found = (await writer.next("found"))["n"] as number;
    expect(found, "the last batch of those found").toBeGreaterThanOrEqual(durable);
    expect(found, "at most one batch was on its way").toBeLessThanOrEqual(durable + 1);
    durable = found;
    const stopAfter = durable + Math.floor(Math.random() * 100);
    while (durable < stopAfter) durable = (await writer.next("durable"))["n"] as number;
    await writer.kill();
    for (const { n } of writer.lines) durable = n as number;
  }
  return durable;
}

describe("kill -9 while writing", { timeout: 120_000 }, () => {
  it.each([
    ["in segments of the usual size", []],
    ["in segments that are full after six", ["131072"]],
    ["in segments that are full after three, and two of three straight in LMDB", ["65536", "40"]],
  ])("loses no batch that was durable, and leaves none in part: %s", async (_, segmentBytes) => {
    const directory = freshDirectory();
    const durable = await killWriters(() => run("write", directory, ...segmentBytes));
    const store = await openLmdbStore({ directory });
    expect(lastWhole(store)).toBeGreaterThanOrEqual(durable);
    await store.close();
  });

  it("loses no increment of counters that the journal has as patches", async () => {
    const directory = freshDirectory();
    const durable = await killWriters(() => run("count", directory, "32768"));
    const store = await openLmdbStore({ directory });
    expect(lastIncrement(store)).toBeGreaterThanOrEqual(durable);
    await store.close();
  });
});
