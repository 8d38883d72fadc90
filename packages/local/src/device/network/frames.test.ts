import { decodeClientRequest, FRAME_HEADER_BYTES, packValue } from "@vclock/protocol";
import { expect, it } from "vitest";
import { decodeReply, encodeRequest } from "./frames.js";

it.each([
  [1_500.5, 1_501],
  [2 ** 31 + 24_000, 2 ** 31 - 1],
])("a device sends the timeout %d as %d", (timeoutMs, sent) => {
  const read = { type: "read", id: 1, key: "a", consistency: "one", session: undefined } as const;
  const body = encodeRequest({ ...read, timeoutMs }).subarray(FRAME_HEADER_BYTES);
  expect(decodeClientRequest(body)).toMatchObject({ timeoutMs: sent });
});

it.each<[string, unknown]>([
  ["no array", 45],
  ["an unknown code", [99, 1, null]],
  ["a negative id", [45, -1, null]],
  ["a missing field", [45, 1]],
  ["an unknown error code", [35, 1, 99, "", 0, null, "s1", [], []]],
  ["a clock with an id twice", [32, 1, [], ["a", 1, "a", 2], "s1", [], []]],
  ["a clock without its last counter", [32, 1, [], ["a"], "s1", [], []]],
  [
    "a value that is a text",
    [
      32,
      1,
      [
        [
          ["a", 1],
          [1, "text"],
        ],
      ],
      [],
      "s1",
      [],
      [],
    ],
  ],
])("a device rejects a reply with %s", (_, plain) => {
  expect(decodeReply(packValue(plain))).toBeUndefined();
});
