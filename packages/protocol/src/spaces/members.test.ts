import { expect, it } from "vitest";
import { canLoseLinks, listMembers } from "./members.js";
import { textValue } from "./text.js";

const SPACE = { space: "spaces/{app:ann/a}/", owner: "app:ann" };

/** @param stored the values of each key under `members/` */
function list(stored: Record<string, string[]>): string[] {
  const entries = Object.entries(stored);
  const values = new Map(entries.map(([name, all]) => [`${SPACE.space}members/${name}`, all]));
  const versionsOf = (key: string) =>
    (values.get(key) ?? []).map((text) => ({ value: textValue(text) }));
  return [...listMembers(SPACE, values.keys(), versionsOf)].map((member) => member.join(" "));
}

it.each<[string, Record<string, string[]>, string[]]>([
  ["the creator needs no key", {}, ["app:ann owner"]],
  [
    "the creator comes first, and the others by name",
    { "app:cat": ["none"], "app:al": ["writer"] },
    ["app:ann owner", "app:al writer", "app:cat none"],
  ],
  ["a key does not demote the owner", { "app:ann": ["reader"] }, ["app:ann owner"]],
  [
    "the weakest sibling counts, and a value that is no role is none",
    { "app:bob": ["admin", "reader"], "app:cat": ["boss"] },
    ["app:ann owner", "app:bob reader", "app:cat none"],
  ],
  [
    "a deleted key, a profile and a ceiling make no member",
    { "app:bob": [], "app:cat/profile": ["admin"], "app:dan/ceiling": ["up to admin"] },
    ["app:ann owner"],
  ],
  [
    "after a step-down, no member is the owner",
    { ".stepped-down": ["app:bob"], "app:bob": ["admin"] },
    ["app:ann admin", "app:bob admin"],
  ],
  [
    "a creator who has stepped down can leave",
    { ".stepped-down": ["app:bob"], "app:ann": ["none"] },
    ["app:ann none"],
  ],
  [
    "a deleted space keeps its roles",
    { ".deleted": ["app:ann"], "app:bob": ["writer"] },
    ["app:ann owner", "app:bob writer"],
  ],
])("listMembers: %s", (_, stored, expected) => {
  expect(list(stored)).toEqual(expected);
});

it.each([
  ["app:bob", false, true],
  ["app:ann", false, false],
  ["app:ann", true, true],
  ["backend", true, false],
])("canLoseLinks: %s, after a step-down: %s", (user, hasSteppedDown, expected) => {
  expect(canLoseLinks(user, SPACE.owner, hasSteppedDown)).toBe(expected);
});
