import { nodeId } from "@vclock/clock";
import { expect, it } from "vitest";
import { withStamp } from "./siblings.js";

const version = { type: "value", value: 1, dot: { node: nodeId("s1~a"), counter: 1 } } as const;
const writtenAt = new Date(2026, 2, 1, 14, 5, 9);

it.each([
  [{}, "v"],
  [{ writtenAt }, "v (2026-03-01 14:05:09)"],
  [{ writtenAt, user: "app:ann" }, "v (by app:ann, 2026-03-01 14:05:09)"],
])("shows the stamp %o in local time", (stamp, text) => {
  expect(withStamp("v", { ...version, ...stamp })).toBe(text);
});
