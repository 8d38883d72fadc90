import { request as requestHttps } from "node:https";
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { connect as connectTls, type ConnectionOptions, type TLSSocket } from "node:tls";
import { writeFile } from "node:fs/promises";
import { decodeHelloReply, encodeHello, PROTOCOL_VERSION } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import type { ServerOptions } from "../src/config/options.js";
import type { RunningServer } from "../src/start-server.js";
import { replace, TestAuthority } from "./support/certificates.js";
import { defaults, TestClient } from "./support/client.js";
import { alone } from "./support/http.js";
import { collectLog, type LogLine } from "./support/log-lines.js";
import { get } from "./support/metrics.js";
import { RawConnection } from "./support/raw-connection.js";
import { waitFor } from "./support/wait-for.js";

const HELLO = {
  type: "hello",
  version: PROTOCOL_VERSION,
  cluster: "vclock",
  role: "client",
  agent: "test",
} as const;

/** A server with TLS, alone in its cluster. */
async function encrypted(
  options: Partial<ServerOptions> = {},
): Promise<{ server: RunningServer; authority: TestAuthority; lines: LogLine[] }> {
  const authority = await TestAuthority.create();
  const tls = await authority.filesFor("s1");
  const { log, lines } = collectLog("s1");
  const server = await alone({ tls, log, ...options });
  return { server, authority, lines };
}

async function getHttps(
  port: number | undefined,
  path: string,
  options: ConnectionOptions,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    requestHttps({ host: "127.0.0.1", port, path, agent: false, ...options }, resolve)
      .on("error", reject)
      .end();
  });
}

/** A TLS connection that is refused has an error. */
async function errorOf(port: number, options: ConnectionOptions): Promise<unknown> {
  return RawConnection.to(port, options).then(
    (raw) => raw.untilClosed(),
    (error: unknown) => error,
  );
}

async function serialOf(port: number, ca: string): Promise<string> {
  const raw = await RawConnection.to(port, { ca });
  const { serialNumber } = (raw.socket as TLSSocket).getPeerCertificate();
  raw.destroy();
  return serialNumber;
}

