/**
 * Three servers behind real nginx and HAProxy, configured as docs/operate/proxies.md says:
 * update, conflict, resolve and watch, from curl and from the dashboard. Both map the name
 * kv.example to this machine.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, get } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { connect } from "@vclock/sdk";
import { startServer } from "@vclock/server";
import { chromiumPath, launch, open } from "@vclock/toolkit/browser";
import { createAuthority, issueCertificate } from "@vclock/toolkit/certificates";
import { programVersion } from "@vclock/toolkit/programs";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";

import { button, connection, edit, says } from "./support/page.js";
import { freePorts, runVc, Serving } from "./support/processes.js";
import { type ProxyName, type RunningProxy, startProxy } from "./support/proxies.js";

const HOST = "kv.example";
/** A matching pair from RFC 6455. HAProxy rejects a handshake without them. */
const [KEY, ACCEPT] = ["dGhlIHNhbXBsZSBub25jZQ==", "s3pPLMBiTxaQ9kYGzzhZRbK+xOo="];
const PATIENT = { timeoutMs: 20_000, connectTimeoutMs: 20_000 };
const PROXIES: readonly ProxyName[] = ["nginx", "haproxy"];
const missing: string[] = [...PROXIES, "curl"].filter((name) => programVersion(name) === undefined);
if (chromiumPath === undefined) missing.push("Chromium");
const skipped = missing.length === 0 ? "" : `, SKIPPED: ${missing.join(", ")} not installed`;

/** What the guide says for servers without TLS. */
const toPlainServers = (configuration: string): string =>
  configuration
    .replaceAll("https://vclock", "http://vclock")
    .replaceAll(/^ *(?:proxy_ssl|default-server ssl).*\n/gm, "");

/** Without TLS, browsers do not send `Sec-Fetch-Site`. The proxy calls the servers `vclock`. */
const toOwnHost = (configuration: string): string =>
  toPlainServers(configuration)
    .replace(/443 ssl[^;\n]*/, "443")
    .replaceAll("proxy_set_header Host $http_host;", "")
    .replace("option httpchk", "http-request set-header Host vclock\n    $&");

const dir = mkdtempSync(join(tmpdir(), "vc-proxies-"));
const file = (name: string): string => join(dir, name);
let browser: Browser;

interface Reply {
  readonly status: number;
  readonly body: string;
}

class Curl {
  constructor(
    readonly origin: string,
    readonly token?: string,
  ) {}

