/** What the layers of a copy rely on. @see SPEC.md F-1 to F-4 */
import { remove } from "@vclock/sdk";
import { describe, expect, it } from "vitest";
import { foundationOf, housekeep, type Write } from "../src/foundation/index.js";
import { type Local, memoryStorage } from "../src/index.js";
import { openSpaces } from "../src/spaces.js";
import { startIssuer } from "./support/issuer.js";
import { todosOf } from "./support/records.js";
import { noteOf } from "./support/text.js";
import { accessFileOf, eventually, open, startWorld, valuesOf } from "./support/world.js";

/** Ann may read `a/`, and write `a/own/`. */
async function start(online: boolean) {
  const ann = { read: ["a/"], watch: ["a/"], write: ["a/own/"] };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  return { world, ...(await world.device({ token: "ann" }, { online })) };
}

describe("transactions", () => {
  it("are stored in the order of their calls, whichever layer makes them", async () => {
    const local = await open();
    const { text, provider } = await noteOf(local);
    const todos = todosOf(local, { oneKey: true });
    void todos.insert({ id: "1", title: "bread" });
    text.insert(0, "x".repeat(2_000));
    void local.update("a/key", 1);
    text.insert(0, "typed after the key");
    void local.update("a/failing", () => {}).catch(() => {});
    void todos.insert({ id: "2", title: "milk" });
    await local.counter("a/counter").add();
    await provider.flush();
    const order = (await local.pending()).map(({ key }) => key.split("/")[1]);
    expect(order).toEqual(["todos", "note", "key", "note", "todos", "counter"]);
  });

  it("read what earlier ones have written", async () => {
    const local = await open();
    const todos = todosOf(local);
    void local.update("a/todos/{1}", { title: "bread" });
    void todos.update("1", { done: true });
    void todos.update("1", { tags: [] });
    expect(await local.get("a/todos/{1}")).toEqual({ title: "bread", done: true, tags: [] });
  });

  it("of different records share their writes to the storage", async () => {
    const inner = memoryStorage();
    let appends = 0;
    const append: typeof inner.append = async (entry) => {
      appends++;
      await new Promise(setImmediate);
      return inner.append(entry);
    };
    const todos = todosOf(await open({ storage: { ...inner, append } }));
    const ids = Array.from({ length: 200 }, (_, at) => `${at}`);
    await Promise.all(ids.map((id) => todos.insert({ id, title: "bread" })));
    await Promise.all(ids.map((id) => todos.update(id, { done: true })));
    expect(appends).toBeLessThan(10);
  });

  it("report their outcomes, which a replaced one shares with its successor", async () => {
    const { local, sync } = await start(false);
    const write = async (key: string): Promise<string[]> => {
      const outcomes: string[] = [];
      const onOutcome = ({ type }: { type: string }) => outcomes.push(type);
      await foundationOf(local).transact((each) => each.write([[key, 1]], { onOutcome }));
      return outcomes;
    };
    const outcomes = [];
    for (const key of ["a/own/discarded", "a/own/k", "a/own/k", "a/denied", "a/denied"])
      outcomes.push(await write(key));
    await local.discard((await local.pending())[0].id);
    await sync();
    const finals = ["lost", "confirmed", "confirmed", "rejected", "rejected"];
    expect(outcomes).toEqual(finals.map((final) => ["stored", final]));
  });
});

describe("housekeeping", () => {
  async function writeAsJob(local: Local, writes: Write[], before = async () => {}) {
    let isConfirmed;
    await housekeep(foundationOf(local), async (housekeeping) => {
      await before();
      isConfirmed = await housekeeping.write(writes);
    });
    return isConfirmed;
  }

  it("is dropped without a trace if the servers refuse it", async () => {
    const { local, sync, events } = await start(true);
    await sync();
    expect(await writeAsJob(local, [["a/denied", 1]])).toBe(false);
    expect(local.status).toMatchObject({ pending: 0, rejected: 0, error: undefined });
    expect(events).toEqual([]);
  });

  it("replaces only what it has read, and is in the copy after synced()", async () => {
    const { world, local, sync } = await start(true);
    await local.update("a/own/k", "read");
    await sync();
    const { context } = await local.read("a/own/k");
    await (await world.client("ann")).update("a/own/k", "later", { context: "none" });
    await sync();
    void writeAsJob(local, [["a/own/k", remove, { context }]]);
    await sync();
    expect(await valuesOf(local, "a/own/k")).toEqual(["later"]);
  });

  it("ends when the servers have lost what it was planned on", async () => {
    const { world, local, sync, events } = await start(true);
    await local.update("a/own/k", 1);
    await sync();
    const lose = async (): Promise<void> => {
      await world.loseData();
      await eventually(() => expect(local.status.error?.detail).toBe("other-cluster"));
      await local.resend();
      await eventually(() => expect(local.status).toMatchObject({ online: true, pending: 0 }));
    };
    expect(await writeAsJob(local, [["a/own/snapshot", 1]], lose)).toBe(false);
    expect(events).toMatchObject([{ type: "reset" }]);
  });

  it("waits for a pending removal of a member", async () => {
    const { accessFile, token } = await startIssuer();
    const world = await startWorld({ accessFile });
    const ann = await world.device({ token: token("ann"), prefixes: ["users/ann/"] });
    const space = await (await openSpaces(ann.local, { list: "users/ann/spaces/" })).create();
    await space.setRole("app:bob", "writer");
    await ann.sync();
    await ann.goOffline();
    await space.remove("app:bob");
    const written = writeAsJob(ann.local, [[`${space.prefix}snapshot`, 1]]);
    // Outside the space, it is tried at once.
    expect(await writeAsJob(ann.local, [["users/ann/snapshot", 1]])).toBe(false);
    await ann.sync();
    expect(await written).toBe(true);
    const counterOf = async (path: string) =>
      (await ann.local.read(space.prefix + path)).dots[0].counter;
    expect(await counterOf("snapshot")).toBeGreaterThan(await counterOf("members/app:bob"));
  });
});
