/** Requests that never arrive completely, or that no route reads, take bounded memory. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAuthority } from "./support/certificates.js";
import { TestClient } from "./support/client.js";
import { alone, ask } from "./support/http.js";
import { metric } from "./support/metrics.js";
import { RawConnection, socketUrl } from "./support/raw-connection.js";
import { waitFor } from "./support/wait-for.js";

const MIB = 1 << 20;
const BODY = "x".repeat(MIB);
const ONE_BYTE_MORE = `Content-Length: ${MIB + 1}`;
const CHUNKED = "Transfer-Encoding: chunked";
const ENDLESS = head("GET /v1/changes");

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

function head(route: string, ...more: string[]): string {
  const headers = ["Host: localhost", "Content-Type: application/json", "X-Vclock-Page: 1"];
  return [`${route} HTTP/1.1`, ...headers, ...more, "", ""].join("\r\n");
}

function send({ adminPort = 0 }: RunningServer, text: string, ca?: string): Socket {
  const address = { host: "127.0.0.1", port: adminPort };
  const socket = ca === undefined ? connect(address) : connectTls({ ...address, ca });
  onTestFinished(() => void socket.destroy());
  socket.on("error", () => undefined).write(text);
  return socket.resume();
}

/** The requests that servers of this process receive from now on. */
function watchRequests(): readonly IncomingMessage[] {
  const requests: IncomingMessage[] = [];
  const add = (event: unknown): void =>
    void requests.push((event as { request: IncomingMessage }).request);
  subscribe("http.server.request.start", add);
  onTestFinished(() => void unsubscribe("http.server.request.start", add));
  return requests;
}

/** Waits until the server reads nothing more while it answers another request. */
async function settle(
  server: RunningServer,
  requests: readonly IncomingMessage[],
  ca?: string,
): Promise<number> {
  const sockets = [...new Set(requests.map(({ socket }) => socket))];
  const bytesRead = (): number => sockets.reduce((sum, socket) => sum + socket.bytesRead, 0);
  for (;;) {
    const before = bytesRead();
    await once(send(server, head("GET /healthz"), ca), "data");
    if (bytesRead() === before) return before;
  }
}

describe.each(["http", "https"])("%s", (scheme) => {
  it.each([
    ["an update", head("PUT /v1/keys/k", ONE_BYTE_MORE)],
    ["a batch", head("POST /v1/batch", ONE_BYTE_MORE)],
    ["an update by the dashboard", head("POST /api/update", ONE_BYTE_MORE)],
    ["an update of unknown length", `${head("PUT /v1/keys/k", CHUNKED)}100001\r\n`],
    ["a stream", head("GET /v1/changes", ONE_BYTE_MORE)],
    ["a pipelined update", ENDLESS + head("PUT /v1/keys/k", ONE_BYTE_MORE)],
  ])("does not read the body of %s without memory for it", async (_, start) => {
    const authority = scheme === "https" ? await TestAuthority.create() : undefined;
    const tls = await authority?.filesFor("s1");
    const server = await alone({ limits: { clientBytesMax: MIB }, ...(tls && { tls }) });
    const requests = watchRequests();
    for (let i = 0; i < 12; i++) send(server, start + BODY, authority?.ca);
    await waitFor("all requests", () => new Set(requests.map(({ socket }) => socket)).size === 12);
    expect(await settle(server, requests, authority?.ca)).toBeLessThan(8 * MIB);
  });
});

it.each(["PUT /v1/keys/k", "GET /v1/changes"])("%s keeps no object per chunk", async (route) => {
  const server = await alone();
  const heapBytes = (): number => {
    collectGarbage();
    return process.memoryUsage().heapUsed;
  };
  const requests = watchRequests();
  const before = heapBytes();
  for (let i = 0; i < 10; i++) send(server, head(route, CHUNKED) + "1\r\nx\r\n".repeat(15_000));
  await waitFor("all requests", () => requests.length === 10);
  await settle(server, requests);
  expect(heapBytes() - before).toBeLessThan(8 * MIB);
});

it.each([3, 30_000])("stores pipelined values of %i chunks unchanged", async (length) => {
  const server = await alone();
  const parts = Array.from({ length }, (_, i) => `${i},`);
  const chunks = ['"', ...parts, '"', ""].map((part) => `${part.length}\r\n${part}\r\n`).join("");
  const first = head("PUT /v1/keys/a", CHUNKED) + chunks;
  const second = head("PUT /v1/keys/b", CHUNKED, "Connection: close") + chunks;
  await once(send(server, first + second), "close");
  for (const key of ["a", "b"])
    expect((await ask(server, `/v1/keys/${key}`)).body).toBe(parts.join(""));
});

it("closes the longest pipelines when all together take too much", async () => {
  const server = await alone({ limits: { clientBytesMax: 8 * MIB } });
  const update = head("PUT /v1/keys/k", "Content-Length: 15000") + BODY.slice(0, 15_000);
  const short = send(server, ENDLESS + update);
  const long = Array.from({ length: 3 }, () => send(server, ENDLESS + update.repeat(800)));
  await waitFor("a closed connection", () => long.some(({ destroyed }) => destroyed));
  expect(short.destroyed).toBe(false);
});

describe.each(["TCP", "WebSocket"])("unfinished frames over %s", (transport) => {
  async function fill(stallMs: number): Promise<RunningServer> {
    const server = await alone({ limits: { clientBytesMax: 8 * MIB, stallMs } });
    const open = async (): Promise<TestClient> =>
      transport === "TCP"
        ? TestClient.to(server.port)
        : TestClient.over(await RawConnection.overWebSocket(socketUrl(server)), "vclock");
    const frame = Buffer.alloc(MIB / 4);
    frame.writeUInt32BE(MIB);
    for (const { raw } of await Promise.all(Array.from({ length: 16 }, open))) raw.send(frame);
    await waitFor("a full budget", async () => (await used(server)) >= 8 * MIB);
    return server;
  }

  async function used(server: RunningServer): Promise<number> {
    return (await metric(server, "vclock_limit_used", { limit: "buffer_bytes" })) ?? 0;
  }

  it("leave the reserve to short requests and to other users", async () => {
    const server = await fill(60_000);
    const client = await TestClient.to(server.port);
    for (const key of ["a", "b"]) expect((await client.update(key, "v")).type).toBe("writeReply");
    expect(await used(server)).toBeLessThan(12 * MIB);
  });

  it("lose their memory to requests that wait", async () => {
    const client = await TestClient.to((await fill(500)).port);
    const id = client.postUpdate("k", new Uint8Array(MIB), {});
    expect((await client.reply(id, 20_000)).type).toBe("writeReply");
  });
});
