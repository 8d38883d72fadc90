/**
 * Random edits, deletes and partitions of three devices. Each edit writes a value of its own, so
 * the test can tell what became of it. `SEED=7` runs one seed, and `VC_RECORD_SEEDS=500` more of
 * them.
 */
import { expect, test } from "vitest";
import { z } from "zod";
import { collection, NoRecordError, type StoredRecord } from "../src/records.js";
import { all, startWorld } from "./support/world.js";

const FIELDS = ["a", "b", "c"] as const;
/** Optional, so that the schema would not hide half a record. */
const schema = z.object({ a: z.string(), b: z.string(), c: z.string() }).partial();
type Fields = z.output<typeof schema>;
type Shown = StoredRecord<Fields>;

const { SEED, FULL, VC_RECORD_SEEDS: SEEDS = FULL === undefined ? "2" : "8" } = process.env;
const seeds = SEED ? [Number(SEED)] : Array.from({ length: Number(SEEDS) }, (_, at) => at + 1);

/** All values that a user can see in a record, conflicts included. */
const visible = (record: Shown, fields: readonly (keyof Fields)[] = FIELDS): unknown[] =>
  fields.flatMap((f) => [record[f], ...(record.$conflicts?.[f] ?? []).map(({ value }) => value)]);

test.each(seeds)("seed %i: never half a record, and no edit is dropped", async (seed) => {
  let state = seed;
  const below = (count: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const pick = <T>(items: readonly T[]): T => items[below(items.length)];
  const oneKey = seed % 4 === 0;
  const world = await startWorld();
  const devices = [];
  for (let at = 0; at < 3; at++) {
    const device = await world.device();
    const records = collection(device.local, "a/", { schema, oneKey });
    devices.push({
      ...device,
      records,
      forms: new Map<string, [Shown, Fields]>(),
      resolved: new Map<string, unknown[]>(),
    });
  }
  /** The edits that no user has knowingly replaced or deleted. */
  const owed = new Set<unknown>();
  const forgive = (values: readonly unknown[]) => values.forEach((value) => owed.delete(value));
  let count = 0;
  const fresh = (): string => {
    owed.add(`v${++count}`);
    return `v${count}`;
  };
  const ids = ["1", "2"];
  for (const id of ids) await devices[0].records.insert({ id, a: fresh(), b: fresh(), c: fresh() });
  for (const device of devices) await device.sync();

  for (let step = 0; step < 90; step++) {
    const { records, forms, resolved, sync, goOffline } = pick(devices);
    const [id, field] = [pick(ids), pick(FIELDS)];
    const now = await records.get(id);
    if (now !== undefined && (!forms.has(id) || below(4) === 0)) forms.set(id, [now, { ...now }]);
    // A form is often out of date. `typed` is what its inputs show.
    const [form, typed] = forms.get(id) ?? [];
    const action = pick(["save", "save", "save", "resolve", "delete", "restore", "sync", "sync"]);
    if (action === "sync") await sync().then(below(3) > 0 ? goOffline : undefined);
    else if (action === "restore")
      await records.restore(id).catch((error) => expect(error).toBeInstanceOf(NoRecordError));
    else if (action === "resolve" && now !== undefined) {
      const fields = oneKey ? FIELDS : [field];
      forgive(visible(now, fields));
      const chosen = Object.fromEntries(fields.map((each) => [each, fresh()]));
      await records.resolve(now, chosen);
      resolved.set(id, [...(resolved.get(id) ?? []), ...Object.values(chosen)]);
      if (now === form) Object.assign(typed as Fields, chosen);
    } else if (action === "delete" && form !== undefined) {
      forgive([...visible(form), ...visible(typed as Shown), ...(resolved.get(id) ?? [])]);
      await records.delete(form);
      forms.delete(id);
    } else if (action === "save" && form !== undefined && typed !== undefined) {
      forgive([typed[field]]);
      typed[field] = fresh();
      await records.update(form, typed);
    }
    expect(await all(records.invalid())).toEqual([]);
    for (const record of await all(records.list()))
      expect(Object.keys(record)).toEqual(expect.arrayContaining([...FIELDS]));
  }

  for (const device of [...devices, ...devices]) await device.sync();
  const client = await world.client();
  const backend = collection(client, "a/", { schema });
  const final = await all(backend.list());
  for (const { records, local } of devices) {
    expect(await all(records.list())).toEqual(final);
    expect(local.status.rejected).toBe(0);
  }
  expect(final.flatMap((record) => visible(record))).toEqual(expect.arrayContaining([...owed]));
  // A record with a head does not depend on deleted content, which expires.
  for (const id of oneKey ? [] : ids) {
    const { versions } = await client.read(`a/{${id}}`);
    if (versions.some((each) => each.type === "value" && each.value === true))
      expect(await all(client.keys(`a/{${id}}/`))).toHaveLength(FIELDS.length);
  }
});
