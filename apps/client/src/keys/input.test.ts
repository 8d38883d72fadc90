import { Readable } from "node:stream";

import { expect, it } from "vitest";

import { valueFrom } from "./input.js";

const input = (...chunks: Uint8Array[]): Readable => Readable.from(chunks);

it("reads standard input as text if it is valid UTF-8, and as bytes otherwise", async () => {
  const text = Buffer.from("\uFEFFZoë\n");
  expect(await valueFrom("-", false, () => input(text.subarray(0, 6), text.subarray(6)))).toBe(
    "\uFEFFZoë\n",
  );
  expect(await valueFrom("-", false, () => input(Buffer.of(0, 255)))).toEqual(
    Uint8Array.of(0, 255),
  );
});

it("reads JSON as editors save it", async () => {
  const json = '\uFEFF{"a": 1}\n';
  for (const bytes of [Buffer.from(json), Buffer.from(json, "utf16le")]) {
    expect(await valueFrom("-", true, () => input(bytes))).toEqual({ a: 1 });
  }
  expect(await valueFrom(json, true, () => input())).toEqual({ a: 1 });
  await expect(valueFrom("-", true, () => input(Buffer.of(0x22, 0xff, 0x22)))).rejects.toThrow(
    "Standard input is not JSON",
  );
});

it("stops reading endless input", async () => {
  const endless = Readable.from(
    (function* () {
      for (;;) yield Buffer.alloc(16 << 20);
    })(),
  );
  await expect(valueFrom("-", false, () => endless)).rejects.toThrow("at most 64 MiB");
});
