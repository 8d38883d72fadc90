import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseScenario } from "../src/index.js";
import { passes } from "./support/scenario.js";

test("every kind of step works", () => passes("every-step.yaml"));

test("the scenario in the README passes", async () => {
  const readme = readFileSync(new URL("../README.md", import.meta.url), "utf8");
  const yaml = /```yaml\n([^]*?)```/.exec(readme)?.[1] ?? "";
  expect(yaml).toContain("steps:");
  await passes(parseScenario(yaml, "README.md"));
});
