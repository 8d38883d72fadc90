/** The app in Chromium, on a link of 400 kbit/s that breaks every 10 seconds. */
import { createHash, randomBytes } from "node:crypto";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { type Local, memoryStorage, openLocal } from "@vclock/local";
import { startTestServer } from "@vclock/server";
import { loadAnyCopy, restoreData } from "@vclock/server/backup";
import { axe, chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Page } from "playwright-core";
import { createServer } from "vite";
import { expect, it, onTestFinished, vi } from "vitest";
import { demoIssuer } from "../demo/issuer.js";

const ITEMS = 500;
const ITEM_BYTES = 6_000;
const ADMIN_TOKEN = "admin";
/** The download alone takes a minute. */
const PATIENT = { timeout: 300_000, interval: 200 };

/** The server of the demo, with an operator who can back it up and restore it. */
async function startServer(origin: string, httpPort: number) {
  const folder = await mkdtemp(join(tmpdir(), "vclock-shared-list-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const rights = { read: ["list/"], write: ["list/"], watch: ["list/"] };
  const demo = { issuer: "demo", audience: "list", jwks: `${origin}/demo/jwks`, ...rights };
  const hash = createHash("sha256").update(ADMIN_TOKEN).digest("base64url");
  const admin = { tokens: [`sha256:${hash}`], administer: true, ...rights };
  const accessFile = join(folder, "access.json");
  await writeFile(accessFile, JSON.stringify({ users: { admin }, issuers: { demo } }));
  const [dataDir, backup] = [join(folder, "s1"), join(folder, "backup/s1")];
  const options = { admin: { host: LOOPBACK, port: httpPort }, allowedOrigins: [origin] };
  const start = () => startTestServer({ dataDir, accessFile, ...options });
  let server = await start();
  onTestFinished(() => server.stop());
  return {
    /** A new copy on a good link, which has exactly what the server has. */
    async copy(): Promise<Local> {
      const connection = { servers: server.address, token: ADMIN_TOKEN };
      const local = await openLocal({
        storage: memoryStorage(),
        prefixes: ["list/"],
        ...connection,
      });
      onTestFinished(() => local.close());
      await local.synced();
      return local;
    },
    /** What `vc backup` does. */
    async backUp() {
      const headers = { authorization: `Bearer ${ADMIN_TOKEN}` };
      const { status, body } = await fetch(`http://${LOOPBACK}:${httpPort}/v1/backup`, { headers });
      expect(status).toBe(200);
      await mkdir(join(backup, ".."));
      await loadAnyCopy(backup, body as AsyncIterable<Uint8Array>);
    },
    /** What `vc restore` does, between a stop and a start. */
    async restore() {
      await server.stop();
      await restoreData({ source: backup, dataDir, others: [] }, () => {});
      server = await start();
    },
  };
}

async function start() {
  const [port = 0, httpPort = 0] = await freePorts(2);
  const origin = `http://localhost:${port}`;
  const link = await TcpLink.open({ host: LOOPBACK, port: httpPort });
  onTestFinished(() => link.close());
  link.limit(400_000 / 8);
  link.cutEvery(10_000);
  vi.stubEnv("VITE_SERVER", `ws://${link.address}`);
  const cacheDir = await mkdtemp(join(tmpdir(), "vclock-vite-"));
  onTestFinished(() => rm(cacheDir, { recursive: true, force: true }));
  const vite = await createServer({
    root: join(import.meta.dirname, ".."),
    cacheDir,
    plugins: [demoIssuer],
    server: { port, strictPort: true, watch: null },
  });
  onTestFinished(() => vite.close());
  await vite.listen();
  const server = await startServer(origin, httpPort);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ baseURL: origin, locale: "en-GB" });
  page.setDefaultTimeout(PATIENT.timeout);
  return { link, server, page };
}

/** The texts of the short items, each with its author. A conflict has several. */
async function notesOf(local: Local): Promise<string[]> {
  const notes: string[] = [];
  for await (const { versions } of local.entries<{ text: string }>("list/")) {
    for (const version of versions) {
      if (version.type === "value" && version.value.text.length < ITEM_BYTES)
        notes.push(`${version.value.text} (${version.user})`);
    }
  }
  return notes.sort();
}

