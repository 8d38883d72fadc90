/** What a device does without a server. */
import { maximum } from "@vclock/sdk";
import { expect, it, vi } from "vitest";
import { memoryStorage, openLocal, type ReadResult, remove } from "../src/index.js";
import { all, eventually, open, valuesOf } from "./support/world.js";

it("shows a change at once, as pending, and keeps it when it is opened again", async () => {
  const storage = memoryStorage();
  const first = await open({ storage });
  expect(await first.read("a/1")).toMatchObject({ type: "absent" });
  void first.update("a/1", { done: false });
  expect(await first.read("a/1")).toMatchObject({ versions: [{ pending: true }] });
  await first.close();
  await expect(first.update("a/1", 1)).rejects.toMatchObject({ code: "VC_CLOSED" });

  const second = await open({ storage });
  expect(await second.get("a/1")).toEqual({ done: false });
  expect(second.status).toMatchObject({ online: false, pending: 1, syncedAt: undefined });
});

it("keeps one change of a key that is edited again and again", async () => {
  const local = await open();
  let { context } = await local.read("a/1");
  for (let edit = 0; edit < 50; edit++) {
    ({ context } = await local.update("a/1", edit, { context }));
    await local.updateMany([
      ["a/2", edit],
      ["a/3", edit],
    ]);
    await local.counter("a/4").add(2);
  }
  expect(await valuesOf(local, "a/1")).toEqual([49]);
  expect(await local.counter("a/4").value()).toBe(100);
  expect(local.status.pending).toBe(4);
  expect(context.dots).toHaveLength(1);
});

it("keeps two edits of one read as siblings, until an edit has seen both", async () => {
  const local = await open();
  const { context } = await local.read("a/1");
  await local.update("a/1", 1, { context });
  await local.update("a/1", 2, { context: context.toToken() });
  await expect(local.get("a/1")).rejects.toMatchObject({ code: "VC_CONFLICT" });
  expect(await local.get("a/1", { resolver: maximum })).toBe(2);
  await local.delete("a/1", { context: (await local.read("a/1")).context });
  expect(await valuesOf(local, "a/1")).toEqual([]);
});

it("lists keys in the order of their bytes, and has sets and maps", async () => {
  const local = await open();
  for (const name of ["😀", "b", "\uFFFD", "a"]) await local.set("a/s").add(name);
  expect(await local.set("a/s").delete("b")).toBe(true);
  expect(await all(local.set("a/s"))).toEqual(["a", "\uFFFD", "😀"]);
  await local.map("a/m").set("pears", 3);
  expect(await all(local.map("a/m"))).toEqual([["pears", 3]]);
  expect(await all(local.entries())).toHaveLength(4);
});

it("tells a subscriber of all entries, of each atomic change once, and of an expiry", async () => {
  const local = await open();
  await local.update("a/x/1", 1);
  const calls: string[][] = [];
  const describe = ({ key, type }: ReadResult): string => `${key} ${type}`;
  const stop = local.subscribe("a/x/", (changed) => calls.push(changed.map(describe)));
  await local.update("a/y", 1);
  vi.useFakeTimers({ toFake: ["Date"] });
  await local.updateMany([
    ["a/x/1", remove],
    ["a/x/2", 2, { ttlMs: 10 }],
  ]);
  await local.read("a/y");
  vi.setSystemTime(Date.now() + 10);
  await eventually(() => expect(calls.at(-1)).toEqual(["a/x/2 absent"]));
  vi.useRealTimers();
  expect(calls.slice(0, 2)).toEqual([["a/x/1 value"], ["a/x/1 absent", "a/x/2 value"]]);
  stop();
  await local.update("a/x/3", 3);
  await local.read("a/y");
  expect(calls.at(-1)).toEqual(["a/x/2 absent"]);
});

it("shares no bytes with the app", async () => {
  const local = await open();
  const bytes = Uint8Array.of(1);
  const written = local.update("a/1", bytes);
  bytes[0] = 2;
  await written;
  ((await local.get("a/1")) as Uint8Array)[0] = 3;
  expect(await local.get("a/1")).toEqual(Uint8Array.of(1));
});

it("rejects bad calls with typed errors, and changes nothing", async () => {
  const local = await open();
  await local.update("a/text", "text");
  const { context } = await local.read("a/1");
  const many = Array.from({ length: 1000 }, (_, at) => [`a/${at}`, at] as const);
  const calls = {
    VC_INVALID_KEY: [
      () => local.update("b/1", 1),
      () => local.read("b/1"),
      () => all(local.entries("b/")),
      () => local.updateMany([many[0], many[0]] as never),
    ],
    VC_INVALID_OPTION: [
      () => local.update("a/1", 1, context as never),
      () => local.update("a/1", 1, { contex: context } as never),
      () => local.update("a/1", 1, { ttlMs: 0 }),
      () => local.set("a/s").add("m", { consistency: "all" }),
      () => local.counter("a/1").add(0.5),
      () => open({ prefixes: [] }),
      () => open({ name: "both" }),
      () => openLocal({ name: "no browser", servers: "localhost:1", prefixes: [""] }),
    ],
    VC_INVALID_VALUE: [() => local.update("a/1", () => 1)],
    VC_INVALID_CONTEXT: [() => local.update("a/1", 1, { context: "nonsense" })],
    VC_TOO_LARGE: [() => local.updateMany(many), () => local.update("a/1", "x".repeat(2 ** 21))],
    VC_BAD_REQUEST: [() => local.counter("a/text").add(), () => local.counter("a/text").value()],
  };
  for (const [code, list] of Object.entries(calls))
    for (const call of list) await expect(call(), String(call)).rejects.toMatchObject({ code });
  expect(local.status.pending).toBe(1);
});

it("ends a wait for the sync by a signal, or by close", async () => {
  const local = await open();
  const signal = AbortSignal.timeout(1);
  await expect(local.synced({ signal })).rejects.toMatchObject({ code: "VC_ABORTED" });
  const waiting = expect(local.synced()).rejects.toMatchObject({ code: "VC_CLOSED" });
  await local.close();
  await waiting;
});

it("shows a value as undecodable if the schema throws", async () => {
  const storage = memoryStorage();
  await (await open({ storage })).update("a/1", "{");
  const validate = (text: unknown) => ({ value: JSON.parse(text as string) });
  const schema = () => ({ "~standard": { version: 1, vendor: "test", validate } }) as const;
  const local = await open({ storage, schema });
  expect(await all(local.entries())).toMatchObject([{ key: "a/1", type: "undecodable" }]);
});
