/** The rules of HTTP that proxies and client libraries rely on. */
import { connect } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { alone, ask } from "./support/http.js";
import { collectLog } from "./support/log-lines.js";
import { waitFor } from "./support/wait-for.js";

const TEXT = { "content-type": "text/plain" };

/** A connection on which a test writes HTTP itself. */
function raw(server: RunningServer, text: string) {
  const socket = connect(server.adminPort ?? 0, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  const heard = { text: "", isOver: false, socket };
  socket.setEncoding("utf8").on("data", (chunk: string) => (heard.text += chunk));
  socket.on("error", () => undefined).on("close", () => (heard.isOver = true));
  socket.write(text);
  return heard;
}

const put = (key: string, value: string, length = value.length) =>
  `PUT /v1/keys/${key} HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\nContent-Length: ${length}\r\n\r\n${value}`;
const get = (key: string) => `GET /v1/keys/${key} HTTP/1.1\r\nHost: localhost\r\n\r\n`;

describe("a path", () => {
  it.each([
    ["/v1/keys/k", "HEAD, GET, PUT, DELETE, OPTIONS"],
    ["/v1/keys", "HEAD, GET, OPTIONS"],
    ["/v1/batch", "POST, OPTIONS"],
    ["/v1/changes", "HEAD, GET, OPTIONS"],
  ])("%s names its methods", async (path, allow) => {
    const server = await alone();
    expect(await ask(server, path, {}, "OPTIONS")).toMatchObject({
      status: 204,
      headers: { allow },
    });
    const answer = await ask(server, path, {}, "PATCH");
    expect(answer).toMatchObject({ status: 405, headers: { allow } });
    expect(answer.body.code).toBe("method-not-allowed");
    expect((await ask(server, "/v1/nothing", {}, "OPTIONS")).status).toBe(404);
  });

  it("has the headers of GET for HEAD, too", async () => {
    const server = await alone();
    await ask(server, "/v1/keys/k", TEXT, "PUT", "v");
    for (const path of ["/v1/keys/k", "/v1/keys", "/v1/status", "/v1/openapi.json"]) {
      const { headers } = await ask(server, path);
      const head = await ask(server, path, {}, "HEAD");
      expect([path, head.status, head.body]).toEqual([path, 200, ""]);
      expect(head.headers["content-type"]).toBe(headers["content-type"]);
    }
    const head = await ask(server, "/v1/changes", { accept: "text/event-stream" }, "HEAD");
    expect(head.headers["content-type"]).toMatch(/^text\/event-stream/);
  });
});

it("no proxy keeps an answer, changes it, or takes it for another's", async () => {
  const server = await alone({ allowedOrigins: ["https://app.example"] });
  const blind = { ...TEXT, "vclock-context": "none" };
  const answers = [
    await ask(server, "/v1/keys/k"),
    await ask(server, "/v1/keys/k", blind, "PUT", "a"),
    await ask(server, "/v1/keys/k"),
    await ask(server, "/v1/keys/k", { accept: "image/png" }),
    await ask(server, "/v1/keys/k", blind, "PUT", "b"),
    await ask(server, "/v1/keys/k", { origin: "https://app.example" }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([404, 200, 200, 406, 200, 300]);
  for (const { headers } of answers) {
    expect(headers).toMatchObject({
      "cache-control": "no-store, no-transform",
      vary: "Accept, Origin",
    });
  }
});

it("responses that a route writes itself have the headers of all others, once", async () => {
  const server = await alone();
  const operations = JSON.stringify({ operations: [{ method: "GET", key: "k" }] });
  const answers = [
    await ask(server, "/v1/batch", TEXT, "POST", operations),
    await ask(server, "/v1/changes?once=true"),
    await ask(server, "/v1/keys/k", {}, "OPTIONS"),
  ];
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 204]);
  for (const { headers } of answers) {
    expect(headers).toMatchObject({
      "cache-control": "no-store, no-transform",
      "content-security-policy": "default-src 'none'; frame-ancestors 'none'",
      "x-content-type-options": "nosniff",
    });
  }
});

it.each<[Record<string, string>, string]>([
  [{ accept: "text/plain;q=0, */*" }, "application/json"],
  [{ accept: "application/json;q=0.1, text/*" }, "text/plain; charset=utf-8"],
  [{ accept: "text/html, */*; q=.2" }, "text/plain; charset=utf-8"],
])("the most exact range of %j counts", async (headers, type) => {
  const server = await alone();
  await ask(server, "/v1/keys/k", TEXT, "PUT", "v");
  expect((await ask(server, "/v1/keys/k", headers)).headers["content-type"]).toBe(type);
});

describe("a value", () => {
  it.each<[Record<string, string>, number, string]>([
    [{ "content-type": "multipart/form-data; boundary=x" }, 415, "--data-binary"],
    [{ "content-encoding": "gzip" }, 415, "gzip"],
    [{ "content-range": "bytes 0-0/2" }, 400, "whole value"],
  ])("is not stored with %j", async (headers, status, why) => {
    const server = await alone();
    const answer = await ask(server, "/v1/keys/k", headers, "PUT", "v");
    expect(answer).toMatchObject({ status, body: { applied: "no" } });
    expect(answer.body.detail).toContain(why);
    expect(server.status().keys).toBe(0);
  });

  it("may be empty, but not missing", async () => {
    const server = await alone();
    const missing = raw(server, "PUT /v1/keys/k HTTP/1.1\r\nHost: localhost\r\n\r\n");
    await waitFor("the answer", () => missing.text.includes("The value is missing"));
    expect((await ask(server, "/v1/keys/k", TEXT, "PUT", "")).status).toBe(200);
    expect((await ask(server, "/v1/keys/k")).body).toBe("");
  });

  it("can arrive slowly, but is stored only when it is complete", async () => {
    const { log, lines } = collectLog("s1");
    const server = await alone({ log, limits: { clientBytesMax: 8_000_000 } });
    const aborted = Array.from({ length: 20 }, () => raw(server, put("k", "abc", 1_000_000)));
    const slow = raw(server, put("slow", "", 10));
    for (const letter of "0123456789") {
      slow.socket.write(letter);
      await ask(server, "/v1/status");
    }
    await waitFor("the answer", () => slow.text.includes('"key":"slow"'));
    for (const { socket } of aborted) socket.destroy();
    // The memory for the others is free again.
    await ask(server, "/v1/keys/other", TEXT, "PUT", "v");
    expect((await ask(server, "/v1/keys")).body.keys).toMatchObject([
      { key: "other" },
      { key: "slow" },
    ]);
    expect(lines.filter(({ event }) => event === "admin-failed")).toEqual([]);
  });
});

it("a connection may be idle for longer than load balancers keep it", async () => {
  const heard = raw(await alone(), get("k"));
  await waitFor("the answer", () => heard.text.includes('"absent"'));
  expect(Number(/^Keep-Alive: timeout=(\d+)/im.exec(heard.text)?.[1])).toBeGreaterThan(60);
});

describe("requests that do not wait for answers", () => {
  it("see the updates before them, in order", async () => {
    const server = await alone();
    const requests = Array.from({ length: 50 }, (_, i) => put("k", `<${i}>`) + get("k"));
    const heard = raw(server, requests.join(""));
    await waitFor("the last answer", () => heard.text.endsWith("<49>"));
    const values = [...heard.text.matchAll(/<(\d+)>/g)].map(([, i]) => Number(i));
    expect(values).toEqual(requests.map((_, i) => i));
  });
});

it("carries out a batch whose client does not wait for the response", async () => {
  const server = await alone();
  const operations = Array.from({ length: 200 }, (_, i) => ({
    method: "PUT",
    key: `k${i}`,
    value: i,
  }));
  const body = JSON.stringify({ operations });
  const head = `POST /v1/batch HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: ${body.length}`;
  raw(server, `${head}\r\n\r\n${body}`).socket.end();
  await waitFor("all updates", () => server.status().keys === 200);
});
