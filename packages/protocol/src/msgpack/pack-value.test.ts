import { expect, it } from "vitest";

import { packValue } from "./pack-value.js";
import { unpackValue } from "./unpack-value.js";

it("writes plain msgpack, which unpackValue reads", () => {
  expect([...packValue({ a: 1 })]).toEqual([0x81, 0xa1, 0x61, 0x01]);
  const value = { text: "å", list: [1.5, null, true], day: new Date(0), big: 2n ** 60n };
  expect(unpackValue(packValue(value))).toEqual(value);
});
