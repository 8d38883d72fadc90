/** What each user may do at the HTTP port: every route, asked by every role. */
import { createServer, type IncomingHttpHeaders, request } from "node:http";
import { freePorts } from "@vclock/toolkit/ports";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { TestAuthority } from "./support/certificates.js";
import { startMember } from "./support/cluster.js";
import { alone, type Answer, ask, OURS, post, ROUTE_NEEDS, three, value } from "./support/http.js";
import { collectLog } from "./support/log-lines.js";
import { waitFor } from "./support/wait-for.js";

const USERS = {
  reader: { read: ["a/"] },
  writer: { write: ["a/"] },
  lister: { list: ["a/", "c/"] },
  watcher: { watch: ["a/"] },
  monitor: { monitor: true },
  administrator: { administer: true },
} as const;
/** `stranger` has no token, or an unknown one. */
type Role = keyof typeof USERS | "stranger";
const ROLES: readonly Role[] = [...(Object.keys(USERS) as Role[]), "stranger"];

/** Makes requests in the name of a user. */
class Visit {
  constructor(
    readonly server: RunningServer,
    readonly access: TestAccess,
  ) {}

  /** At a server that knows these users. */
  static async of(users: Parameters<typeof TestAccess.of>[0]): Promise<Visit> {
    const access = await TestAccess.of(users);
    return new Visit(await alone({ accessFile: access.path }), access);
  }

  as(user: string): Record<string, string> {
    return { authorization: `Bearer ${this.access.token(user)}` };
  }

  get(user: string, path: string): Promise<Answer> {
    return ask(this.server, path, this.as(user));
  }

  post(user: string, path: string, body: object): Promise<Answer> {
    return ask(this.server, path, { ...OURS, ...this.as(user) }, "POST", JSON.stringify(body));
  }
}

/** The answer's status, without waiting for its end: the stream of news has none. */
function statusOf(server: RunningServer, route: string, headers: Record<string, string>) {
  const [method = "", template = ""] = route.split(" ");
  const path = template.replace("{key}", "a%2Fx").replace("{file}", "");
  return new Promise<number>((resolve, reject) => {
    const query = method === "GET" && path.startsWith("/api/") ? "?key=a/x" : "";
    const options = { host: "127.0.0.1", port: server.adminPort, path: path + query, method };
    const asking = request({ ...options, headers: { ...OURS, ...headers } }, (response) => {
      resolve(response.statusCode ?? 0);
      response.destroy();
    });
    asking.on("error", reject);
    const body = { key: "a/x", value: value("v"), context: "none", a: "s1", b: "s2", server: "s1" };
    asking.end(/GET|DELETE/.test(method) ? undefined : JSON.stringify(body));
  });
}

const ALL = ROLES;
const USERS_ONLY = ROLES.filter((role) => role !== "stranger");
const ALLOWED: Readonly<Record<string, readonly Role[]>> = {
  "GET /healthz": ALL,
  "GET /readyz": ALL,
  "GET /clock": ALL,
  "GET /status": ["monitor", "administrator"],
  "GET /metrics": ["monitor", "administrator"],
  "GET /{file}": ALL,
  "GET /api/me": USERS_ONLY,
  "GET /api/cluster": ["monitor", "administrator"],
  "GET /api/self": ["monitor", "administrator"],
  "GET /api/events": USERS_ONLY,
  "GET /api/keys": ["lister"],
  "GET /api/key": ["reader", "writer"],
  "GET /api/trace": ["administrator"],
  "GET /api/users": ["administrator"],
  "GET /api/storage": ["administrator"],
  "GET /api/user": ["administrator"],
  "POST /api/usage": ["administrator"],
  "POST /api/update": ["writer"],
  "POST /api/delete": ["writer"],
  "POST /api/resolve": ["writer"],
  "POST /api/playground/cut": ["administrator"],
  "POST /api/playground/heal": ["administrator"],
  "POST /api/playground/pause": ["administrator"],
  "POST /api/playground/resume": ["administrator"],
  "POST /api/playground/restart": ["administrator"],
  "GET /v1/keys/{key}": ["reader", "writer"],
  "PUT /v1/keys/{key}": ["writer"],
  "DELETE /v1/keys/{key}": ["writer"],
  "POST /v1/counters/{key}": ["writer"],
  "GET /v1/keys": ["lister"],
  "POST /v1/batch": ["reader", "writer"],
  "GET /v1/changes": ["watcher"],
  "GET /v1/status": ["monitor", "administrator"],
  "GET /v1/openapi.json": ALL,
  "GET /v1/backup": ["administrator"],
  "POST /v1/backup/saved": ["administrator"],
  "POST /v1/erase": ["administrator"],
  "GET /v1/spaces": ["administrator"],
  "POST /v1/spaces/remove": ["administrator"],
  "GET /v1/move": ["administrator"],
  "POST /v1/move": ["administrator"],
};

