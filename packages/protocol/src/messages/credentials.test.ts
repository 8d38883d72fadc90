import { describe, expect, it } from "vitest";
import {
  decodeHello,
  decodeOpening,
  decodeProof,
  encodeCredentials,
  encodeHello,
} from "../codec/codec.js";
import { UnsupportedVersionError } from "../base/errors.js";
import type { Hello, Refusal } from "./hello.js";
import { FRAME_HEADER_BYTES } from "../base/limits.js";
import { goldenCredentials } from "../../test/support/golden.js";

const bodyOf = (frame: Uint8Array): Uint8Array => frame.subarray(FRAME_HEADER_BYTES);

describe("credentials", () => {
  it.each(Object.entries(goldenCredentials))(
    "are a hello of another version to servers of the first release: %s",
    (_, [credentials]) => {
      const body = bodyOf(encodeCredentials(credentials));
      expect(() => decodeHello(body)).toThrow(UnsupportedVersionError);
    },
  );

  it("may be left out", () => {
    const hello: Hello = { type: "hello", version: 1, cluster: "c", role: "client", agent: "a" };
    expect(decodeOpening(bodyOf(encodeHello(hello)))).toStrictEqual(hello);
    const later = bodyOf(encodeHello({ ...hello, version: 5 }));
    expect(() => decodeOpening(later)).toThrow(UnsupportedVersionError);
  });
});

it("a refusal may stand in the place of a proof", () => {
  const refusal: Refusal = { type: "refusal", code: "version", message: "no" };
  expect(decodeProof(bodyOf(encodeHello(refusal)))).toStrictEqual(refusal);
});
