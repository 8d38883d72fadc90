import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ProtocolError, UnknownMessageError } from "../base/errors.js";
import {
  decodeWorkerReply,
  decodeWorkerRequest,
  encodeWorkerReply,
  encodeWorkerRequest,
  type WorkerReply,
  type WorkerRequest,
} from "./worker-messages.js";
import { NO_AUTHORS } from "../messages/client-requests.js";
import { replies, requests } from "../../test/support/arbitraries.js";
import { clock, plainClock } from "../../test/support/golden-parts.js";
import { readNaively } from "../../test/support/naive-msgpack.js";

const request: WorkerRequest = {
  type: "workerRequest",
  request: { type: "status", id: 7 },
  at: clock,
};
const reply: WorkerReply = {
  type: "workerReply",
  reply: { type: "keysReply", id: 7, keys: [], after: undefined, server: "w1" },
  first: 0,
  last: 31,
};

describe("messages between workers", () => {
  it("are the documented arrays", () => {
    expect(readNaively(encodeWorkerRequest(request))).toEqual([97, [20, 7], plainClock]);
    expect(readNaively(encodeWorkerReply(reply))).toEqual([98, [34, 7, [], null, "w1"], 0, 31]);
  });

  it("have the recorded bytes, because workers of several releases run at once", () => {
    const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
    expect(hex(encodeWorkerRequest(request))).toBe(
      "936192140794a973317e6b3371397837cd012ca973327e6d3270387731ce00011170",
    );
    expect(hex(encodeWorkerReply(reply))).toBe("946295220790c0a27731001f");
  });

  it("return from their bytes unchanged", () => {
    fc.assert(
      fc.property(fc.oneof(...Object.values(requests)), (any) => {
        const sent: WorkerRequest = { type: "workerRequest", request: any, at: undefined };
        expect(decodeWorkerRequest(encodeWorkerRequest(sent))).toStrictEqual(sent);
      }),
    );
    fc.assert(
      fc.property(fc.oneof(...Object.values(replies)), (any) => {
        const sent: WorkerReply = { type: "workerReply", reply: any, first: 1, last: 2 };
        expect(decodeWorkerReply(encodeWorkerReply(sent))).toStrictEqual(sent);
      }),
    );
  });

  it("look like a request for the status to a worker that would ignore their authors", () => {
    const terms = { id: 7, context: undefined, session: undefined, timeoutMs: 5 };
    const write = {
      ...terms,
      type: "delete",
      key: "k",
      consistency: "one",
      returnVersions: false,
      others: undefined,
      stamps: [{ writtenAtMs: 1, user: "ann" }],
    } as const;
    const sent = encodeWorkerRequest({ ...request, request: write });
    expect(readNaively(sent)).toEqual([97, [20, 7], plainClock, ["instead", expect.anything()]]);
    expect(decodeWorkerRequest(sent)).toStrictEqual({ ...request, request: write });
  });

  it.each([
    ["id-reused", "id-reused"],
    ["no-receipts", "no-receipts"],
    [NO_AUTHORS, "no-authors"],
    ["in-conflict", undefined],
  ] as const)("keep the detail %s only if no older worker can get it", (detail, kept) => {
    const who = { id: 7, dot: undefined, server: "w1", answered: [], unreachable: [] };
    const error = { type: "errorReply", code: "bad-request", message: "", applied: "no" } as const;
    const sent = encodeWorkerReply({ ...reply, reply: { ...error, ...who, detail } });
    expect(decodeWorkerReply(sent).reply).toEqual({ ...error, ...who, detail: kept });
  });

  it("are rejected with a typed error if they are damaged or go the wrong way", () => {
    const bytes = encodeWorkerRequest(request);
    for (let at = 0; at < bytes.length; at++)
      expect(() => decodeWorkerRequest(bytes.subarray(0, at))).toThrow(ProtocolError);
    expect(() => decodeWorkerRequest(encodeWorkerReply(reply))).toThrow(UnknownMessageError);
    expect(() => decodeWorkerReply(bytes)).toThrow(UnknownMessageError);
  });
});
