import { fuzz, isLinear } from "@vclock/toolkit/fuzz";
import { expect, it, vi } from "vitest";

import { DriverError } from "../errors.js";
import { parseScenario } from "../scenario/parse.js";

vi.setConfig({ testTimeout: 300_000 });

it("a scenario survives fuzzing", async () => {
  const sample = `name: a
teaches: b
servers: 2
steps:
  - update: k
    value: v
    expect: { value: v, conflict: false }
`;
  await fuzz((yaml) => parseScenario(yaml, "a.yaml"), {
    samples: [sample],
    fragments: ["  - read: k{n}\n", "f{n}: 1\n"],
    errors: [DriverError],
    rounds: 10,
  });
});

it("a mapping with many fields takes linear time", async () => {
  const read = (yaml: string) => expect(() => parseScenario(yaml, "a.yaml")).toThrow(DriverError);
  expect(await isLinear(read, { before: "", repeated: "{n}:\n", after: "" }, 262_144)).toBe(true);
});
