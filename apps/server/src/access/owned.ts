/** Which keys belong to an end user alone. */
import type { AccessList } from "./access-list.js";
import { ownSpaces } from "./spaces.js";
import { isSubject, prefixesOf, textsAroundPlaceholder, withSubject } from "./subject.js";

/**
 * The prefixes with the user's subject in them, and that of the user's spaces.
 *
 * @returns `undefined` if no issuer can have a user of this name
 */
export function prefixesOwnedBy({ issuers }: AccessList, name: string): string[] | undefined {
  const [issuer = "", ...rest] = name.split(":");
  const entry = issuers.get(issuer);
  const subject = rest.join(":");
  if (entry === undefined || !isSubject(subject, prefixesOf(entry))) return undefined;
  const personal = prefixesOf(entry).filter((prefix) => prefix.includes("{sub}"));
  const own = new Set(personal.map((prefix) => withSubject(prefix, subject)));
  return entry.spaces === undefined ? [...own] : [...own, ownSpaces(entry.spaces, name)];
}

/**
 * The patterns with which a site keeps the keys of each user or team in one part (SPEC.md S-15).
 * A prefix with braces has a tag already.
 */
export function patternsOf({ issuers }: AccessList): string[] {
  const patterns = [...issuers.values()].flatMap(prefixesOf).flatMap((prefix) => {
    const [stem = "", rest] = textsAroundPlaceholder(prefix);
    return rest === undefined || stem.includes("{") ? [] : `${stem}*${rest.charAt(0)}`;
  });
  return [...new Set(patterns)].toSorted();
}