describe("each route and each role", () => {
  it("allows what the rules say, and rejects everything else", async () => {
    const visit = await Visit.of(USERS);
    expect(Object.keys(ALLOWED)).toEqual(Object.keys(ROUTE_NEEDS));
    for (const [route, allowed] of Object.entries(ALLOWED)) {
      for (const role of ROLES) {
        const status = await statusOf(visit.server, route, visit.as(role));
        const expected = allowed.includes(role) ? "allowed" : role === "stranger" ? 401 : 403;
        const found = status === 401 || status === 403 ? status : "allowed";
        expect([route, role, found]).toEqual([route, role, expected]);
      }
      const bare = await statusOf(visit.server, route, {});
      expect([route, bare === 401]).toEqual([route, !allowed.includes("stranger")]);
    }
  });

  it("rejects names of other hosts everywhere but in health checks", async () => {
    const server = await alone();
    for (const route of [...Object.keys(ROUTE_NEEDS), "GET /", "GET /nothing"]) {
      expect([route, await statusOf(server, route, { host: "rebind.example" })]).toEqual([
        route,
        route === "GET /healthz" || route === "GET /readyz" ? 200 : 403,
      ]);
    }
  });
});

describe("a user", () => {
  it("is told their name and permissions", async () => {
    const visit = await Visit.of(USERS);
    expect((await visit.get("lister", "/api/me")).body).toEqual({
      user: "lister",
      isProtected: true,
      may: {
        read: [],
        write: [],
        list: ["a/", "c/"],
        watch: [],
        administer: false,
        monitor: false,
      },
    });
    const unknown = await visit.get("somebody", "/api/me");
    expect(unknown).toMatchObject({ status: 401, body: { error: { reason: "unauthorized" } } });
    expect(unknown.headers["www-authenticate"]).toBe("Bearer");
    const malformed = await ask(visit.server, "/api/me", { authorization: "Basic eDp5" });
    expect(malformed.status).toBe(401);
  });

  it("may do everything without an access file, whatever token comes along", async () => {
    const { body } = await ask(await alone(), "/api/me", { authorization: "Bearer x" });
    const all = [""];
    expect(body).toMatchObject({
      isProtected: false,
      may: { read: all, write: all, list: all, watch: all, administer: true, monitor: true },
    });
  });

  it("sees only their keys, page by page", async () => {
    const users = { ...USERS, all: { write: [""], list: [""] } };
    const visit = await Visit.of(users);
    for (const key of ["a/1", "a/2", "b/1", "c/1", "d/1"]) {
      const written = await visit.post("all", "/api/update", { key, value: value("v") });
      expect(written.status).toBe(200);
    }
    const keys: string[] = [];
    let after = "";
    for (let page = 0; page < 9; page++) {
      const { body } = await visit.get("lister", `/api/keys?limit=1${after}`);
      for (const { key } of body.keys) keys.push(key);
      if (body.after === null) break;
      after = `&after=${encodeURIComponent(body.after)}`;
    }
    expect(keys).toEqual(["a/1", "a/2", "c/1"]);
    const found = await visit.get("lister", "/api/keys?search=1");
    expect(found.body).toEqual({
      keys: [
        { key: "a/1", siblings: 1 },
        { key: "c/1", siblings: 1 },
      ],
      after: null,
    });
  });

  it("reads and changes only their keys", async () => {
    const visit = await Visit.of(USERS);
    const update = (key: string) => visit.post("writer", "/api/update", { key, value: value("v") });
    expect((await update("a/x")).status).toBe(200);
    expect(await update("b/x")).toMatchObject({
      status: 403,
      body: { error: { reason: "not-allowed" } },
    });
    expect((await visit.get("reader", "/api/key?key=a/x")).status).toBe(200);
    expect((await visit.get("reader", "/api/key?key=b/x")).status).toBe(403);
  });

  it("without a token is `anonymous`, and may sign in for more", async () => {
    const users = { ...USERS, anonymous: { read: ["a/"] } };
    const { server } = await Visit.of(users);
    expect((await ask(server, "/api/me")).body.user).toBe("anonymous");
    expect((await ask(server, "/api/key?key=a/x")).status).toBe(200);
    expect(await ask(server, "/api/key?key=b/x")).toMatchObject({
      status: 401,
      body: { error: { reason: "not-allowed" } },
    });
  });

  it("without a token are refusals only where programs ask", async () => {
    const { log, lines } = collectLog("s1");
    const access = await TestAccess.of(USERS);
    const server = await alone({ accessFile: access.path, log });
    const refusals = () => lines.filter(({ event }) => event === "refused").length;
    for (const path of ["/", "/api/me", "/api/cluster"]) await ask(server, path);
    expect(refusals()).toBe(0);
    for (const path of ["/status", "/metrics", "/v1/backup"]) await ask(server, path);
    expect(refusals()).toBe(3);
    await ask(server, "/api/me", { authorization: "Bearer wrong" });
    expect(refusals()).toBe(4);
  });

  it("who may not read a key learns nothing about it from events", async () => {
    const users = { writer: { write: ["a/", "b/"] }, auditor: { administer: true, read: ["a/"] } };
    const visit = await Visit.of(users);
    for (const key of ["a/open", "b/secret"]) {
      await visit.post("writer", "/api/update", { key, value: value("v") });
    }
    const { body } = await visit.get("auditor", "/api/trace");
    expect(JSON.stringify(body)).toContain("a/open");
    expect(JSON.stringify(body)).not.toContain("secret");
  });
});

