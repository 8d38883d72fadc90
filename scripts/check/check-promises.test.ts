import { expect, it } from "vitest";

import { checkPromises } from "./check-promises.mjs";

const PROMISES = "| P-1  | one | simulator |\n| P-10 | ten | simulator |\n";
const BOTH = 'it("one (P-1)", () => {});\ndescribe("ten (P-10)", () => {});';

function check(promises: string, file: string, source: string | undefined): string[] {
  return checkPromises(`${PROMISES}\n| ${promises} | \`${file}\` |\n`, () => source);
}

it("accepts a file with the stories of several promises", () => {
  expect(check("P-1, P-10", "a.test.ts", BOTH)).toEqual([]);
});

it.each([
  ["lists no quick story of P-1", "P-10", "a.test.ts", BOTH],
  ["is a long test", "P-1, P-10", "a.long.test.ts", BOTH],
  ["is a long test", "P-1, P-10", "examples/http/a.test.ts", BOTH],
  ["ends with (P-1)", "P-1, P-10", "a.test.ts", BOTH.replace("it(", "it.skip(")],
  ["ends with (P-1)", "P-1, P-10", "missing.test.ts", undefined],
])("reports: %s", (problem, promises, file, source) => {
  expect(check(promises, file, source)).toContainEqual(expect.stringContaining(problem));
});
