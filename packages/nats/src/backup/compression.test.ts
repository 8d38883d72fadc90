import { buffer } from "node:stream/consumers";
import { expect, it } from "vitest";
import { compress } from "./compression.js";

it("fails if its source does, so that half a snapshot is never saved as a whole one", async () => {
  const failure = new Error("NATS has stopped sending");
  async function* broken(): AsyncGenerator<Uint8Array, void> {
    yield Buffer.from("the first half");
    throw failure;
  }
  await expect(buffer(compress(broken()))).rejects.toBe(failure);
});
