/**
 * A user changes a row faster than the changes are stored. Each must hold, whichever of the earlier
 * ones TanStack DB has been given by then. The seed also fixes when a subscription pauses.
 */
import fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { collection } from "../src/records.js";
import { collectionOptions, commit } from "../src/tanstack.js";
import { VERSIONS } from "./support/tanstack.js";
import { open } from "./support/world.js";

const Card = z.object({
  title: z.string(),
  assignee: z.string().optional(),
  revision: z.number().optional(),
});

// With so few values, an edit often returns to one that an outdated row has.
const edit = fc.oneof(
  fc.record({ title: fc.constantFrom("rye", "oat") }),
  fc.record({ assignee: fc.constantFrom("bob", undefined) }),
);
const stepsOf = (actions: string[]) =>
  fc.array(
    fc.record({
      action: fc.constantFrom(...actions),
      edit,
      isSlow: fc.boolean(),
      wait: fc.constantFrom(0, 20, 60, 200, 600, "task", "stored"),
    }),
    { maxLength: 14, size: "max" },
  );

describe.each(VERSIONS)("with the $version version", ({ version, db }) => {
  // The lowest version refuses a delete and an insert of one row in one transaction.
  const actions = [
    "edit",
    "edit",
    "edit",
    "reinsert",
    ...(version === "lowest" ? [] : ["replace"]),
  ];

  test.each([false, true])("a row ends as the user has left it, oneKey %s", async (oneKey) => {
    const local = await open();
    const time = { nowMs: performance.now(), stepMs: 0 };
    const clock = vi
      .spyOn(performance, "now")
      .mockImplementation(() => (time.nowMs += time.stepMs));
    onTestFinished(() => clock.mockRestore());
    let runs = 0;

    const property = fc.asyncProperty(stepsOf(actions), async (steps) => {
      const cards = collection(local, `a/cards${runs++}/`, { schema: Card, oneKey });
      const rows = db.createCollection(collectionOptions(cards));
      await rows.preload();
      const expected = { id: "1", title: "rye", revision: 0 };
      const changes = [rows.insert({ ...expected })];
      const stored = () => Promise.all(changes.map((each) => each.isPersisted.promise));
      const reinsert = () => {
        // TanStack drops a replacement that equals its synced row, and tells no adapter.
        expected.revision++;
        changes.push(rows.delete("1"), rows.insert({ ...expected }));
      };
      // Without a synced row, TanStack makes a replacement an insert, which fails with an error.
      if (steps.some(({ action }) => action === "replace")) await stored();
      for (const { action, edit: fields, isSlow, wait } of steps) {
        time.stepMs = isSlow ? 11 : 0;
        Object.assign(expected, fields);
        if (action === "reinsert") reinsert();
        else if (action === "replace")
          db.createTransaction({ mutationFn: commit }).mutate(reinsert);
        else changes.push(rows.update("1", (card) => void Object.assign(card, fields)));

        if (wait === "stored") await stored();
        else if (wait === "task") await new Promise((resolve) => setImmediate(resolve));
        else for (let tick = 0; tick < wait; tick++) await Promise.resolve();
      }
      await stored();
      expect(await cards.get("1")).toEqual(expected);
      expect(Card.parse(rows.get("1"))).toEqual(Card.parse(expected));
      await rows.cleanup();
    });
    await fc.assert(property, { numRuns: 150 });
  });
});
