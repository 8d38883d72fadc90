/** An app with a local copy, in tabs of a browser. */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { LEAN_FLAGS } from "@vclock/toolkit/browser";
import { OBEY } from "@vclock/toolkit/browsers/remote-page";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { Page } from "playwright-core";
import { expect, onTestFinished, vi } from "vitest";
import { bundle } from "./bundle.js";

/** What the tests that run in all browsers use of Playwright's page. */
export interface BarePage {
  goto(url: string, options: { timeout: number }): Promise<unknown>;
  evaluate(code: string): Promise<unknown>;
  on(event: "pageerror", listener: (error: Error) => void): unknown;
  close(): Promise<void>;
}

export interface Profile<P extends BarePage = BarePage> {
  newPage(): Promise<P>;
}

/** Chromium then finds no host but this one. */
export const CHROMIUM_FLAGS = [
  ...LEAN_FLAGS,
  `--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE ${LOOPBACK}`,
];

/** Long, because machines are busy. */
const LIMIT_MS = 90_000;
const RELEASED = new URL("../../testdata/bundle-403efd15.min.js", import.meta.url);
const APP = `
  import { openLocal } from "@vclock/local";
  import { connect } from "@vclock/sdk";
  import { checkStorage } from "@vclock/local/conformance";
  import * as hooks from "@vclock/local/react";
  import * as React from "react";
  import { createRoot } from "react-dom/client";
  import { fileStorageOf } from "../../src/storage/file-storages.ts";
  import { indexedDbStorage } from "../../src/storage/indexed-db.ts";
  Object.assign(globalThis, hooks, { openLocal, connect, checkStorage, React, createRoot, fileStorageOf, indexedDbStorage });`;

/** @param more a module whose exports become globals of each tab */
export async function serveApp(more = "") {
  // Only in development does strict mode run effects twice.
  const code = await bundle(APP + more, "development");
  const released = await readFile(RELEASED, "utf8");
  const server = createServer(({ url }, response) => {
    if (url === "/app.js") response.setHeader("content-type", "text/javascript").end(code);
    else if (url === "/403efd15.js")
      response.setHeader("content-type", "text/javascript").end(released);
    else
      response.setHeader("content-type", "text/html").end(`${OBEY}<title>app</title><main></main>`);
  });
  await once(server.listen(0, LOOPBACK), "listening");
  return { origin: `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`, server };
}

export type Tab = Awaited<ReturnType<typeof openTab<Page>>>;

export interface TabOptions {
  readonly token?: string | undefined;
  readonly prefixes?: readonly string[];
  /** The address of the servers, without their ports. */
  readonly at?: string;
  /** Runs the bundle of that release, instead of today's. */
  readonly release?: "403efd15";
  /** A script that runs before the app loads. */
  readonly before?: string;
}

/**
 * A tab with the globals `local`, `events`, `token` and `values(key)`. An uncaught error in it
 * fails the test.
 */
export async function openTab<P extends BarePage>(
  profile: Profile<P>,
  origin: string,
  ports: readonly number[],
  { token, prefixes = ["a/"], at = `ws://${LOOPBACK}`, release, before = "" }: TabOptions = {},
) {
  const page = await profile.newPage();
  const uncaught: string[] = [];
  page.on("pageerror", (error) => uncaught.push(error.message));
  onTestFinished(() => expect(uncaught).toEqual([]));
  /** Runs the body of a function. It is text, because the test's compiler would rewrite it. */
  const run = (body: string): Promise<unknown> => page.evaluate(`(async () => { ${body} })()`);
  const urls = ports.map((port) => `${at}:${port}`);
  const servers = urls.length === 0 ? "undefined" : JSON.stringify(urls);
  const load = async (): Promise<void> => {
    await page.goto(origin, { timeout: 0 });
    await run(`${before}
      Object.assign(globalThis, await import("/${release ?? "app"}.js"));
      Object.assign(globalThis, { events: [], token: ${JSON.stringify(token)} });
      globalThis.local = await openLocal({ name: "app", prefixes: ${JSON.stringify(prefixes)}, servers: ${servers}, token: token && (() => token) });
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
        interval: 100,
      }),
  };
}

/**
 * Stops all scripts of a tab. Like a browser, it does so between transactions.
 * @returns wakes it
 */
export async function freeze({ page, run }: Tab): Promise<() => Promise<unknown>> {
  const session = await page.context().newCDPSession(page);
  await session.send("Debugger.enable");
  const paused = new Promise((resolve) => session.once("Debugger.paused", resolve));
  const woken = run(`let open = 0;
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...args) {
      const begun = transaction.apply(this, args);
      open++;
      begun.addEventListener("complete", () => open--);
      return begun;
    };
    await local.rejected();
    do await new Promise((resolve) => setTimeout(resolve)); while (open > 0);
    debugger;`);
  await paused;
  return () => Promise.all([session.send("Debugger.resume"), woken]);
}
