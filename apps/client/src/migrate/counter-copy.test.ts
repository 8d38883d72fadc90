import { CausalContext, parseDot } from "@vclock/clock";
import type { Access } from "@vclock/sdk";
import { beforeEach, expect, it, vi } from "vitest";

import { Writes } from "../keys/bulk-writes.js";
import { CounterCopy, type CounterState } from "./counter-copy.js";

const [OLD, COPY, OWN] = ["s1:1", "eu:1000", "eu:2000"].map(parseDot) as [any, any, any];
const add = vi.fn<(amount: number, options: object) => Promise<void>>();
const update = vi.fn<(key: string, value: number, options: object) => Promise<void>>();
const site = { update, counter: () => ({ add }) } as unknown as Access;
const states = new Map<string, CounterState>();
const record = {
  prefixes: ["n/"],
  hasCopied: (dot: unknown) => dot === OLD,
  hasWritten: (dot: unknown) => dot === COPY,
  counterOf: (key: string) => states.get(key),
  setCounter: (key: string, state: CounterState) => void states.set(key, state),
};
const one = (value: unknown, dot = OWN) => [
  { value, stored: value as string, dot, expiresMs: undefined },
];
type Versions = ReturnType<typeof one>;
const putAs = (key: string, source: Versions, versions: Versions, isTold = false) => {
  const target = { versions, context: CausalContext.empty };
  return new CounterCopy(site, record, ["late/"], new Writes()).put(key, source, target, isTold);
};
const put = (source: Versions, versions: Versions) => putAs("n/a", source, versions);
beforeEach(() => {
  states.clear();
  add.mockReset().mockResolvedValue();
  update.mockReset().mockResolvedValue();
});

it("repeats an addition with its id until it is known to have arrived", async () => {
  add.mockRejectedValueOnce(new Error("no answer"));
  await expect(put(one(5), [])).rejects.toThrow("no answer");
  expect(await put(one(7), one(5))).toBe("copied");
  const sent = add.mock.calls.map(([amount]) => amount);
  const [first, second, third] = add.mock.calls.map(([, options]) => options);
  expect(sent).toEqual([5, 5, 2]);
  expect(second).toEqual(first);
  expect(third).not.toEqual(first);
  expect(states.get("n/a")).toEqual({ sum: 7, expiresMs: undefined });
});

it("continues with a counter that was copied as a value", async () => {
  expect(await put(one(7), one(5, COPY))).toBe("copied");
  expect(add.mock.lastCall?.[0]).toBe(2);
});

it.each([
  ["text", one("x"), []],
  ["a counter of which nothing tells how much was copied", one(7, OLD), one(5)],
])("is not for %s", async (_what, source, versions) => {
  expect(await put(source, versions)).toBeUndefined();
  expect(add).not.toHaveBeenCalled();
});

it("begins again after the counter has expired", async () => {
  states.set("n/a", { sum: 5, expiresMs: Date.now() - 1 });
  await put(one(3), one(4));
  expect(add.mock.lastCall?.[0]).toBe(3);
});

it("adds nothing to a counter that both sides have deleted", async () => {
  states.set("n/a", { sum: 5 });
  expect(await put([], [])).toBe("absent");
  expect(add).not.toHaveBeenCalled();
  expect(states.get("n/a")).toEqual({ sum: 0 });
});

const NEW = parseDot("s1:2");

it("adds up counters that both sides have begun, if the first copy knew of them", async () => {
  expect(await put(one(2, NEW), one(3))).toBe("copied");
  expect(add.mock.lastCall?.[0]).toBe(2);
});

it.each([
  ["has a new dot", NEW, false],
  ["keeps its dot", OLD, true],
])(
  "shows both numbers if both sides have added to a copied value, and then goes on: the counter %s",
  async (_what, dot, isTold) => {
    // Both had 7, and each got one more.
    expect(await putAs("late/a", one(8, dot), one(8), isTold)).toBe("conflict");
    expect(update.mock.calls).toEqual([["late/a", 8, { context: "none", ttlMs: undefined }]]);
    expect(await putAs("late/a", one(9, NEW), [...one(8), ...one(8)])).toBe("changed");
    expect(add).not.toHaveBeenCalled();
    // Resolved with `vc resolve --value 9`.
    expect(await putAs("late/a", one(10, NEW), one("9"))).toBe("copied");
    expect(add.mock.lastCall?.[0]).toBe(2);
  },
);