describe("a server with certificates", () => {
  it("speaks TLS on both ports", async () => {
    const { server, authority } = await encrypted();
    const client = await TestClient.to(server.port, "vclock", { ca: authority.ca });
    const value = new Uint8Array(1 << 20).fill(7);
    expect(await client.update("k", value)).toMatchObject({ type: "writeReply" });
    expect((await client.read("k")).type).toBe("readReply");
    const health = await getHttps(server.adminPort, "/healthz", { ca: authority.ca });
    expect([health.statusCode, await text(health)]).toEqual([200, "ok\n"]);
  });

  it("is patient with a slow reader of long replies, but not with one that takes nothing", async () => {
    const { server, authority, lines } = await encrypted({ limits: { stallMs: 400 } });
    const client = await TestClient.to(server.port, "vclock", { ca: authority.ca });
    const { socket } = client.raw;
    await client.update("large", new Uint8Array(1 << 20));
    socket.removeAllListeners("data");
    socket.pause();
    const count = 16;
    for (let i = 0; i < 2 * count; i++)
      client.post({ type: "read", key: "large", ...defaults({}) });
    let bytes = 0;
    while (bytes < count << 20) {
      bytes += (socket.read() as Buffer | null)?.byteLength ?? 0;
      expect(client.raw.closed).toBe(false);
      // The pace of this reader.
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
    await waitFor("the disconnection", () =>
      lines.some(({ event, reason }) => event === "refused" && reason === "slow-reader"),
    );
  });

  it("tells plaintext clients that it requires TLS", async () => {
    const { server } = await encrypted();
    const raw = await RawConnection.to(server.port);
    raw.send(encodeHello(HELLO));
    expect(decodeHelloReply(await raw.next("a refusal"))).toEqual({
      type: "refusal",
      code: "role",
      message: "This port requires TLS.",
    });
    await raw.untilClosed();
    const page = await get(server, "/healthz");
    expect([page.status, await page.text()]).toEqual([400, expect.stringContaining("https://")]);
  });

  it("accepts plaintext too while unprotected connections are allowed", async () => {
    const { server, authority } = await encrypted({ allowUnprotected: true });
    await (await TestClient.to(server.port)).update("k", "v");
    const client = await TestClient.to(server.port, "vclock", { ca: authority.ca });
    expect(await client.texts("k")).toEqual(["v"]);
    expect((await get(server, "/healthz")).status).toBe(200);
  });

  it("rejects TLS 1.1, and logs it", async () => {
    const { server, authority, lines } = await encrypted();
    const old = { minVersion: "TLSv1.1", maxVersion: "TLSv1.1" } as const;
    const error = await errorOf(server.port, {
      ca: authority.ca,
      ciphers: "DEFAULT@SECLEVEL=0",
      ...old,
    });
    expect(String(error)).toMatch(/protocol version/);
    const refused = lines.filter(({ event }) => event === "refused");
    expect(refused).toMatchObject([{ reason: "tls", remote: expect.stringMatching(/^127/) }]);
  });

  it("uses changed certificates without a restart, and ignores invalid ones", async () => {
    const { server, authority, lines } = await encrypted();
    const old = await serialOf(server.port, authority.ca);
    const client = await TestClient.to(server.port, "vclock", { ca: authority.ca });
    await authority.filesFor("s1");
    const renewed = await waitFor("the new certificate", async () => {
      const serial = await serialOf(server.port, authority.ca);
      return serial !== old && serial;
    });
    await replace(authority.path("s1.crt"), "no certificate");
    await waitFor("the error", () => lines.some(({ event }) => event === "file-not-reloaded"));
    expect(await serialOf(server.port, authority.ca)).toBe(renewed);
    expect(await client.texts("k")).toEqual([]);
  });
});

describe("a client's certificate", () => {
  it("names its user if our authority has signed it, also when a session is resumed", async () => {
    const accessFile = (await TestAuthority.create()).path("access.json");
    await writeFile(accessFile, JSON.stringify({ users: { ci: { read: [""] } } }));
    const { server, authority } = await encrypted({ accessFile });
    const { ca } = authority;
    const stranger = await (await TestAuthority.create()).issue("ci");
    const connect = (options: ConnectionOptions) =>
      TestClient.to(server.port, "vclock", { ca, ...options });
    await expect(connect({})).rejects.toThrow("A token is required");
    await connect(await authority.issue("ci"));
    await expect(connect(stranger)).rejects.toThrow("A token is required");
    const session = await new Promise<Buffer>((resolve, reject) => {
      connectTls({ host: "127.0.0.1", port: server.port, ca, ...stranger })
        .once("session", resolve)
        .once("error", reject);
    });
    await expect(connect({ ...stranger, session })).rejects.toThrow("A token is required");
  });
});

describe("a server without certificates", () => {
  it("shows TLS clients at once that it has no TLS", async () => {
    const server = await alone();
    for (const port of [server.port, server.adminPort ?? 0]) {
      expect(String(await errorOf(port, {}))).toMatch(/wrong version number/);
    }
  });

  it("reads long requests to the page", async () => {
    const server = await alone();
    const value = { tag: 0, base64: Buffer.alloc(300_000).toString("base64") };
    const at = `http://127.0.0.1:${server.adminPort}`;
    const answer = await fetch(`${at}/api/update`, {
      method: "POST",
      headers: { "x-vclock-page": "1", origin: at, "content-type": "application/json" },
      body: JSON.stringify({ key: "k", value }),
    });
    expect(answer.status).toBe(200);
  });
});

describe("connections that do not finish the TLS handshake", () => {
  it("are closed after a while", async () => {
    const { server } = await encrypted({ limits: { helloTimeoutMs: 300 } });
    const silent = await RawConnection.to(server.port);
    const halfway = await RawConnection.to(server.port);
    halfway.send(Uint8Array.of(0x16, 3, 1, 1, 0));
    await Promise.all([silent.untilClosed(), halfway.untilClosed()]);
  });

  it("are limited in number, together with those that send no hello", async () => {
    const { server, authority } = await encrypted({
      limits: { strangersMax: 3, helloTimeoutMs: 60_000 },
    });
    const halfway = await RawConnection.to(server.port);
    halfway.send(Uint8Array.of(0x16, 3, 1, 1, 0));
    const mute = await RawConnection.to(server.port, { ca: authority.ca });
    await RawConnection.to(server.port);
    expect(halfway.closed).toBe(false);
    await RawConnection.to(server.port);
    await halfway.untilClosed();
    await RawConnection.to(server.port);
    await mute.untilClosed();
    await TestClient.to(server.port, "vclock", { ca: authority.ca });
  });
});
