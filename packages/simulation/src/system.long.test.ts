import type { Input } from "@vclock/replica";
import { describe, expect, it } from "vitest";
import { simulate } from "./run.js";
import { REPLICA, type System } from "./system.js";

/** The inputs and the fields of requests that the first release sent to a system. */
const FIRST_INPUTS = "request clientGone peerUp peerDown message durable storeFull tick".split(" ");
const FIRST_FIELDS =
  "type id key value context consistency session timeoutMs returnVersions prefix after limit conflictsOnly".split(
    " ",
  );

function unknownToFirstRelease(input: Input): string[] {
  if (!FIRST_INPUTS.includes(input.type)) return [input.type];
  if (input.type !== "request") return [];
  return Object.keys(input.request).filter((field) => !FIRST_FIELDS.includes(field));
}

/** What a system with these properties gets beyond that. */
function newsFor(properties: Partial<System>): string[] {
  const news = new Set<string>();
  const open: System["open"] = (config, store) => {
    const replica = REPLICA.open(config, store);
    return {
      node: replica.node,
      status: (nowMs) => replica.status(nowMs),
      step(nowMs, inputs) {
        for (const name of inputs.flatMap(unknownToFirstRelease)) news.add(name);
        return replica.step(nowMs, inputs);
      },
    };
  };
  for (let seed = 1n; seed <= 8n; seed++) {
    const { violation } = simulate(seed, { system: { ...properties, open } });
    expect(violation?.message, `seed ${seed}`).toBeUndefined();
  }
  return [...news];
}

describe("counters, TTLs and requests with several keys", () => {
  it("are not sent to a system written for the first release", () => {
    expect(newsFor({})).toEqual([]);
    expect(newsFor(REPLICA)).toEqual([]);
  });

  it("are sent to a system that declares them", () => {
    expect(newsFor({ dataTypes: true })).toContain("ttlMs");
  });

  it("are sent to the real replica on another disk", () => {
    const { schedule } = simulate(1n, { system: { ...REPLICA } });
    expect(schedule).toEqual(simulate(1n, { mixedActions: 300 }).schedule);
  });
});
