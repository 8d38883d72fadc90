/** End users with the JWTs of an issuer. */
import { createHmac } from "node:crypto";
import { writeFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { IssuerEntry } from "../src/access/access-list.js";
import { TestAccess } from "./support/access.js";
import { TestClient } from "./support/client.js";
import { freshDir } from "./support/cluster.js";
import { alone, ask, OURS } from "./support/http.js";
import { encoded, TestIssuer } from "./support/issuer.js";
import { FAR, Host, HOSTS, isFramed, TRANSPORTS } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

const PATIENT = { timeout: 30_000 };
const OWN = { write: ["users/{sub}/"], watch: ["users/{sub}/"] };

async function serve(issuers: Record<string, IssuerEntry>, users = {}) {
  const access = await TestAccess.of(users, issuers);
  const server = await alone({ accessFile: access.path });
  const get = (token: string, path = "/api/me") =>
    ask(server, path, { ...OURS, authorization: `Bearer ${token}` });
  /** The name of the user, or the status of the rejection. */
  const who = async (token: string): Promise<string | number> => {
    const { status, body } = await get(token);
    return status === 200 ? body.user : status;
  };
  return { access, server, get, who };
}

/** Moves `Date` alone, in this process. */
function skip(ms: number): void {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + ms });
  onTestFinished(() => void vi.useRealTimers());
}

describe.each(HOSTS)("at a %s", (kind) => {
  it("an end user has its own keys on each transport, until the token expires", async () => {
    const issuer = await TestIssuer.start();
    const own = ["{{sub}}/"];
    const host = await Host.start(kind, {}, {}, { app: issuer.entry({ write: own, watch: own }) });
    const sub = FAR.slice(1, -1);
    const future = await host.future();
    // Time stands still, so the token lasts until the test moves it.
    skip(0);
    const token = issuer.token(sub, { exp: Date.now() / 1_000 + 0.2, padding: "x".repeat(5_000) });
    const waiting: Promise<string>[] = [];
    const callers = await Promise.all(TRANSPORTS.map((each) => host.withToken(token, each)));
    for (const caller of callers) {
      expect(await caller.update(`${FAR}/${caller.transport}`)).toBe("ok");
      expect(await caller.read(`${FAR}/socket`)).toBe("ok");
      expect(await caller.read(`{${sub}x}/socket`)).toBe("not-allowed");
      expect(await caller.update("{other}/k")).toBe("not-allowed");
      waiting.push(caller.update(`${FAR}/late`, { seen: future }));
    }
    const changes = `http://127.0.0.1:${host.server.adminPort}/v1/changes?since=beginning`;
    const stream = await fetch(changes, { headers: { authorization: `Bearer ${token}` } });
    expect(stream.status).toBe(200);
    const streamed = stream.text().catch(() => "broken");
    await waitFor(
      "the requests to wait",
      () => host.waiting >= callers.length + 1,
      PATIENT.timeout,
    );
    skip(1_000);
    expect(await streamed).toBe("broken");
    // A worker cannot tell whether another one has applied a write.
    const overHttp = kind === "server" ? "unauthorized" : "stopped";
    expect(await Promise.all(waiting)).toEqual(["stopped", "stopped", overHttp, overHttp]);
    await vi.waitFor(() => expect(host.waiting).toBe(0), PATIENT);
    await host.reach(future);
    expect(await host.root.texts(`${FAR}/late`)).toEqual([]);
    for (const caller of callers.filter(({ transport }) => !isFramed(transport)))
      expect(await caller.read(`${FAR}/socket`)).toBe("unauthorized");
    await expect(host.withToken(token, "websocket")).rejects.toThrow("The token has expired.");
  });
});

describe("a JWT", () => {
  it("is rejected unless its signature and all claims are right", async () => {
    const [issuer, stranger] = [await TestIssuer.start(), await TestIssuer.start()];
    const { who, server } = await serve({ app: issuer.entry({ ...OWN, read: ["inbox/{sub}:"] }) });
    const [, payload] = issuer.token("ann").split(".");
    const shared = `${encoded({ alg: "HS256" })}.${payload}`;
    const nowS = Date.now() / 1_000;
    const subjects = ["", "ann/x", "/", "ann:x", "a b", "a\n", "ä", "x".repeat(191), 7, ["ann"]];
    const claims = [
      { exp: undefined },
      { exp: "never" },
      { exp: nowS - 1 },
      { exp: nowS - 3_600 },
      { nbf: nowS + 3_000 },
      { aud: "other" },
      { aud: undefined },
      { iss: stranger.url },
    ];
    const wrong = [
      ...[...subjects, null, undefined].map((sub) => issuer.token(sub)),
      ...claims.map((each) => issuer.token("ann", each)),
      `${encoded({ alg: "none" })}.${payload}.`,
      `${shared}.${createHmac("sha256", issuer.pem).update(shared).digest("base64url")}`,
      issuer.token("bob").replace(/\..*\./, `.${payload}.`),
      stranger.token("ann", { iss: issuer.url }),
      "a.b.c",
    ];
    expect(await Promise.all(wrong.map(who))).toEqual(wrong.map(() => 401));
    expect(stranger.fetches).toBe(0);
    // They do not count as guesses.
    expect(await who(issuer.token("ann", { aud: ["x", "todo"], nbf: nowS + 5 }))).toBe("app:ann");
    await expect(TestClient.withToken(server.port, issuer.token("a/b"))).rejects.toThrow('"sub"');
  });

  it("gives a user who shares nothing with a user of the same name", async () => {
    const [a, b] = [await TestIssuer.start("RS256"), await TestIssuer.start("EdDSA")];
    const issuers = {
      a: a.entry({ write: ["a/{sub}/"], connections: 1 }),
      b: b.entry({ write: ["b/{sub}/"], connections: 1, requestsPerSecond: 1 }),
    };
    const { get, who, server, access } = await serve(issuers, {
      ann: { write: [""], administer: true, connections: 1 },
    });
    const may = async (token: string) => (await get(token)).body.may;
    expect(await may(a.token("ann"))).toMatchObject({ write: ["a/ann/"], administer: false });
    expect(await may(a.token("$&$`|{sub}"))).toMatchObject({ write: ["a/$&$`|{sub}/"] });
    expect(await may(b.token("ann"))).toMatchObject({ write: ["b/ann/"] });
    const connect = (token: string) => TestClient.withToken(server.port, token);
    for (const token of [access.token("ann"), a.token("ann"), b.token("ann"), a.token("anna")])
      await connect(token);
    await expect(connect(a.token("ann"))).rejects.toThrow("a:ann has reached its limit");
    await vi.waitFor(async () => expect(await who(b.token("ann"))).toBe(429), PATIENT);
    expect(await who(b.token("bob"))).toBe("b:bob");
  });
});

