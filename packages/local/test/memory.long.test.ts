/** The memory of a large collection with a subscription. */
import { randomUUID } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { z } from "zod";
import { type Local, memoryStorage } from "../src/index.js";
import { collection, type StoredRecord } from "../src/records.js";
import { engineOf } from "./support/engine.js";
import { eventually, open, startWorld } from "./support/world.js";

const RECORDS = 10_000;
const PREFIX = `a/${randomUUID()}/${randomUUID()}/`;
const FIELDS = ["title", "column", "assignee", "due", "order", "done"];
const schema = z.record(z.string(), z.string());

type Writer = { updateMany(writes: [string, string | boolean][]): Promise<unknown> };

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

async function usedBytes(): Promise<number> {
  // A weak reference holds until the end of its task, and buffers are freed after a collection.
  for (let round = 0; round < 3; round++) await setImmediate().then(collectGarbage);
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

async function fill(store: Writer, first: number, count: number, text: string) {
  const heads = Array.from({ length: count }, (_, at) => `${PREFIX}{record-${1e12 + first + at}}`);
  const writesOf = (head: string): [string, string | boolean][] => [
    [head, true],
    ...FIELDS.map((field): [string, string] => [`${head}/${field}`, `${text} ${field}`]),
  ];
  while (heads.length > 0) await store.updateMany(heads.splice(0, 100).flatMap(writesOf));
}

async function subscribe(local: Local) {
  const cards = collection(local, PREFIX, { schema });
  const view = { cards, shown: [] as readonly StoredRecord<Record<string, string>>[] };
  cards.subscribe((records) => (view.shown = records));
  await eventually(() => expect(view.shown.length).toBe(RECORDS));
  return view;
}

it("a subscribed record takes at most 2.5 KB, also after edits", async () => {
  const world = await startWorld();
  await fill(await world.client(), 0, RECORDS, "first");
  const storage = memoryStorage();
  const { local: first } = await world.device({ storage });
  await first.synced();
  await first.close();

  const before = await usedBytes();
  const { local } = await world.device({ storage });
  const view = await subscribe(local);
  expect(((await usedBytes()) - before) / RECORDS).toBeLessThan(2_500);

  for (const at of Array(300).keys()) await view.cards.update(view.shown[at], { title: "edited" });
  await local.synced();
  expect(((await usedBytes()) - before) / RECORDS).toBeLessThan(2_500);
}, 300_000);

it("the rows of many small pulls go into pages", async () => {
  const world = await startWorld();
  const client = await world.client();
  const { local } = await world.device();
  for (let first = 0; first < 500; first += 50) {
    await fill(client, first, 50, "");
    await local.synced();
  }
  expect(engineOf(local).state.rows.recent().length).toBeLessThan(1_600);
}, 120_000);

it("a subscription that has no records yet gets all of a large step, in order", async () => {
  const storage = memoryStorage();
  const local = await open({ storage });
  const results: string[][] = [];
  const query = { after: "record-1000000000009", limit: 400 };
  collection(local, PREFIX, { schema }).subscribe((records, isComplete) => {
    if (isComplete) results.push(records.map(({ id }) => id));
  }, query);
  await eventually(() => expect(results).toEqual([[]]));
  await fill(await open({ storage }), 0, 500, "");
  await engineOf(local).database.refresh();
  const ids = Array.from({ length: 400 }, (_, at) => `record-${1e12 + 10 + at}`);
  await eventually(() => expect(results.at(-1)).toEqual(ids));
}, 120_000);
