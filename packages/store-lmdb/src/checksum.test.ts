import { crc32 } from "node:zlib";

import fc from "fast-check";
import { expect, it } from "vitest";

import { checksum } from "./checksum.js";

it("is that of zlib, whatever the length", () => {
  const data = fc.uint8Array({ maxLength: 300 });
  fc.assert(
    fc.property(data, data, (before, after) => {
      expect(checksum(before)).toBe(crc32(before));
      expect(checksum(after, checksum(before))).toBe(crc32(Buffer.concat([before, after])));
    }),
  );
});
