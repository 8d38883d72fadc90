/** A server that restarts under sustained load, and canaries for that rule. */
import { expect, it } from "vitest";
import { broken, opened } from "../test/support/canaries/broken.js";
import { simulate } from "./run.js";
import { REPLICA, type System } from "./system.js";

const SEEDS = process.env["FULL"] === undefined ? [1n] : [1n, 2n, 3n, 4n];

const run = (seed: bigint, system: System) =>
  simulate(seed, { system, sustainedLoad: true, actions: 200 });

it.each(SEEDS)("the server catches up with seed %s", (seed) => {
  const { violation, statistics } = run(seed, REPLICA);
  expect(violation?.message).toBeUndefined();
  expect(statistics.events["slows writes for a peer"]).toBeGreaterThan(0);
});

const withoutPacing = opened(({ config }) => ({
  config: { ...config, tuning: { ...config.tuning, pacingMsMax: 0 } },
}));

const alwaysAsking = broken(() => ({
  leaving: (message) => (message.type === "clock" ? { ...message, fetching: true } : message),
}));

const readyAtOnce: System = {
  open: (config, store) =>
    Object.defineProperty(REPLICA.open(config, store), "hasCaughtUp", { value: true }),
};

it.each([
  { name: "writers are not paced", system: withoutPacing, says: /R-20.*does not keep up/ },
  { name: "pacing does not end", system: alwaysAsking, says: /R-20.*does not keep up/ },
  { name: "a server is ready at once", system: readyAtOnce, says: /R-20.*is ready before/ },
])("finds that $name", ({ system, says }) => {
  expect(run(1n, system).violation?.message).toMatch(says);
});
