/** Finds mistakes in the write rules of an access file. A rule with one would protect nothing. */
import { FILES_PATH, INVITATIONS, isFields, MEMBERS } from "@vclock/protocol/internal";

const RULES_MAX = 100;
export const RULE_PATH_LENGTH_MAX = 200;
const ROLES: ReadonlySet<unknown> = new Set(["reader", "writer", "admin", "backend"]);
/** A path has no braces, so it never ends within a record. */
const PATH = /^(?![/+])[^{}*\s]+\/$/;

interface Ruled {
  readonly rules?: Readonly<Record<string, unknown>>;
  readonly write?: readonly string[];
  readonly spaces?: string;
}

/** @returns the first mistake, as a sentence that starts with the name of its field */
export function faultOfRules({ rules = {}, write = [], spaces }: Ruled): string | undefined {
  const entries = Object.entries(rules);
  const bases = spaces === undefined ? write : [spaces, ...write];
  if (entries.length > RULES_MAX) return `rules must have at most ${RULES_MAX} paths`;
  if (entries.length > 0 && bases.length === 0)
    return "rules needs spaces or write: rules restrict what users may write, and grant nothing";
  for (const [path, rule] of entries) {
    const fault = faultOfPath(path, bases, spaces !== undefined) ?? faultOfRule(rule);
    if (fault !== undefined) return `rules[${JSON.stringify(path.slice(0, 64))}] ${fault}`;
  }
  return undefined;
}

function faultOfPath(
  path: string,
  bases: readonly string[],
  hasSpaces: boolean,
): string | undefined {
  const isOfFiles = path.startsWith(FILES_PATH);
  if (isOfFiles && !hasSpaces) return "needs spaces: it is a rule for the files of a space";
  if (path.length > RULE_PATH_LENGTH_MAX || !PATH.test(isOfFiles ? path.slice(1) : path))
    return `must have a path such as "comments/": up to ${RULE_PATH_LENGTH_MAX} characters with a slash at the end, no / or + at the start except in ${FILES_PATH}, and no braces, * or spaces`;
  if (path.startsWith(MEMBERS) || path.startsWith(INVITATIONS))
    return `must have another path: roles alone decide who writes ${MEMBERS} and ${INVITATIONS}`;
  const repeated = bases.find((base) => base !== "" && path.startsWith(base));
  if (repeated === undefined) return undefined;
  return `must not start with ${JSON.stringify(repeated)}: a path is relative to a space, or to a prefix in write`;
}

function faultOfRule(rule: unknown): string | undefined {
  if (!isFields(rule) || Object.keys(rule).length === 0)
    return 'must be an object with write, role or both, such as {"write": "author"}';
  const { write, role, ...others } = rule;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    return `has an unknown field ${JSON.stringify(unknown.slice(0, 64))}. Allowed: write, role`;
  if (write !== undefined && write !== "author") return 'must have "author" as write, or no write';
  if (role !== undefined && !ROLES.has(role))
    return 'must have "reader", "writer", "admin" or "backend" as role';
  if (write !== undefined && role === "backend")
    return 'cannot have both write and the role "backend": no rule applies to a backend';
  return undefined;
}
