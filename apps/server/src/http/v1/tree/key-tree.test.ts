import fc from "fast-check";
import { expect, it } from "vitest";
import { type Branch, levelOf } from "./key-tree.js";
import { type SortedKeys, within } from "./sorted-keys.js";

const key = fc.string({ unit: fc.constantFrom("a", "b", "/", ":"), minLength: 1, maxLength: 5 });
const keysWithSiblings = fc.dictionary(key, fc.integer({ min: 1, max: 3 }));

function sorted(siblings: ReadonlyMap<string, number>): SortedKeys {
  const keys = [...siblings.keys()].sort();
  return { keys, conflicts: keys.filter((key) => (siblings.get(key) ?? 0) > 1), siblings };
}

/** All of a level, without pages. */
function naive({ keys, siblings }: SortedKeys, prefix: string) {
  const found = keys.filter((key) => key.startsWith(prefix));
  const branchOf = (key: string) => {
    const at = key.slice(prefix.length).search(/[/:]/);
    return at < 0 ? undefined : key.slice(0, prefix.length + at + 1);
  };
  const names = new Set(found.map(branchOf).filter((branch) => branch !== undefined));
  const branches = [...names].map((prefix) => {
    const within = found.filter((key) => branchOf(key) === prefix);
    const conflicts = within.filter((key) => (siblings.get(key) ?? 0) > 1).length;
    return { prefix, keys: within.length, conflicts, first: within[0], last: within.at(-1) };
  });
  const others = found.filter((key) => branchOf(key) === undefined);
  return { branches, keys: others.map((key) => ({ key, siblings: siblings.get(key) ?? 1 })) };
}

it("a level has each branch and each key once, whatever the pages", () => {
  fc.assert(
    fc.property(
      keysWithSiblings,
      fc.constantFrom("", "a", "a/"),
      fc.integer({ min: 1, max: 4 }),
      (siblings, prefix, limit) => {
        const all = sorted(new Map(Object.entries(siblings)));
        const branches: Branch[] = [];
        const keys: unknown[] = [];
        let after: string | undefined;
        do {
          const request = {
            prefix,
            after,
            limit,
            delimiters: "/:",
            braces: false,
          };
          const page = levelOf(within(all, prefix), request);
          expect(page.branches.length + page.keys.length).toBeLessThanOrEqual(limit);
          branches.push(...page.branches);
          keys.push(...page.keys);
          after = page.after;
        } while (after !== undefined);
        expect({ branches, keys }).toEqual(naive(all, prefix));
      },
    ),
  );
});

const SPACE = "s/{app:ann/1}";
const CARD = `${SPACE}/cards/{7~app:bob}`;

it.each([
  ["s/", [SPACE, "s/{open/x"]],
  ["s/{app:", [SPACE]],
  [SPACE, [`${SPACE}+files/`, `${SPACE}/cards/`]],
  [`${SPACE}/cards/`, [CARD, `${SPACE}/cards/{8}`]],
  [CARD, [CARD, `${CARD}/done`, `${CARD}/title`]],
])("with braces, the level %s has a space or a record once", (prefix, expected) => {
  const inSpace = [`${SPACE}+files/1`, `${SPACE}/cards/{8}`, CARD, `${CARD}/done`, `${CARD}/title`];
  const all = within(sorted(new Map([...inSpace, "s/{open/x"].map((key) => [key, 1]))), prefix);
  const names: string[] = [];
  let after: string | undefined;
  do {
    const request = { prefix, after, limit: 1, delimiters: "/:" };
    const page = levelOf(all, { ...request, braces: true });
    names.push(...page.branches.map((each) => each.prefix), ...page.keys.map((each) => each.key));
    after = page.after;
  } while (after !== undefined);
  expect(names).toEqual(expected);
});
