import { describe, expect, it } from "vitest";
import { eventsOf } from "./http.js";

const STREAM = `retry: 1000\n\nevent: cluster\ndata: {"a":1}\n\ndata: heartbeat\n\ndata: one\ndata: two\n\n`;
const EVENTS = [
  { event: "cluster", data: '{"a":1}' },
  { event: "message", data: "heartbeat" },
  { event: "message", data: "one\ntwo" },
];

async function eventsIn(...pieces: readonly string[]) {
  const body = new ReadableStream({
    start(controller) {
      for (const piece of pieces) controller.enqueue(new TextEncoder().encode(piece));
      controller.close();
    },
  });
  const events = [];
  for await (const event of eventsOf(new Response(body))) events.push(event);
  return events;
}

describe("eventsOf", () => {
  it("finds the same events wherever the pieces end", async () => {
    for (let size = 1; size <= STREAM.length; size++) {
      const pieces = STREAM.match(new RegExp(`.{1,${size}}`, "gs")) ?? [];
      expect(await eventsIn(...pieces)).toEqual(EVENTS);
    }
  });

  it("keeps what is not complete", async () => {
    expect(await eventsIn("data: he")).toEqual([]);
    expect(await eventsIn("data: he", "llo\n")).toEqual([]);
    expect(await eventsIn("data: he", "llo\n", "\n")).toEqual([
      { event: "message", data: "hello" },
    ]);
  });
});
