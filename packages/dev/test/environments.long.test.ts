// @vitest-environment happy-dom
/** The test kit among the fakes of an app's tests. */
import { openFiles } from "@vclock/local/files";
import { openPresence } from "@vclock/local/presence";
import { afterEach, expect, it, vi } from "vitest";
import { startTestApp } from "../src/testing.js";

const STUCK = { code: "VC_DEV_STUCK", message: expect.stringContaining("fake timers") };

afterEach(() => void vi.useRealTimers());

async function editOffline(): Promise<unknown> {
  await using app = await startTestApp();
  const [ann, bob] = [await app.device("ann"), await app.device("bob")];
  const { prefix } = await app.createSpace(ann, { bob: "writer" });
  await ann.offline();
  await ann.local.update(`${prefix}name`, "Launch");
  await ann.online();
  return await bob.local.get(`${prefix}name`);
}

it("works under happy-dom", async () => {
  expect(await editOffline()).toBe("Launch");
});

it("has files and presence under happy-dom", async () => {
  await using app = await startTestApp();
  const [ann, bob] = [await app.device("ann"), await app.device("bob")];
  const space = await app.createSpace(ann, { bob: "writer" });
  const presence = openPresence(bob.local, space.prefix);
  openPresence(ann.local, space.prefix).set({ page: "board" });
  const file = await openFiles(ann.local).save(space.filesPrefix, new File(["hello"], "a.txt"));
  await app.sync();
  const state = await openFiles(bob.local).get(file);
  expect(state.type === "ready" && (await state.blob.text())).toBe("hello");
  await expect.poll(() => presence.others).toHaveLength(1);
});

it.each([{ shouldAdvanceTime: true }, { toFake: ["Date" as const] }])(
  "works under fake timers with %j",
  async (options) => {
    vi.useFakeTimers(options);
    expect(await editOffline()).toBe("Launch");
  },
);

it("says so if fake timers stand still, and goes on with real ones", async () => {
  await using app = await startTestApp();
  const ann = await app.device("ann");
  vi.useFakeTimers();
  const calls = [
    startTestApp,
    () => app.device("bob"),
    () => app.createSpace(ann),
    () => app.sync(),
    () => ann.online(),
    () => app.close(),
  ];
  for (const call of calls) await expect(call()).rejects.toMatchObject(STUCK);
  vi.useRealTimers();
  await ann.local.update("users/ann/a", 1);
  await app.sync();
  expect(await app.backend.get("users/ann/a")).toBe(1);
});

it("leaves the server and later tests working after a device went offline under fake timers", async () => {
  const app = await startTestApp();
  const ann = await app.device("ann");
  vi.useFakeTimers();
  await ann.offline();
  // Gives the server time to notice.
  await expect(app.sync()).rejects.toMatchObject(STUCK);
  vi.useRealTimers();
  await app.backend.update("a", 1, { timeoutMs: 5_000 });
  await app.close();
  await using later = await startTestApp();
  expect(await later.backend.get("a")).toBeUndefined();
});

it("answers the backend under fake timers that stand still", async () => {
  await using app = await startTestApp();
  vi.useFakeTimers();
  await Promise.all([app.backend.update("a", 1), app.backend.update("b", 2)]);
  vi.useRealTimers();
  expect(await app.backend.get("b")).toBe(2);
});