describe("the keys of an issuer", () => {
  it("are a temporary error while they cannot be loaded, and are fetched again for an unknown key", async () => {
    const issuer = await TestIssuer.start();
    const { who, get, server } = await serve({ app: issuer.entry(OWN) });
    const token = issuer.token("ann");
    issuer.fault = (response) => response.destroy();
    const [answer] = await Promise.all([
      get(token, "/v1/keys/users/ann/k"),
      expect(TestClient.withToken(server.port, token)).rejects.toThrow("Try again later."),
    ]);
    expect(answer).toMatchObject({ status: 503 });
    issuer.fault = undefined;
    await vi.waitFor(async () => expect(await who(token)).toBe("app:ann"), PATIENT);
    issuer.rotate();
    issuer.fault = (response) => response.writeHead(500).end();
    await vi.waitFor(async () => expect(await who(issuer.token("ann"))).toBe(503), PATIENT);
    expect(await who(token)).toBe("app:ann");
    issuer.fault = undefined;
    await vi.waitFor(async () => expect(await who(issuer.token("ann"))).toBe("app:ann"), PATIENT);
    await vi.waitFor(async () => expect(await who(token)).toBe(401), PATIENT);
  });

  it.each<[string, (response: ServerResponse) => void]>([
    ["fails", (response) => response.writeHead(500).end()],
    ["does not answer", () => undefined],
  ])("are used for a day while the issuer %s", async (_, fault) => {
    const issuer = await TestIssuer.start();
    const { who } = await serve({ app: issuer.entry(OWN) });
    expect(await who(issuer.token("ann"))).toBe("app:ann");
    issuer.fault = fault;
    skip(23 * 3_600_000);
    for (const sub of ["bob", "cy"]) expect(await who(issuer.token(sub))).toBe(`app:${sub}`);
    await vi.waitFor(() => expect(issuer.fetches).toBe(2), PATIENT);
  });

  it("end when the issuer has withdrawn them, or has failed for a day", async () => {
    const issuer = await TestIssuer.start();
    const { who } = await serve({ app: issuer.entry(OWN) });
    const token = issuer.token("ann");
    expect(await who(token)).toBe("app:ann");
    issuer.rotate();
    skip(11 * 60_000);
    await vi.waitFor(async () => expect(await who(token)).toBe(401), PATIENT);
    issuer.fault = (response) => response.writeHead(500).end();
    vi.setSystemTime(Date.now() + 25 * 3_600_000);
    expect(await who(issuer.token("ann"))).toBe(503);
  });

  it.each<[string, (response: ServerResponse) => void]>([
    ["a redirect", (response) => response.writeHead(302, { location: "/other" }).end()],
    ["no JWKS", (response) => response.end("null")],
  ])("are not taken from a response that is %s", async (_, fault) => {
    const issuer = await TestIssuer.start();
    const { who } = await serve({ app: issuer.entry(OWN) });
    issuer.fault = (response) =>
      response.req.url === "/jwks" ? fault(response) : response.end(issuer.jwks);
    expect(await who(issuer.token("ann"))).toBe(503);
  });

  it.each(["pem", "jwks"] as const)("can be in a file, as %s, that changes", async (form) => {
    const issuer = await TestIssuer.start();
    const keyFile = join(await freshDir(), "keys");
    await expect(serve({ app: issuer.entry({ keyFile }) })).rejects.toThrow("ENOENT");
    await writeFile(keyFile, issuer[form]);
    const { who } = await serve({ app: issuer.entry({ keyFile }) });
    expect(await who(issuer.token("ann"))).toBe("app:ann");
    issuer.rotate();
    await writeFile(keyFile, issuer[form]);
    expect(await who(issuer.token("ann"))).toBe("app:ann");
    expect(issuer.fetches).toBe(0);
  });
});

it("a changed access file applies to connected end users", async () => {
  const issuer = await TestIssuer.start();
  const { access, server, who } = await serve({ app: issuer.entry(OWN) });
  const token = issuer.token("ann");
  const ann = await TestClient.withToken(server.port, token);
  expect(await ann.update("users/ann/k", "v")).toMatchObject({ type: "writeReply" });
  await access.write({}, { app: issuer.entry({ read: OWN.write }) });
  await vi.waitFor(async () => {
    expect(await ann.update("users/ann/w", "v")).toMatchObject({ reason: "not-allowed" });
  }, PATIENT);
  expect(await ann.texts("users/ann/k")).toEqual(["v"]);
  await access.write({}, { app: issuer.entry({ ...OWN, audience: "other" }) });
  await vi.waitFor(() => expect(ann.raw.socket.destroyed).toBe(true), PATIENT);
  expect(await who(token)).toBe(401);
});
