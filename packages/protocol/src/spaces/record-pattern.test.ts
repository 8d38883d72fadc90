import { expect, it } from "vitest";
import { patternFilter } from "./record-pattern.js";

const SPACE = "spaces/{app:b*b/1}";

it.each([
  ["spaces/*/cards/", `${SPACE}/cards/{1}`, true],
  ["spaces/*/cards/", `${SPACE}/cards/{1}/title`, true],
  ["spaces/*/cards/", `${SPACE}/members/.deleted`, true],
  ["spaces/*/cards/", `${SPACE}/members/app:ann`, false],
  ["spaces/*/cards/", `${SPACE}/cards/plain`, false],
  ["spaces/*/cards/", `${SPACE}/old/cards/{1}`, false],
  ["spaces/*/cards/", `${SPACE}+files/cards/{1}/0`, false],
  ["users/*/todos/", "users/ann/todos/{1}", true],
  ["users/*/todos/", "users/ann/files/{1}/0", false],
  [`${SPACE}/cards/`, `${SPACE}/members/.deleted`, true],
  [`${SPACE}/cards/`, "spaces/{app:ann/2}/members/.deleted", false],
  [`${SPACE}/cards/`, `${SPACE}/notes/{1}`, false],
  ["cards/", "cards/{1}", true],
  ["a/*/b/*/", "any", true],
  [undefined, "any", true],
])("the pattern %s passes %s: %s", (pattern, key, passes) => {
  expect(patternFilter(pattern)(key)).toBe(passes);
});
