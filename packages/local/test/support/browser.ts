/** An app with a local copy, in tabs of Chromium. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { BrowserContext } from "playwright-core";
import { expect, onTestFinished, vi } from "vitest";
import { bundle } from "./bundle.js";

/** Long, because machines are busy. */
const LIMIT_MS = 90_000;
const APP = `
  import { openLocal } from "@vclock/local";
  import { checkStorage } from "@vclock/local/conformance";
  import * as hooks from "@vclock/local/react";
  import * as React from "react";
  import { createRoot } from "react-dom/client";
  import { indexedDbStorage } from "../../src/storage/indexed-db.ts";
  Object.assign(globalThis, hooks, { openLocal, checkStorage, React, createRoot, indexedDbStorage });`;

export async function serveApp() {
  // Only in development does strict mode run effects twice.
  const code = await bundle(APP, "development");
  const server = createServer(({ url }, response) => {
    if (url === "/app.js") response.setHeader("content-type", "text/javascript").end(code);
    else response.setHeader("content-type", "text/html").end("<title>app</title><main></main>");
  });
  await once(server.listen(0, LOOPBACK), "listening");
  return { origin: `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`, server };
}

export type Tab = Awaited<ReturnType<typeof openTab>>;

/**
 * A tab with the globals `local`, `events`, `token` and `values(key)`. An uncaught error in it
 * fails the test.
 */
export async function openTab(
  profile: BrowserContext,
  origin: string,
  ports: readonly number[],
  token?: string,
) {
  const page = await profile.newPage();
  const uncaught: string[] = [];
  page.on("pageerror", (error) => uncaught.push(error.message));
  onTestFinished(() => expect(uncaught).toEqual([]));
  /** Runs the body of a function. It is text, because the test's compiler would rewrite it. */
  const run = (body: string): Promise<unknown> => page.evaluate(`(async () => { ${body} })()`);
  const servers = JSON.stringify(ports.map((port) => `ws://${LOOPBACK}:${port}`));
  const load = async (): Promise<void> => {
    await page.goto(origin, { timeout: 0 });
    await run(`await import("/app.js");
      Object.assign(globalThis, { events: [], token: ${JSON.stringify(token)} });
      globalThis.local = await openLocal({ name: "app", prefixes: ["a/"], servers: ${servers}, token: token && (() => token) });
      local.onEvent((event) => event.type === "status" || events.push(event));
      globalThis.values = async (key) => (await local.read(key)).versions.map(({ value }) => value).sort();`);
  };
  await load();
  return {
    page,
    run,
    reload: load,
    sync: () =>
      run(`await local.synced({ signal: AbortSignal.timeout(${LIMIT_MS}) })
        .catch((error) => Promise.reject(new Error(error.message + JSON.stringify(local.status))));`),
    /** Waits until an expression has a value. */
    until: (expression: string, value: unknown) =>
      vi.waitFor(async () => expect(await run(`return ${expression};`)).toEqual(value), {
        timeout: LIMIT_MS,
        interval: 20,
      }),
  };
}
