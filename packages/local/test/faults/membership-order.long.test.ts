/** The order of step-downs and locks in the outbox, in exact steps. @see SPEC.md */
import { type NodeId, VersionVector } from "@vclock/clock";
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { CONTENTS, DELETED, STEPPED_DOWN, textValue } from "@vclock/protocol/internal";
import { expect, it } from "vitest";
import { reset } from "../../src/device/cut/lost.js";
import { firstMeta } from "../../src/device/meta.js";
import { discard } from "../../src/device/outbox/discard.js";
import { edit } from "../../src/device/outbox/edit.js";
import { acknowledged } from "../../src/device/outbox/outcome.js";
import { inFlight, nextPush } from "../../src/device/outbox/push.js";
import { nextAttempt } from "../../src/device/outbox/quota.js";
import { type Change, StateChanges, State } from "../../src/device/state.js";
import { RULES } from "../../src/rules/index.js";

const SPACE = "spaces/{app:ann/a}/";
const OPTIONS = { parts: { count: 1 }, bytesMax: 1e6, changesMax: 100, nowMs: 0, random: 0 };
const LIMITS = { parts: { count: 1 }, valueBytesMax: VALUE_BYTES_MAX };
const HAND_OVER = {
  "members/app:bob": "admin",
  [STEPPED_DOWN]: "app:bob",
  "members/app:ann": "none",
};
const DELETION = { [DELETED]: "app:ann", [CONTENTS]: undefined };

const pathsOf = (changes: readonly Change[]) => changes.map(({ key }) => key.slice(SPACE.length));

/** Ann's device, with a change for each path. */
function outboxOf(texts: Record<string, string | undefined>): StateChanges {
  const meta = {
    ...firstMeta("d"),
    owner: { user: "app:ann" },
    followed: [SPACE],
    copied: [SPACE],
  };
  const delta = new StateChanges(new State(meta, RULES));
  for (const [path, text] of Object.entries(texts))
    edit(delta, [{ key: SPACE + path, value: text ? textValue(text) : undefined, atMs: 0 }]);
  return delta;
}

/** Confirms the next push. @returns its paths */
function accept(delta: StateChanges, chosen?: readonly Change[]): string[] {
  nextPush(delta, { ...OPTIONS, chosen });
  const changes = inFlight(delta);
  const dot = { node: "s1" as NodeId, counter: delta.meta.push };
  const receipt = { number: delta.meta.push, print: 0, dots: changes.map(() => dot), dot };
  acknowledged(delta, delta.meta, receipt, { parts: { count: 1 }, user: undefined, nowMs: 0 });
  return pathsOf(changes);
}

/** What passes the first change, which exceeds the quota. */
function passing(delta: StateChanges): string[][] {
  const round = { blocked: 2, lastSerial: Infinity, tried: new Set<string>() };
  const pushes: string[][] = [];
  for (let next = nextAttempt(delta, round, LIMITS); next; next = nextAttempt(delta, round, LIMITS))
    pushes.push(accept(delta, next.changes));
  return pushes;
}

it("a step-down, a lock and the emptying each have a push of their own", () => {
  const delta = outboxOf({ k: "1", ...HAND_OVER, ...DELETION, later: "1" });
  expect(Array.from({ length: 6 }, () => accept(delta))).toEqual([
    ["k", "members/app:bob"],
    [STEPPED_DOWN],
    ["members/app:ann"],
    [DELETED],
    [CONTENTS],
    ["later"],
  ]);
});

it("at the quota, a deletion passes, and a step-down waits for the promotion", () => {
  expect(passing(outboxOf({ k: "1", ...DELETION }))).toEqual([[DELETED], [CONTENTS]]);
  expect(passing(outboxOf(HAND_OVER))).toEqual([]);
});

it.each([
  [HAND_OVER, [STEPPED_DOWN, "members/app:ann"]],
  [DELETION, [CONTENTS]],
])("a discard rejects the steps that build on it", (texts, rejected) => {
  const delta = outboxOf(texts);
  discard(delta, 2);
  expect(pathsOf(delta.list("rejected"))).toEqual(rejected);
});

it("after a restore, a lock that is still in the outbox is sent again, and the emptying is not", () => {
  const delta = outboxOf(DELETION);
  accept(delta);
  accept(delta);
  reset(delta, new Map(), VersionVector.empty, 0);
  expect(pathsOf([...delta.unsent()])).toEqual([DELETED]);
});
