/** What the manual says about resetting a counter. All of it happens on one server. */
import { expect, test } from "vitest";
import { startWorld } from "./support/world.js";

const KEY = "a/stock";

test.each([
  ["client", "delete", [11]],
  ["client", "update", [0, 11]],
  ["device", "delete", [11]],
  ["device", "update", [0, 11]],
])("a %s's %s that misses an increment leaves %j", async (actor, action, values) => {
  const world = await startWorld();
  const client = await world.client();
  await client.counter(KEY).add(10);
  const { context } = await client.read(KEY);
  const ann = await world.device();
  await ann.sync();
  await ann.goOffline();

  await client.counter(KEY).add(1);
  if (actor === "device")
    await (action === "delete" ? ann.local.delete(KEY) : ann.local.update(KEY, 0));
  else if (action === "delete") await client.delete(KEY, { context });
  else await client.update(KEY, 0, { context });
  await ann.sync();

  const { versions } = await client.read(KEY);
  const stored = versions.flatMap((each) => (each.type === "value" ? [each.value] : []));
  expect(new Set(stored)).toEqual(new Set(values));
});

test("an offline increment that arrives after the reset counts from there", async () => {
  const world = await startWorld();
  const client = await world.client();
  await client.counter(KEY).add(10);
  const ann = await world.device();
  await ann.sync();
  await ann.goOffline();
  await ann.local.counter(KEY).add(1);
  await client.delete(KEY);
  await ann.sync();
  expect(await client.counter(KEY).value()).toBe(1);
});
