import { expect, it } from "vitest";
import { receiptKeyIn } from "../devices/receipts.js";
import { hashOf, partOf, partOfKey, partOfPrefix } from "./part-of.js";

const SITE = { count: 1_024, patterns: ["team:*:", "users/*/"] };
const partOfTag = (tag: string): number => Math.floor(hashOf(tag) / 2 ** 22);

it.each([
  ["users/ann/", "users/ann/"],
  ["users/ann/todos/{17}/title", "users/ann/"],
  ["users/auth0|7/app+files/{k3}/index", "users/auth0|7/"],
  ["users/ann/spaces/spaces/{app:bob/k3}/", "users/ann/"],
  ["team:red:a/b:c", "team:red:"],
  ["spaces/{app:ann/k3}+files/{~app:bob}{f1}/index", "app:ann/k3"],
  // A record stays in one part, even in a collection where the pattern expects users.
  ["users/{17}", "17"],
  ["users/{17}/name", "17"],
])("all keys that start with %s have the tag %s", (prefix, tag) => {
  expect(partOfPrefix(prefix, SITE)).toBe(partOfTag(tag));
  for (const rest of ["", "x", "/", ":", "{other}/", "}"])
    expect(partOfKey(prefix + rest, SITE)).toBe(partOfTag(tag));
});

it.each(["", "users/", "users/ann", "users/{ann/", "old/users/ann/", "team:red/"])(
  "%j has no tag",
  (text) => {
    expect(partOfPrefix(text, SITE)).toBeUndefined();
    expect(partOfKey(text, SITE)).toBe(partOf(text, SITE.count));
  },
);

it("leaves a receipt in its part, whatever the id of its writer", () => {
  expect(partOfKey(receiptKeyIn("users/ann/", 5, SITE.count), SITE)).toBe(5);
});