describe("requests to other members", () => {
  it("carry the user's token", async () => {
    const access = await TestAccess.of(USERS);
    const { path: accessFile } = access;
    // The file of s3 is another one: it knows none of these tokens.
    const { path: otherFile } = await TestAccess.of(USERS);
    const [s1] = (await three({
      s1: { accessFile },
      s2: { accessFile },
      s3: { accessFile: otherFile },
    })) as [RunningServer];
    const visit = new Visit(s1, access);
    const { body } = await visit.get("monitor", "/api/cluster");
    const why = "s3 rejected the user: The token is unknown, or was revoked.";
    expect(body.members).toMatchObject([{ status: {} }, { status: {} }, { why }]);
    const write = (server: string, key = "a/x") =>
      visit.post("writer", "/api/update", { key, value: value("v"), server });
    expect(await write("s2")).toMatchObject({ status: 200, body: { server: "s2" } });
    expect((await write("s2", "b/x")).status).toBe(403);
    // With `unauthorized`, the page would ask for another token.
    const error = { reason: "not-allowed", message: why };
    expect(await write("s3")).toMatchObject({ status: 403, body: { error } });
  });

  it("stay within the user's permissions at a member that knows no users yet", async () => {
    const access = await TestAccess.of({
      writer: { write: ["a/"], list: ["a/"] },
      auditor: { administer: true },
    });
    const [s1, s2] = (await three({ s1: { accessFile: access.path } })) as [
      RunningServer,
      RunningServer,
    ];
    const visit = new Visit(s1, access);
    const update = { value: value("v"), consistency: "all" };
    await post(s2, "/api/update", { key: "b/secret", ...update });
    const written = await visit.post("writer", "/api/update", {
      key: "a/x",
      server: "s2",
      ...update,
    });
    expect(written.status).toBe(200);
    const refused = [
      await visit.post("writer", "/api/update", { key: "b/secret", server: "s2", ...update }),
      await visit.post("writer", "/api/delete", { key: "b/secret", server: "s2" }),
      await visit.get("writer", "/api/key?key=b/secret&server=s2"),
    ];
    expect(refused.map(({ status }) => status)).toEqual([403, 403, 403]);
    const { body } = await visit.get("writer", "/api/keys?server=s2");
    expect(body).toEqual({ keys: [{ key: "a/x", siblings: 1 }], after: null });
    const heard = news(visit, visit.as("auditor"));
    await waitFor("events of s2", () => /"server":"s2".*"kind":"accepted"/.test(heard.text));
    expect(heard.text).not.toContain("secret");
  });

  it("go over TLS, and without the token to a member that has none yet", async () => {
    const authority = await TestAuthority.create();
    const access = await TestAccess.of(USERS);
    const [port = 0, adminPort = 0, plainPort = 0] = await freePorts(3);
    const asked: IncomingHttpHeaders[] = [];
    // The page of a server of the first release.
    const plain = createServer(({ headers }, response) => {
      asked.push(headers);
      response.end(JSON.stringify({ name: "s3", status: { phase: "serving" } }));
    }).listen(plainPort, "127.0.0.1");
    onTestFinished(() => void plain.close());
    const host = "127.0.0.1";
    const members = [
      { name: "s1", host, port: 0 },
      { name: "s2", host, port, adminPort },
      { name: "s3", host, port: 1, adminPort: plainPort },
    ];
    const start = async (name: string, admin: number) =>
      startMember(name, {
        members,
        admin: { port: admin },
        accessFile: access.path,
        tls: await authority.filesFor(name),
        allowUnprotected: true,
      });
    const [s1] = await Promise.all([start("s1", 0), start("s2", adminPort)]);
    const { body } = await new Visit(s1, access).get("monitor", "/api/cluster");
    expect(body.members).toMatchObject([
      { name: "s1" },
      { page: `https://127.0.0.1:${adminPort}/`, status: { name: "s2" } },
      { status: { phase: "serving" } },
    ]);
    // s2 asks for the clock as it starts, and s1 for the status.
    expect(asked.map(({ authorization }) => authorization)).toEqual([undefined, undefined]);
  });
});

