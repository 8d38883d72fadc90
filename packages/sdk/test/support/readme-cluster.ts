/**
 * Set-up of all test files. For the README's examples, it starts three servers, whose addresses
 * `vitest.config.ts` puts into the examples.
 */
import { afterAll, beforeAll, expect } from "vitest";

if (expect.getState().testPath?.endsWith("/README.md") === true) {
  const { Cluster } = await import("./cluster.js");

  beforeAll(async () => {
    const cluster = await Cluster.start(3);
    afterAll(() => cluster.stopAll());
    (globalThis as { __servers?: readonly string[] }).__servers = cluster.addresses;
  });
}
