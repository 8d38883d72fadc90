/**
 * Random queries, listed and live, while two devices edit, delete and restore records, and values
 * expire. Each is compared with a plain computation that uses no cache. `SEED=7` runs one seed, and
 * `VC_QUERY_SEEDS=100` more of them.
 */
import { expect, test } from "vitest";
import { z } from "zod";
import { foundationOf } from "../../src/foundation/index.js";
import type { Local } from "../../src/index.js";
import { collection, type RecordQuery } from "../../src/records.js";
import type { Records } from "../../src/records/collection.js";
import { type AnyRecord, decode } from "../../src/records/model/decode.js";
import { readRecord } from "../../src/records/model/stored.js";
import { all, eventually, startWorld } from "../support/world.js";

const { SEED, FULL, VC_QUERY_SEEDS: SEEDS = FULL === undefined ? "2" : "12" } = process.env;
const seeds = SEED ? [Number(SEED)] : Array.from({ length: Number(SEEDS) }, (_, at) => at + 1);
const PREFIX = "a/items/";
const TITLES = ["Zoe", "Émile", "emil", "Anna", "ärger", "zebra"];
/** Some ids are the start of others. */
const IDS = Array.from({ length: 260 }, (_, at) => String(at));

type Query = RecordQuery<Record<string, unknown>> & { includeInvalid?: boolean };

const makeSchema = () => z.object({ title: z.string(), rank: z.number().optional() });

/** The remaining TTL is counted anew in each read. */
const comparable = (records: readonly AnyRecord[]): object[] =>
  records.map((each) => ({ ...each, $deleted: each.$deleted?.writtenAt }));

async function compute({ table }: Records, query: Query): Promise<object[]> {
  const { orderBy, locale, reverse, deleted, where = () => true } = query;
  const records: AnyRecord[] = [];
  for (const id of query.id === undefined ? IDS : [query.id]) {
    const stored = await readRecord(table.store, PREFIX, id);
    const decoded = await decode(table, stored, { readAt: 0, deleted });
    if (decoded && (!decoded.invalid || query.includeInvalid)) records.push(decoded.record);
  }
  const sign = reverse ? -1 : 1;
  const plain = (a: string, b: string): number => Number(a > b) - Number(a < b);
  const compare = (a: AnyRecord, b: AnyRecord): number => {
    const [x, y] = [a, b].map((each) => each[orderBy as string] as string);
    const isText = locale !== undefined && typeof x === "string";
    const byValue =
      x === undefined || y === undefined
        ? Number(x === undefined) - Number(y === undefined)
        : sign * (isText ? x.localeCompare(y, locale) : plain(x, y));
    return byValue || sign * plain(`${a.id}}`, `${b.id}}`);
  };
  const start = query.after === undefined ? query.startAfter : { id: query.after };
  const later = records.filter((each) => where(each) && (!start || compare(each, start) > 0));
  return comparable(later.sort(compare).slice(0, query.limit));
}

async function nextExpiryMs(local: Local): Promise<number> {
  const nowMs = Date.now();
  const { reads } = await foundationOf(local).page({ prefix: PREFIX }, Infinity);
  const versions = reads.flatMap((read) => read.versions);
  return nowMs + Math.min(...versions.map(({ ttlMs }) => ttlMs ?? Infinity));
}

test.each(seeds)(
  "seed %i: queries show what a plain computation does",
  async (seed) => {
    let state = seed * 7_919;
    const below = (count: number): number => (state = (state * 48_271) % 2_147_483_647) % count;
    const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)];
    const fields = () => ({ title: pick(TITLES), rank: below(6) === 0 ? undefined : below(40) });
    const randomQuery = (): Query => {
      const orderBy = pick([undefined, undefined, "rank", "title"]);
      const least = below(40);
      const start = { id: pick(IDS), ...fields() };
      return {
        orderBy,
        locale: orderBy && pick([undefined, "de"]),
        id: below(8) === 0 ? pick(IDS) : undefined,
        where: pick([undefined, (each: AnyRecord) => (each["rank"] as number) >= least]),
        limit: pick([undefined, 1, 3, 3, 20]),
        reverse: below(2) === 0,
        deleted: below(6) === 0,
        includeInvalid: below(4) === 0,
        ...pick([{}, {}, { startAfter: start }, orderBy ? {} : { after: start.id }]),
      };
    };

    const world = await startWorld();
    const [ann, bob] = [await world.device(), await world.device()];
    let schema = makeSchema();
    const options = { oneKey: seed % 4 === 0, defaults: { "7": { title: "Zoe" } }, onInvalid() {} };
    const itemsOf = ({ local }: typeof ann) =>
      collection(local, PREFIX, { schema, ...options, undoMs: pick([150, 600_000]) });
    const records = () => itemsOf(ann) as unknown as Records;
    await itemsOf(bob).insertMany(IDS.slice(10, 220).map((id) => Object.assign(fields(), { id })));
    for (const each of [bob, ann]) await each.sync();

    const lives: { query: Query; shown?: readonly AnyRecord[]; stop: () => void }[] = [];
    const change = async (device: typeof ann): Promise<unknown> => {
      const items = itemsOf(device);
      // A record that a subscription shows matters more than most others.
      const id = pick([pick(IDS), lives[below(6)]?.shown?.[0]?.id ?? pick(IDS)]);
      const key = `${PREFIX}{${id}}`;
      return pick([
        () => items.upsert({ id, ...fields() }),
        () => items.update(id, { rank: below(40) }),
        () => items.delete(id, { forever: below(3) === 0 }),
        () => items.restore(id),
        () => device.local.update(`${key}/rank`, below(40), { ttlMs: 20 + below(200) }),
        () => device.local.delete(`${key}/title`),
      ])().catch((error: { code?: string }) => {
        if (error.code !== "VC_NO_RECORD" && error.code !== "VC_INVALID_VALUE") throw error;
      });
    };
    let steps = 0;
    foundationOf(ann.local).watch(PREFIX, () => steps++);
    const checkList = async (query: Query): Promise<void> => {
      // No waiting here: a list is right at once, unless a value changes or expires while it runs.
      const stepsBefore = steps;
      const validUntilMs = await nextExpiryMs(ann.local);
      const expected = await compute(records(), query);
      const listed = comparable(await all(records().list(query)));
      if (steps === stepsBefore && Date.now() < validUntilMs)
        expect(listed, JSON.stringify(query)).toEqual(expected);
    };

    for (let round = 0; round < 40; round++) {
      // A new schema starts a new cache, which has gaps again.
      if (below(4) === 0) schema = makeSchema();
      if (lives.length > 5) lives.splice(below(6), 1)[0].stop();
      const query = randomQuery();
      const live: (typeof lives)[number] = {
        query,
        stop: records().subscribe((shown, isComplete) => {
          live.shown = isComplete ? shown : undefined;
        }, query),
      };
      lives.push(live);
      if (below(4) === 0) await bob.goOffline();
      for (let count = below(4); count >= 0; count--) {
        for (let edits = below(6); edits > 0; edits--) await change(pick([ann, bob]));
        await checkList(randomQuery());
      }
      if (below(3) === 0) for (const each of [bob, ann]) await each.sync();
      for (const each of lives)
        await eventually(async () => {
          const expected = await compute(records(), each.query);
          expect(each.shown && comparable(each.shown), JSON.stringify(each.query)).toEqual(
            expected,
          );
        });
    }
    for (const { stop } of lives) stop();
  },
  180_000,
);
