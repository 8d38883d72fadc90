/** SPEC.md R-20: when a server that has started has caught up. */
import { expect, it } from "vitest";
import { Cluster } from "../../test/support/cluster.js";
import { moveOn, STAGED } from "../../test/support/transfers.js";

/** s3 has missed updates, runs again, and is not connected yet. */
function restarted(): Cluster {
  const cluster = new Cluster(3, STAGED);
  cluster.update("s1", "first", "v");
  cluster.world.crash("s3");
  for (let at = 0; at < 6; at++) cluster.update("s1", `k${at}`, "v");
  cluster.world.start("s3");
  return cluster;
}

const hasCaughtUp = ({ world }: Cluster): boolean => world.replica("s3").hasCaughtUp;

it("a server has caught up when it has what it missed, and that stays so", () => {
  const cluster = restarted();
  cluster.world.connectAll();
  for (let moves = 0; moves < 1_000 && !hasCaughtUp(cluster); moves++) moveOn(cluster);
  expect(cluster.status("s3")).toMatchObject({ phase: "serving", keys: 7 });
  cluster.isolate("s3");
  cluster.update("s1", "later", "v");
  cluster.world.connectAll();
  moveOn(cluster);
  expect(hasCaughtUp(cluster)).toBe(true);
});

it("it waits five seconds for members that it cannot reach", () => {
  const cluster = restarted();
  cluster.world.pass(4_750);
  expect(hasCaughtUp(cluster)).toBe(false);
  cluster.world.pass(250);
  expect(hasCaughtUp(cluster)).toBe(true);
});

it("it waits as long as it takes for a member that it can reach", () => {
  const cluster = restarted();
  cluster.world.connectAll();
  while (cluster.world.nowMs < 20_000) moveOn(cluster, "s3");
  expect(hasCaughtUp(cluster)).toBe(false);
});

it("a transfer that took long does not count while more is missing", () => {
  const cluster = restarted();
  const { world } = cluster;
  world.connectAll();
  while (cluster.status("s3").phase !== "applying") moveOn(cluster);
  cluster.askUpdate("s1", "later", "v");
  world.commit("s1");
  world.flights = world.flights.filter(({ to }) => to !== "s3");
  const untilMs = world.nowMs + 1_500;
  while (world.nowMs < untilMs) moveOn(cluster, "s3");
  while (cluster.status("s3").phase !== "serving") moveOn(cluster);
  expect([cluster.status("s3").keys, hasCaughtUp(cluster)]).toEqual([7, false]);
  world.heal();
  expect(hasCaughtUp(cluster)).toBe(true);
});
