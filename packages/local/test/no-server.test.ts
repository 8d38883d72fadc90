/** What a copy reports when it cannot reach some or all of its servers. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it } from "vitest";
import { deadAddress, eventually, open, startWorld } from "./support/world.js";

it("reports VC_NO_SERVER, with each address, once all servers have failed", async () => {
  const servers = [await deadAddress(), await deadAddress()];
  const local = await open({ servers });
  await eventually(() => expect(local.status.error).toBeDefined());
  expect(local.status.error?.code).toBe("VC_NO_SERVER");
  for (const server of servers) expect(local.status.error?.message).toContain(server);
});

it("reports no error if the next server answers", async () => {
  const { port } = await startWorld();
  const local = await open({ servers: [await deadAddress(), `${LOOPBACK}:${port}`] });
  const codes = new Set<string | undefined>();
  local.onEvent(() => codes.add(local.status.error?.code));
  await local.synced();
  expect([...codes]).toEqual([undefined]);
});
