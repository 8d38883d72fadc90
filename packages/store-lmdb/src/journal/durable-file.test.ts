import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { expect, it, onTestFinished, vi } from "vitest";

import { freshDirectoryInMemory } from "../../test/support/directory.js";
import { DurableFile } from "./durable-file.js";

/** Whether a write ends without a turn of the event loop. */
async function blocks(write: Promise<void>): Promise<boolean> {
  const isDone = await Promise.race([write.then(() => true), microtasks().then(() => false)]);
  await write;
  return isDone;
}

async function microtasks(): Promise<void> {
  for (let i = 0; i < 10; i++) await Promise.resolve();
}

it.runIf(process.platform === "linux")(
  "blocks only if it may, and if the last write was quick",
  async () => {
    const directory = freshDirectoryInMemory();
    mkdirSync(directory, { recursive: true });
    const path = join(directory, "file");
    writeFileSync(path, "");
    const file = await DurableFile.open(path);
    let [nowMs, writeMs, at] = [0, 0, 0];
    const clock = vi.spyOn(performance, "now").mockImplementation(() => (nowMs += writeMs));
    onTestFinished(async () => {
      clock.mockRestore();
      await file.close();
    });
    const write = (mayBlock: boolean) =>
      blocks(file.write(Buffer.from(String(at)), at++, mayBlock));

    expect([await write(true), await write(true), await write(false)]).toEqual([
      false,
      true,
      false,
    ]);
    writeMs = 10;
    expect([await write(true), await write(true)]).toEqual([true, false]);
    writeMs = 0;
    expect([await write(true), await write(true)]).toEqual([false, true]);
    expect(readFileSync(path, "utf8")).toBe("0123456");
  },
);
