/**
 * Set-up of all test files. For the README's examples, it starts a server of NATS, whose address
 * `vitest.config.ts` puts into them.
 */
import { natsVersion, NatsCluster } from "@vclock/toolkit/nats";
import { afterAll, beforeAll, expect } from "vitest";

if (expect.getState().testPath?.endsWith("/README.md") === true && natsVersion !== undefined) {
  beforeAll(async () => {
    const nats = await NatsCluster.start();
    afterAll(() => nats.stop());
    (globalThis as { __nats?: string }).__nats = `nats://${nats.addresses[0]}`;
  });
}