  async ask(path: string, ...words: readonly string[]): Promise<Reply> {
    const all = [...this.#words(path), "--write-out", "%{http_code}", ...words];
    const { stdout } = await promisify(execFile)("curl", all, { maxBuffer: 16 << 20 });
    return { status: Number(stdout.slice(-3)), body: stdout.slice(0, -3) };
  }

  put(path: string, value: string, context = "none"): Promise<Reply> {
    return this.ask(path, "-X", "PUT", "-d", value, "-H", `Vclock-Context: ${context}`);
  }

  /** @returns a function that returns the complete lines so far */
  follow(path: string): () => { type: string; versions?: { value: string }[] }[] {
    const child = spawn("curl", [...this.#words(path), "--no-buffer"]);
    onTestFinished(() => void child.kill());
    let text = "";
    child.stdout.setEncoding("utf8").on("data", (chunk: string) => (text += chunk));
    return () => (text.match(/.+\n/g) ?? []).map((line) => JSON.parse(line));
  }

  #words(path: string): string[] {
    const resolve = ["--noproxy", "*", "--resolve", `${new URL(this.origin).host}:127.0.0.1`];
    const user = this.token === undefined ? [] : ["--oauth2-bearer", this.token];
    return ["-sS", "--cacert", file("public.crt"), ...resolve, ...user, `${this.origin}${path}`];
  }
}

describe.skipIf(missing.length > 0)(`load balancers${skipped}`, () => {
  beforeAll(async () => {
    const authority = await createAuthority("a public authority", 1);
    const { cert, key } = await issueCertificate(authority, {
      name: HOST,
      hosts: ["127.0.0.1"],
      role: "server",
      days: 1,
    });
    writeFileSync(file("public.crt"), authority.cert);
    writeFileSync(file(`${HOST}.pem`), cert + key);
    const names = "--host-resolver-rules=MAP *.example 127.0.0.1";
    browser = await launch([names, "--no-proxy-server", "--ignore-certificate-errors"]);
  }, 120_000);
  afterAll(() => browser?.close());

  const setups = [
    ["a protected cluster", true, "https", (configuration: string) => configuration],
    ["servers without TLS", false, "https", toPlainServers],
    ["a proxy without TLS that sends its own Host", false, "http", toOwnHost],
  ] as const;

  describe.each(process.env["FULL"] === undefined ? setups.slice(0, 1) : setups)(
    "%s",
    (_, isProtected, scheme, change) => {
      let serving: Serving;
      let ports: readonly string[];
      let token: string | undefined;

      beforeAll(async () => {
        const all = await freePorts(6);
        ports = all.slice(3);
        // With TLS, only the certificates have the name.
        const flags = isProtected ? await protect() : ["--allow-host", HOST, "vclock"];
        serving = new Serving(...flags, "--ports", ...all.slice(0, 3), "--admin-ports", ...ports);
        await serving.event("ready");
      }, 120_000);
      afterAll(() => serving?.stop());

      async function protect(): Promise<string[]> {
        const users = ["--access-file", file("access.json")];
        await runVc(["certs", "init", "--dir", dir], { VC_ALLOWED_HOSTS: HOST });
        token = (await runVc(["access", "add", "ann", "--all", ...users])).stdout.trim();
        const own = ["--tls-cert", file("{name}.crt"), "--tls-key", file("{name}.key")];
        return [...own, "--tls-ca", file("ca.crt"), ...users];
      }

      describe.each(PROXIES)("%s", (name) => {
        let proxy: RunningProxy;
        let curl: Curl;

        beforeAll(async () => {
          proxy = await startProxy(name, { dir, ports, edit: change });
          curl = new Curl(`${scheme}://${HOST}:${proxy.port}`, token);
        }, 60_000);
        afterAll(() => proxy?.stop());

        it("curl updates, conflicts, resolves and watches, at all servers in turn", async () => {
          const key = `${name}//a/../lunch`;
          const path = `/v1/keys/${encodeURIComponent(key)}`;
          const lines = curl.follow(`/v1/changes?prefix=${encodeURIComponent(key)}`);
          const watched = () =>
            (lines().at(-1)?.versions ?? []).map(({ value }) => value).toSorted();
          await expect.poll(() => lines()[0]?.type).toBe("progress");
          const written = [await curl.put(path, "pizza"), await curl.put(path, "sushi")];
          await expect.poll(watched).toEqual(["pizza", "sushi"]);
          const conflict = await curl.ask(path);
          expect(conflict.status).toBe(300);
          const answers = [...written, conflict].map(({ body }) => JSON.parse(body));
          expect(answers.map((answer) => answer.key)).toEqual([key, key, key]);
          expect(new Set(answers.map(({ server }) => server)).size).toBeGreaterThan(1);
          expect((await curl.put(path, "both", answers[2].context)).status).toBe(200);
          expect(await curl.ask(path)).toEqual({ status: 200, body: "both" });
          await expect.poll(watched).toEqual(["both"]);
        });

        it("the SDK writes and watches over WebSockets, at different servers", async () => {
          const servers = `${scheme.replace("http", "ws")}://127.0.0.1:${proxy.port}`;
          const tls = scheme === "https" && { ca: readFileSync(file("public.crt")) };
          const options = { servers, tls, token, ...PATIENT };
          await using writer = await connect(options);
          await using watcher = await connect(options);
          expect(writer.using?.name).not.toBe(watcher.using?.name);
          const key = `${name}-socket`;
          const change = watcher.changes(key, { since: "beginning" }).next();
          await writer.update(key, "x".repeat(1_000_000));
          expect((await change).value).toMatchObject({ type: "changed", key });
        });

        it("passes large batches, but no requests of other sites", async () => {
          const value = "x".repeat(1_000_000);
          const operations = ["a", "b"].map((key) => ({ method: "PUT", key, value }));
          writeFileSync(file("batch.json"), JSON.stringify({ operations }));
          expect((await curl.ask("/v1/batch", "-d", `@${file("batch.json")}`)).status).toBe(200);
          const from = (origin: string, ...more: string[]) =>
            curl.ask("/v1/counters/n", "-X", "POST", "-H", `Origin: ${origin}`, ...more);
          expect((await from(`${scheme}://${HOST}:1`)).status).toBe(403);
          const rebound = ["-H", "Host: rebind.example", "-H", "X-Vclock-Page: 1"];
          expect(await from("http://rebind.example", ...rebound)).toMatchObject({
            status: 403,
            body: expect.stringContaining("--allow-host rebind.example"),
          });
        });

        it("the dashboard signs in, updates, shows a conflict as it happens, and resolves it", async () => {
          const key = `${name}-color`;
          const path = `/v1/keys/${key}`;
          await curl.put(path, "green");
          const [page, wrong] = await open(browser, `${curl.origin}/#/keys/${key}`);
          onTestFinished(() => page.close());
          if (token !== undefined) {
            await page.getByLabel("Token").fill(token);
            await page.keyboard.press("Enter");
          }
          await says(connection(page), /live from s\d/);
          await (await edit(page)).fill("blue");
          await button(page, "Write").click();
          await expect.poll(() => curl.ask(path)).toEqual({ status: 200, body: "blue" });
          await curl.put(path, "red");
          await says(page.locator(".card header .badge"), "conflict: 2 values");
          const red = page.locator(".sibling", { has: page.getByText("red", { exact: true }) });
          await red.getByRole("button", { name: "Keep this one", disabled: false }).click();
          await expect.poll(() => curl.ask(path)).toEqual({ status: 200, body: "red" });
          await expect.poll(() => page.locator(".sibling").count()).toBe(1);
          // Without TLS, Chromium warns that it ignores this header.
          expect(wrong.filter((text) => !text.includes("Cross-Origin-Opener-Policy"))).toEqual([]);
          await page.getByRole("link", { name: "Data", exact: true }).click();
          // If `Host` is replaced, nothing shows that a WebSocket is from the server's own page.
          const advice = `--allow-origin ${curl.origin}`;
          await says(page.locator("main"), scheme === "http" ? advice : "No collections");
        });
      });
    },
  );

  it.each(PROXIES)(
    "%s finds a running server for a WebSocket, and keeps it while it is idle",
    async (name) => {
      const members = [{ name: "s1", host: "127.0.0.1", port: 0 }];
      const quiet = { admin: { port: 0 }, dataDir: null, logLevel: "silent" } as const;
      await using server = await startServer({
        name: "s1",
        members,
        allowedHosts: ["vclock"],
        limits: { stallMs: 200 },
        ...quiet,
      });
      await server.untilServing();
      const [down = ""] = await freePorts(1);
      const up = String(server.adminPort);
      const impatient = (configuration: string): string =>
        toOwnHost(configuration)
          .replaceAll("60s", "6s")
          .replace("proxy_connect_timeout", "proxy_read_timeout 6s; $&");
      const proxy = await startProxy(name, { dir, ports: [down, up, up], edit: impatient });
      onTestFinished(() => proxy.stop());
      await using client = await connect({ servers: `ws://127.0.0.1:${proxy.port}`, ...PATIENT });
      const events: string[] = [];
      for await (const { type } of client.events({ signal: AbortSignal.timeout(7_000) }))
        events.push(type);
      expect(events).toEqual([]);
      expect((await client.update("k", "v")).type).toBe("written");

      // The SDK spells the path like this in Firefox.
      const headers = {
        connection: "upgrade",
        upgrade: "websocket",
        "sec-websocket-key": KEY,
        "sec-websocket-version": "13",
      };
      const asking = get(`http://127.0.0.1:${proxy.port}/v1/s%6Fcket`, { headers });
      const [response, socket] = await Promise.race([
        once(asking, "upgrade"),
        once(asking, "response"),
      ]);
      socket?.destroy();
      expect(response.statusCode).toBe(101);
    },
    60_000,
  );

  it.each(PROXIES)(
    "%s holds 600 WebSockets, and reports the address of each client",
    async (name) => {
      const addresses = new Set<unknown>();
      const server = createServer(({ headers }, response) => {
        addresses.add(headers["x-forwarded-for"]);
        response.end();
      }).listen(0, "127.0.0.1");
      server.on("upgrade", ({ headers }, socket) => {
        addresses.add(headers["x-forwarded-for"]);
        socket.on("error", () => undefined).resume();
        socket.on("end", () => socket.destroy());
        const lines = [
          "Connection: upgrade",
          "Upgrade: websocket",
          `Sec-WebSocket-Accept: ${ACCEPT}`,
        ];
        socket.write(`HTTP/1.1 101 OK\r\n${lines.join("\r\n")}\r\n\r\n`);
      });
      onTestFinished(() => void server.close());
      await once(server, "listening");
      const up = String((server.address() as AddressInfo).port);
      const plain = (configuration: string): string =>
        toOwnHost(configuration).replace("default-server check", "");
      const proxy = await startProxy(name, { dir, ports: [up, up, up], edit: plain });
      onTestFinished(() => proxy.stop());
      const origin = `http://127.0.0.1:${proxy.port}`;
      const headers = { connection: "upgrade", upgrade: "websocket", "sec-websocket-key": KEY };
      for (let i = 0; i < 600; i++) {
        const asking = get(`${origin}/v1/socket`, { headers }, ({ statusCode }) =>
          asking.emit("error", new Error(`WebSocket ${i} got status ${statusCode}`)),
        );
        const [, socket] = await once(asking, "upgrade");
        socket.on("error", () => undefined);
        onTestFinished(() => void socket.destroy());
      }
      expect((await fetch(`${origin}/v1/keys`)).status).toBe(200);
      expect([...addresses]).toEqual(["127.0.0.1"]);
    },
    120_000,
  );

  it.each(PROXIES)("%s skips a server that is down, and repeats no update", async (name) => {
    const received: string[] = [];
    const server = createServer(({ url = "", socket }, response) => {
      if (url !== "/readyz") received.push(url);
      if (url === "/lost") socket.destroy();
      else response.end();
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const up = String((server.address() as AddressInfo).port);
    const [down = ""] = await freePorts(1);
    const proxy = await startProxy(name, { dir, ports: [down, up, up], edit: toPlainServers });
    onTestFinished(() => proxy.stop());
    const curl = new Curl(`https://${HOST}:${proxy.port}`);
    const paths = ["/a", "/b", "/c", "/lost"];
    const statuses: number[] = [];
    for (const path of paths) statuses.push((await curl.put(path, "v")).status);
    expect([statuses, received]).toEqual([[200, 200, 200, 502], paths]);
  });
});

afterAll(() => rmSync(dir, { recursive: true }));
