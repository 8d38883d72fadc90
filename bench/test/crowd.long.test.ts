/** A device without a copy must ask a server for the same things as `@vclock/local`. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { memoryStorage, openLocal } from "@vclock/local";
import {
  decodeClientRequest,
  FrameDecoder,
  ProtocolError,
  REPLY_FRAME_BYTES_MAX,
} from "@vclock/protocol";
import { WEBSOCKET_PATH } from "@vclock/protocol/internal";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { Company, prefixesOf } from "../src/company/company.js";
import { startServers } from "../src/company/servers.js";
import { Crowd, WAIT_MS } from "../src/crowd/crowd.js";
import { Workspace } from "../src/workspace.js";

/** These differ between any two devices. */
const OWN_FIELDS = new Set(["id", "writer"]);

it(
  "makes the same requests for a first sync, a return, and a return after a restart",
  () =>
    Workspace.use({}, async (workspace) => {
      const { cluster, urls, signInOf, connectBackend } = await startServers(workspace, 1);
      const [user] = new Company({ users: 1, spaces: 3, tasksPerSpace: 0 }).users;
      const prefixes = prefixesOf(user!);
      const { url, requests } = await startRecorder(urls[0]!);
      const signIn = { ...signInOf(user!), servers: [url] };
      const storage = memoryStorage();
      const device = new Crowd(workspace).add(signIn, prefixes);
      const untilWatch = async (): Promise<string[]> => {
        const isWatch = (request: string): boolean => request.includes(`"waitMs":${WAIT_MS}`);
        await workspace.until("the watch", async () => requests.some(isWatch));
        return requests.splice(0);
      };

      for (const visit of ["first", "return", "restart"]) {
        if (visit === "restart") await cluster.stop().then(() => cluster.startAll());
        const backend = await connectBackend();
        await backend.updateMany(prefixes.map((prefix) => [prefix + visit, true] as const));
        await backend.close();
        const local = await openLocal({ ...signIn, prefixes, storage });
        const expected = await untilWatch();
        await local.close();
        device.connect();
        expect(await untilWatch().finally(() => device.disconnect())).toEqual(expected);
        expect(expected.join().includes("wantsDigest")).toBe(visit === "restart");
      }
    }),
  120_000,
);

/** A proxy that notes each request as JSON. */
async function startRecorder(target: string): Promise<{ url: string; requests: string[] }> {
  const requests: string[] = [];
  const proxy = new WebSocketServer({ host: LOOPBACK, port: 0 });
  onTestFinished(() => proxy.close());
  proxy.on("connection", (device) => {
    const server = new WebSocket(target + WEBSOCKET_PATH);
    const decoder = new FrameDecoder(REPLY_FRAME_BYTES_MAX);
    device.pause();
    server.on("open", () => device.resume());
    server.on("message", (chunk: Buffer) => device.send(chunk));
    device.on("close", () => server.close());
    device.on("message", (chunk: Buffer) => {
      server.send(chunk);
      decoder.push(chunk);
      for (let body = decoder.next(); body; body = decoder.next()) requests.push(...describe(body));
    });
  });
  await once(proxy, "listening");
  return { url: `ws://${LOOPBACK}:${(proxy.address() as AddressInfo).port}`, requests };
}

/** Nothing for a hello or a credit. */
function describe(body: Uint8Array): string[] {
  try {
    const request = decodeClientRequest(body);
    return [JSON.stringify(request, (name, value: unknown) => (OWN_FIELDS.has(name) ? 0 : value))];
  } catch (error) {
    if (error instanceof ProtocolError) return [];
    throw error;
  }
}
