/**
 * Keeps the properties that an app cannot see, because only a newer app's schema has them. Bob's
 * new app stores `{ city: "Oslo", floor: 3 }`. Ann's old one shows only the city, and she changes
 * it. The floor must stay.
 *
 * In a list, that needs to know which item was which. One that `list-items.ts` does not recognise
 * may be an edit of an old item, or a new one. So it gets no properties, and the caller is told.
 *
 * @see SPEC.md C-8
 */
import { isPlainObject, own } from "@vclock/protocol/internal";
import { findOrigins, isSameItem } from "./list-items.js";
import { isSame, withPropertiesOf } from "./values.js";

/**
 * Adds the unknown properties to an edited value.
 *
 * @param stored the value before the edit
 * @param shown the same, as the schema has returned it
 * @param onDoubt called if the result may lack properties that an item should have kept
 */
export function withUnknown(
  edited: unknown,
  stored: unknown,
  shown: unknown,
  onDoubt: () => void = () => {},
): unknown {
  if (Array.isArray(edited) && Array.isArray(stored) && Array.isArray(shown))
    return itemsWithUnknown(edited, stored, shown, onDoubt);
  if (!isPlainObject(edited) || !isPlainObject(stored) || !isPlainObject(shown)) return edited;
  const unknown = Object.entries(stored).filter(([name]) => !Object.hasOwn(shown, name));
  const known = Object.entries(edited).map(
    ([name, item]) =>
      [name, withUnknown(item, own(stored, name), own(shown, name), onDoubt)] as const,
  );
  return Object.fromEntries([...unknown, ...known]);
}

/** Whether a schema has stripped a property from its input, at any depth. */
export function hasUnknown(input: unknown, output: unknown): boolean {
  return !isSame(withUnknown(output, input, output), output);
}

function itemsWithUnknown(
  edited: readonly unknown[],
  stored: readonly unknown[],
  shown: readonly unknown[],
  onDoubt: () => void,
): readonly unknown[] {
  if (isSame(stored, shown)) return edited;
  // A schema may sort or filter an array, so the stored item is not always at the same position.
  const storedAt = (at: number): unknown =>
    [stored[at], ...stored].find((each) => each !== undefined && isStoredAs(shown[at], each)) ??
    (stored.length === shown.length ? stored[at] : undefined);
  const origins = findOrigins(edited, shown);
  const items = origins.map((origin, at) =>
    origin === undefined
      ? edited[at]
      : withUnknown(edited[at], storedAt(origin), shown[origin], onDoubt),
  );
  const gone = [...shown.keys()].filter((at) => !origins.includes(at));
  // Of two items that look alike, the user may have removed either.
  const mayLiveOn = (at: number): boolean =>
    origins.includes(undefined) || edited.some((each) => isSame(each, shown[at]));
  // An id that is not stored, as from a default, differs in each read.
  const lacksId = (at: number): boolean =>
    [shown[at], storedAt(at)].some((each) => own(each, "id") === undefined);
  if (gone.some((at) => lacksId(at) && mayLiveOn(at) && hasUnknown(storedAt(at), shown[at])))
    onDoubt();
  return items;
}

/** Whether a schema has made this item from the stored one, by adding and stripping properties. */
function isStoredAs(shown: unknown, stored: unknown): boolean {
  return isSameItem(stored, shown) || isSame(withPropertiesOf(shown, stored), shown);
}