async function add(page: Page, text: string): Promise<void> {
  await page.getByLabel("New item").fill(text);
  await page.keyboard.press("Enter");
  await page.getByLabel(`Delete ${text}`).waitFor();
}

/** How many items the page says that it has downloaded; `undefined` if it shows no progress. */
async function progressOf(page: Page): Promise<number | undefined> {
  const [text = ""] = await page.locator("label:has(progress)").allInnerTexts();
  const count = /^Downloading the list: (\d+) items, \d\.\d MB/.exec(text)?.[1];
  return count === undefined ? undefined : Number(count);
}

it.skipIf(chromiumPath === undefined)(
  `a first sync of 3 MB shows its progress and lets an edit pass, and notes outlast a restore${skipped}`,
  async () => {
    const { link, server, page } = await start();
    const uncaught: string[] = [];
    page.on("pageerror", (error) => uncaught.push(error.message));
    const before = await server.copy();
    const writes = Array.from({ length: ITEMS }, (_, at) => {
      const text = `Item ${at} ${randomBytes(0.75 * ITEM_BYTES).toString("base64")}`;
      return before.update(`list/old-${at}`, { text, done: false });
    });
    await Promise.all(writes);
    await before.synced();

    await page.goto("/?user=ann");
    await expect.poll(() => progressOf(page), PATIENT).toBeGreaterThan(0);
    await add(page, "Milk");
    await expect.poll(() => notesOf(before), PATIENT).toEqual(["Milk (demo:ann)"]);
    expect(await axe(page)).toEqual([]);
    // The download is still running, and no cut makes it start over.
    const counts: number[] = [];
    for (let count; (count = await progressOf(page)) !== undefined;) {
      if (count !== counts.at(-1)) counts.push(count);
      await page.waitForTimeout(PATIENT.interval);
    }
    expect(counts.length).toBeGreaterThan(3);
    expect(counts).toEqual(counts.toSorted((a, b) => a - b));
    const items = page.locator("li");
    await expect.poll(() => items.count(), PATIENT).toBe(ITEMS + 1);
    expect(link.bytes.toClient).toBeGreaterThan(ITEMS * ITEM_BYTES);

    await server.backUp();
    await add(page, "Tea");
    await items.first().getByLabel("Item", { exact: true }).fill("Oat milk");
    await page.keyboard.press("Enter");
    await before.update("list/new", { text: "Bread", done: false });
    await page.getByLabel("Delete Bread").waitFor();
    const notes = ["Oat milk (demo:ann)", "Tea (demo:ann)"];
    await expect.poll(() => notesOf(before), PATIENT).toEqual(["Bread (admin)", ...notes]);
    const status = page.getByRole("status");
    await expect.poll(() => status.innerText(), PATIENT).toBe("ann is online");
    await before.close();

    const downloaded = link.bytes.toClient;
    link.set("reset");
    await server.restore();
    const after = await server.copy();
    expect(await notesOf(after)).toEqual(["Milk (demo:ann)"]);
    link.set("pass");
    const notice = page.getByRole("alert");
    expect(await notice.innerText()).toContain("The server was restored from a backup.");
    // Only ann's notes return, and her edit replaces the restored version without a conflict.
    await expect.poll(() => notesOf(after), PATIENT).toEqual(notes);
    await expect.poll(() => status.innerText(), PATIENT).toBe("ann is online");
    expect([await items.count(), await page.locator("fieldset").count()]).toEqual([ITEMS + 2, 0]);
    // The unchanged items are not downloaded again.
    expect(link.bytes.toClient - downloaded).toBeLessThan(0.1 * ITEMS * ITEM_BYTES);
    await notice.getByRole("button", { name: "Dismiss" }).click();
    await notice.waitFor({ state: "detached" });
    expect(uncaught).toEqual([]);
  },
  900_000,
);
