import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { EXCUSES } from "./excuses.js";

it.each(Object.entries(EXCUSES))("the manual tells users that %s", (_, [page, sentence]) => {
  const text = readFileSync(new URL(`../../../../../docs/${page}`, import.meta.url), "utf8");
  expect(text).toContain(sentence);
});
