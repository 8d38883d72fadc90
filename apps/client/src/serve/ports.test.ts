import { expect, it } from "vitest";

import { withFreePorts } from "./ports.js";

it("replaces port 0 by free ports, all different, and nothing else", async () => {
  const given = "--trace-events 0 --ports 0 9990 0 --admin-ports=0 none 0 --only 0 --ports=0";
  const words = await withFreePorts(given.split(" "));
  const pattern =
    /^--trace-events 0 --ports (\d+) 9990 (\d+) --admin-ports=(\d+) none (\d+) --only 0 --ports=(\d+)$/;
  const [, ...ports] = pattern.exec(words.join(" ")) ?? [];
  expect(ports).toHaveLength(5);
  expect(new Set(ports).size).toBe(5);
  for (const port of ports) expect(Number(port)).toBeGreaterThan(1_024);
});
