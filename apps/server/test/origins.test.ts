/** Apps whose pages have a scheme of their own: Capacitor, Tauri and browser extensions. */
import { once } from "node:events";
import { expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { alone, ask } from "./support/http.js";
import { collectLog } from "./support/log-lines.js";
import { socketUrl, webSocketTo } from "./support/raw-connection.js";

const UUID = "0b1d6c1e-52f3-4a7b-9c55-3e8f2a6d4b10";
const EXTENSION = "chrome-extension://abcdefghijklmnopabcdefghijklmnop";

async function outcomesOf(server: RunningServer, origin: string): Promise<object> {
  const headers = { origin, "sec-fetch-site": "cross-site" };
  const asking = { ...headers, "access-control-request-method": "PUT" };
  const preflight = await ask(server, "/v1/keys/k", asking, "OPTIONS");
  const opening = once(webSocketTo(socketUrl(server), { headers: { origin } }), "open");
  return {
    isOpen: await opening.then(Boolean, () => false),
    allowed: preflight.headers["access-control-allow-origin"],
    update: (await ask(server, "/v1/keys/k", headers, "PUT", "v")).status,
    backup: (await ask(server, "/v1/backup", headers)).status,
  };
}

it.each([
  ["capacitor://localhost", "capacitor://localhost", "ionic://localhost"],
  ["tauri://localhost", "tauri://localhost", "tauri://localhost:1"],
  [EXTENSION, EXTENSION, "chrome-extension://other"],
  [`moz-extension://${UUID}`, `moz-extension://${UUID}`, "moz-extension://other"],
  ["moz-extension://*", `moz-extension://${UUID}`, `https://${UUID}`],
  ["safari-web-extension://*", `safari-web-extension://${UUID}`, `moz-extension://${UUID}`],
])("%s admits %s, but not %s", async (allowed, own, other) => {
  const server = await alone({ allowedOrigins: [allowed] });
  const admitted = { isOpen: true, allowed: own, update: 200, backup: 403 };
  expect(await outcomesOf(server, own)).toEqual(admitted);
  for (const origin of [other, "null"])
    expect(await outcomesOf(server, origin)).toEqual({ isOpen: false, update: 403, backup: 403 });
});

it.each([
  "null",
  "*",
  "file://",
  "file://host",
  "localhost:5173",
  "tauri://",
  "tauri://localhost/",
  "tauri://ann@localhost",
  "Tauri://localhost",
  "chrome-extension://*",
  "https://app.example:443",
])("%s cannot be allowed", async (origin) => {
  await expect(alone({ allowedOrigins: [origin] })).rejects.toThrow("is not an origin");
});

it("logs a rejected origin, because a browser hides the response from its page", async () => {
  const { log, lines } = collectLog("s1");
  const server = await alone({ allowedOrigins: ["tauri://localhost"], log });
  const logged = (): unknown[] =>
    lines.filter(({ event }) => event === "origin-rejected").map(({ origin }) => origin);
  await outcomesOf(server, "tauri://localhost");
  await ask(server, "/v1/keys/k", { origin: "tauri://localhost", host: "unknown.example" });
  expect(logged()).toEqual([]);

  await ask(server, "/v1/keys/k", { origin: "http://tauri.localhost" }, "OPTIONS");
  await once(webSocketTo(socketUrl(server), { headers: { origin: EXTENSION } }), "error");
  expect(logged()).toEqual(["http://tauri.localhost", EXTENSION]);
});
