/** `vc` with identity providers on this machine: a real one, and one behind a proxy. */
import { createHash, generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream";

import { memoryStorage, openLocal } from "@vclock/local";
import { openSpaces } from "@vclock/local/spaces";
import { startTestServer } from "@vclock/server";
import { createAuthority, issueCertificate } from "@vclock/toolkit/certificates";
import { signJwt } from "@vclock/toolkit/jwt";
import { Provider } from "oidc-provider";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";

import { checkIssuers } from "../src/doctor/issuers.js";
import { runCommand, runJson } from "./support/in-process.js";
import { freePorts, runVc, Serving } from "./support/processes.js";

const PATIENT = { timeout: 30_000 };
const API = "https://todo.example/";
/** The test takes the code from the redirect, and does not follow it. */
const CALLBACK = "http://127.0.0.1/callback";

let dir: string;
let file: string;
let env: Record<string, string>;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-sign-in-"));
  file = join(dir, "access.json");
  env = { VC_ACCESS_FILE: file };
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

function newKeys() {
  return generateKeyPairSync("rsa", { modulusLength: 2048 });
}

async function startProvider(): Promise<{ url: string; server: Server }> {
  const server = createServer();
  const url = `http://127.0.0.1:${await listen(server)}`;
  const provider = new Provider(url, {
    clients: [{ client_id: "web", token_endpoint_auth_method: "none", redirect_uris: [CALLBACK] }],
    jwks: { keys: [newKeys().privateKey.export({ format: "jwk" })] },
    cookies: { keys: [randomUUID()] },
    extraTokenClaims: () => ({ teams: ["red", "blue"] }),
    features: {
      resourceIndicators: {
        defaultResource: () => API,
        useGrantedResource: () => true,
        getResourceServerInfo: () => ({ scope: "todo", accessTokenFormat: "jwt" }),
      },
    },
  });
  const answer = provider.callback();
  server.on("request", (request, response) => void answer(request, response));
  return { url, server };
}

/** Goes through the provider's pages as a browser would, and exchanges the code for tokens. */
async function signIn(url: string, login: string): Promise<Record<string, string>> {
  const cookies = new Map<string, string>();
  const visit = async (path: string, form?: Record<string, string>): Promise<string> => {
    const response = await fetch(new URL(path, url), {
      redirect: "manual",
      headers: { cookie: [...cookies.values()].join("; ") },
      ...(form && { method: "POST", body: new URLSearchParams(form) }),
    });
    for (const cookie of response.headers.getSetCookie())
      cookies.set(cookie.split("=")[0] ?? "", cookie.split(";")[0] ?? "");
    return response.headers.get("location") ?? expect.fail(await response.text());
  };
  const verifier = randomUUID() + randomUUID();
  const app = { client_id: "web", redirect_uri: CALLBACK };
  const query = new URLSearchParams({
    ...app,
    response_type: "code",
    scope: "openid todo",
    code_challenge: createHash("sha256").update(verifier).digest("base64url"),
    code_challenge_method: "S256",
  });
  let next = await visit(`/auth?${query.toString()}`);
  for (const prompt of ["login", "consent"])
    next = await visit(await visit(next, { prompt, login, password: "any" }));
  const code = new URL(next).searchParams.get("code") ?? "";
  const grant = { ...app, grant_type: "authorization_code", code, code_verifier: verifier };
  const response = await fetch(`${url}/token`, {
    method: "POST",
    body: new URLSearchParams(grant),
  });
  return (await response.json()) as Record<string, string>;
}

async function issuerFindings(port: string): Promise<unknown[]> {
  const { document } = await runJson(["doctor", "--ports", port], env);
  return document.findings.filter(({ check }: { check: string }) => check === "issuer");
}

it("users of oidc-provider sign in, even after a restart while it is down", async () => {
  const { url, server } = await startProvider();
  const add = ["access issuer", "app", "--audience", API, "--issuer"];
  const misspelt = await runCommand([...add, `${url}/`], env);
  expect(misspelt.stderr).toContain(`use --issuer ${url}\n`);
  expect(existsSync(file)).toBe(false);
  const write = ["users/{sub}/", "teams/{claim:teams}/"];
  const { document } = await runJson([...add, url, "--write", ...write], env);
  expect(document.issuer).toEqual({ issuer: url, audience: API, jwks: `${url}/jwks`, write });

  const [port = ""] = await freePorts(1);
  const start = async () => {
    const serving = new Serving(
      "--ports",
      port,
      "--access-file",
      file,
      "--data",
      join(dir, "data"),
    );
    onTestFinished(async () => void (await serving.stop()));
    await serving.event("listening");
    return serving;
  };
  const update = async (key: string, token = "") =>
    (await runVc(["update", key, "v", "--ports", port], { VC_TOKEN: token })).code;
  const first = await start();
  const { access_token: token, id_token: idToken } = await signIn(url, "ann");
  await vi.waitFor(async () => expect(await update("users/ann/k", token)).toBe(0), PATIENT);
  expect(await update("teams/blue/k", token)).toBe(0);
  expect(await update("teams/green/k", token)).toBe(6);
  // Its audience is the web app, not the API.
  expect(await update("users/ann/k", idToken)).toBe(6);
  expect(await issuerFindings(port)).toMatchObject([{ verdict: "ok" }]);

  await first.stop();
  server.close().closeAllConnections();
  await start();
  await vi.waitFor(async () => expect(await update("users/ann/l", token)).toBe(0), PATIENT);
  expect(await issuerFindings(port)).toMatchObject([
    { verdict: "problem", message: expect.stringContaining("ECONNREFUSED") },
  ]);
});

it("runs the command of the guide", async () => {
  const { url } = await startProvider();
  const guide = readFileSync(
    join(import.meta.dirname, "../../../docs/operate/identity-providers.md"),
    "utf8",
  );
  const command = /^vc access issuer ([^`]+)/m.exec(guide)?.[1] ?? "";
  const words: string[] = command.match(/[^\s'\\]+/g) ?? [];
  const args = words.with(words.indexOf("--issuer") + 1, url);
  expect(await runCommand(["access issuer", ...args], env)).toMatchObject({ code: 0 });
  expect((await runCommand(["access test", "app:ann", "write", "users/ann/x"], env)).code).toBe(0);
});

const TID = "11111111-2222-3333-4444-555555555555";
const OID = "aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee";
const OF_ENTRA = { aud: "API_CLIENT_ID", sub: "for-this-app-only", oid: OID, tid: TID };
const OF_AUTH0 = { aud: ["API_IDENTIFIER", "userinfo"], sub: "auth0|123456" };

it.each([
  ["Auth0", "https://TENANT.us.auth0.com/", OF_AUTH0, "auth0|123456"],
  ["Entra", "https://login.microsoftonline.com/TENANT_ID/v2.0", OF_ENTRA, OID],
  [
    "Users of many tenants",
    `https://login.microsoftonline.com/${TID}/v2.0`,
    OF_ENTRA,
    `${TID}.${OID}`,
  ],
])(
  "gives a user keys and spaces with the guide's settings: %s",
  async (title, iss, claims, sub) => {
    const page = join(import.meta.dirname, "../../../docs/operate/provider-settings.md");
    const section = readFileSync(page, "utf8").split(`# ${title}\n`)[1] ?? "";
    const words = /^vc access issuer ([^`]+)/m.exec(section)?.[1]?.match(/[^\s'\\]+/g) ?? [];
    const { publicKey, privateKey } = newKeys();
    writeFileSync(join(dir, "key.pem"), publicKey.export({ format: "pem", type: "spki" }));
    const own = ["--write", "users/{sub}/", "--watch", "users/{sub}/", "--spaces", "spaces/"];
    await runCommand(["access issuer", ...words, ...own, "--key-file", "key.pem"], env);
    await using server = await startTestServer({ accessFile: file });
    const token = signJwt(privateKey, { iss, ...claims });
    const options = { servers: [server.address], token, prefixes: [`users/${sub}/`] };
    const local = await openLocal({ storage: memoryStorage(), ...options });
    onTestFinished(() => local.close());
    await local.synced();
    const spaces = await openSpaces(local, { list: `users/${sub}/spaces/` });
    const { prefix } = await spaces.create();
    await local.update(`${prefix}title`, "Plans");
    await local.synced();
    expect(prefix).toContain(`{app:${sub}/`);
    const read = ["read", `${prefix}title`, "--ports", `${server.port}`];
    expect((await runCommand(read, { VC_TOKEN: token })).stdout).toBe("Plans\n");
  },
);

it("reaches an issuer through HTTPS_PROXY, unless NO_PROXY names it", async () => {
  const authority = await createAuthority("test", 1);
  const subject = { name: "issuer", hosts: ["127.0.0.1"], role: "server", days: 1 } as const;
  const issuer = createTlsServer(await issueCertificate(authority, subject), (_, response) =>
    response.end(JSON.stringify({ issuer: url, jwks_uri: `${url}/keys` })),
  );
  const port = await listen(issuer);
  const url = `https://127.0.0.1:${port}`;
  const tunnels: unknown[] = [];
  let isHanging = false;
  const proxy = createServer().on("connect", (request, socket) => {
    tunnels.push(request.url);
    if (isHanging) return void socket.on("error", () => undefined).resume();
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(port, "127.0.0.1"), socket, () => undefined);
  });
  const HTTPS_PROXY = `http://127.0.0.1:${await listen(proxy)}`;
  const trust = { NODE_EXTRA_CA_CERTS: join(dir, "ca.crt") };
  writeFileSync(trust.NODE_EXTRA_CA_CERTS, authority.cert);
  const add = (more: Record<string, string>) => {
    rmSync(file, { force: true });
    const proxies = { HTTPS_PROXY, https_proxy: "", NO_PROXY: "", no_proxy: "" };
    const args = ["access", "issuer", "app", "--issuer", url, "--audience", "todo"];
    return runVc(args, { ...env, ...proxies, ...more });
  };
  expect(await add({ ...trust, NO_PROXY: "127.0.0.1" })).toMatchObject({ code: 0 });
  expect(tunnels).toEqual([]);
  expect(await add(trust)).toMatchObject({ code: 0 });
  expect(tunnels).toEqual([`127.0.0.1:${port}`]);
  expect((await add({})).stderr).toMatch(/certificate.*through the proxy/s);
  isHanging = true;
  expect((await add(trust)).stderr).toContain("no response within 5000 ms (through the proxy)");
});

it("changes only the given fields of an issuer, and writes no file that servers reject", async () => {
  const issuer = (...flags: string[]) => runCommand(["access issuer", "app", ...flags], env);
  const entry = () => JSON.parse(readFileSync(file, "utf8")).issuers.app;
  expect((await issuer("--write", "a/")).stderr).toContain("needs --issuer and --audience");
  await issuer("--issuer", "demo", "--audience", "a", "--jwks", "https://id.example/keys");
  writeFileSync(join(dir, "key.pem"), newKeys().publicKey.export({ format: "pem", type: "spki" }));
  await issuer("--audience", "web,ios", "--audience-claim", "azp", "--key-file", "key.pem");
  const { stdout } = await issuer("--spaces", "spaces/", "--storage-bytes", "5000");
  expect(stdout).toContain("own and join spaces under spaces/");
  const changed = {
    spaces: "spaces/",
    storageBytes: 5_000,
    issuer: "demo",
    audience: ["web", "ios"],
    audienceClaim: "azp",
  };
  expect(entry()).toEqual({ ...changed, keyFile: "key.pem" });
  expect((await issuer("--write", "orgs/{org}/")).stderr).toContain("{claim:NAME}");
  expect((await issuer("--key-file", "missing.pem")).stderr).toContain("ENOENT");
  expect((await issuer("--tenants", "T1")).code).toBe(2);
  expect(entry()).toEqual({ ...changed, keyFile: "key.pem" });

  const literal = await issuer("--write", "{app:config}/");
  expect(literal).toMatchObject({ code: 0, stderr: expect.stringContaining("{claim:NAME}") });
  const asJson = await issuer("--write", "{app:config}/", "--json");
  expect(asJson.stderr).toContain("{claim:NAME}");
  expect(JSON.parse(asJson.stdout).warnings).toEqual([expect.stringContaining("{app:config}/")]);
  const findings = await checkIssuers(
    { users: {}, issuers: { app: entry() } },
    dirname(env["VC_ACCESS_FILE"] ?? ""),
  );
  expect(findings.at(-1)?.message).toContain('"{app:config}/" of issuer app has literal text');
});

it("answers whether an end user may do something", async () => {
  const keys = ["--issuer", "demo", "--audience", "a", "--jwks", "https://id.example/keys"];
  const write = ["--write", "users/{sub}/", "teams/{claim:org_id}/"];
  await runCommand(["access issuer", "app", ...keys, ...write], env);
  const test = async (...words: string[]) =>
    (await runCommand(["access test", ...words], env)).code;
  expect(await test("app:ann", "write", "users/ann/k")).toBe(0);
  expect(await test("app:ann", "write", "users/bob/k")).toBe(6);
  expect(await test("app:ann", "write", "teams/o1/k")).toBe(6);
  expect(await test("app:ann", "write", "teams/o1/k", "--claims", '{"org_id":"o1"}')).toBe(0);
  expect(await test("app:ann", "monitor", "--claims", "[]")).toBe(2);
  expect(await test("app:a/b", "monitor")).toBe(2);
  expect(await test("other:ann", "monitor")).toBe(2);
});
