/** Merged pushes and outcomes, in the cases that need exact steps. */
import { type NodeId, VersionVector } from "@vclock/clock";
import { VALUE_BYTES_MAX, ValueTag } from "@vclock/protocol";
import { expect, test } from "vitest";
import { startOver } from "../cut/lost.js";
import { destroy } from "../lifecycle.js";
import { firstMeta } from "../meta.js";
import { Draft, type Failure, State } from "../state.js";
import { discard, pendingOf } from "./discard.js";
import { edit } from "./edit.js";
import { acknowledged, takeWriter } from "./outcome.js";
import { inFlight, nextPush } from "./push.js";
import { nextAttempt } from "./quota.js";
import { refused } from "./refusal.js";
import { Tracker } from "./tracking.js";

const DENIED: Failure = { code: "VC_NOT_ALLOWED", detail: "no-permission", message: "" };
const QUOTA: Failure = { code: "VC_STORE_FULL", detail: "quota", message: "" };
const OPTIONS = { parts: 1, bytesMax: 1e6, changesMax: 1, nowMs: 0, random: 0 };
const SERVER = "s1" as NodeId;

const valueOf = (bytes: number) => ({ tag: ValueTag.msgpack, bytes: new Uint8Array(bytes) });

/** A device that pulls only `a/`. */
class Device {
  readonly state = new State({ ...firstMeta("d"), followed: ["a/"] });
  #counter = 0;

  step<R>(step: (draft: Draft) => R): R {
    const draft = new Draft(this.state);
    const result = step(draft);
    this.state.apply(draft);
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
    this.step((draft) => edit(draft, edits));
    return new Tracker(
      this.state.meta,
      edits.map(({ key }, at) => ({ key, serial: first + at })),
    );
  }

  accept(): void {
    this.step((draft) => {
      nextPush(draft, OPTIONS);
      const nextDot = () => ({ node: SERVER, counter: ++this.#counter });
      const dots = inFlight(draft).map(nextDot);
      const receipt = { number: draft.meta.push, print: 0, dots, dot: nextDot() };
      acknowledged(draft, draft.meta, receipt, { parts: 1, user: undefined, nowMs: 0 });
    });
  }

  refuse(error: Failure): number | undefined {
    this.step((draft) => nextPush(draft, OPTIONS));
    return this.step((draft) => refused(draft, draft.meta, error, 0));
  }

  sendMerged(): void {
    const round = {
      blocked: this.refuse(QUOTA) ?? 0,
      lastSerial: Infinity,
      tried: new Set<string>(),
    };
    this.step((draft) => {
      const attempt = nextAttempt(draft, round, { parts: 1, valueBytesMax: VALUE_BYTES_MAX });
      nextPush(draft, { ...OPTIONS, chosen: attempt?.changes });
    });
  }
}

test.each<[string, (device: Device) => unknown]>([
  ["a denial", (device) => device.refuse(DENIED)],
  ["a change of the writer", (device) => device.step((draft) => takeWriter(draft, "other"))],
  [
    "a loss at the servers",
    (device) => {
      device.accept();
      device.step((draft) => startOver(draft, 0));
    },
  ],
])("after %s, the groups of a merged push are as they were made", (_, end) => {
  const device = new Device();
  const tracker = device.write({ "a/1": 1_000, "a/2": 1 });
  device.write({ "a/1": 1 });
  const made = device.step(pendingOf);
  device.sendMerged();
  expect([device.state.sent.size, device.state.pendingCount]).toEqual([2, 3]);
  end(device);
  expect(device.step((draft) => [...draft.unsent()])).toMatchObject(made);
  expect(tracker.outcome(device.state)).toEqual({ type: "stored" });
});

test("outcomes are known after the fact, even for keys outside the prefixes", () => {
  const device = new Device();
  const trackers = [device.write({ join: 1 }), device.write({ join: 2 })];
  device.refuse(DENIED);
  device.step((draft) => discard(draft, draft.meta.serial));
  trackers.push(device.write({ join: 3 }));
  device.accept();
  trackers.push(device.write({ join: 4 }));
  device.step((draft) => discard(draft, draft.meta.serial));
  trackers.push(device.write({ join: 5 }));
  const types = (): string[] => trackers.map((each) => each.outcome(device.state).type);
  expect(types()).toEqual(["rejected", "rejected", "confirmed", "lost", "stored"]);
  device.step((draft) => destroy(draft, "next"));
  expect(types()).toEqual(["rejected", "rejected", "confirmed", "lost", "lost"]);
});

test("outcomes stay right after more discards than have a trace of their own", () => {
  const device = new Device();
  const trackers = Array.from({ length: 100 }, (_, at) => {
    const tracker = device.write({ [`key${at}`]: 1 });
    if (at === 5) device.accept();
    else device.step((draft) => discard(draft, draft.meta.serial));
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
  device.step((draft) => {
    const versions = [{ dot: { node: SERVER, counter: 1 }, value: valueOf(1) }];
    draft.setRow("a/1", { versions, changes: [] });
    draft.setMeta({ clock: VersionVector.empty.with(SERVER, 2) });
    startOver(draft, 0);
  });
  expect(tracker.outcome(device.state)).toEqual({ type: "lost" });
});
