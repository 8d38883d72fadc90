/**
 * The write rule `author` for the cards, as the server's own code decides it.
 *
 * @see SPEC.md A-8
 */
import type { ClientRequest } from "@vclock/protocol";
import { authorOfKey } from "@vclock/protocol/internal";
import type { User as EndUser } from "@vclock/server/access";
import { userRules, whyRulesDeny } from "@vclock/server/internal/issuers";
import { fail } from "../history.js";
import { BACKEND } from "./backend.js";
import type { User } from "./user.js";

/** The cards are under her private prefix, which makes her their admin. The others are writers. */
export const ADMIN = "app:ann";
const PREFIX = "a/";

export function breaksRule(name: string, request: ClientRequest): boolean {
  if (name === BACKEND) return false;
  const rules = userRules({ "cards/": { write: "author" } }, name === ADMIN ? [PREFIX] : []);
  const permissions = { read: [], write: [PREFIX], list: [], watch: [] };
  const user: EndUser = { name, rules, ...permissions, administer: false, monitor: false };
  return whyRulesDeny(user, request) !== undefined;
}

/**
 * An author and an admin do only what the rule allows, so their apps must hear of no refusal. Call
 * it only if the run has no other reason for one.
 */
export function checkRefusals(users: readonly User[]): void {
  for (const { name, refusedKeys } of users) {
    const key = refusedKeys.find((each) => name === ADMIN || authorOfKey(each) === name);
    if (key !== undefined) fail("rule", `${name} was told that ${key} was refused`);
  }
}
