/** The names by which the HTTP port may be called, and the requests that proxies pass on. */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { request as requestSecurely } from "node:https";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { describe, expect, it } from "vitest";
import { checkOptions } from "../src/config/options.js";
import { TestAuthority } from "./support/certificates.js";
import { alone, ask, OURS, post, value } from "./support/http.js";
import { waitFor } from "./support/wait-for.js";

type Headers = Readonly<Record<string, string>>;

it.each(["/healthz", "/readyz"])("%s needs no Host", async (path) => {
  const server = await alone();
  const socket = connect(server.adminPort ?? 0, "127.0.0.1");
  socket.write(`GET ${path} HTTP/1.0\r\n\r\n`);
  expect(await text(socket)).toMatch(/^HTTP\/1.1 200 /);
  expect((await ask(server, `${path}?from=balancer`, { host: "any.example" })).status).toBe(200);
});

it("accepts allowed names, and says how to allow others", async () => {
  const server = await alone({ allowedHosts: ["KV.example", "an_upstream"] });
  for (const host of ["kv.example", "kv.EXAMPLE:8443", "kv.example.", "an_upstream"]) {
    expect([host, (await ask(server, "/v1/keys", { host })).status]).toEqual([host, 200]);
  }
  for (const host of ["other.example", "sub.kv.example", "kv.example.other"]) {
    const { status, body } = await ask(server, "/v1/keys", { host: `${host}:8443` });
    expect([status, body.detail]).toEqual([403, expect.stringMatching(`--allow-host ${host}$`)]);
  }
  const odd = await ask(server, "/v1/keys", { host: "a b;c" });
  expect([odd.status, odd.body.detail]).toEqual([403, expect.not.stringContaining("-host a b")]);
});

it.each(["*", "https://kv.example", "kv.example:443", "a,b", "", 7])(
  "%j cannot be allowed",
  (host) => {
    const members = [{ name: "s1", host: "localhost", port: 1 }];
    const options = { name: "s1", members, dataDir: null, allowedHosts: [host as string] };
    expect(() => checkOptions(options)).toThrow(/allowedHosts: .* is not a host name/);
  },
);

it("accepts the names in the server's present certificate", async () => {
  const authority = await TestAuthority.create();
  const tls = await authority.filesFor("s1", ["kv.example", "*.pods.example"]);
  const { adminPort: port } = await alone({ tls });
  const statusOf = async (host: string) => {
    const to = { host: "127.0.0.1", port, ca: authority.ca, servername: "s1", agent: false };
    const asking = requestSecurely({ ...to, path: "/v1/keys", headers: { host } }).end();
    const [response] = (await once(asking, "response")) as [IncomingMessage];
    return response.resume().statusCode;
  };
  const hosts = ["kv.example:8990", "a.pods.example", "new.example", ".example", ":1"];
  expect(await Promise.all(hosts.map(statusOf))).toEqual([200, 200, 403, 403, 403]);
  await authority.filesFor("s1", ["new.example"]);
  await waitFor("the new name", async () => (await statusOf("new.example")) === 200);
  expect(await statusOf("kv.example")).toBe(403);
});

describe("behind a proxy that sends its own Host", () => {
  const host = "127.0.0.1:8990";
  const PLAIN = { "content-type": "application/json" };
  const SAME = { ...PLAIN, "sec-fetch-site": "same-origin" };

  it.each<[string, string, Headers, number]>([
    ["the dashboard", "http://kv.example:8080", OURS, 200],
    ["the dashboard at an address", "http://[::1]:8080", OURS, 200],
    ["an application of the same origin", "https://kv.example", SAME, 200],
    ["a form at another port", "http://kv.example:3000", PLAIN, 403],
    ["a form at another address", "http://127.0.0.2", PLAIN, 403],
    ["a rebound name", "http://rebind.example:8080", { ...OURS, ...SAME }, 403],
    ["another site", "https://kv.example", { ...OURS, "sec-fetch-site": "same-site" }, 403],
  ])("%s at %s", async (_, origin, headers, status) => {
    const server = await alone({ allowedHosts: ["kv.example"] });
    const all = { ...headers, host, origin } as unknown as typeof OURS;
    const operations = [{ method: "PUT", key: "k", value: 1 }];
    expect((await post(server, "/v1/batch", { operations }, all)).status).toBe(status);
    expect(server.status().keys).toBe(status === 200 ? 1 : 0);
    const updated = await post(server, "/api/update", { key: "k", value: value("v") }, all);
    expect(updated.status).toBe("x-vclock-page" in headers ? status : 403);
  });

  it("no other origin gets permission to send the dashboard's header", async () => {
    const server = await alone({ allowedHosts: ["kv.example"] });
    const preflight = {
      host,
      origin: "http://kv.example:3000",
      "access-control-request-method": "POST",
      "access-control-request-headers": "x-vclock-page",
    };
    for (const path of ["/v1/batch", "/api/update"]) {
      const { headers } = await ask(server, path, preflight, "OPTIONS");
      expect(headers).not.toHaveProperty("access-control-allow-origin");
    }
  });

  it("the dashboard learns which name is not allowed", async () => {
    const headers = { ...OURS, host, origin: "https://kv.example" };
    const { body } = await post(await alone(), "/api/delete", { key: "k" }, headers);
    expect(body.error.message).toMatch(/--allow-host kv.example$/);
  });
});

it.each(["/api/events", "/v1/changes"])("proxies do not hold back %s", async (path) => {
  const { adminPort: port } = await alone();
  const asking = request({ host: "127.0.0.1", port, path }).end();
  const [response] = (await once(asking, "response")) as [IncomingMessage];
  asking.destroy();
  expect(response.headers).toMatchObject({
    "x-accel-buffering": "no",
    "cache-control": "no-store, no-transform",
  });
});
