/**
 * The laws of causal delivery, against messages that bear the sets of all that happened before
 * them.
 */
import fc from "fast-check";
import { describe, expect } from "vitest";

import { formatDot } from "../core/dot.js";
import {
  deliverNaively,
  groupSteps,
  runGroup,
  type Sent,
} from "../../test/support/causal-buffer.js";
import { VersionVector } from "../version-vector/version-vector.js";
import { law as lawOf } from "../../test/support/laws.js";
import { CausalBuffer } from "./causal-buffer.js";

/** An execution, and its messages in some order, some of them twice. */
const arrivals: fc.Arbitrary<Sent[]> = groupSteps
  .map(runGroup)
  .chain((sent) =>
    fc
      .tuple(
        fc.shuffledSubarray(sent, { minLength: sent.length }),
        fc.subarray(sent, { maxLength: Math.min(5, sent.length) }),
      )
      .map(([once, again]) => once.concat(again)),
  );

const law = (name: string, check: (arrived: Sent[]) => void): void =>
  lawOf(name, [arrivals], check);

describe("every order of arrival", () => {
  law("delivers every message once, after all that happened before it", (arrived) => {
    const receiver = new CausalBuffer<string>("r");
    const delivered = arrived.flatMap(({ message }) => receiver.receive(message));
    const names = new Set(arrived.map(({ name }) => name));
    expect(delivered.toSorted()).toEqual([...names].toSorted());
    const place = new Map(delivered.map((name, i) => [name, i]));
    const early = arrived.filter(({ name, past }) =>
      [...past].some((other) => place.get(other)! > place.get(name)!),
    );
    expect(early).toEqual([]);
    expect(receiver.pending).toBe(0);
    expect(receiver.missing()).toEqual([]);
  });

  law(
    "delivers each as soon as all that happened before it has arrived, and no sooner",
    (arrived) => {
      const receiver = new CausalBuffer<string>("r");
      const naive = deliverNaively(arrived);
      const sorted = arrived.map(({ message }) => receiver.receive(message).toSorted());
      expect(sorted).toEqual(naive.map((names) => names.toSorted()));
    },
  );

  law("ends in one clock: how many each has sent", (arrived) => {
    const receiver = new CausalBuffer<string>("r");
    for (const { message } of arrived) receiver.receive(message);
    const all = arrived.reduce(
      (clock, { message }) => clock.merge(message.stamp),
      VersionVector.empty,
    );
    expect(receiver.clock.equals(all)).toBe(true);
  });

  law("always tells exactly the messages that others need and that have not arrived", (arrived) => {
    const receiver = new CausalBuffer<string>("r");
    const dots = new Map(arrived.map(({ name, message }) => [name, formatDot(message.dot)]));
    const needed = new Set<string>();
    const seen = new Set<string>();
    for (const { message, past } of arrived) {
      receiver.receive(message);
      seen.add(formatDot(message.dot));
      for (const name of past) needed.add(dots.get(name)!);
      const told = receiver
        .missing()
        .flatMap(({ node, from, to }) =>
          Array.from({ length: to - from + 1 }, (_, i) => `${node}:${from + i}`),
        );
      expect(told.toSorted()).toEqual([...needed].filter((dot) => !seen.has(dot)).toSorted());
    }
  });

  law("stamps order messages as their pasts do", (arrived) => {
    const wrong = arrived.filter(({ message, name, past }) =>
      arrived.some(
        (other) =>
          other.name !== name &&
          (message.compare(other.message) === "after") !== past.has(other.name),
      ),
    );
    expect(wrong).toEqual([]);
  });

  law("a buffer of any capacity loses nothing, when what it refuses comes again", (arrived) => {
    const receiver = new CausalBuffer<string>("r", { capacity: 1 });
    const delivered: string[] = [];
    let left = arrived;
    for (let round = 0; left.length > 0 && round <= arrived.length; round++) {
      left = left.filter(({ message }) => {
        try {
          delivered.push(...receiver.receive(message));
          return false;
        } catch {
          return true;
        }
      });
    }
    expect(delivered.toSorted()).toEqual([...new Set(arrived.map(({ name }) => name))].toSorted());
  });
});
