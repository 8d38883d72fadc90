import { nodeId, VersionVector } from "@vclock/clock";
import { Registry } from "prom-client";
import { expect, it } from "vitest";
import { registerGauges } from "./metrics/gauges.js";
import { type SiteDocument, siteDocument } from "./site-status.js";

const [eu, us, asia] = ["eu", "us", "asia"].map((name) => nodeId(`${name}~aaaaaaaaaaaaaaaa`)) as [
  SiteDocument["id"],
  SiteDocument["id"],
  SiteDocument["id"],
];
const logs = [
  { name: "eu", site: eu },
  { name: "us", site: us },
];
const log = { position: 1, end: 3, lag: 2, waiting: 2, silentMs: 0 };

it("names the sites whose logs are missing", () => {
  const held = {
    ...log,
    site: us,
    waitsFor: VersionVector.of([
      [eu, 5_000],
      [asia, 1_000],
    ]),
  };
  const parts = { count: 8, first: 0, last: 7 };
  const document = siteDocument({ name: "eu", id: eu, logs }, { parts, logs: [held] });
  expect(document.logs).toEqual([
    { ...log, site: us, name: "us", lacks: [asia], blockedBy: ["asia", "eu"] },
  ]);
});

it("measures for how long another site was not heard", async () => {
  const registry = new Registry();
  const copies = [{ name: "eu" }, { name: "us", copy: { lag: 0, silentMs: 12_000, missing: 0 } }];
  const site = { logs: [], nats: { logs: copies } } as unknown as SiteDocument;
  const loopDelay = { percentile: () => 0, reset: () => undefined } as never;
  registerGauges(registry, {
    status: () => undefined,
    clients: () => 0,
    site: () => site,
    loopDelay,
  });
  const { values = [] } =
    (await registry.getSingleMetric("vclock_copy_silent_seconds")?.get()) ?? {};
  expect(values).toMatchObject([{ labels: { site: "us" }, value: 12 }]);
});
