/** Options that apps pass in good faith either work or say that they do not. */
import { expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { collection } from "../../src/records.js";
import { startBoard, warnings } from "../support/cards.js";
import { all, open, startWorld } from "../support/world.js";

const schema = z.object({
  starred: z.boolean().nullish(),
  meta: z.object({ tags: z.array(z.string()) }).optional(),
  "No.": z.number().optional(),
});

test("where leaves out the records for which it returns nothing", async () => {
  const notes = collection(await open(), "a/notes/", { schema });
  await notes.insertMany([{ id: "1" }, { id: "2", starred: true }, { id: "3", starred: null }]);
  const query = { where: (note: z.output<typeof schema>) => note.starred as boolean };
  expect(await all(notes.list(query))).toMatchObject([{ id: "2" }]);
  const shown = await new Promise((resolve) => notes.subscribe(resolve, query));
  expect(shown).toMatchObject([{ id: "2" }]);
});

test("where must be a synchronous function", async () => {
  const printed = warnings();
  const notes = collection(await open(), "a/notes/", { schema });
  const list = (where: unknown) => all(notes.list({ where } as never));
  await expect(list({ starred: true })).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
  await notes.insert({});
  await list(async () => false);
  expect(printed).toEqual([expect.stringContaining("where is asynchronous")]);
});

test.each([
  [{ merge: { "meta.tags": "set" } }, {}, /merge takes "meta.tags"/],
  [{ merge: { "*": "latest" } }, {}, /merge takes "\*"/],
  [{ storedAs: { "meta.tags": "labels" } }, {}, /storedAs takes "meta.tags"/],
  [{ defaults: { "*": {} } }, {}, /defaults applies only to the id "\*"/],
  [{}, { orderBy: "meta.tags[0]" }, /orderBy takes "meta.tags\[0]"/],
  [{}, { orderBy: "-starred" }, /orderBy takes "-starred"/],
])("%j with the query %j warns once", async (options, query, warning) => {
  const printed = warnings();
  const local = await open();
  const list = () => collection(local, "a/", { schema, ...options }).list(query as never);
  await Promise.all([all(list()), all(list())]);
  expect(printed).toEqual([expect.stringMatching(warning)]);
});

test.each(["a/cards/$id/", "a/:id/", "a/*/cards/"])("the prefix %s warns", async (prefix) => {
  const printed = warnings();
  collection(await open({ prefixes: [prefix] }), prefix, { schema });
  expect(printed).toEqual([0, 1].map(() => expect.stringContaining("is literal text")));
});

test("stopsAt ends a listing before a record, even one that where leaves out", async () => {
  const notes = collection(await open(), "a/notes/", { schema });
  await notes.insertMany([{ id: "1", starred: true }, { id: "2" }, { id: "3", starred: true }]);
  const found = notes.list({ where: (note) => note.starred === true, stopsAt: (id) => id === "2" });
  expect(await all(found)).toMatchObject([{ id: "1" }]);
  expect(() => notes.subscribe(() => {}, { stopsAt: () => true })).toThrow(/only with list/);
});

test("stopsAt and neverWrites are checked", async () => {
  const local = await open();
  const notes = collection(local, "a/notes/", { schema });
  for (const query of [{ stopsAt: "2" }, { neverWrites: "yes" }])
    await expect(all(notes.list(query as never))).rejects.toThrow(/must be/);
  expect(() => collection(local, "a/", { schema, neverWrites: 1 as never })).toThrow(/must be/);
});

test("with neverWrites, no read writes a half-deleted record back", async () => {
  const client = await (await startWorld()).client();
  // An edit has outlived a delete, and the trash is about to expire, but no device has written the
  // record back.
  await client.update("a/notes/{1}", { $deleted: { "No.": 1 } }, { ttlMs: 3_600_000 });
  await client.update("a/notes/{1}/starred", true);
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 3_000_000 });
  onTestFinished(() => void vi.useRealTimers());
  const notes = collection(client, "a/notes/", { schema, neverWrites: true });
  await notes.get("1");
  await notes.draft("1");
  await Promise.all([all(notes.list()), all(notes.conflicts())]);
  await all(collection(client, "a/notes/", { schema }).list({ neverWrites: true }));
  // A read waits for the earlier changes of its record.
  expect(await notes.get("1")).toMatchObject({ "No.": 1, starred: true });
  expect(await client.get("a/notes/{1}/No.")).toBeUndefined();
  await all(notes.list({ neverWrites: false }));
  await notes.get("1");
  expect(await client.get("a/notes/{1}/No.")).toBe(1);
});

test("a field may have a dot in its name", async () => {
  const printed = warnings();
  const notes = collection(await open(), "a/notes/", { schema, merge: { "No.": "latest" } });
  await all(notes.list({ orderBy: "No." }));
  expect(printed).toEqual([]);
});

test("the status names the user once a server has, and then offline too", async () => {
  const { ann } = await startBoard();
  await ann.goOffline();
  expect(ann.local.status.user).toBe("ann");
  expect((await open()).status).not.toHaveProperty("user");
});
