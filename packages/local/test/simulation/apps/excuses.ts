/**
 * The only cases in which the oracle accepts less than a user would expect. Each quotes the page of
 * the manual that warns of it, and `excuses.test.ts` checks that the page still says so.
 */
import type { Stage } from "./stage.js";

const DELETES = "apps/deletes.md";
const RELEASES = "reference/compatibility.md";

export const EXCUSES = {
  "an older app deletes fields that it does not know": [
    DELETES,
    "A delete removes all fields, even those that an older app does not know.",
  ],
  "a delete at the quota keeps nothing": [
    DELETES,
    "A delete also skips the trash if there is no room to keep the record",
  ],
  "a restore takes an undo back": ["apps/restores.md", "the servers lose all later changes"],
  "a restore brings back a fragment that was deleted": [
    "apps/restores.md",
    "If a user has deleted an incomplete record, it can be back in part",
  ],
  "a restore brings back a field that an admin's delete did not see": [
    "apps/restores.md",
    "if the restore brings back a field that had been cleared",
  ],
  "a refused rescue leaves a record incomplete": [
    DELETES,
    "Until then, the record can be incomplete",
  ],
  "two write-backs fill a key": [
    "apps/forms-and-conflicts.md",
    "both write these values, and a field with more than 32 can fill its key.",
  ],
  "a late rescue returns replaced values": [DELETES, "An old value can return."],
  "two valid edits make an invalid record": [
    "apps/schemas.md",
    "It can also come from two valid edits",
  ],
  "a value that is written back is dated earlier": [
    DELETES,
    "So of two values that were set within five seconds, the earlier one can be shown",
  ],
  "an admin's delete takes a backend's edit with it": [
    "apps/rules.md",
    "either whole or deleted. In the second case, that edit is lost",
  ],
  "the release erases nested fields": [
    RELEASES,
    "When they save an object, they erase the nested fields that their schema does not know.",
  ],
  "the release rescues nothing": [
    RELEASES,
    "If both use such an app, only the edit stays, and `invalid()` lists the record.",
  ],
  "the release's delete keeps no times": [
    RELEASES,
    "Their deletes keep only the shown values, without times.",
  ],
  "the release shows less": [
    RELEASES,
    "They leave out the values of a conflict that fail their schema.",
  ],
} as const;

/** Counts how many runs need an excuse. @returns `true` */
export function excuse({ world }: Stage, name: keyof typeof EXCUSES): true {
  world.history.count(`excused: ${name}`);
  return true;
}