describe("a limit of requests", () => {
  it("answers 429, and says when to try again", async () => {
    const visit = await Visit.of({ slow: { read: ["a/"], requestsPerSecond: 2 } });
    const answers = [];
    for (let i = 0; i < 3; i++) answers.push(await visit.get("slow", "/api/me"));
    expect(answers.map(({ status }) => status)).toEqual([200, 200, 429]);
    expect(answers.at(-1)).toMatchObject({
      headers: { "retry-after": "1" },
      body: { error: { reason: "busy", message: "slow may make 2 requests per second" } },
    });
  });
});

/** The news of one reader, until the server ends them. */
function news({ server }: Visit, headers: Record<string, string>) {
  const heard = { text: "", isOver: false };
  const options = { host: "127.0.0.1", port: server.adminPort, path: "/api/events" };
  request({ ...options, headers }, (response) => {
    response.setEncoding("utf8").on("data", (chunk: string) => (heard.text += chunk));
    response.on("close", () => (heard.isOver = true));
  }).end();
  return heard;
}

describe("the news", () => {
  it("name the members to a user who may not monitor, and why there is no more", async () => {
    const visit = await Visit.of(USERS);
    const heard = news(visit, visit.as("reader"));
    await waitFor("news", () => heard.text.includes("event: cluster"));
    const [, data = ""] = /^event: cluster\ndata: (.*)$/m.exec(heard.text) ?? [];
    const { members } = JSON.parse(data);
    expect(members).toEqual([
      { name: "s1", isSelf: true, isConnected: false, isHidden: true, why: expect.any(String) },
    ]);
    expect(heard.text).not.toContain("event: trace");
  });

  it("end when permissions change, and a revoked token is unknown from then on", async () => {
    const visit = await Visit.of(USERS);
    const heard = news(visit, visit.as("reader"));
    await waitFor("news", () => heard.text.includes("event: cluster"));
    const { reader: _, ...others } = USERS;
    await visit.access.write(others);
    await waitFor("the end", () => heard.isOver);
    expect((await visit.get("reader", "/api/me")).status).toBe(401);
    expect((await visit.get("writer", "/api/me")).status).toBe(200);
  });
});
