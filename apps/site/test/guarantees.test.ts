/** The pages about promises agree with the specification, and with the simulations. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { expect, it } from "vitest";

import { root } from "../src/documents.js";

const SIMULATIONS = "packages/local/test/simulation";
const RELIABILITY = "docs/internals/reliability.md";

const read = (path: string): string => readFileSync(join(root, path), "utf8");
const found = (text: string, pattern: RegExp): Set<string> => new Set(text.match(pattern));

it.each(["docs/reference/guarantees.md", "docs/reference/consistency.md", RELIABILITY])(
  "%s names rules that the specification has",
  (path) => {
    const parts = readdirSync(join(root, "spec"));
    const spec = parts.map((name) => read(`spec/${name}`)).join("\n");
    const codes = found(read(path), /\b[A-DFIPRST]-\d+\b/g);
    expect(codes.size).toBeGreaterThanOrEqual(5);
    for (const code of codes) expect(spec).toMatch(new RegExp(`^(?:#+ |\\| )${code}\\b`, "m"));
  },
);

it("the page on reliability lists the variable of each simulation of devices", () => {
  const tests = readdirSync(join(root, SIMULATIONS)).filter((name) => name.endsWith(".test.ts"));
  const source = tests.map((name) => read(join(SIMULATIONS, name))).join("\n");
  const variable = /\bVC_[A-Z]+_SEEDS\b/g;
  expect(found(read(RELIABILITY), variable)).toEqual(found(source, variable));
});
