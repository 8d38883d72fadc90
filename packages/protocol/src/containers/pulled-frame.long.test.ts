/** Replies to pulls keep their containers in msgpack, and look like any others. */
import { nodeId } from "@vclock/clock";
import fc from "fast-check";
import { expect, it } from "vitest";
import { decodePeerFrame, encodePeerMessage } from "../codec/codec.js";
import { decodeFrom } from "../schema/decode-from.js";
import { ContainerWriter } from "./container-writer.js";
import { FRAME_HEADER_BYTES, SERVER_SCAN } from "../base/limits.js";
import { packedContainers } from "./packed-containers.js";
import type { CarriedContainer, PeerFrame, Pulled } from "../messages/peer-messages.js";
import { packedPulled } from "./pulled-frame.js";
import { PEER_FRAMES } from "../schema/peer.js";
import { peerMessages, tracedFrames } from "../../test/support/arbitraries.js";

const runs = process.env["FULL"] === undefined ? 30 : 500;
const SLOW = { timeout: 300_000 };
const dot = { node: nodeId("a~00000001"), counter: 7 };

/** Shorter ones are decoded at once. */
const long: CarriedContainer = {
  key: "long",
  versions: [{ dot, value: { tag: 3, bytes: new Uint8Array(5_000).fill(9) } }],
};
const replies = peerMessages.pulled.map((reply): Pulled => ({
  ...reply,
  containers: [...reply.containers, long],
}));
const stamps = fc.oneof(
  fc.constant(undefined),
  tracedFrames.map(({ stamp }) => stamp),
);

const bodyOf = (message: Pulled, stamp?: PeerFrame["stamp"]): Uint8Array =>
  encodePeerMessage(message, stamp).slice(FRAME_HEADER_BYTES);

/** Decodes all at once, as other messages. */
function decodeAll(body: Uint8Array): PeerFrame {
  const framed = decodeFrom(PEER_FRAMES, body, SERVER_SCAN);
  return framed.type === "traced" ? framed : { message: framed, stamp: undefined };
}

it("arrive as they were sent, and leave again with the same bytes", SLOW, () => {
  fc.assert(
    fc.property(replies, stamps, (reply, stamp) => {
      const body = bodyOf(reply, stamp);
      const { message, stamp: found } = decodePeerFrame(body);
      const packed = packedContainers(message as Pulled);
      expect(packed).toMatchObject({
        count: reply.containers.length,
        valueBytes: reply.containers
          .flatMap(({ versions }) => versions)
          .reduce((sum, { value }) => sum + (value?.bytes.length ?? 0), 0),
      });
      expect(Buffer.compare(bodyOf(message as Pulled, found), body)).toBe(0);
      expect(message).toEqual(reply);
      expect(found).toEqual(stamp);
    }),
    { numRuns: runs },
  );
});

it("are rejected with the same error as others when a byte is wrong or missing", SLOW, () => {
  const outcome = (decode: () => PeerFrame): unknown => {
    try {
      const { message, stamp } = decode();
      return { message: { ...message }, stamp };
    } catch (error) {
      return error;
    }
  };
  fc.assert(
    fc.property(
      replies,
      stamps,
      fc.nat(),
      fc.nat(255),
      fc.nat(3),
      (reply, stamp, at, byte, way) => {
        const body = bodyOf(reply, stamp);
        // Most of the last bytes are those of the long value.
        const place = at % Math.max(1, body.length - 5_000);
        if (way > 0) body[place] = byte;
        const changed = way > 0 ? body : body.slice(0, body.length - 1 - (at % 600));
        expect(outcome(() => decodePeerFrame(changed))).toEqual(outcome(() => decodeAll(changed)));
      },
    ),
    { numRuns: 4 * runs },
  );
});

it.each([
  [1, 1, 0],
  [31, 127, 1],
  [32, 128, 255],
  [255, 65_535, 256],
  [256, 65_536, 65_536],
  [1024, 2 ** 40, 3],
])(
  "are packed one by one: a key of %i bytes, counter %i, %i bytes",
  SLOW,
  (keyBytes, counter, bytes) => {
    const value = { tag: 200, bytes: new Uint8Array(bytes).fill(5) };
    const container = {
      key: "k".repeat(keyBytes),
      versions: [{ dot: { ...dot, counter }, value }],
    };
    const writer = new ContainerWriter();
    for (let i = 0; i < 3; i++) writer.add(container);
    const reply = fc.sample(peerMessages.pulled, 1)[0] as Pulled;
    const message = packedPulled({ ...reply }, writer.finish());
    expect(decodePeerFrame(bodyOf(message)).message).toEqual({
      ...reply,
      containers: [container, container, container],
    });
  },
);
