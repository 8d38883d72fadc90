/**
 * What programs see of the HTTP port, as snapshots: the OpenAPI document, and the response to each
 * kind of wrong request.
 */
import { expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { alone, ask, OURS } from "./support/http.js";

type Case = readonly [request: string, headers?: Record<string, string>, body?: unknown];

/** One path of each family of routes, and one that the family does not have. */
const PATHS = [
  "/healthz",
  "/clock",
  "/metrics?x",
  "/nothing",
  "/",
  "/api/me",
  "/api/update",
  "/api/nothing",
  "/v1/keys/k",
  "/v1/counters/k",
  "/v1/nothing",
  "/v1/backup",
];
const UNKNOWN = ["/nothing", "/api/nothing", "/v1/nothing"];
const GUARDED = ["/status", "/api/self", "/v1/status", "/v1/backup", ...UNKNOWN];

const gets = (path: string, ...queries: string[]) =>
  queries.map((query): Case => [`GET ${path}?${query}`]);
const puts = (...queries: string[]) =>
  queries.map((query): Case => [`PUT /v1/keys/k?${query}`, {}, "v"]);
const posts = (path: string, ...bodies: unknown[]) =>
  bodies.map((body): Case => [`POST ${path}`, OURS, body]);
const operations = (...given: unknown[]) =>
  posts("/v1/batch", ...given.map((operation) => ({ operations: [operation] })));
const value = { tag: 0, base64: "" };
const get = { method: "GET", key: "k" };
const put = { method: "PUT", key: "k", value: 1 };

const CASES: Readonly<Record<string, readonly Case[]>> = {
  methods: PATHS.flatMap((path) => [[`PATCH ${path}`], [`OPTIONS ${path}`]]),
  paths: [
    ...UNKNOWN.flatMap((path): Case[] => [[`GET ${path}`], [`HEAD ${path}`]]),
    ...posts("/api/nothing", {}),
    ...posts("/api/me", {}),
    ...posts("/api/playground/cut", {}),
    ["GET /api/update"],
    ["HEAD /api/me"],
    ["HEAD /healthz"],
    ["HEAD /v1/keys/k"],
    ["GET /v1"],
    ["GET /v1/keys/"],
    ["GET /v1/keys/%FF"],
    ["GET /v1/keys/{key}"],
    ["GET /v1/backup"],
    ["GET /v1/backup?x=1"],
  ],
  hosts: [...GUARDED, "/healthz", "/clock", "/", "/v1/openapi.json"].map((path) => [
    `GET ${path}`,
    { host: "other.example" },
  ]),
  origins: [
    ["GET /api/self", { origin: "https://other.example" }],
    ["GET /v1/status", { "sec-fetch-site": "cross-site" }],
    ["GET /v1/backup", { "sec-fetch-site": "cross-site" }],
    ["GET /v1/backup", { origin: "https://app.example" }],
    ["POST /api/update", {}, {}],
    ["POST /api/update", { "x-vclock-page": "1" }, {}],
    [
      "OPTIONS /v1/keys/k",
      { origin: "https://app.example", "access-control-request-method": "PUT" },
    ],
  ],
  parameters: [
    ...gets("/v1/keys/k", "x=1", "%FF", "unmerged=1", "unmerged=true&unmerged=true"),
    ...gets("/v1/keys/k", "consistency=two", "timeoutMs=", "timeoutMs=60001", "timeoutMs=1e3"),
    ...gets("/v1/keys", "limit=0", "limit=1001", "values=", "conflicts=no", "delimiters="),
    ...gets("/v1/changes", "since=x", "once=1"),
    ...gets("/v1/status", "x"),
    ...puts("ttlMs=0", "ttlMs=x", "ttlMs=999999999999999", "keepTtl=1"),
    ["POST /v1/counters/k?amount=1.5"],
    ["POST /v1/counters/k?amount=9999999999999999"],
    ["POST /v1/counters/k?retry=true"],
    ...gets("/api/key", "", "key=", "key=k&consistency=two", "key=k&timeoutMs=x", "server=s9"),
    ...gets("/api/keys", "limit=-1"),
    ...gets("/api/trace", "after=x"),
  ],
  headers: [
    ["GET /v1/keys/k", { "vclock-session": "x" }],
    ["GET /v1/changes", { "last-event-id": "x" }],
    ["DELETE /v1/keys/k", { "vclock-context": "x" }],
    ["DELETE /v1/keys/k", { "if-match": "x" }],
    ["PUT /v1/keys/k", { "content-encoding": "gzip" }, "v"],
    ["POST /v1/counters/k", { "idempotency-key": "short" }],
    ["POST /v1/counters/k", { "vclock-context": "none" }],
    ["POST /v1/counters/k", {}, 5],
    ["POST /v1/batch", { "vclock-context": "none" }, { operations: [get] }],
  ],
  bodies: [
    ...posts("/v1/batch", null, [], { x: 1 }, { operations: 1 }, { operations: [] }),
    ...posts("/v1/batch", { operations: [get], atomic: 1 }, { operations: [get, get] }),
    ...posts("/v1/batch", { operations: [get, { ...put, key: "l" }], atomic: true }),
    ...operations(null, { key: "k" }, { ...get, x: 1 }, { ...get, key: 1 }, { ...get, ttlMs: 1 }),
    ...operations({ ...put, keepTtl: 1 }, { ...put, ttlMs: 0.5 }, { ...put, context: 1 }),
    ...operations({ ...put, context: "x" }, { ...put, type: 1 }, { ...put, value: undefined }),
    ...posts("/api/update", [], { value }, { key: 1, value }, { key: "k" }),
    ...posts("/api/update", { key: "k", value: { tag: 0, base64: "?" } }),
    ...posts("/api/update", { key: "k", expiring: { value, ttlMs: 0 } }),
    ...posts("/api/delete", { key: "k", context: "x" }, { key: "k", server: 1 }),
    ...posts("/api/resolve", { key: "k", value }),
  ],
};

/** Headers that Node adds. */
const OF_NODE = /^(date|connection|keep-alive|transfer-encoding|content-length)$/;

/**
 * One paragraph for each request. Headers are listed where they differ from those of the response
 * before.
 */
async function table(server: Parameters<typeof ask>[0], cases: readonly Case[]): Promise<string> {
  const paragraphs = [];
  let before = "";
  for (const [request, headers = {}, body] of cases) {
    const [method, path = ""] = request.split(" ");
    const sent = body === undefined ? undefined : JSON.stringify(body);
    const answer = await ask(server, path, headers, method, sent);
    const received = Object.entries(answer.headers)
      .filter(([name]) => !OF_NODE.test(name))
      .map(([name, text]) => `  ${name}: ${String(text)}\n`)
      .toSorted()
      .join("");
    const asked = [request, JSON.stringify(headers), sent ?? ""].join(" ").trim();
    const shown = `${answer.status} ${JSON.stringify(answer.body)}`;
    paragraphs.push(`${asked}\n${shown}\n${received === before ? "" : received}`);
    before = received;
  }
  return paragraphs.join("\n");
}

it("the OpenAPI document", async () => {
  const { body } = await ask(await alone(), "/v1/openapi.json");
  const sorted = (_: string, part: unknown) =>
    part?.constructor === Object
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part;
  await expect(`${JSON.stringify(body, sorted, 1)}\n`).toMatchFileSnapshot(
    "__snapshots__/http/openapi.txt",
  );
});

it.each(Object.entries(CASES))("wrong %s", async (name, cases) => {
  const server = await alone({ allowedOrigins: ["https://app.example"] });
  await expect(await table(server, cases)).toMatchFileSnapshot(`__snapshots__/http/${name}.txt`);
});

it("wrong tokens", async () => {
  const access = await TestAccess.of({ ann: { write: ["a/"] } });
  const ann = { authorization: `Bearer ${access.token("ann")}` };
  const tokens = [{}, { authorization: "Basic x" }, { authorization: "Bearer x" }, ann];
  const cases: Case[] = [
    ...GUARDED.flatMap((path) => tokens.map((headers): Case => [`GET ${path}`, headers])),
    ["GET /healthz", { authorization: "Basic x" }],
    ["PUT /v1/keys/b?x=1", ann, "v"],
    ["GET /api/key?key=b", ann],
    ["POST /api/delete", { ...OURS, ...ann }, { key: "b" }],
    ["POST /api/playground/cut", { ...OURS, ...ann }, {}],
  ];
  const text = await table(await alone({ accessFile: access.path }), cases);
  await expect(text.replaceAll(access.token("ann"), "ANN")).toMatchFileSnapshot(
    "__snapshots__/http/tokens.txt",
  );
});
