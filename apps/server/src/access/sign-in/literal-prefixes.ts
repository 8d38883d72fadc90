/**
 * Finds the prefixes and rules of an issuer that look as if they had a placeholder, and have none.
 * They are valid, because a key can look the same. But all users would share
 * `orgs/{app_metadata.org}/`, and a rule for `cards/$id/approvals/` would protect nothing.
 */
import { placeholderIn } from "@vclock/protocol/internal";
import { type Permissions, prefixesOf, textsAroundPlaceholder } from "../subject.js";

/** A name in braces. A tag such as `{order:7}` is not like one. */
const LIKE_A_CLAIM = /\{(?: ?[\w-]+(?:[.:] ?[a-z_][\w-]*)* ?\}|https?:\/\/|claims?[:.=])/i;

export interface PrefixWarning {
  /** A prefix of the issuer, or the path of one of its rules. */
  readonly prefix: string;
  readonly message: string;
  readonly hint: string;
}

export function prefixWarnings(
  issuer: string,
  entry: Permissions & { readonly rules?: object | undefined },
): PrefixWarning[] {
  return [
    ...[...new Set(prefixesOf(entry))].flatMap((prefix) => warningOfPrefix(issuer, prefix) ?? []),
    ...Object.keys(entry.rules ?? {}).flatMap((path) => warningOfRule(issuer, path) ?? []),
  ];
}

function warningOfPrefix(issuer: string, prefix: string): PrefixWarning | undefined {
  const subject = `The prefix ${JSON.stringify(prefix)} of issuer ${issuer}`;
  if (textsAroundPlaceholder(prefix).some((text) => LIKE_A_CLAIM.test(text))) {
    const message = `${subject} has literal text in braces, which is the same for all users.`;
    return { prefix, message, hint: "If you mean a claim, write {claim:NAME}." };
  }
  const placeholder = placeholderIn(prefix);
  if (placeholder === undefined) return undefined;
  const message = `${subject} has the literal text ${placeholder}, which is the same for all users.`;
  return { prefix, message, hint: "Write {sub} for the user, or {claim:NAME} for a claim." };
}

function warningOfRule(issuer: string, path: string): PrefixWarning | undefined {
  const placeholder = placeholderIn(path);
  if (placeholder === undefined) return undefined;
  return {
    prefix: path,
    message: `The rule ${JSON.stringify(path)} of issuer ${issuer} covers only keys with the literal text ${placeholder}: a path is no pattern.`,
    hint: 'Put the part that varies last, as in "approvals/CARD/", and write the rule for "approvals/".',
  };
}
