import { expect, it } from "vitest";

import { checkPromises, checkRules } from "./check-promises.mjs";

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

const CODE = "**Enforced by** [`a.ts`](../a.ts).\n\n";
const TEST = "**Tested by** [`b.ts`](../b.ts),\n[`a.test.ts`](../a.test.ts).\n\n";

it("accepts a rule that links to its code and to a test, and other sections without either", () => {
  const markdown = `# Rules\n\n## D-1 Context\n\nText.\n\n${CODE}${TEST}## Limits\n\nText.\n`;
  expect(checkRules("spec/a.md", markdown)).toEqual([]);
});

it.each([
  ["no code", "Enforced by", TEST],
  ["no test", "Tested by", CODE],
  ["code without a link", "Enforced by", `**Enforced by** \`a.ts\`.\n\n${TEST}`],
  ["a link that is no test", "Tested by", `${CODE}**Tested by** [\`b.ts\`](../b.ts).\n\n`],
  ["only the test of the next rule", "Tested by", `${CODE}### F-2 Next\n\n${CODE}${TEST}`],
])("reports a rule with %s", (_, label, body) => {
  expect(checkRules("spec/a.md", `### F-1 Transactions\n\n${body}`)).toEqual([
    expect.stringContaining(`spec/a.md: F-1 needs "**${label}**"`),
  ]);
});
