import { TcpLink } from "@vclock/toolkit/tcp-link";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { NO_FRAME_FAULTS } from "../src/cluster/frames.js";
import { Network } from "../src/cluster/network.js";

let network: Network;
/** The last setting of each link. */
const settings = new Map<TcpLink, Parameters<TcpLink["set"]>[0]>();

beforeEach(async () => {
  settings.clear();
  vi.spyOn(TcpLink.prototype, "set").mockImplementation(function set(this: TcpLink, given) {
    settings.set(this, given);
  });
  network = await Network.open(3);
});
afterEach(async () => {
  await network.close();
  vi.restoreAllMocks();
});

function between(from: number, to: number): unknown {
  const port = network.port(from, to);
  return [...settings].find(([link]) => link.port === port)?.[1];
}

test("cuts add up, and each is undone alone", () => {
  const undoFirst = network.disconnect([{ from: [0], to: [1, 2] }], "silent");
  const undoSecond = network.disconnect([{ from: [0], to: [1] }], "reset");
  expect(between(0, 1)).toEqual({ toServer: "reset", toClient: "pass" });
  expect(between(1, 0)).toEqual({ toServer: "pass", toClient: "reset" });
  expect(between(0, 2)).toEqual({ toServer: "drop", toClient: "pass" });
  undoSecond();
  expect(between(0, 1)).toEqual({ toServer: "drop", toClient: "pass" });
  undoFirst();
  expect(between(0, 1)).toEqual({ toServer: "pass", toClient: "pass" });
  expect(between(1, 2)).toEqual({ toServer: "pass", toClient: "pass" });
});

test("a partition replaces all cuts, and a paused server is held", () => {
  network.disconnect([{ from: [0], to: [1] }], "reset");
  network.partition([{ from: [1], to: [2] }], "silent");
  network.setPaused(0, true);
  expect(between(0, 1)).toEqual({ toServer: "hold", toClient: "hold" });
  expect(between(1, 2)).toEqual({ toServer: "drop", toClient: "pass" });
});

test("of frame faults the worst count, and each ends alone", () => {
  const all = { from: [0, 1, 2], to: [0, 1, 2] };
  const endFirst = network.disturb({ from: [0], to: [1] }, { ...NO_FRAME_FAULTS, drop: 0.2 });
  const endSecond = network.disturb(all, { ...NO_FRAME_FAULTS, drop: 0.1, delayMs: 5 });
  expect(network.faults(0, 1)).toEqual({ ...NO_FRAME_FAULTS, drop: 0.2, delayMs: 5 });
  expect(network.faults(1, 0)).toEqual({ ...NO_FRAME_FAULTS, drop: 0.1, delayMs: 5 });
  endFirst();
  expect(network.faults(0, 1)).toEqual({ ...NO_FRAME_FAULTS, drop: 0.1, delayMs: 5 });
  endSecond();
  expect(network.faults(0, 1)).toEqual(NO_FRAME_FAULTS);
});

test("healing undoes everything", () => {
  network.disconnect([{ from: [0], to: [1] }], "swallow");
  network.disturb({ from: [0], to: [1] }, { ...NO_FRAME_FAULTS, drop: 1 });
  network.heal();
  expect(between(0, 1)).toEqual({ toServer: "pass", toClient: "pass" });
  expect(network.faults(0, 1)).toEqual(NO_FRAME_FAULTS);
});
