/** An app lists the changes that wait, and discards them (SPEC.md D-7). */
import { remove } from "@vclock/sdk";
import { expect, test } from "vitest";
import type { Local } from "../src/index.js";
import { drain, reachQuota, SPACE, startQuota, TOO_MUCH } from "./support/quota.js";
import { todosOf } from "./support/records.js";
import { all, eventually, open } from "./support/world.js";

const MAYBE_APPLIED = { code: "VC_BAD_REQUEST", detail: "maybe-applied" };

async function firstId(local: Local): Promise<number> {
  return (await local.pending())[0]?.id ?? 0;
}

test("another tab sees which change waits for the quota, and discards it with its group", async () => {
  const { device, local, client } = await startQuota();
  await local.updateMany(Object.entries({ "a/1": TOO_MUCH, "a/2": 2 }));
  await local.counter("a/3").add(3);
  await reachQuota(device);
  await eventually(async () => expect((await local.pending())[0]?.error).toBeDefined());
  const tab = await open({ storage: device.storage });
  const pending = await tab.pending();
  expect(pending).toMatchObject([
    { type: "update", key: "a/1", value: TOO_MUCH, error: { detail: "quota" } },
    { type: "update", key: "a/2", value: 2, error: { detail: "quota" } },
    { type: "increment", key: "a/3", value: 3, error: undefined },
  ]);
  for (const { id } of pending.slice(0, 2)) await tab.discard(id);
  await drain(device);
  expect(await all(client.entries("a/"))).toMatchObject([{ key: "a/3" }]);
});

test("a rejected group does not take along an earlier edit that it has replaced", async () => {
  const { local, open: openDevice, client } = await startQuota();
  await local.close();
  const device = await openDevice({ prefixes: ["a/", "forbidden/"] });
  await device.local.update("a/1", "allowed");
  await device.local.updateMany(Object.entries({ "a/1": "rejected", "forbidden/1": 1 }));
  device.goOnline();
  await eventually(() => expect(device.local.status).toMatchObject({ pending: 0, rejected: 2 }));
  expect(await client.get("a/1")).toBe("allowed");
});

test.each([
  ["replaces", "short"],
  ["deletes", remove],
])("an edit above the quota stays if a forbidden group %s it in flight", async (_, value) => {
  const { local: first, open: openDevice } = await startQuota();
  await first.close();
  const device = await openDevice({ prefixes: ["a/", "forbidden/"] });
  const { local } = device;
  device.goOnline();
  await eventually(() => expect(local.prefixes.get("a/")).toBe("current"));
  await local.update("a/1", TOO_MUCH);
  await local.updateMany(Object.entries({ "a/1": value, "forbidden/1": 1 }));
  await eventually(async () =>
    expect((await local.pending())[0]).toMatchObject({ key: "a/1", error: { detail: "quota" } }),
  );
});

test.each([[{ id: 1 }], ["1"], [undefined], [NaN], [1n]])(
  "discard refuses the id %o",
  async (id) => {
    const local = await open();
    await local.update("a/1", 1);
    await expect(local.discard(id as number)).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
  },
);

test("a change in flight is discarded if it is refused, and not if it is accepted", async () => {
  const { device, local, client } = await startQuota();
  await drain(device);
  await local.update("a/1", TOO_MUCH);
  await local.discard(await firstId(local));
  await drain(device);
  await local.update("a/2", 2);
  const id = await firstId(local);
  await expect(local.discard(id)).rejects.toMatchObject(MAYBE_APPLIED);
  await drain(device);
  await expect(local.discard(id)).rejects.toMatchObject(MAYBE_APPLIED);
  expect(await all(client.entries("a/"))).toMatchObject([{ key: "a/2" }]);
});

test("without a reply to its push, a change is not discarded, not even later", async () => {
  const { device, local, open: openDevice } = await startQuota();
  await drain(device);
  await local.update("a/1", TOO_MUCH);
  await local.close();
  const offline = await open({ storage: device.storage, timeoutMs: 100 });
  await expect(offline.discard(await firstId(offline))).rejects.toMatchObject(MAYBE_APPLIED);
  const online = await openDevice({ storage: device.storage });
  await reachQuota(online);
  expect(await online.local.pending()).toHaveLength(1);
});

test("discarding an insert rejects the later edits of that record, and no others", async () => {
  const local = await open();
  const todos = todosOf(local);
  await todos.insert({ id: "1", title: "bread" });
  await todos.update("1", { done: true });
  await todos.update("1", { tags: ["new field"] });
  await local.update("a/other", 1);
  await local.discard(await firstId(local));
  expect(await all(local.entries("a/"))).toMatchObject([{ key: "a/other" }]);
  expect(await local.rejected()).toMatchObject([
    { key: "a/todos/{1}/done", error: { detail: "earlier-discarded" } },
    { key: "a/todos/{1}/tags", error: { detail: "earlier-discarded" } },
  ]);
});

test("discarding a removal rejects what the member must not read", async () => {
  const local = await open({ prefixes: ["a/", SPACE] });
  await local.update(`${SPACE}members/app:bob`, "none");
  await local.update(`${SPACE}secret`, 1);
  await local.update("a/other", 1);
  await local.discard(await firstId(local));
  expect(await local.rejected()).toMatchObject([{ key: `${SPACE}secret` }]);
  expect(await local.pending()).toMatchObject([{ key: "a/other" }]);
});
