import { freePorts } from "@vclock/toolkit/ports";
import { expect, it } from "vitest";
import { openNats } from "./connection.js";

it("shows no password of an address", async () => {
  const [port] = await freePorts(1);
  await expect(
    openNats({ servers: [`nats://u:secret@127.0.0.1:${port}`] }, "t"),
  ).rejects.toMatchObject({
    hint: expect.stringContaining(`runs at nats://127.0.0.1:${port},`),
  });
});
