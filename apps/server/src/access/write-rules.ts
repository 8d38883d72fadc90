/**
 * The write rules of an issuer. A rule depends only on the key, the user and their role, so it
 * needs no read, and all servers decide alike.
 *
 * @see SPEC.md A-8
 */
import type { ClientRequest, Value } from "@vclock/protocol";
import {
  authorOfFileKey,
  authorOfKey,
  FILES_PATH,
  isDeleteMark,
  isWeaker,
  isWithin,
  isWrite,
  type Role,
  type RuleDemand,
} from "@vclock/protocol/internal";
import { spaceFor } from "./spaces.js";
import { may, type User, type UserRules, type WriteRule } from "./user.js";
import { RULE_PATH_LENGTH_MAX } from "./write-rules-file.js";

/** What a rule asks of one change. */
export interface Ruling {
  /** The name of the rule in the access file. */
  readonly path: string;
  readonly rule: WriteRule;
  /** The weakest role that may make the change; `undefined` if no end user may. */
  readonly role: Role | undefined;
  /** The user's role if the key is under a prefix that they may write; `undefined` in a space. */
  readonly ownRole: Role | undefined;
  /** The rule's path and its demand, as in `"settings/" needs the role admin`. */
  readonly summary: string;
  /** What a denial says. */
  readonly message: string;
}

interface Match extends Pick<Ruling, "path" | "rule"> {
  /** The space or prefix that the path is relative to. */
  readonly base: string;
}

export function userRules(
  rules: Readonly<Record<string, WriteRule>>,
  privatePrefixes: readonly string[],
): UserRules {
  const escaped = Object.keys(rules).map((path) => path.replaceAll(/\W/g, String.raw`\$&`));
  const anyPath = new RegExp(escaped.join("|"));
  return { byPath: new Map(Object.entries(rules)), anyPath, privatePrefixes };
}

/**
 * Applies the rule with the longest path to a change.
 *
 * @param isDelete `false` for anything that sets the key, such as an increment
 * @returns `undefined` if no rule covers the key
 */
export function rulingOf(user: User, key: string, isDelete: boolean): Ruling | undefined {
  const match = matchOf(user, key);
  if (match === undefined) return undefined;
  const { base, path, rule } = match;
  const { role, who } = path.startsWith(FILES_PATH)
    ? demandOfFile(rule, user.name, authorOfFileKey(key), isDelete)
    : demandOf(rule, user.name, authorOfKey(key.slice(base.length + path.length)), isDelete);
  const what = `${user.name} may not ${isDelete ? "delete" : "write"} ${JSON.stringify(key)}`;
  const summary = `${JSON.stringify(path)} ${who}`;
  const ownRole = roleOutsideSpaces(user, key);
  return { path, rule, role, ownRole, summary, message: `${what}: the rule ${summary}` };
}

/** Why the rules deny a request, whatever the user's roles in spaces are. */
export function whyRulesDeny(user: User, request: ClientRequest): string | undefined {
  for (const { role, ownRole, message } of rulingsOf(user, request)?.values() ?? [])
    if (role === undefined || (ownRole !== undefined && isWeaker(ownRole, role))) return message;
  return undefined;
}

/** The roles that rules ask for, by key. {@link whyRulesDeny} covers what no role allows. */
export function ruleDemandsOf(
  user: User,
  request: ClientRequest,
): ReadonlyMap<string, RuleDemand> | undefined {
  const rulings = rulingsOf(user, request);
  if (rulings === undefined) return undefined;
  const demands = new Map<string, RuleDemand>();
  for (const [key, { role, message }] of rulings)
    if (role !== undefined) demands.set(key, { role, message });
  return demands;
}

function rulingsOf(user: User, request: ClientRequest): Map<string, Ruling> | undefined {
  if (user.rules === undefined || !isWrite(request)) return undefined;
  let rulings: Map<string, Ruling> | undefined;
  const add = (key: string, isDelete: boolean): void => {
    // If a request both sets and deletes a key, the stricter of the two counts.
    const ruling = isDelete && rulings?.has(key) ? undefined : rulingOf(user, key, isDelete);
    if (ruling !== undefined) (rulings ??= new Map()).set(key, ruling);
  };
  // A device deletes a file by an update of its index, which an admin must be able to make.
  const deletes = (key: string, value: Value | undefined): boolean =>
    value === undefined || isDeleteMark(key, value);
  const isUpdate = request.type === "update";
  add(request.key, !isUpdate || (request.add === undefined && deletes(request.key, request.value)));
  for (const { key, value } of request.others ?? []) add(key, deletes(key, value));
  return rulings;
}

function matchOf(user: User, key: string): Match | undefined {
  const { rules } = user;
  // This is all that a write without a rule pays.
  if (rules === undefined || !rules.anyPath.test(key)) return undefined;
  const bases = basesOf(user, key);
  for (let slash = key.lastIndexOf("/"); slash > 0; slash = key.lastIndexOf("/", slash - 1)) {
    for (const base of bases) {
      const length = slash + 1 - base.length;
      if (length <= 0 || length > RULE_PATH_LENGTH_MAX) continue;
      const path = key.slice(base.length, slash + 1);
      const rule = rules.byPath.get(path);
      if (rule === undefined) continue;
      const isOfSpace = spaceFor(user, key)?.area === base + FILES_PATH;
      if (isOfSpace || !path.startsWith(FILES_PATH)) return { base, path, rule };
    }
  }
  return undefined;
}

function basesOf(user: User, key: string): string[] {
  const found = spaceFor(user, key);
  // The path of a file starts where the name of its space ends.
  const space = found?.part === "files" ? found.area.slice(0, -FILES_PATH.length) : found?.space;
  const bases = space === undefined ? user.write : [space, ...user.write];
  return bases.filter((base) => key.startsWith(base));
}

interface Demand {
  readonly role: Role | undefined;
  /** Completes the sentence "The rule …". */
  readonly who: string;
}

/**
 * Apps of earlier releases save files without an author. Refusing those would leave their photos on
 * the device for good, so such a file stays open to writers. It must not open to readers as well.
 */
function demandOfFile(
  rule: WriteRule,
  user: string,
  author: string | undefined,
  isDelete: boolean,
): Demand {
  if (rule.write === undefined || author !== undefined)
    return demandOf(rule, user, author, isDelete);
  const role = rule.role === "admin" ? "admin" : "writer";
  return { role, who: `needs the role ${role}, because the file has no author` };
}

function demandOf(
  { write, role = "writer" }: WriteRule,
  user: string,
  author: string | undefined,
  isDelete: boolean,
): Demand {
  if (role === "backend") return { role: undefined, who: "allows only backends" };
  if (write === undefined || author === user) return { role, who: `needs the role ${role}` };
  const admins = isDelete ? ", and admins" : "";
  const who =
    author === undefined
      ? `allows only the author${admins}, and the key has no author in its id`
      : `allows only the author, ${author}${admins}`;
  return { role: isDelete ? "admin" : undefined, who };
}

/** A user is the admin of their private prefixes, and a writer of those that they share. */
function roleOutsideSpaces(user: User, key: string): Role | undefined {
  if (isWithin(user.rules?.privatePrefixes ?? [], key)) return "admin";
  return may(user, "write", key) ? "writer" : undefined;
}
