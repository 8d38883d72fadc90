/** What an app can do while a snapshot is on its way to the servers. */
import { expect, it, onTestFinished, vi } from "vitest";
import { foundationOf, getChannel, housekeep } from "../src/foundation/index.js";
import { deviceOf, freshText, keysOf, line } from "./support/text.js";
import { eventually, startWorld } from "./support/world.js";

/** The server gets the snapshot, and the link holds back all that follows. */
async function duringSnapshot() {
  const world = await startWorld();
  const ann = await deviceOf(world, { timeoutMs: 600_000 }, false);
  const channel = getChannel(foundationOf(ann.local));
  const request = channel.request.bind(channel);
  const sent = vi.spyOn(channel, "request").mockImplementationOnce((...args) => {
    ann.link.set({ toServer: "pass", toClient: "hold" });
    return request(...args);
  });
  for (let at = 0; at < 50; at++) await ann.type(line(`${at}`));
  ann.link.set("pass");
  foundationOf(ann.local).retry();
  await eventually(() => expect(sent).toHaveBeenCalled());
  return { world, ann };
}

it("a document stays deleted if the app has closed it first", async () => {
  const { world, ann } = await duringSnapshot();
  // A busy machine must not use up the time that `close` waits.
  vi.spyOn(foundationOf(ann.local), "after").mockReturnValue(() => {});
  const closed = ann.provider.close();
  ann.link.set("pass");
  await closed;
  await Promise.all((await keysOf(ann.local)).map((key) => ann.local.delete(key)));
  await ann.sync();
  expect(await freshText(world)).toHaveLength(0);
});

it("a document closes although the server is silent", async () => {
  const { ann } = await duringSnapshot();
  await expect(ann.provider.close()).resolves.toBeUndefined();
});

it("an abort rejects synced, even if only housekeeping is left", async () => {
  const { local } = await (await startWorld()).device();
  void housekeep(foundationOf(local), () => new Promise((end) => onTestFinished(() => end())));
  await expect(local.synced({ signal: AbortSignal.timeout(1_000) })).rejects.toMatchObject({
    code: "VC_ABORTED",
  });
});
