/**
 * Prefixes with the subject of an end user in them: `users/{sub}/`. No subject can reach the keys
 * of another one. A separator follows it that it cannot contain, and the text before it belongs to
 * one issuer and is not the start of another such text.
 */
import { KEY_PERMISSIONS, type KeyPermission } from "./user.js";

type Permissions = Partial<Record<KeyPermission, readonly string[]>>;

/** With the name of its issuer, this is as long as a name in a message may be. */
export const LONGEST_SUBJECT: string = "x".repeat(190);

/**
 * Whether a prefix has no placeholder, or one `{sub}` between some text and a separator. As plain
 * text, `{email}` would be shared by all.
 */
export function isTemplate(prefix: string): boolean {
  return !/\{\w+\}/.test(prefix.replace(/(?<!^)\{sub\}(?=[/:}])/, " "));
}

/** Whether a claim can be the subject in all of these prefixes. */
export function isSubject(claim: unknown, templates: readonly string[]): claim is string {
  if (typeof claim !== "string" || claim.length > LONGEST_SUBJECT.length) return false;
  const separators = ["/", ...templates.flatMap((each) => each.split("{sub}")[1]?.[0] ?? [])];
  return /^[!-~]+$/.test(claim) && !separators.some((each) => claim.includes(each));
}

export function withSubject(template: string, subject: string): string {
  return template.split("{sub}").join(subject);
}

export function prefixesOf(entry: Permissions): readonly string[] {
  return KEY_PERMISSIONS.flatMap((one) => entry[one] ?? []);
}

/**
 * Whether an end user of issuer `a` could reach the keys of another end user, of `b`. Both may be
 * the same object.
 */
export function overlaps(a: Permissions, b: Permissions): boolean {
  const stemsOf = (entry: Permissions): string[] =>
    prefixesOf(entry).flatMap((prefix) => prefix.split("{sub}").slice(0, -1));
  return stemsOf(a).some((x) => stemsOf(b).some((y) => y.startsWith(x) && (a !== b || x !== y)));
}

/**
 * Whether a user has signed in through an issuer, as `app:ann` has. No user of the access file has
 * a colon in the name.
 */
export function isEndUser(name: string): boolean {
  return name.includes(":");
}
