/** The way back of a device after its server has restarted. */
import { type ClientRequest, decodeClientRequest, FrameDecoder } from "@vclock/protocol";
import { decodeStreamMessage } from "@vclock/protocol/internal";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, it, onTestFinished } from "vitest";
import { contentOf, deviceOf, fill } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { eventually, open } from "../support/world.js";

/** Enough for three pages of digests. */
const KEYS = 8_100;

/** A link that records the requests of one connection, and can hold back what follows the hello. */
async function watchedLink(port: number) {
  const requests: ClientRequest[] = [];
  let held: (() => void)[] | undefined = [];
  const idle = { isFull: false, flush() {}, close() {} };
  const link = await TcpLink.open({ host: LOOPBACK, port }, (emit) => {
    const decoder = new FrameDecoder(1 << 30);
    let isOpen = false;
    const toServer = (chunk: Uint8Array): void => {
      if (isOpen) decoder.push(chunk);
      for (let body = decoder.next(); body; body = decoder.next())
        if (!decodeStreamMessage("credit", body)) requests.push(decodeClientRequest(body));
      emit.toServer(chunk);
    };
    const toClient = (chunk: Uint8Array): void => {
      if (isOpen && held) held.push(() => emit.toClient(chunk));
      else emit.toClient(chunk);
      isOpen = true;
    };
    return { toServer: { ...idle, push: toServer }, toClient: { ...idle, push: toClient } };
  });
  onTestFinished(() => link.close());
  const release = (): void => {
    for (const send of held ?? []) send();
    held = undefined;
  };
  const kinds = (): string[] =>
    requests.map((request) => {
      if (request.type !== "changes") return request.type;
      if (request.wantsDigest) return "digests";
      return request.waitMs > 0 ? "watch" : "changes";
    });
  return { link, kinds, release };
}

async function closedDevice() {
  const cluster = await startCluster();
  const client = await clientOf(cluster.ports);
  await fill(client, "a/", KEYS, 10);
  const { local, storage, sync } = await deviceOf(cluster.ports);
  await sync();
  await local.close();
  return { cluster, client, storage };
}

it("an edit is synced in two round trips after the hello, although others have written", async () => {
  const { cluster, client, storage } = await closedDevice();
  await client.update("a/7", "changed");
  await client.update("others/1", 1);
  await cluster.restart();
  const { link, kinds, release } = await watchedLink(cluster.ports[0]);
  link.set("hold");
  const local = await open({ storage, servers: link.address });
  await local.update("a/1", "edited");
  const synced = local.synced();
  link.set("pass");
  await eventually(() => expect(kinds()).toEqual(["read", "changes", "digests"]));
  release();
  await synced;
  expect(kinds().slice(3).sort()).toEqual(["update", "watch"]);
  expect(await contentOf(local)).toEqual(await contentOf(await clientOf(cluster.ports)));
});

it("a rollback is noticed in the last of several pages, although the clock looks right", async () => {
  const { cluster, storage } = await closedDevice();
  await cluster.backUp();
  await (await clientOf(cluster.ports)).update("a/lost", 1);
  const { local, events, sync, goOffline } = await deviceOf(cluster.ports, { storage });
  await sync();
  await goOffline();
  await cluster.rollBack();
  await (await clientOf(cluster.ports)).update("others/1", 1);
  await sync();
  expect(events.map(({ type }) => type)).toContain("reset");
  expect(await contentOf(local)).toEqual(await contentOf(await clientOf(cluster.ports)));
});
