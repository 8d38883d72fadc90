/**
 * The OpenAPI document against the routes and real answers, and which web pages may use the API.
 */
import { readdirSync, readFileSync } from "node:fs";
import { Validator } from "@seriousme/openapi-schema-validator";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, it } from "vitest";
import { CODES } from "../src/http/v1/problem.js";
import { alone, ask, ROUTE_NEEDS } from "./support/http.js";

const TEXT = { "content-type": "text/plain" };

it("the document is valid, and has every route", async () => {
  const { body } = await ask(await alone(), "/v1/openapi.json");
  expect(await new Validator().validate(body)).toEqual({ valid: true });
  const described = Object.entries(body.paths).flatMap(([path, operations]) =>
    Object.keys(operations as object).map((method) => `${method.toUpperCase()} ${path}`),
  );
  const routes = Object.keys(ROUTE_NEEDS).filter((route) => route.includes(" /v1/"));
  expect(described.sort()).toEqual([...routes, "HEAD /v1/keys/{key}"].sort());
  const ids = Object.values(body.paths).flatMap((operations) =>
    Object.values(operations as object).map(({ operationId }) => operationId),
  );
  expect(new Set(ids.filter((id) => /^[a-z][A-Za-z]+$/.test(id ?? ""))).size).toBe(
    described.length,
  );
});

it("the link in every error leads to a heading of the guide", async () => {
  const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
  const server = await alone();
  const { body: error } = await ask(server, "/v1/keys/k");
  const [, file] = /\/blob\/main\/(.+)#absent$/.exec(error.type) ?? [];
  const headings = [...read(`../../../${file}`).matchAll(/^#+ `(.+)`$/gm)].map(([, code]) => code);
  // The dashboard's errors have no links.
  const thrown = readdirSync(new URL("../src", import.meta.url), { recursive: true })
    .map(String)
    .filter((path) => path.endsWith(".ts") && !path.startsWith("http/page/"))
    .flatMap((path) =>
      Array.from(read(`../src/${path}`).matchAll(/new HttpError\([^,]+,\s*"(.+?)"/g)),
    )
    .map(([, code]) => code);
  expect(thrown).toContain("in-memory");
  expect(new Set(headings)).toEqual(new Set([...CODES, ...thrown]));
});

it("real answers are as the document describes them", async () => {
  const server = await alone();
  const { body: document } = await ask(server, "/v1/openapi.json");
  const ajv = new Ajv2020({ strict: false, validateFormats: false });
  ajv.addSchema(document, "api");
  const check = async (route: string, path: string, body?: string, headers = {}) => {
    const [method = "", template = ""] = route.split(" ");
    const answer = await ask(server, path, { ...TEXT, ...headers }, method, body);
    const { responses } = document.paths[template][method.toLowerCase()];
    const [type = ""] = String(answer.headers["content-type"]).split(";");
    const code = responses[answer.status] === undefined ? "default" : String(answer.status);
    const pointer = ["paths", template, method.toLowerCase(), "responses", code, "content", type];
    const parts = pointer.map((part) =>
      encodeURIComponent(part.replaceAll("~", "~0").replaceAll("/", "~1")),
    );
    const validate = ajv.getSchema(`api#/${parts.join("/")}/schema`);
    void validate?.(answer.body);
    expect([route, answer.status, validate?.errors]).toEqual([route, answer.status, null]);
    return answer.status;
  };
  const blind = { "vclock-context": "none" };
  const key = "/v1/keys/k";
  const operations = [
    { method: "GET", key: "k" },
    { method: "GET", key: "none" },
    { method: "PUT", key: "other", value: 1 },
  ];
  const statuses = [
    await check("GET /v1/keys/{key}", key),
    await check("PUT /v1/keys/{key}", key, "a", blind),
    await check("GET /v1/keys/{key}", key),
    await check("PUT /v1/keys/{key}", key, "b", blind),
    await check("GET /v1/keys/{key}", key),
    await check("GET /v1/keys", "/v1/keys?values=true"),
    await check("POST /v1/batch", "/v1/batch", JSON.stringify({ operations })),
    await check("POST /v1/batch", "/v1/batch", "?"),
    await check("GET /v1/status", "/v1/status"),
    await check("DELETE /v1/keys/{key}", key),
    await check("DELETE /v1/keys/{key}", key),
  ];
  expect(statuses).toEqual([404, 200, 200, 200, 300, 200, 200, 400, 200, 200, 200]);
});

it("the results of a batch have no members that the document lacks", async () => {
  const server = await alone();
  const { body: document } = await ask(server, "/v1/openapi.json");
  const { Result, Problem } = document.components.schemas;
  const send = async (...operations: readonly object[]) => {
    const body = JSON.stringify({ operations });
    return (await ask(server, "/v1/batch", TEXT, "POST", body)).body.results;
  };
  const results = [
    ...(await send({ method: "PUT", key: "k", value: [1] }, { method: "GET", key: "none" })),
    ...(await send({ method: "GET", key: "k" })),
    ...(await send({ method: "DELETE", key: "k" })),
  ];
  expect(results[2].versions).toMatchObject([{ type: "application/json", value: [1] }]);
  const known = { ...Result.properties, ...Problem.properties };
  const members = new Set(results.flatMap((result) => Object.keys(result)));
  expect([...members].filter((name) => !(name in known))).toEqual([]);
});

it("pages of other origins may use the API only if they are allowed by name", async () => {
  const allowed = "https://app.example";
  const server = await alone({ allowedOrigins: [allowed] });
  const from = (origin: string) => ({ ...TEXT, origin, "sec-fetch-site": "cross-site" });
  const preflight = { origin: allowed, "access-control-request-method": "PUT" };
  expect((await ask(server, "/v1/keys/k", preflight, "OPTIONS")).headers).toMatchObject({
    "access-control-allow-origin": allowed,
    "access-control-allow-methods": expect.stringContaining("PUT"),
    "access-control-allow-headers": expect.stringContaining("Vclock-Context"),
  });
  const written = await ask(server, "/v1/keys/k", from(allowed), "PUT", "v");
  expect(written).toMatchObject({
    status: 200,
    headers: {
      "access-control-allow-origin": allowed,
      "access-control-expose-headers": expect.stringContaining("Vclock-Context"),
    },
  });
  for (const origin of ["https://other.example", "null", "http://app.example"]) {
    for (const method of ["OPTIONS", "GET", "PUT", "DELETE"]) {
      const body = method === "PUT" ? "w" : undefined;
      const answer = await ask(server, "/v1/keys/k", from(origin), method, body);
      expect([method, origin, answer.status]).toEqual([method, origin, 403]);
      expect(answer.headers["access-control-allow-origin"]).toBeUndefined();
    }
  }
  // The page's own routes stay closed.
  expect((await ask(server, "/api/self", from(allowed))).status).toBe(403);
  expect((await ask(server, "/v1/keys/k")).body).toBe("v");
});
