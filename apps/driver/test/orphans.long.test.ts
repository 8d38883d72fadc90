import { join } from "node:path";
import { expect, test } from "vitest";
import { loadScenarios, runScenarios } from "../src/index.js";
import { alive, FIXTURES, type Running, serversOf, start } from "./support/driver.js";
import { eventually } from "./support/eventually.js";

/** One server runs, one is paused. */
const SCENARIO = "never-done.yaml";

test("a scenario fails as soon as one of its servers ends unexpectedly", async () => {
  const { scenarios } = await runScenarios(loadScenarios([join(FIXTURES, SCENARIO)]), {
    listener: {
      stepEnded: (_, { text }) => {
        if (text === "s2 is paused") process.kill(serversOf(process.pid)[0] ?? 0, "SIGKILL");
      },
    },
  });
  expect(scenarios[0]?.failure).toMatchObject({
    code: "VC_DRIVER_SERVER",
    message: expect.stringMatching(/^s[12] was ended by SIGKILL unexpectedly/),
  });
  expect(serversOf(process.pid)).toEqual([]);
});

async function midway(): Promise<{ driver: Running; servers: number[] }> {
  const driver = start(["run", SCENARIO]);
  await eventually(() => expect(driver.stderr()).toContain("s2 is paused"));
  const servers = serversOf(driver.child.pid ?? 0);
  expect(servers).toHaveLength(2);
  return { driver, servers };
}

test("Ctrl-C stops all servers", async () => {
  const { driver, servers } = await midway();
  driver.child.kill("SIGINT");
  expect(await driver.ended).toMatchObject({
    code: 130,
    stderr: expect.stringContaining("interrupted; all servers have been stopped"),
  });
  expect(alive(servers)).toEqual([]);
});

test("when the driver is killed, its servers end, too", async () => {
  const { driver, servers } = await midway();
  driver.child.kill("SIGKILL");
  await driver.ended;
  await eventually(() => expect(alive(servers)).toEqual([]));
});
