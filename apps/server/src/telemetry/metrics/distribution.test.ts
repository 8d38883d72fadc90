import { Histogram, Registry } from "prom-client";
import { expect, it } from "vitest";
import { Distribution } from "./distribution.js";

const named = { name: "seconds", help: "How long." };
const bounds = [0.1, 1, 10];
const values = [0, 0.1, 0.25, 1, 10, 10.5, 7_000];

it("tells the same as a histogram of prom-client", async () => {
  const [ours, theirs] = [new Registry(), new Registry()];
  const distribution = new Distribution(ours, { ...named, bounds });
  const histogram = new Histogram({ ...named, buckets: bounds, registers: [theirs] });
  expect(await ours.metrics()).toBe(await theirs.metrics());
  for (const value of values) {
    distribution.observe(value);
    histogram.observe(value);
  }
  expect(await ours.metrics()).toBe(await theirs.metrics());
});

it("counts apart for each value of a label", async () => {
  const [ours, theirs] = [new Registry(), new Registry()];
  const distribution = new Distribution(ours, { ...named, bounds, label: "type" });
  const labelled = { ...named, buckets: bounds, labelNames: ["type"], registers: [theirs] };
  const histogram = new Histogram(labelled);
  expect(await ours.metrics()).toBe(await theirs.metrics());
  for (const [i, value] of values.entries()) {
    const type = i % 2 === 0 ? "read" : "update";
    distribution.observe(value, type);
    histogram.observe({ type }, value);
  }
  expect(await ours.metrics()).toBe(await theirs.metrics());
});
