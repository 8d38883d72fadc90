/** Merged pushes and outcomes, in the cases that need exact steps. */
import { type NodeId, VersionVector } from "@vclock/clock";
import { VALUE_BYTES_MAX, ValueTag } from "@vclock/protocol";
import { expect, test } from "vitest";
import { RULES } from "../../rules/index.js";
import { startOver } from "../../rules/lost.js";
import { listPending } from "../../rules/unsaved.js";
import { destroy } from "../lifecycle.js";
import { firstMeta } from "../meta.js";
import { StateChanges, type Failure, State } from "../state.js";
import { discard } from "./discard.js";
import { edit } from "./edit.js";
import { acknowledged, takeWriter } from "./outcome.js";
import { inFlight, nextPush } from "./push.js";
import { nextAttempt } from "./quota.js";
import { refused } from "./refusal.js";
import { Tracker } from "./tracking.js";

const DENIED: Failure = { code: "VC_NOT_ALLOWED", detail: "no-permission", message: "" };
const QUOTA: Failure = { code: "VC_STORE_FULL", detail: "quota", message: "" };
const OPTIONS = { parts: { count: 1 }, bytesMax: 1e6, changesMax: 1, nowMs: 0, random: 0 };
const SERVER = "s1" as NodeId;

const valueOf = (bytes: number) => ({ tag: ValueTag.msgpack, bytes: new Uint8Array(bytes) });

/** A device that pulls only `a/`. */
class Device {
  readonly state = new State({ ...firstMeta("d"), followed: ["a/"] }, RULES);
  #counter = 0;

  step<R>(step: (delta: StateChanges) => R): R {
    const delta = new StateChanges(this.state);
    const result = step(delta);
    this.state.apply(delta);
    return result;
  }

  /** @param sizes of the values, by their keys */
  write(sizes: Record<string, number>): Tracker {
    const first = this.state.meta.serial + 1;
    const edits = Object.entries(sizes).map(([key, size]) => ({
      key,
      value: valueOf(size),
      atMs: 0,
    }));
    this.step((delta) => edit(delta, edits));
    return new Tracker(
      this.state.meta,
      edits.map(({ key }, at) => ({ key, serial: first + at })),
    );
  }

  accept(): void {
    this.step((delta) => {
      nextPush(delta, OPTIONS);
      const nextDot = () => ({ node: SERVER, counter: ++this.#counter });
      const dots = inFlight(delta).map(nextDot);
      const receipt = { number: delta.meta.push, print: 0, dots, dot: nextDot() };
      acknowledged(delta, delta.meta, receipt, { parts: { count: 1 }, user: undefined, nowMs: 0 });
    });
  }

  refuse(error: Failure): number | undefined {
    this.step((delta) => nextPush(delta, OPTIONS));
    return this.step((delta) => refused(delta, delta.meta, error, 0));
  }

  sendMerged(): void {
    const round = {
      blocked: this.refuse(QUOTA) ?? 0,
      lastSerial: Infinity,
      tried: new Set<string>(),
    };
    this.step((delta) => {
      const attempt = nextAttempt(delta, round, {
        parts: { count: 1 },
        valueBytesMax: VALUE_BYTES_MAX,
      });
      nextPush(delta, { ...OPTIONS, chosen: attempt?.changes });
    });
  }
}

test.each<[string, (device: Device) => unknown]>([
  ["a denial", (device) => device.refuse(DENIED)],
  ["a change of the writer", (device) => device.step((delta) => takeWriter(delta, "other"))],
  [
    "a loss at the servers",
    (device) => {
      device.accept();
      device.step((delta) => startOver(delta, 0));
    },
  ],
])("after %s, the groups of a merged push are as they were made", (_, end) => {
  const device = new Device();
  const tracker = device.write({ "a/1": 1_000, "a/2": 1 });
  device.write({ "a/1": 1 });
  const made = device.step(listPending);
  device.sendMerged();
  expect([device.state.sent.size, device.state.pendingCount]).toEqual([2, 3]);
  end(device);
  expect(device.step((delta) => [...delta.unsent()])).toMatchObject(made);
  expect(tracker.outcome(device.state)).toEqual({ type: "stored" });
});

test("outcomes are known after the fact, even for keys outside the prefixes", () => {
  const device = new Device();
  const trackers = [device.write({ join: 1 }), device.write({ join: 2 })];
  device.refuse(DENIED);
  device.step((delta) => discard(delta, delta.meta.serial));
  trackers.push(device.write({ join: 3 }));
  device.accept();
  trackers.push(device.write({ join: 4 }));
  device.step((delta) => discard(delta, delta.meta.serial));
  trackers.push(device.write({ join: 5 }));
  const types = (): string[] => trackers.map((each) => each.outcome(device.state).type);
  expect(types()).toEqual(["rejected", "rejected", "confirmed", "lost", "stored"]);
  device.step((delta) => destroy(delta, "next"));
  expect(types()).toEqual(["rejected", "rejected", "confirmed", "lost", "lost"]);
});

test("outcomes stay right after more discards than have a trace of their own", () => {
  const device = new Device();
  const trackers = Array.from({ length: 100 }, (_, at) => {
    const tracker = device.write({ [`key${at}`]: 1 });
    if (at === 5) device.accept();
    else device.step((delta) => discard(delta, delta.meta.serial));
    return tracker;
  });
  const types = trackers.map((each) => each.outcome(device.state).type);
  expect(types).toEqual(types.map((_, at) => (at === 5 ? "confirmed" : "lost")));
  expect(device.state.meta.discarded).toHaveLength(64);
});

test("a confirmed change is lost when the servers lose its version", () => {
  const device = new Device();
  const tracker = device.write({ "a/1": 1 });
  device.accept();
  expect(tracker.outcome(device.state)).toEqual({ type: "confirmed" });
  device.step((delta) => {
    const versions = [{ dot: { node: SERVER, counter: 1 }, value: valueOf(1) }];
    delta.setRow("a/1", { versions, changes: [] });
    delta.setMeta({ clock: VersionVector.empty.with(SERVER, 2) });
    startOver(delta, 0);
  });
  expect(tracker.outcome(device.state)).toEqual({ type: "lost" });
});
