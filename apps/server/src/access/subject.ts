/**
 * Prefixes with the subject of an end user in them, or the values of a claim: `users/{sub}/`,
 * `teams/{claim:org_id}/`. No value can reach the keys of another one. Each value is followed by a
 * separator that it cannot contain. The text before a placeholder is unique to that placeholder and
 * issuer, and is not a prefix of the text before another.
 */
import { KEY_PERMISSIONS, type KeyPermission } from "./user.js";

export type Permissions = Partial<Record<KeyPermission, readonly string[]>>;

export type Claims = Readonly<Record<string, unknown>>;

/**
 * Together with the name of its issuer, a subject of this length just fits the limit for user names
 * in messages.
 */
export const LONGEST_SUBJECT: string = "x".repeat(190);

const PLACEHOLDER = /\{(?:sub|claim:([^{}\s]{1,200}))\}/;
/** A mistake in or around a placeholder, such as `{email}` or a second `{sub}`. */
const BAD_PLACEHOLDER = /\{(?:\w+\}|claim:)/;

/** A prefix, cut at its placeholder. */
interface Template {
  readonly stem: string;
  /** `sub` for `{sub}`. */
  readonly claim: string;
  readonly rest: string;
}

function templateOf(prefix: string): Template | undefined {
  const found = PLACEHOLDER.exec(prefix);
  if (found === null) return undefined;
  const rest = prefix.slice(found.index + found[0].length);
  return { stem: prefix.slice(0, found.index), claim: found[1] ?? "sub", rest };
}

function templatesOf(prefixes: readonly string[]): Template[] {
  return prefixes.flatMap((prefix) => templateOf(prefix) ?? []);
}

/** What all keys start with that a prefix can stand for. */
export function textBeforePlaceholder(prefix: string): string {
  return templateOf(prefix)?.stem ?? prefix;
}

export function textsAroundPlaceholder(prefix: string): string[] {
  const template = templateOf(prefix);
  return template === undefined ? [prefix] : [template.stem, template.rest];
}

/**
 * Whether a prefix has no placeholder, or one between some text and a separator. A single word in
 * braces is refused: as plain text, `{email}` would be shared by all. A tag such as `{order:7}` or
 * `{app:config}` is fine.
 */
export function isTemplate(prefix: string): boolean {
  const template = templateOf(prefix);
  if (textsAroundPlaceholder(prefix).some((text) => BAD_PLACEHOLDER.test(text))) return false;
  return template === undefined || (template.stem !== "" && /^[/:}]/.test(template.rest));
}

/** Whether a value can stand for a claim in all of these prefixes. */
export function isSubject(
  value: unknown,
  prefixes: readonly string[],
  claim = "sub",
): value is string {
  if (typeof value !== "string" || value.length > LONGEST_SUBJECT.length) return false;
  if (!/^[!-~]+$/.test(value) || value.includes("/")) return false;
  return templatesOf(prefixes).every(
    (each) => each.claim !== claim || !value.includes(each.rest.charAt(0)),
  );
}

/** Puts a value in the place of the placeholder, if there is one. */
export function withSubject(prefix: string, value: string): string {
  return prefix.replace(PLACEHOLDER, () => value);
}

/** The claim that a prefix names: `sub` for `{sub}`. */
export function claimIn(prefix: string): string | undefined {
  return templateOf(prefix)?.claim;
}

/**
 * The value of a claim. Dots lead into objects, but names can have dots, too.
 *
 * @example
 * claimOf({ "https://app.example/meta": { org: "o1" } }, "https://app.example/meta.org") //=> "o1"
 */
export function claimOf(claims: unknown, name: string): unknown {
  if (typeof claims !== "object" || claims === null || Array.isArray(claims)) return undefined;
  if (Object.hasOwn(claims, name)) return (claims as Claims)[name];
  const outer = Object.keys(claims).filter((each) => name.startsWith(`${each}.`));
  return outer
    .map((each) => claimOf((claims as Claims)[each], name.slice(each.length + 1)))
    .find((value) => value !== undefined);
}

export function prefixesOf(entry: Permissions): readonly string[] {
  return KEY_PERMISSIONS.flatMap((one) => entry[one] ?? []);
}

/**
 * Whether an end user of issuer `a` could reach the keys of another end user or team, of `b`. Both
 * may be the same object.
 */
export function overlaps(a: Permissions, b: Permissions): boolean {
  const isSame = (x: Template, y: Template): boolean =>
    a === b && x.stem === y.stem && x.claim === y.claim;
  const others = templatesOf(prefixesOf(b));
  return templatesOf(prefixesOf(a)).some((x) =>
    others.some((y) => y.stem.startsWith(x.stem) && !isSame(x, y)),
  );
}

/**
 * Whether a user has signed in through an issuer, as `app:ann` has. No user of the access file has
 * a colon in the name.
 */
export function isEndUser(name: string): boolean {
  return name.includes(":");
}
