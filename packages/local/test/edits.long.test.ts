/** How often an edit waits for a disk on its way to another device. @see SPEC.md D-3, D-8 */
import { expect, it, vi } from "vitest";
import { engineOf } from "./support/engine.js";
import { memoryStorage, type OwnEntry } from "../src/storage/storage.js";
import { eventually, open, startWorld, valuesOf } from "./support/world.js";

/** A storage whose writes can be held back after they have got their turn. */
function slowDisk() {
  const inner = memoryStorage();
  const held: ((error?: Error) => void)[] = [];
  /** How many more writes pass. */
  const limits = { writes: Infinity };
  const append = async (entry: OwnEntry): Promise<boolean> => {
    entry.onTurn?.();
    if (limits.writes-- <= 0)
      await new Promise<void>((pass, fail) => held.push((error) => (error ? fail(error) : pass())));
    return inner.append(entry);
  };
  const release = (error?: Error): void => {
    limits.writes = Infinity;
    for (const end of held.splice(0)) end(error);
  };
  return { storage: { ...inner, append }, inner, limits, held, release };
}

async function start() {
  const [world, disk] = [await startWorld(), slowDisk()];
  const { local } = await world.device({ storage: disk.storage });
  await local.synced();
  return { local, disk, client: await world.client() };
}

vi.setConfig({ testTimeout: 60_000 });

it("an idle device sends an edit after one write, and not before", async () => {
  const { local, disk, client } = await start();
  try {
    disk.limits.writes = 0;
    const updated = local.update("a/1", "edit");
    await eventually(() => expect(disk.held).toHaveLength(1));
    expect([await client.get("a/1"), local.status.pending]).toEqual([undefined, 0]);
    disk.held.pop()?.();
    await updated;
    await eventually(async () => expect(await client.get("a/1")).toBe("edit"));
  } finally {
    disk.release();
  }
});

it("a pulled value is shown once, while it is written, and an edit replaces it", async () => {
  const { local, disk, client } = await start();
  const shown: unknown[] = [];
  local.subscribe("a/", (reads) =>
    shown.push(...reads.map((read) => read.type === "value" && read.value)),
  );
  try {
    disk.limits.writes = 0;
    await client.update("a/1", "theirs");
    await eventually(() => expect(shown).toEqual(["theirs"]));
    expect(await local.get("a/1")).toBe("theirs");
    const updated = local.update("a/1", "mine");
    disk.release();
    await updated;
  } finally {
    disk.release();
  }
  await local.synced();
  expect(shown.slice(0, 2)).toEqual(["theirs", "mine"]);
  expect(await valuesOf(client, "a/1")).toEqual(["mine"]);
});

it("a pulled value whose write fails stays, is shown once, and is stored again", async () => {
  const { local, disk, client } = await start();
  const calls: number[] = [];
  local.subscribe("a/", ({ length }) => calls.push(length));
  disk.limits.writes = 0;
  await client.update("a/1", "theirs");
  await eventually(() => expect(disk.held).toHaveLength(1));
  const before = await disk.inner.last();
  disk.release(new Error("an I/O error"));
  await eventually(async () => expect(await disk.inner.last()).toBeGreaterThan(before));
  await local.close();
  expect(await (await open({ storage: disk.inner })).get("a/1")).toBe("theirs");
  expect(calls).toEqual([0, 1]);
});

it("a push that cannot be stored is not sent, because another tab may still add to it", async () => {
  const { local, disk, client } = await start();
  const other = await open({ storage: disk.inner });
  const failWrites = async (count: number): Promise<void> => {
    for (let failed = 0; failed < count; failed++) {
      await eventually(() => expect(disk.held).toHaveLength(1));
      disk.held.pop()?.(new Error("an I/O error"));
    }
  };
  try {
    disk.limits.writes = 0;
    await other.counter("a/n").add(1);
    void engineOf(local).database.refresh();
    await failWrites(3);
    await other.counter("a/n").add(1);
  } finally {
    disk.release();
  }
  await local.synced();
  expect([await client.get("a/n"), await local.rejected()]).toEqual([2, []]);
});

it("a storage of the app can clone each entry", async () => {
  const [world, inner] = [await startWorld(), memoryStorage()];
  const storage = { ...inner, append: (entry: OwnEntry) => inner.append(structuredClone(entry)) };
  const { local } = await world.device({ storage });
  await (await world.client()).update("a/1", "theirs");
  await local.synced();
  expect(await local.get("a/1")).toBe("theirs");
});
