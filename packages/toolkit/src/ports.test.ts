import { expect, it } from "vitest";

import { freePorts, portsFrom } from "./ports.js";

it("calls at the same time get different ports", async () => {
  const ports = await Promise.all([freePorts(60), freePorts(60)]);
  expect(new Set(ports.flat()).size).toBe(120);
});

it("two tests that search from the same place get different ports", async () => {
  const [one, other] = await Promise.all([portsFrom(0).next(), portsFrom(0).next()]);
  expect(one.value).not.toBe(other.value);
});
