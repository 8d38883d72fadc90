/**
 * Clients that follow the changes get all of them under every fault (P-10), and the simulator finds
 * replicas that skip some.
 */
import type { ChangesReply } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import type { System } from "./system.js";
import { broken } from "../test/support/canaries/broken.js";
import { simulateWatched, watchedSchedule } from "../test/support/watched.js";

const RUNS = process.env["FULL"] === undefined ? 20 : 150;
/** A canary must be found within so many seeds. */
const COUNT = 150;
const SEEDS = Array.from({ length: COUNT }, (_, i) => BigInt(i + 1));

describe("a client that follows the changes", () => {
  it("gets all of them", () => {
    for (const seed of SEEDS.slice(0, RUNS))
      expect(simulateWatched(seed).violation?.message, `seed ${seed}`).toBeUndefined();
  });

  it("asks often, and often gets some", () => {
    let [asked, told] = [0, 0];
    const counting = broken(() => ({
      reply: (reply) => {
        if (reply.type === "changesReply") told += reply.changes.length;
        return reply;
      },
    }));
    for (const seed of SEEDS.slice(0, 5)) {
      asked += watchedSchedule(seed).actions.filter(({ type }) => type === "watch").length;
      simulateWatched(seed, counting);
    }
    expect(asked).toBeGreaterThan(400);
    expect(told).toBeGreaterThan(90);
  });
});

function changing(change: (reply: ChangesReply) => ChangesReply): System {
  return broken(() => ({
    reply: (reply) => (reply.type === "changesReply" ? change(reply) : reply),
  }));
}

describe("the simulator finds a replica that", () => {
  it.each<[what: string, system: System]>([
    [
      "skips the last key of an answer",
      changing((reply) => ({ ...reply, changes: reply.changes.slice(0, -1) })),
    ],
    [
      "tells no deletes",
      changing((reply) => ({
        ...reply,
        changes: reply.changes.filter(({ versions }) => versions.length > 0),
      })),
    ],
    ["continues from too late a clock", changing((reply) => ({ ...reply, next: reply.clock }))],
    [
      "ignores what it sent before",
      broken(() => ({
        request: (request) =>
          request.type === "changes"
            ? { ...request, since: undefined, session: undefined }
            : request,
      })),
    ],
    [
      "shows one sibling only",
      changing((reply) => ({
        ...reply,
        changes: reply.changes.map(({ key, versions }) => ({
          key,
          versions: versions.slice(0, 1),
        })),
      })),
    ],
    [
      "forgets deletes without saying so",
      broken(() => ({
        reply: (reply) =>
          reply.type === "changesReply"
            ? {
                ...reply,
                floor: reply.floor.filter(() => false),
                changes: reply.changes.filter(({ versions }) => versions.length > 0),
              }
            : reply,
      })),
    ],
  ])("%s", (_, system) => {
    const caught = SEEDS.find((seed) => simulateWatched(seed, system).violation !== undefined);
    expect(caught).toBeDefined();
  });
});
