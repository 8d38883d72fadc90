/** SPEC.md R-15 and S-7: a retry counts once, or is rejected. */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { additionOf, numbers, retryOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { Sites } from "../../test/support/sites.js";

const TUNING = { newAdditionsMax: 12, awayAdditionsMax: 24 };
const ID = "the same";

interface Subject {
  /** Asks the first or the second server. */
  readonly ask: (server: 0 | 1, request: ClientRequest) => ClientReply | undefined;
  readonly sum: () => unknown;
}

function cluster(count: number): Subject {
  const cluster = new Cluster(count, TUNING);
  const { world } = cluster;
  return {
    ask(server, request) {
      const client = world.request(`s${1 + (server % count)}`, request);
      world.heal(2);
      return world.answer(client);
    },
    sum: () => numbers(cluster, "s1", "n")[0],
  };
}

function sites(layout: Record<string, string[]>): Subject {
  const sites = new Sites(layout, {}, TUNING);
  sites.heal();
  return {
    ask(server, request) {
      const client = sites.request(`w${server + 1}`, request);
      sites.heal();
      return sites.answer(client);
    },
    sum: () => sites.numbers("w1", "n")[0],
  };
}

describe.each<[string, () => Subject]>([
  ["one server", () => cluster(1)],
  ["a cluster", () => cluster(2)],
  ["a site", () => sites({ eu: ["w1", "w2"] })],
  ["two sites", () => sites({ eu: ["w1"], us: ["w2"] })],
])("in %s", (_, start) => {
  const first = additionOf("n", 1_000, { id: ID });
  const addMany = ({ ask }: Subject, server: 0 | 1, count: number): void => {
    for (let i = 0; i < count; i++) ask(server, additionOf("n", 1));
  };

  it.each([
    [0, "writeReply"],
    [11, "writeReply"],
    [100, "errorReply"],
  ])("a retry after %i other increments does not count again", (count, type) => {
    const subject = start();
    subject.ask(0, first);
    for (let i = 0; i < count; i++) addMany(subject, i % 2 === 0 ? 0 : 1, 1);
    const reply = subject.ask(1, retryOf("n", ID));
    expect(reply).toMatchObject(type === "errorReply" ? { type, applied: "unknown" } : { type });
    expect(subject.sum()).toBe(1_000 + count);
  });

  it("a retry counts if the counter has forgotten no id, and the late first request does not", () => {
    const subject = start();
    addMany(subject, 1, 5);
    expect(subject.ask(1, retryOf("n", ID))).toMatchObject({ type: "writeReply" });
    addMany(subject, 1, 100);
    subject.ask(0, first);
    expect(subject.sum()).toBe(1_105);
  });

  it("a counter that has forgotten ids stays full when clients settle theirs", () => {
    const subject = start();
    subject.ask(0, first);
    for (let i = 0; i < 40; i++) subject.ask(0, additionOf("n", 1, { id: `order no. ${i}` }));
    for (let i = 28; i < 39; i++)
      subject.ask(0, additionOf("n", 1, { id: "order no. 39", settled: `order no. ${i}` }));
    subject.ask(0, retryOf("n", ID));
    expect(subject.sum()).toBe(1_040);
  });
});

it("a worker that lags behind its log catches up before it takes a retry", () => {
  const sites = new Sites({ eu: ["w1", "w2"] }, {}, TUNING);
  sites.heal();
  for (let i = 0; i <= 40; i++) {
    sites.request("w1", i === 0 ? additionOf("n", 1_000, { id: ID }) : additionOf("n", 1));
    while (sites.turn("w1"));
  }
  const client = sites.request("w2", { ...retryOf("n", ID), consistency: "quorum" });
  sites.heal();
  expect(sites.answer(client)).toMatchObject({ applied: "unknown" });
  expect(sites.numbers("w1", "n")).toEqual([1_040]);
});
