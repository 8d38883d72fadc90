/**
 * Vector clocks are encoded as version vectors are, behind another first byte. What is in the
 * entries is tested there.
 */
import { testCodec } from "../../test/support/codec-tests.js";
import { wildClock } from "../../test/support/vector.js";
import { VectorClock } from "./vector-clock.js";

const { of } = VectorClock;

testCodec<VectorClock>({
  format: 0x31,
  sample: wildClock,
  encode: (clock) => clock.toBytes(),
  decode: VectorClock.fromBytes,
  fromJSON: VectorClock.fromJSON,
  json: [
    [of({}), "{}"],
    [of({ b: 1, a: 2 }), '{"a":2,"b":1}'],
  ],
  notJson: [
    [null, "INVALID_JSON"],
    [[["a", 1]], "INVALID_JSON"],
    [of({}), "INVALID_JSON"],
    [{ a: 0 }, "INVALID_COUNTER"],
    [{ a: "1" }, "INVALID_COUNTER"],
    [{ "": 1 }, "INVALID_NODE_ID"],
  ],
  bytes: [
    [of({}), "31 00"],
    [of({ s2: 127, s1: 128 }), "31 02  02 7331 8001  02 7332 7f"],
  ],
  notBytes: [
    ["unsorted ids", "31 02  01 62 01  01 61 01", "NON_CANONICAL", 5],
    ["counter 0", "31 01  01 61 00", "MALFORMED", 4],
  ],
});
