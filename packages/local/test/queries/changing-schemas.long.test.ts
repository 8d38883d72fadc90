/** Schemas whose result changes although the record does not. @see SPEC.md C-11 */
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { collection } from "../../src/records.js";
import { all, open } from "../support/world.js";

let limit = 0;
const Item = z.object({ rank: z.number() });
const isLow = (rank: number): boolean => rank < limit;
const withRank = (rank: z.ZodType) => ({ schema: z.object({ rank }) });
const validate = () => ({ value: { rank: limit } });

test.each(
  Object.entries<object>({
    refine: withRank(z.number().refine(isLow)),
    superRefine: withRank(
      z.number().superRefine((rank, to) => void (isLow(rank) || to.addIssue("high"))),
    ),
    union: withRank(z.union([z.string(), z.number().refine(isLow).optional()])),
    transform: withRank(z.number().transform((rank) => rank * limit)),
    overwrite: withRank(z.number().overwrite((rank) => rank * limit)),
    catch: withRank(z.literal(-1).catch(() => limit as -1)),
    default: { schema: Item.extend({ max: z.number().default(() => limit) }) },
    "nested default": {
      schema: Item.extend({ rows: z.array(z.object({ max: z.number().default(() => limit) })) }),
    },
    catchall: { schema: z.object({}).catchall(z.unknown().transform(() => limit)) },
    upgrade: { upgrade: ({ rank }: { rank: number }) => ({ rank: rank * limit }) },
    "another library": { schema: { "~standard": { version: 1, vendor: "other", validate } } },
  }),
)("lists and new subscriptions agree with get: %s", async (_, options) => {
  const local = await open();
  const ids = ["1", "2", "3"];
  const plain = collection(local, "a/items/", { schema: Item.loose() });
  await plain.insertMany(ids.map((id) => ({ id, rank: Number(id), rows: [{}] })));
  // The earlier value of this conflict has its own result.
  await local.update("a/items/{3}/rank", 0, { context: "none" });
  const items = collection(local, "a/items/", { schema: Item, onInvalid() {}, ...options });
  const subscribe = (query: object) =>
    new Promise((resolve) => onTestFinished(items.subscribe(resolve, query)));
  const list = (query: object) => all(items.list(query));
  const where = ({ rank }: { rank: number }): boolean => rank < 4;
  for (const read of [list, subscribe]) {
    for (limit of [2, 4, 1, 3]) {
      const got = (await Promise.all(ids.map((id) => items.get(id)))).filter((each) => !!each);
      expect(await read({ where })).toEqual(got.filter(where));
      expect(await read({})).toEqual(got);
    }
  }
});

test("a record whose result has changed is still a base for an edit", async () => {
  const schema = z.object({ rank: z.number().refine(isLow) });
  const items = collection(await open(), "a/items/", { schema, onInvalid() {} });
  limit = 9;
  await items.insert({ id: "1", rank: 5 });
  limit = 0;
  expect(await all(items.list())).toEqual([]);
  limit = 9;
  const [item] = await all(items.list());
  await items.update(item, { rank: 6 });
  expect(await all(items.list())).toEqual([{ id: "1", rank: 6 }]);
});
