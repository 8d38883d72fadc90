/** End users with the JWTs of an issuer. */
import { createHmac, randomUUID } from "node:crypto";
import { jwtPart } from "@vclock/toolkit/jwt";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { defaults, TestClient, valueOf } from "./support/client.js";
import { TestIssuer } from "./support/issuer.js";
import { serve } from "./support/sign-in.js";
import { FAR, Host, HOSTS, isFramed, TRANSPORTS } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

const PATIENT = { timeout: 30_000 };
const OWN = { write: ["users/{sub}/"], watch: ["users/{sub}/"] };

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
    const shared = `${jwtPart({ alg: "HS256" })}.${payload}`;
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
      `${jwtPart({ alg: "none" })}.${payload}.`,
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

it("a write counts each of its keys as a request only if it returns their versions", async () => {
  const issuer = await TestIssuer.start();
  const { server } = await serve({ app: issuer.entry({ ...OWN, requestsPerSecond: 10 }) });
  const outcomeAfterWrite = async (user: string, returnVersions: boolean) => {
    const client = await TestClient.withToken(server.port, issuer.token(user));
    const change = { value: valueOf("v"), context: undefined, ttlMs: undefined };
    const others = Array.from({ length: 159 }, (_, at) => ({
      key: `users/${user}/${at}`,
      ...change,
    }));
    const key = `users/${user}/first`;
    const id = client.post({
      type: "update",
      key,
      ...defaults({}),
      ...change,
      others,
      returnVersions,
    });
    expect(await client.reply(id)).toMatchObject({ type: "writeReply" });
    return client.update(key, "next");
  };
  expect(await outcomeAfterWrite("ann", false)).toMatchObject({ type: "writeReply" });
  expect(await outcomeAfterWrite("bob", true)).toMatchObject({ code: "overloaded" });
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

describe("the tokens of real providers", () => {
  it("can name one of several audiences", async () => {
    const issuer = await TestIssuer.start();
    const { who } = await serve({
      app: { ...issuer.entry(OWN), audience: ["web", "ios"] as never },
    });
    const tokens = ["web", ["x", "ios"], "todo", "we", []].map((aud) => issuer.token("a", { aud }));
    expect(await Promise.all(tokens.map(who))).toEqual(["app:a", "app:a", 401, 401, 401]);
  });

  it.each([
    ["client_id", "client1", { token_use: "access", "cognito:groups": ["a"] }],
    ["azp", "https://app.example", { org_id: "org_1" }],
  ])("can name the app in %s, if the access file says so", async (audienceClaim, app, more) => {
    const [issuer, strict] = [await TestIssuer.start(), await TestIssuer.start()];
    const { who, get } = await serve({
      app: issuer.entry({ audience: app, audienceClaim }),
      strict: strict.entry({ audience: app }),
    });
    const claims = { aud: undefined, [audienceClaim]: app, ...more };
    expect(await who(issuer.token("u1", claims))).toBe("app:u1");
    expect(await who(issuer.token("u1", { ...claims, [audienceClaim]: "other" }))).toBe(401);
    expect(await who(issuer.token("u1", { aud: app }))).toBe(401);
    expect(JSON.stringify((await get(strict.token("u1", claims))).body)).toContain("audienceClaim");
  });

  it("can have 200 groups, and a longer one is called too long", async () => {
    const issuer = await TestIssuer.start("RS256");
    const { get, server } = await serve({ app: issuer.entry({ write: ["g/{claim:groups}/"] }) });
    const groups = Array.from({ length: 201 }, () => randomUUID());
    const token = issuer.token("ann", { groups: groups.slice(1), pad: "x".repeat(1_500) });
    expect(token.length).toBeGreaterThan(12_000);
    expect((await get(token)).body.may.write).toHaveLength(200);
    const ann = await TestClient.withToken(server.port, token);
    expect(await ann.update(`g/${groups[200]}/k`, "v")).toMatchObject({ type: "writeReply" });
    const refusal = async (claims: object) =>
      JSON.stringify((await get(issuer.token("ann", claims))).body);
    expect(await refusal({ groups })).toContain("has more than 200 values");
    expect(await refusal({ pad: "x".repeat(10_500) })).toContain("The token is too long");
  });

  it("are rejected if they have another purpose", async () => {
    const issuer = await TestIssuer.start();
    const { who } = await serve({ app: issuer.entry(OWN) });
    for (const typ of ["JWT", "at+jwt", "application/AT+JWT", undefined])
      expect(await who(issuer.token("ann", {}, { typ }))).toBe("app:ann");
    for (const typ of ["logout+jwt", "secevent+jwt", "dpop+jwt", "", 7, null])
      expect(await who(issuer.token("ann", {}, { typ }))).toBe(401);
    const events = { "http://schemas.openid.net/event/backchannel-logout": {} };
    expect(await who(issuer.token("ann", { events }))).toBe(401);
  });

  it("keep the users and groups of tenants apart", async () => {
    const issuer = await TestIssuer.start();
    const write = ["users/{sub}/", "groups/{claim:roles}/", "all/{claim:tid}/"];
    const entry = issuer.entry({ issuer: "https://login.example/{tenantid}/v2.0", write });
    const { who, get, access } = await serve({ app: entry });
    const token = (tid: string, more = {}) =>
      issuer.token("ann", { iss: `https://login.example/${tid}/v2.0`, tid, roles: "r", ...more });
    expect((await get(token("T1"))).body).toMatchObject({
      user: "app:T1.ann",
      may: { write: ["users/T1.ann/", "groups/T1.r/", "all/T1/"] },
    });
    expect(await who(token("T2", { tid: undefined }))).toBe("app:T2.ann");
    const wrong = ["", "T1.x", "a/b", "{tenantid}"].map((tid) => token(tid));
    wrong.push(token("T2", { tid: "T1" }), token("T1", { sub: "" }));
    expect(await Promise.all(wrong.map(who))).toEqual(wrong.map(() => 401));
    await access.write({}, { app: { ...entry, tenants: ["T1"] } });
    await vi.waitFor(async () => expect(await who(token("T2"))).toBe(401), PATIENT);
    expect(await who(token("T1"))).toBe("app:T1.ann");
  });

  it("are rejected if their key is for another tenant", async () => {
    const issuer = await TestIssuer.start();
    const iss = (tenant: string) => `https://login.example/${tenant}/v2.0`;
    const key = { ...JSON.parse(issuer.jwks).keys[0], issuer: iss("T1") };
    issuer.fault = (response) => response.end(JSON.stringify({ keys: [{ kty: "new" }, key] }));
    const { who } = await serve({ app: issuer.entry({ issuer: iss("{tenantid}") }) });
    expect(await who(issuer.token("ann", { iss: iss("T1") }))).toBe("app:T1.ann");
    expect(await who(issuer.token("ann", { iss: iss("T2") }))).toBe(401);
  });
});

it("a prefix can name a claim, and each valid value of it grants keys", async () => {
  const issuer = await TestIssuer.start();
  const write = [
    "orgs/{claim:app_metadata.org}/",
    "teams/{claim:https://app.example/team}/",
    "groups/{claim:cognito:groups}:",
    "meta/{claim:https://app.example/meta.id}/",
    "odd/{claim:constructor.name}/",
  ];
  const { get, server } = await serve({ app: issuer.entry({ write }) });
  const token = issuer.token("ann", {
    app_metadata: { org: "o1" },
    "https://app.example/team": "$&{sub}",
    "cognito:groups": ["a", "b", "", "a/b", "a:b", "a b", "x".repeat(191), 7, null, ["c"]],
    "https://app.example/meta": { id: "m:1" },
  });
  const granted = ["orgs/o1/", "teams/$&{sub}/", "groups/a:", "groups/b:", "meta/m:1/"];
  expect((await get(token)).body.may.write).toEqual(granted);
  expect((await get(issuer.token("bob"))).body.may.write).toEqual([]);
  const ann = await TestClient.withToken(server.port, token);
  expect(await ann.update("orgs/o1/k", "v")).toMatchObject({ type: "writeReply" });
  expect(await ann.update("orgs/o2/k", "v")).toMatchObject({ reason: "not-allowed" });
});
