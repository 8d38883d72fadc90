/** The commands that copy data write the head of a large record last. @see SPEC.md C-4 */
import { CausalContext } from "@vclock/clock";
import type { Access, KeyUpdate } from "@vclock/sdk";
import { expect, it } from "vitest";

import { sdkError } from "../../test/support/fixtures.js";
import { groupsOf } from "../import/groups.js";
import { Writes } from "./bulk-writes.js";
import { putVersions } from "./put-versions.js";

const HEAD = "polls/{1}";
const keysOf = (fields: number): string[] => [
  HEAD,
  ...Array.from({ length: fields }, (_, at) => `${HEAD}/${at}`),
];

it.each([
  ["has too many keys", 2_000, Infinity],
  ["is refused as a whole", 5, 1],
])("writes the head after all fields, if a record %s", async (_, fields, keysMax) => {
  let written = 0;
  let writtenBeforeHead: number | undefined;
  const updateMany = async (updates: KeyUpdate[]): Promise<unknown[]> => {
    if (updates.length > keysMax) throw sdkError("VC_BAD_REQUEST", "Too large");
    if (updates.some(([key]) => key === HEAD)) writtenBeforeHead = written + updates.length - 1;
    await Promise.resolve();
    written += updates.length;
    return updates.map(() => ({ siblings: 1 }));
  };
  const keys = keysOf(fields).map((key) => ({
    key,
    versions: [{ stored: true }],
    context: CausalContext.empty,
  }));
  await putVersions({ updateMany } as unknown as Access, keys as never, { keepsAuthors: false });
  expect(writtenBeforeHead).toBe(fields);
});

it("does not say that nothing was written if a key has got only its first sibling", async () => {
  let requests = 0;
  const updateMany = async (): Promise<unknown[]> => {
    if (++requests > 1) throw sdkError("VC_STORE_FULL", "Over the quota");
    return [{ siblings: 1, dot: { node: "s1~a", counter: 1 } }];
  };
  const versions = [{ stored: "tea" }, { stored: "milk" }];
  const keys = [{ key: "drink", versions, context: CausalContext.empty }];
  const writes = new Writes();
  const options = { keepsAuthors: false, writes };
  const put = putVersions({ updateMany } as unknown as Access, keys as never, options);
  await expect(put).rejects.toThrow("quota");
  expect(writes.untilThen(0, "key", "imported")).toBe(
    "Until then, 0 keys were imported. Unfinished writes may have changed more.",
  );
});

it("an import keeps the line of the head for the last group of its record", async () => {
  async function* lines() {
    for (const key of [...keysOf(2_000), "polls/{2}"]) yield { key, values: [] } as never;
  }
  const groups: string[][] = [];
  for await (const { records } of groupsOf(lines())) groups.push(records.map(({ key }) => key));
  expect(groups.map((keys) => keys.includes(HEAD))).toEqual([false, false, true, false]);
  expect(groups.flat()).toHaveLength(2_002);
});
