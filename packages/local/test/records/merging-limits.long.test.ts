/** Fields that merge, at the limits of the servers. @see SPEC.md C-7 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import type { Local } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { LAYOUTS } from "../support/cards.js";
import { drain, MOST, reachQuota, startQuota, TOO_MUCH } from "../support/quota.js";
import { clientOf, SETUPS } from "../support/servers.js";
import { openLinked, startWorld } from "../support/world.js";

const schema = z.object({
  title: z.string().default("poll"),
  answers: z.record(z.string(), z.string()).default({}),
  tags: z.array(z.string()).default([]),
});
const optional = z.object({
  answers: z.record(z.string(), z.string()).optional(),
  tags: z.array(z.string()).optional(),
});
const SLOW = { timeout: 120_000 };
const merge = { answers: "fields", tags: "set" } as const;

describe.each(LAYOUTS)("with %o", (layout) => {
  const pollsOf = (local: Local) => collection(local, "a/", { schema, merge, ...layout });

  test.each([
    ["the record has them", schema],
    ["they are absent", optional],
  ])("70 offline users each add to an object and a set, if %s", SLOW, async (_, ofPoll) => {
    const world = await startWorld();
    const open = (local: Local) => collection(local, "a/", { schema: ofPoll, merge, ...layout });
    const ann = await world.device();
    await open(ann.local).insert({ id: "1" });
    await ann.sync();
    const users = await Promise.all(Array.from({ length: 70 }, () => world.device()));
    const answer = async (user: (typeof users)[number], at: number): Promise<void> => {
      await user.sync().then(user.goOffline);
      await open(user.local).update("1", { answers: { [`user ${at}`]: "no" }, tags: [`${at}`] });
    };
    await Promise.all(users.map(answer));
    await Promise.all(users.map((user) => user.sync()));
    await ann.sync();
    const { answers = {}, tags = [], $conflicts } = (await open(ann.local).get("1"))!;
    expect([Object.keys(answers).length, tags.length, $conflicts]).toEqual([70, 70, undefined]);
  });

  test.each(["offline", "offline after another edit", "at the quota"])(
    "shortening a first value that exceeds the quota %s lets it sync",
    async (when) => {
      const { device, local, client } = await startQuota();
      const polls = pollsOf(local);
      await device.sync().then(device.goOffline);
      await polls.insert({ id: "1", answers: { ann: TOO_MUCH, bob: "no" } });
      if (when.includes("another")) await polls.update("1", { answers: { ann: TOO_MUCH } });
      if (when === "at the quota") await reachQuota(device);
      const answers = { ann: "yes", cy: "no" };
      await polls.update("1", { answers });
      await drain(device);
      const stored = await collection(client, "a/", { schema, merge }).get("1");
      expect(stored).toEqual({ id: "1", title: "poll", answers, tags: [] });
    },
  );

  test("emptying a first set that exceeds the quota lets it sync", async () => {
    const { device, local } = await startQuota();
    const tags = Array.from({ length: 100 }, (_, at) => `${at}`.repeat(250));
    const { id } = await pollsOf(local).insert({ tags });
    await reachQuota(device);
    await pollsOf(local).update(id, { tags: ["short"] });
    await drain(device);
    expect(await pollsOf(local).get(id)).toMatchObject({ tags: ["short"] });
  });

  test("at the quota, shortening a first value that has synced frees its room", async () => {
    const { device, local } = await startQuota();
    const polls = pollsOf(local);
    const { id } = await polls.insert({ answers: { ann: MOST } });
    await device.sync();
    await polls.insert({ title: MOST });
    await reachQuota(device);
    await polls.update(id, { answers: { ann: "yes" } });
    await drain(device);
    expect(await polls.get(id)).toEqual({ id, title: "poll", answers: { ann: "yes" }, tags: [] });
  });
});

test("shortening a first value at the quota hides no concurrent edit of its parts", async () => {
  const { device, local, client } = await startQuota();
  const polls = collection(local, "a/", { schema, merge });
  const others = collection(client, "a/", { schema, merge });
  const long = "x".repeat(100);
  const { id } = await polls.insert({ answers: { ann: long, bob: "no" }, tags: [long] });
  await polls.update(id, { answers: { ann: long, bob: "maybe" }, tags: [long, "old"] });
  await device.sync();
  const before = (await others.get(id))!;
  const large = await polls.insert({ title: TOO_MUCH });
  await reachQuota(device);
  const seen = (await polls.get(id))!;
  await others.update(before, { answers: { ann: long, bob: "yes" }, tags: [long] });
  await polls.update(seen, { answers: { ann: "yes", bob: "maybe" }, tags: ["old"] });
  await polls.delete(large);
  await drain(device);
  expect(await others.get(id)).toMatchObject({ answers: { ann: "yes", bob: "yes" }, tags: [] });
});

// Of a site's two workers, one passes the push on, and gets back a refusal without a `detail`.
test.each(SETUPS)("each server of $name takes an edit at the limit of siblings", async (setup) => {
  const { ports } = await setup.start();
  const client = await clientOf(ports);
  const polls = collection(client, "a/", { schema, merge });
  await polls.insert({ id: "1" });
  for (const port of ports) {
    const { local, sync, goOffline } = await openLinked(port, {});
    await sync().then(goOffline);
    await collection(local, "a/", { schema, merge }).update("1", { answers: { [port]: "no" } });
    await client.update("a/{1}/answers", {});
    for (let count = 1; count < 64; count++)
      await client.update("a/{1}/answers", {}, { context: "none" });
    await sync();
    expect(await local.rejected()).toEqual([]);
    expect((await polls.get("1"))?.answers).toHaveProperty(`${port}`);
  }
});
