/** A server that faces the public: behind a proxy, or with a certificate of a public authority. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { promisify } from "node:util";
import { freePorts } from "@vclock/toolkit/ports";
import { programVersion } from "@vclock/toolkit/programs";
import { expect, it, onTestFinished, vi } from "vitest";
import { newToken } from "../src/access/access-list.js";
import { TestAccess } from "./support/access.js";
import { TestAuthority } from "./support/certificates.js";
import { TestClient } from "./support/client.js";
import { alone, ask, ROUTE_NEEDS } from "./support/http.js";
import { collectLog } from "./support/log-lines.js";
import { LoggingProcess } from "./support/process.js";
import { RawConnection, socketUrl } from "./support/raw-connection.js";

const GUESSER = "192.0.2.7";
const BACKEND = "192.0.2.8";

async function behindProxy(trustedProxies: readonly string[]) {
  const access = await TestAccess.of({ shop: { write: [""] } });
  const { log, lines } = collectLog("s1");
  const server = await alone({ accessFile: access.path, log, trustedProxies });
  const http = async (from: string, token: string): Promise<boolean> => {
    const headers = { "x-forwarded-for": from, authorization: `Bearer ${token}` };
    return (await ask(server, "/v1/keys/k", headers)).status !== 401;
  };
  const webSocket = async (from: string, token: string): Promise<boolean> => {
    const headers = { "x-forwarded-for": from };
    const raw = await RawConnection.overWebSocket(socketUrl(server), { headers });
    return TestClient.over(raw, "vclock", token).then(
      () => true,
      () => false,
    );
  };
  return { signsIn: { http, webSocket }, token: access.token("shop"), lines };
}

it.each(["http", "webSocket"] as const)(
  "%s: wrong tokens block only their own address behind a trusted proxy",
  async (transport) => {
    const { signsIn, token, lines } = await behindProxy(["127.0.0.0/8"]);
    for (let i = 0; i < 10; i++) await signsIn[transport](`10.0.0.${i}, ${GUESSER}`, newToken());
    expect(await signsIn[transport](GUESSER, token)).toBe(false);
    expect(await signsIn[transport](BACKEND, token)).toBe(true);
    const remotes = new Set(lines.flatMap(({ remote }) => remote ?? []));
    expect([...remotes]).toEqual(transport === "http" ? [GUESSER] : [GUESSER, BACKEND]);
  },
);

it.each(["http", "webSocket"] as const)(
  "%s: the header counts for nothing from other addresses",
  async (transport) => {
    const { signsIn, token } = await behindProxy(["10.0.0.1"]);
    for (let i = 0; i < 10; i++) await signsIn[transport](`192.0.2.${i}`, newToken());
    expect(await signsIn[transport]("192.0.2.99", token)).toBe(false);
  },
);

it("has only the routes for apps at the public port, even without an HTTP port", async () => {
  const [port = 0] = await freePorts(1);
  const server = await alone({ admin: null, publicListen: { port } });
  expect(server.adminPort).toBeUndefined();
  const found: string[] = [];
  for (const name of Object.keys(ROUTE_NEEDS)) {
    const [method = "", path = ""] = name
      .replace("{file}", "")
      .replace(/\{\w+\}/, "k")
      .split(" ");
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method });
    const isEndless = response.ok && path === "/v1/changes";
    const text = isEndless ? await response.body?.cancel() : await response.text();
    if (response.status !== 404 || !/no such page|unknown-path/.test(text ?? "")) found.push(name);
  }
  // A new route belongs here only if end users need it.
  expect(found.toSorted()).toEqual([
    "DELETE /v1/keys/{key}",
    "GET /healthz",
    "GET /v1/changes",
    "GET /v1/keys",
    "GET /v1/keys/{key}",
    "GET /v1/openapi.json",
    "POST /v1/batch",
    "POST /v1/counters/{key}",
    "PUT /v1/keys/{key}",
  ]);
});

it("a single server needs no cluster secret with a certificate for its public name", async () => {
  const authority = await TestAuthority.create();
  const { cert, key } = await authority.filesFor("kv.example");
  const ofClients = (await TestAuthority.create()).path("ca.crt");
  for (const tls of [
    { cert, key },
    { cert, key, ca: ofClients },
  ]) {
    const server = await alone({ tls });
    const raw = await RawConnection.overWebSocket(socketUrl(server, "wss"), { ca: authority.ca });
    expect((await (await TestClient.over(raw, "vclock")).update("k", "v")).type).toBe("writeReply");
  }
});

it("accepts a client certificate whose authority is only in the system's store", async () => {
  const authority = await TestAuthority.create();
  const { cert, key } = await authority.filesFor("s1");
  const { path: accessFile } = await TestAccess.of({ ann: { monitor: true } });
  const [port = 0] = await freePorts(1);
  const members = [{ name: "s1", host: "127.0.0.1", port: 0 }];
  const server = new LoggingProcess(
    { name: "s1", members, admin: { port }, dataDir: null, tls: { cert, key }, accessFile },
    {
      NODE_OPTIONS: "--use-openssl-ca",
      SSL_CERT_FILE: authority.path("ca.crt"),
      NODE_EXTRA_CA_CERTS: "",
    },
  );
  onTestFinished(async () => void (await server.stop()));
  await server.started;
  const statusWith = async (signer: TestAuthority): Promise<number | undefined> => {
    const options = { ...(await signer.issue("ann")), ca: authority.ca, agent: false };
    const asking = get(`https://127.0.0.1:${port}/v1/status`, options);
    const [response] = (await once(asking, "response")) as [IncomingMessage];
    return response.resume().statusCode;
  };
  expect(await statusWith(authority)).toBe(200);
  const stranger = await TestAuthority.create();
  expect(await statusWith(stranger).catch(() => "disconnected")).not.toBe(200);
});

async function asksForCertificate(port: number | undefined): Promise<boolean> {
  const words = ["s_client", "-msg", "-connect", `127.0.0.1:${port}`];
  const running = promisify(execFile)("openssl", words);
  running.child.stdin?.end();
  const { stdout } = await running;
  expect(stdout).toContain("Finished");
  return stdout.includes("CertificateRequest");
}

const hasOpenssl = programVersion("openssl") !== undefined;

it.skipIf(!hasOpenssl)(
  `asks for a certificate only where one can name a user${hasOpenssl ? "" : ", SKIPPED: no openssl"}`,
  async () => {
    const tls = await (await TestAuthority.create()).filesFor("s1");
    const access = await TestAccess.of({ ann: {} });
    const accessFile = access.path;
    const [port = 0] = await freePorts(1);
    const own = await alone({ tls, accessFile, publicListen: { port } });
    expect(await asksForCertificate(own.adminPort)).toBe(true);
    expect(await asksForCertificate(port)).toBe(false);
    expect(await asksForCertificate((await alone({ tls })).adminPort)).toBe(false);

    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv("NODE_EXTRA_CA_CERTS", undefined);
    const server = await alone({ tls: { cert: tls.cert, key: tls.key }, accessFile });
    expect(await asksForCertificate(server.port)).toBe(true);
    // Some distributions build Node to use the system's store.
    const usesStore = /NODE_OPENSSL_CERT_STORE|system_ca_path/.test(JSON.stringify(process.config));
    expect(await asksForCertificate(server.adminPort)).toBe(usesStore);
    vi.stubEnv("NODE_EXTRA_CA_CERTS", tls.ca);
    expect(await asksForCertificate(server.adminPort)).toBe(true);
    vi.stubEnv("NODE_EXTRA_CA_CERTS", undefined);
    await access.write({ "shop.example": {} });
    await expect.poll(() => asksForCertificate(server.adminPort), { timeout: 30_000 }).toBe(true);
  },
);
