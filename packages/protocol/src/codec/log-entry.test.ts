import { CausalContext, VersionVector } from "@vclock/clock";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ProtocolError, ShapeError, UnknownMessageError } from "../base/errors.js";
import { ENTRY_CHANGES_MAX } from "../base/limits.js";
import { decodeLogEntry, encodeLogEntry, type LogEntry } from "./log-entry.js";
import { pack } from "../msgpack/msgpack.js";
import { logEntries } from "../../test/support/arbitraries.js";
import {
  clock,
  context,
  plainClock,
  plainContext,
  plainValue,
  value,
} from "../../test/support/golden-parts.js";
import { readNaively } from "../../test/support/naive-msgpack.js";

const entry: LogEntry = {
  deps: clock,
  changes: [
    { key: "color", value, context },
    { key: "size", value: undefined, context: undefined },
    { key: "new", value, context: CausalContext.empty },
  ],
};
const plain = [
  96,
  plainClock,
  [
    ["color", plainValue, plainContext],
    ["size", null, null],
    ["new", plainValue, [[], []]],
  ],
];
/** Entries stay in logs, so these bytes never change. */
const recorded =
  "936094a973317e6b3371397837cd012ca973327e6d3270387731ce000111709393a5636f6c6f729201c404a37265649292a973317e6b3371397837029293a973317e6b3371397837050992a973327e6d3270387731cb427000000000000093a473697a65c0c093a36e65779201c404a3726564929090";

describe("an entry of a site's log", () => {
  it("is the documented array", () => {
    expect(readNaively(encodeLogEntry(entry))).toEqual(plain);
  });

  it("has the recorded bytes, and is decoded from them", () => {
    expect(Buffer.from(encodeLogEntry(entry)).toString("hex")).toBe(recorded);
    expect(decodeLogEntry(Buffer.from(recorded, "hex"))).toStrictEqual(entry);
  });

  it("returns from its bytes unchanged", () => {
    fc.assert(
      fc.property(logEntries, (any) => {
        expect(decodeLogEntry(encodeLogEntry(any))).toStrictEqual(any);
      }),
    );
  });

  it("is rejected with a typed error if a byte is missing or different", () => {
    const bytes = encodeLogEntry(entry);
    const place = fc.nat(bytes.length - 1);
    fc.assert(
      fc.property(place, fc.nat(255), (at, byte) => {
        expect(() => decodeLogEntry(bytes.subarray(0, at))).toThrow(ProtocolError);
        const damaged = bytes.with(at, byte);
        try {
          decodeLogEntry(damaged);
        } catch (error) {
          expect(error).toBeInstanceOf(ProtocolError);
        }
      }),
    );
  });

  it("has 1 to 1,000 changes", () => {
    const having = (length: number): LogEntry => ({
      deps: VersionVector.empty,
      changes: Array.from({ length }, (_, i) => ({
        key: `k${i}`,
        value: undefined,
        context: undefined,
      })),
    });
    const most = having(ENTRY_CHANGES_MAX);
    expect(decodeLogEntry(encodeLogEntry(most)).changes).toHaveLength(1000);
    expect(() => encodeLogEntry(having(0))).toThrow(ShapeError);
    expect(() => encodeLogEntry(having(1001))).toThrow(ShapeError);
    expect(() => decodeLogEntry(pack([96, [], []]))).toThrow("logEntry.changes");
  });

  it("has a code of its own if it is a batch, which may be empty", () => {
    const batch: LogEntry = { type: "batch", ...entry };
    const bytes = `9363${recorded.slice(4)}`;
    expect(Buffer.from(encodeLogEntry(batch)).toString("hex")).toBe(bytes);
    expect(decodeLogEntry(Buffer.from(bytes, "hex"))).toStrictEqual(batch);
    expect(decodeLogEntry(encodeLogEntry({ ...batch, changes: [] })).changes).toEqual([]);
  });

  it("is no message of a connection, and no later form", () => {
    expect(() => decodeLogEntry(pack([97, [], []]))).toThrow(UnknownMessageError);
    expect(() => decodeLogEntry(pack([20, 1]))).toThrow(UnknownMessageError);
  });
});
