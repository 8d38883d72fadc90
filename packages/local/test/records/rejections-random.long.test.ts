/** Random transactions and refusals, on the pure steps of the outbox. @see SPEC.md C-4, D-7 */
import type { NodeId } from "@vclock/clock";
import fc from "fast-check";
import { expect, test } from "vitest";
import { firstMeta } from "../../src/device/meta.js";
import { edit } from "../../src/device/outbox/edit.js";
import { acknowledged, rejectUnsent } from "../../src/device/outbox/outcome.js";
import { inFlight, nextPush } from "../../src/device/outbox/push.js";
import { refused } from "../../src/device/outbox/refusal.js";
import { State, StateChanges } from "../../src/device/state.js";
import { encodeValue } from "../../src/device/view.js";
import { RULES } from "../../src/rules/index.js";
import { declareCollection } from "../../src/rules/records/collections.js";

const DENIED = { code: "VC_NOT_ALLOWED", message: "" };
const PUSH = { parts: { count: 1 }, bytesMax: 1e6, changesMax: 100, nowMs: 0, random: 0 };

const isForbidden = (key: string): boolean => key.startsWith("log/");

/** @returns the keys that the servers accept */
function sync(groups: readonly (readonly string[])[], isRevoked: boolean): string[] {
  const state = new State({ ...firstMeta("d"), followed: ["a/"] }, RULES);
  const step = (run: (delta: StateChanges) => unknown): void => {
    const delta = new StateChanges(state);
    run(delta);
    state.apply(delta);
  };
  step((delta) => declareCollection(delta, "a/", true));
  for (const keys of groups) {
    const edits = keys.map((key) => ({ key, value: encodeValue(true), atMs: 0 }));
    step((delta) => edit(delta, edits));
  }
  if (isRevoked) step((delta) => rejectUnsent(delta, isForbidden, DENIED));
  const accepted: string[] = [];
  let counter = 0;
  const nextDot = () => ({ node: "s1" as NodeId, counter: ++counter });
  while (state.unsent.size > 0) {
    step((delta) => nextPush(delta, PUSH));
    step((delta) => {
      const keys = inFlight(delta).map(({ key }) => key);
      if (keys.some(isForbidden)) return refused(delta, delta.meta, DENIED, 0);
      accepted.push(...keys);
      const receipt = {
        number: delta.meta.push,
        print: 0,
        dots: keys.map(nextDot),
        dot: nextDot(),
      };
      return acknowledged(delta, delta.meta, receipt, { ...PUSH, user: undefined });
    });
  }
  expect(accepted.length + state.rejectedCount).toBe(groups.flat().length);
  return accepted;
}

const transaction = fc.record({
  ids: fc.uniqueArray(fc.nat(6), { minLength: 1, maxLength: 3 }),
  field: fc.constantFrom("title", "note"),
  isAllowed: fc.nat(3).map(Boolean),
});

test("a transaction arrives if, and only if, it is allowed and its records exist", () => {
  const property = fc.property(fc.array(transaction), fc.boolean(), (all, isRevoked) => {
    const inserted = new Set<number>();
    const expected: string[] = [];
    const groups = all.map(({ ids, field, isAllowed }, at) => {
      const heads = ids.filter((id) => !inserted.has(id)).map((id) => `a/{${id}}`);
      const fields = ids.map((id) => `a/{${id}}/${field}`);
      const keys = [...heads, ...fields, `${isAllowed ? "a" : "log"}/${at}`];
      const exists = (id: number) => !inserted.has(id) || expected.includes(`a/{${id}}`);
      if (isAllowed && ids.every(exists)) expected.push(...keys);
      for (const id of ids) inserted.add(id);
      return keys;
    });
    expect(sync(groups, isRevoked)).toEqual(expected);
  });
  fc.assert(property, { numRuns: 1_000 });
});

test("keys outside a collection do not build on each other", () => {
  expect(sync([["b/{1}", "log/1"], ["b/{1}/title"]], false)).toEqual(["b/{1}/title"]);
});
