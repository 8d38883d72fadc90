import { platform } from "node:os";
import { expect, it } from "vitest";
import { countCost, parseStolenMs, parseUsage, usageOf } from "./usage.js";

it.each(["node", "a ) S 1 b"])("parses the usage of a process called %s", (name) => {
  const stat = `77 (${name}) S 1 2 3 4 5 6 7 8 9 10 1234 66 0 0 20 0 11 0 42`;
  const status = "Name:\tnode\nVmRSS:\t   51200 kB\nRssAnon:\t 1024 kB\n";
  expect(parseUsage(stat, status)).toEqual({ cpuMs: 13_000, memoryBytes: 2 ** 20 });
});

it("parses the time that the host of a virtual machine took", () => {
  expect(parseStolenMs("cpu  1 2 3 4 5 6 7 80 9 10\ncpu0 1 2 3 4 5 6 7 40 9 10\n")).toBe(800);
});

it.runIf(platform() === "linux")("adds processes up, and needs all of them", () => {
  expect(usageOf([process.pid, process.pid])?.memoryBytes).toBeGreaterThan(2_000_000);
  expect(usageOf([process.pid, 2 ** 30])).toBeUndefined();
});

it("counts the CPU time of this process", () => {
  const end = countCost([]);
  const untilUs = process.cpuUsage().user + 20_000;
  while (process.cpuUsage().user < untilUs) Math.sqrt(2);
  const { clientCpuMs, serversCpuMs, othersShare } = end();
  expect(clientCpuMs).toBeGreaterThanOrEqual(20);
  expect(serversCpuMs).toBeUndefined();
  expect(othersShare >= 0 && othersShare <= 1).toBe(true);
});
