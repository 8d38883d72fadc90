import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { expect, it, onTestFinished } from "vitest";
import { initSite } from "../src/index.js";

it.skipIf(natsVersion === undefined)(
  `names the domain of a site that no leaf node leads to${skipped}`,
  { timeout: 180_000 },
  async () => {
    const nats = await NatsCluster.start({ domain: "us" });
    onTestFinished(() => nats.stop());
    const copies = [{ site: "eu", domain: "eu" }];
    await expect(initSite({ servers: nats.addresses, site: "us", copies })).rejects.toMatchObject({
      message: "the JetStream domain eu does not answer",
      hint: expect.stringContaining("leaf node"),
    });
  },
);
