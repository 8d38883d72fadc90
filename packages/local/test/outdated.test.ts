/** A copy whose storage a later release has taken over (SPEC.md D-18). */
import { packValue } from "@vclock/protocol";
import { expect, it } from "vitest";
import { openFiles } from "../src/files.js";
import { type DeviceStorage, memoryStorage } from "../src/index.js";
import { eventually, open, startWorld } from "./support/world.js";

const OUTDATED = { code: "VC_STORE_FAILED", detail: "outdated" };
const LATER = packValue({ format: 5 });

async function convert(storage: DeviceStorage): Promise<void> {
  const after = await storage.last();
  const entry = { after, position: after + 2, bytes: LATER, replaces: true };
  if (!(await storage.append(entry))) await convert(storage);
}

it("edits and waits reject, reads go on, and the storage stays as it is", async () => {
  const storage = memoryStorage();
  const { local, events } = await (await startWorld()).device({ storage }, { online: false });
  await local.update("a/1", "kept");
  const waiting = local.synced().catch((error: unknown) => error);
  await local.rejected();
  await convert(storage);
  await expect(local.update("a/2", 1)).rejects.toMatchObject(OUTDATED);
  expect(await waiting).toMatchObject(OUTDATED);
  await expect(local.synced()).rejects.toMatchObject(OUTDATED);
  await expect(local.destroy({ force: true })).rejects.toMatchObject(OUTDATED);
  expect(await local.get("a/1")).toBe("kept");
  expect(events).toMatchObject([{ type: "outdated", error: OUTDATED }]);
  await local.close();
  await expect(open({ storage })).rejects.toMatchObject(OUTDATED);
  expect(await storage.read(0)).toEqual([LATER]);
});

it("synced notices it while the device is offline", async () => {
  const storage = memoryStorage();
  const local = await open({ storage });
  await convert(storage);
  await expect(local.synced({ signal: AbortSignal.timeout(20_000) })).rejects.toMatchObject(
    OUTDATED,
  );
});

it("the sync notices it, and stops", async () => {
  const storage = memoryStorage();
  const world = await startWorld();
  const { local, events, sync } = await world.device({ storage });
  await sync();
  await convert(storage);
  await (await world.client()).update("a/1", 1);
  await eventually(() => expect(events).toMatchObject([{ type: "outdated" }]));
  expect(local.status).toMatchObject({ online: false, error: OUTDATED });
});

it("a wait for files rejects too", async () => {
  const storage = memoryStorage();
  const files = openFiles(await open({ storage }));
  await files.save("a+files/", new Blob(["kept"]));
  const waiting = files.synced().catch((error: unknown) => error);
  await eventually(() => expect(files.pending[0]?.error).toBeDefined());
  await convert(storage);
  expect(await waiting).toMatchObject(OUTDATED);
});
