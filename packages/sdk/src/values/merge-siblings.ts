/**
 * Calls a resolver, and checks what it returns: the next update stores that in place of all
 * siblings.
 */
import { isEqual } from "#platform";
import { InvalidValueError } from "../api/errors.js";
import type { Resolver } from "../api/options.js";
import type { Sibling } from "../api/read-result.js";

/**
 * @param isRead the result is returned to the caller, and not written. It may then be `undefined`
 *   or the siblings themselves, which a resolver can use to signal a conflict.
 * @throws {InvalidValueError} if the result cannot be what the key holds
 */
export async function mergeSiblings<T>(
  resolver: Resolver<T>,
  siblings: readonly Sibling<T>[],
  key: string,
  { isRead = false }: { readonly isRead?: boolean } = {},
): Promise<T> {
  const merged: unknown = await resolver(siblings, key);
  const isMark = isRead && (merged === undefined || merged === siblings);
  const fault = isMark ? undefined : faultOf(merged, siblings);
  if (fault === undefined) return merged as T;
  const [what, hint] = fault;
  throw new InvalidValueError(`The resolver of ${JSON.stringify(key)} returned ${what}`, "", {
    hint,
  });
}

function faultOf(
  merged: unknown,
  siblings: readonly Sibling<unknown>[],
): readonly [what: string, hint: string] | undefined {
  switch (typeof merged) {
    case "function":
      return [
        "a function, not a value",
        "Instead of `mergeObjects`, pass `mergeObjects(union)`: it needs a resolver for the properties.",
      ];
    case "undefined":
    case "symbol":
      return [`${typeof merged}, not a value`, "Return the merged value."];
    default:
  }
  const isSibling = (part: unknown): boolean => {
    const { type, dot } = Object(part) as Partial<Sibling>;
    return type === "value" && siblings.some((sibling) => isEqual(sibling.dot, dot));
  };
  if (!isSibling(merged) && !(Array.isArray(merged) && merged.some(isSibling))) return undefined;
  return [
    "siblings, not their values",
    "A resolver gets objects with a `value`. Start with `siblings.map(({ value }) => value)`.",
  ];
}
