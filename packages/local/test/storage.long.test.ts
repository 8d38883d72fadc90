/** The storages, and a device whose storage is shared, full, evicted or damaged. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { packValue } from "@vclock/protocol";
import { expect, it } from "vitest";
import { checkStorage } from "../src/conformance.js";
import { type DeviceStorage, type LocalEvent, memoryStorage } from "../src/index.js";
import { diskStorage } from "../src/node.js";
import { all, open, temporaryFolder, valuesOf } from "./support/world.js";

it("the storages in memory and on disk conform", async () => {
  const [memory, folder] = [memoryStorage(), await temporaryFolder()];
  await expect(checkStorage(() => memory)).resolves.toBeUndefined();
  await expect(checkStorage(() => diskStorage(folder))).resolves.toBeUndefined();
});

it.skipIf(process.platform === "win32")("only its owner can enter a new folder", async () => {
  const folder = join(await temporaryFolder(), "app", "copy");
  await diskStorage(folder).close();
  expect((await stat(folder)).mode & 0o777).toBe(0o700);
});

it.each<[string, (storage: DeviceStorage) => DeviceStorage["append"]]>([
  [
    "follows only",
    (storage) => async (entry) => storage.append({ ...entry, after: await storage.last() }),
  ],
  ["can replace", (storage) => (entry) => storage.append({ ...entry, replaces: false })],
  ["says whether", (storage) => (entry) => storage.append(entry).then(() => true)],
])("the conformance suite finds a storage that breaks the rule: %s", async (rule, broken) => {
  const storage = memoryStorage();
  const faulty = { ...storage, append: broken(storage) };
  await expect(checkStorage(() => faulty)).rejects.toThrow(rule);
});

it("does not grow with edits", async () => {
  const storage = memoryStorage();
  const local = await open({ storage });
  for (let edit = 0; edit < 2_000; edit++) await local.update(`a/${edit % 10}`, edit);
  const entries = await storage.read(0);
  expect(entries.reduce((sum, { length }) => sum + length, 0)).toBeLessThan(70_000);
  expect(await (await open({ storage })).get("a/9")).toBe(1_999);
});

it("two copies on one storage lose none of each other's changes", async () => {
  const storage = memoryStorage();
  const copies = await Promise.all([open({ storage }), open({ storage })]);
  await Promise.all(
    copies.map(async (local, at) => {
      for (let edit = 0; edit < 300; edit++) await local.update(`a/${at}/${edit}`, edit);
    }),
  );
  expect(await all((await open({ storage })).entries())).toHaveLength(600);
});

/** A storage that the test can fill up or clear. */
function fragile() {
  let inner = memoryStorage();
  const state = { isFull: false, evict: () => void (inner = memoryStorage()) };
  const storage: DeviceStorage = {
    last: () => inner.last(),
    read: (after) => inner.read(after),
    close: () => inner.close(),
    async append(entry) {
      if (state.isFull) throw new DOMException("no room", "QuotaExceededError");
      return inner.append(entry);
    },
  };
  return { storage, state };
}

it("a full storage fails the change, says so, and works again when there is room", async () => {
  const { storage, state } = fragile();
  const local = await open({ storage });
  const events: LocalEvent[] = [];
  local.onEvent((event) => events.push(event));
  await local.update("a/1", "kept");
  state.isFull = true;
  await expect(local.update("a/1", "failed")).rejects.toMatchObject({ code: "VC_STORE_FULL" });
  expect(await local.get("a/1")).toBe("kept");
  expect(events.filter(({ type }) => type === "storage-full")).toHaveLength(1);
  state.isFull = false;
  await local.update("a/1", "new");
  expect(await local.get("a/1")).toBe("new");
});

it.each(["nobody", "a new copy"])(
  "an evicted storage gets its changes again, if %s has opened it meanwhile",
  async (who) => {
    const { storage, state } = fragile();
    const local = await open({ storage });
    const events: string[] = [];
    local.onEvent(({ type }) => type === "status" || events.push(type));
    await local.update("a/before", 1);
    state.evict();
    if (who !== "nobody") await (await open({ storage })).update("a/other", 2);
    await local.update("a/after", 3);
    expect(events).toEqual(["evicted"]);
    const later = await open({ storage });
    expect(await valuesOf(later, "a/before")).toEqual([1]);
    expect(await valuesOf(later, "a/after")).toEqual([3]);
    expect(await valuesOf(later, "a/other")).toEqual(who === "nobody" ? [] : [2]);
  },
);

it.each([
  ["damaged", Uint8Array.of(0x85, 1), "failed"],
  ["of a later release", packValue({ format: 5 }), "format 5"],
])("data that is %s is refused, and left as it is", async (_, bytes, text) => {
  const storage = memoryStorage();
  await storage.append({ after: 0, position: 1, bytes, replaces: true });
  const error = { code: "VC_STORE_FAILED", message: expect.stringContaining(text) };
  await expect(open({ storage })).rejects.toMatchObject(error);
  expect(await storage.read(0)).toEqual([bytes]);
});

it("a change without a context does not replace what another copy has stored unseen", async () => {
  const storage = memoryStorage();
  const [one, other] = [await open({ storage }), await open({ storage })];
  await one.update("a/1", "unseen");
  void other.update("a/1", "first");
  const invalid = other.update("a/1", () => 1).catch(() => "invalid");
  await other.update("a/1", "second");
  expect(await invalid).toBe("invalid");
  expect(await valuesOf(other, "a/1")).toEqual(["second", "unseen"]);
});

it("two copies on one storage each show their own prefixes, and both show a followed one", async () => {
  const storage = memoryStorage();
  const first = await open({ storage });
  const second = await open({ storage, prefixes: ["b/"] });
  await second.follow("c/");
  for (const key of ["b/1", "c/1"]) await second.update(key, 1);
  await first.update("a/1", 1);
  expect(await all(first.entries())).toMatchObject([{ key: "a/1" }, { key: "c/1" }]);
  await expect(first.read("b/1")).rejects.toMatchObject({ code: "VC_INVALID_KEY" });
});
