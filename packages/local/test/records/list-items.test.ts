/**
 * An old app edits a list whose items have a field that only a newer app knows.
 * @see SPEC.md C-8
 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { collection } from "../../src/records.js";
import { LAYOUTS, warnings } from "../support/cards.js";
import { open } from "../support/world.js";

const Step = z.object({
  id: z.string().optional(),
  text: z.string(),
  done: z.boolean().optional(),
});
const NewStep = Step.extend({ owner: z.string().optional() });
const [A, B, C] = [{ text: "a" }, { text: "b" }, { text: "c" }];
const ANNS = { ...A, owner: "ann" };
const BOBS = { ...B, owner: "bob" };
const ticked = <Item>(item: Item) => ({ ...item, done: true });

describe.each([...LAYOUTS, { merge: { plan: "fields" } } as const])("with %o", (options) => {
  /** @returns the shown list, and those in conflict with it, as the newer app sees them */
  async function edit(before: z.input<typeof NewStep>[], after: z.input<typeof Step>[]) {
    const local = await open();
    const plansOf = (step: typeof Step) => {
      const schema = z.object({ plan: z.object({ steps: z.array(step) }) });
      return collection(local, "a/", { schema, ...options });
    };
    const { id } = await plansOf(NewStep).insert({ plan: { steps: before } });
    await plansOf(Step).update(id, { plan: { steps: after } });
    const { plan, $conflicts } = (await plansOf(NewStep).get(id))!;
    return $conflicts?.plan?.map(({ value }) => value.steps) ?? [plan.steps];
  }

  test.each([
    ["moved and added", [ANNS, BOBS], [B, C, A], [BOBS, C, ANNS]],
    ["ticked", [ANNS, BOBS], [A, ticked(B)], [ANNS, ticked(BOBS)]],
    ["ticked and moved", [ANNS, BOBS], [B, C, ticked(A)], [BOBS, C, ticked(ANNS)]],
    [
      "ticked with all others, and sorted",
      [ANNS, BOBS],
      [B, A].map(ticked),
      [BOBS, ANNS].map(ticked),
    ],
    [
      "ticked beside its twin",
      [ANNS, { ...BOBS, ...A }],
      [ticked(A), A],
      [ticked(ANNS), { ...BOBS, ...A }],
    ],
    [
      "renamed in its place",
      [ANNS, BOBS],
      [{ text: "an egg" }, B],
      [{ ...ANNS, text: "an egg" }, BOBS],
    ],
    ["removed", [ANNS, BOBS], [B], [BOBS]],
    ["replaced, and had no such field", [ANNS, B], [A, C], [ANNS, C]],
    [
      "edited, and has an id",
      [{ ...ANNS, id: "1" }],
      [{ ...C, id: "1" }],
      [{ ...ANNS, ...C, id: "1" }],
    ],
  ])("it is clear who owns an item that is %s", async (_, before, after, expected) => {
    const warned = warnings();
    expect([await edit(before, after), warned]).toEqual([[expected], []]);
  });

  test.each([
    ["replaced or edited", [ANNS, BOBS], [A, C], [ANNS, C]],
    [
      "removed while another is added",
      [ANNS, BOBS].map(ticked),
      [B, C].map(ticked),
      [BOBS, C].map(ticked),
    ],
    ["replaced by one with the same tick", [ticked(ANNS)], [ticked(C)], [ticked(C)]],
    ["one of two that look alike", [ANNS, { ...A, owner: "bob" }], [A], [ANNS]],
  ])("if an item without an id is %s, the earlier list stays", async (_, before, after, shown) => {
    const warned = warnings();
    expect(await edit(before, after)).toEqual([shown, before]);
    expect(warned).toEqual([expect.stringMatching(/item of plan.*id/)]);
  });
});

test("items keep their fields if the old app's schema leaves out others", async () => {
  const local = await open();
  const notes = collection(local, "a/", { schema: z.object({ steps: z.array(NewStep) }) });
  const steps = z.array(Step).transform((all) => all.filter(({ text }) => text !== ""));
  const { id } = await notes.insert({ steps: [{ text: "" }, BOBS] });
  await collection(local, "a/", { schema: z.object({ steps }) }).update(id, { steps: [B, C] });
  expect(await notes.get(id)).toEqual({ id, steps: [BOBS, C] });
});

test("an id that only a default gives to an item does not count", async () => {
  const warned = warnings();
  const local = await open();
  const notes = collection(local, "a/", { schema: z.object({ steps: z.array(NewStep) }) });
  const step = Step.extend({ id: z.string().default(() => `${Math.random()}`) });
  const older = collection(local, "a/", { schema: z.object({ steps: z.array(step) }) });
  const { id } = await notes.insert({ steps: [ANNS] });
  await older.update(id, { steps: [...(await older.get(id))!.steps, C] });
  expect((await notes.get(id))?.$conflicts?.steps?.[1].value).toEqual([ANNS]);
  expect(warned).toHaveLength(1);
});
