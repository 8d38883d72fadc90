import { CausalContext, type Dot, type NodeId, VersionVector } from "@vclock/clock";
import { expect, it } from "vitest";
import {
  type ChangedKey,
  type ChangesReply,
  decodeClientReply,
  encodeClientReply,
  FRAME_HEADER_BYTES,
  type UpdateRequest,
  type WriteReply,
} from "../index.js";
import { EchoFilter } from "./echo-filter.js";
import { EchoRestorer } from "./echo-restorer.js";
import { PUSHES_KEPT } from "./echo.js";

const node = "s1~a" as NodeId;
const { empty } = VersionVector;
const dotAt = (counter: number): Dot => ({ node, counter });
const valueOf = (byte: number) => ({ tag: 0, bytes: Uint8Array.of(byte) });

/** Both ends of a connection. Push n writes three keys, and gets the dots from 4n on. */
function connection() {
  const filter = new EchoFilter();
  const restorer = new EchoRestorer();
  const changesOf = (number: number): ChangedKey[] =>
    [0, 1, 2].map((at) => ({
      key: `${number}/${at}`,
      versions: [{ dot: dotAt(4 * number + at), value: valueOf(at), writtenAtMs: 7, user: "ann" }],
    }));
  const push = (number: number, cut = empty): (() => void) => {
    const [first, ...others] = changesOf(number).map(({ key }, at) => ({
      key,
      value: valueOf(at),
    }));
    const writer = { number, handled: CausalContext.of(cut) };
    const request = { id: number, ...first, others, writer } as unknown as UpdateRequest;
    restorer.sending(request);
    filter.arrived(request);
    return () => {
      const dots = [0, 1, 2].map((at) => dotAt(4 * number + at));
      const receipt = { dot: dotAt(4 * number + 3), number, print: 0, dots };
      const reply = { type: "writeReply", id: number, receipt } as unknown as WriteReply;
      const short = filter.shorten(reply) as WriteReply;
      expect(short.receipt?.dots).toHaveLength(2);
      expect(restorer.acknowledged(short).receipt).toEqual(receipt);
    };
  };
  const pull = (changes: ChangedKey[]) => {
    const clocks = { next: empty, clock: empty, floor: empty };
    const common = { id: 0, server: "s1", receipts: [], unmerged: false, ...clocks };
    const frame = encodeClientReply(filter.shorten({ type: "changesReply", changes, ...common }));
    const short = decodeClientReply(frame.subarray(FRAME_HEADER_BYTES)) as ChangesReply;
    return { sent: short.changes.length, changes: restorer.restore(short)?.changes };
  };
  return { changesOf, push, pull };
}

it("leaves out a push before and after its reply", () => {
  const { changesOf, push, pull } = connection();
  const answer = push(1);
  expect(pull(changesOf(1))).toEqual({ sent: 0, changes: changesOf(1) });
  answer();
  expect(pull(changesOf(1))).toEqual({ sent: 0, changes: changesOf(1) });
});

it("sends the values that the device no longer keeps", () => {
  const { changesOf, push, pull } = connection();
  for (let number = 1; number <= PUSHES_KEPT + 1; number++) push(number)();
  expect(pull(changesOf(1))).toEqual({ sent: 3, changes: changesOf(1) });
  expect(pull(changesOf(2))).toEqual({ sent: 0, changes: changesOf(2) });
  push(100, empty.with(node, 4 * 9 + 3))();
  expect(pull(changesOf(9))).toEqual({ sent: 3, changes: changesOf(9) });
  expect(pull(changesOf(10))).toEqual({ sent: 0, changes: changesOf(10) });
});

it("sends another value of a key in flight, and notices one under a pushed dot", () => {
  const { push, pull } = connection();
  const changes = [{ key: "1/0", versions: [{ dot: dotAt(4), value: valueOf(9) }] }];
  const answer = push(1);
  expect(pull(changes)).toEqual({ sent: 1, changes });
  answer();
  expect(pull(changes).changes).toBeUndefined();
});
