/** The app in Chromium, on a link of 400 kbit/s that breaks every 10 seconds. */
import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { startTestServer } from "@vclock/server";
import { restoreData } from "@vclock/server/backup";
import { axe, chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished, vi } from "vitest";
import { serveSite } from "../demo/site.js";
import { backUp, writeAccessFile } from "./support/cluster.js";
import { openDevice } from "./support/device.js";
import { add, button, edit, enter, expectStatus, rowOf } from "./support/steps.js";

const ITEMS = 500;
const ITEM_BYTES = 6_000;
/** The download alone takes a minute. */
const PATIENT = { timeout: 300_000, interval: 200 };

type Device = Awaited<ReturnType<typeof openDevice>>;

/** The server of the demo, with an operator who can back it up and restore it. */
async function startServer(folder: string, sitePort: number, httpPort: number) {
  const accessFile = await writeAccessFile(folder, sitePort);
  const [dataDir, backup] = [join(folder, "s1"), join(folder, "backup/s1")];
  const allowedOrigins = [`http://localhost:${sitePort}`];
  const options = { admin: { host: LOOPBACK, port: httpPort }, allowedOrigins };
  const start = () => startTestServer({ dataDir, accessFile, ...options });
  let server = await start();
  onTestFinished(() => server.stop());
  return {
    backUp: () => backUp(httpPort, backup),
    /** What `vc restore` does, between a stop and a start. */
    async restore() {
      await server.stop();
      await restoreData({ source: backup, dataDir, others: [] }, () => {});
      server = await start();
    },
  };
}

async function start() {
  const [port = 0, serverPort = 0] = await freePorts(2);
  const origin = `http://localhost:${port}`;
  const folder = await mkdtemp(join(tmpdir(), "vclock-shared-list-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const link = await TcpLink.open({ host: LOOPBACK, port: serverPort });
  onTestFinished(() => link.close());
  link.limit(400_000 / 8);
  link.disconnectEvery(10_000);
  vi.stubEnv("VITE_SERVER", `ws://${link.address}`);
  vi.stubEnv("NODE_ENV", "production");
  const site = await serveSite({ host: LOOPBACK, port, origin, serverPort, folder });
  onTestFinished(() => site.close());
  const server = await startServer(folder, port, serverPort);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const page = await (await browser.newContext({ baseURL: origin, locale: "en-GB" })).newPage();
  page.setDefaultTimeout(PATIENT.timeout);
  /** A new device on a good link, which has exactly what the server has. */
  async function newDevice(user: string): Promise<Device> {
    const device = await openDevice(origin, user, `ws://${LOOPBACK}:${serverPort}`);
    await device.local.synced();
    return device;
  }
  return { link, server, page, newDevice };
}

/** The short titles in all projects, each with its author. A conflict has several. */
async function notesOf({ spaces, itemsOf }: Device): Promise<string[]> {
  const notes: string[] = [];
  for (const items of spaces.all.map(itemsOf)) {
    for await (const item of items.list({ where: ({ title }) => title.length < ITEM_BYTES })) {
      const versions = item.$conflicts?.title ?? [items.versionOf(item, "title")];
      notes.push(...versions.map((version) => `${version?.value} (${version?.user})`));
    }
  }
  return notes.sort();
}

/** How many megabytes the page says that it has downloaded; `undefined` if it shows no progress. */
async function progressOf(page: Page): Promise<number | undefined> {
  const [text = ""] = await page.locator("label:has(progress)").allInnerTexts();
  const megabytes = /^Downloading: (\d\.\d) MB/.exec(text)?.[1];
  return megabytes === undefined ? undefined : Number(megabytes);
}

it.skipIf(chromiumPath === undefined)(
  `a first sync of 3 MB shows its progress and lets an edit pass, and notes outlast a restore${skipped}`,
  async () => {
    const { link, server, page, newDevice } = await start();
    const uncaught: string[] = [];
    page.on("pageerror", (error) => uncaught.push(error.message));
    const ann = await newDevice("ann");
    const space = await ann.createProject("Groceries");
    const inserts = Array.from({ length: ITEMS }, (_, at) => {
      const title = `Item ${at} ${randomBytes(0.75 * ITEM_BYTES).toString("base64")}`;
      return ann.itemsOf(space).insert({ title });
    });
    await Promise.all(inserts);
    const invitation = await space.invite({ role: "writer" });
    await ann.local.synced();
    await ann.local.close();
    const bob = await newDevice("bob");
    const bobsItems = bob.itemsOf(await bob.spaces.join(invitation));

    await page.goto("/");
    await enter(page, "Your name", "ann");
    await expect.poll(() => progressOf(page), PATIENT).toBeGreaterThan(0);
    await add(page, "Milk");
    await expect.poll(() => notesOf(bob), PATIENT).toEqual(["Milk (demo:ann)"]);
    expect(await axe(page)).toEqual([]);
    // The download is still running, and no cut makes it start over.
    const sizes: number[] = [];
    for (let size; (size = await progressOf(page)) !== undefined;) {
      if (size !== sizes.at(-1)) sizes.push(size);
      await page.waitForTimeout(PATIENT.interval);
    }
    expect(sizes.length).toBeGreaterThan(3);
    expect(sizes).toEqual(sizes.toSorted((a, b) => a - b));
    // Compression undoes the base64 of the titles.
    expect(link.bytes.toClient).toBeGreaterThan(0.75 * ITEMS * ITEM_BYTES);
    await page.getByLabel("Search").fill("Item 0 ");
    await page.getByText(/^Item 0 /).waitFor();
    await page.getByLabel("Search").clear();

    await server.backUp();
    await add(page, "Tea");
    await edit(page, "Milk", { title: "Oat milk" });
    await bobsItems.insert({ title: "Bread" });
    await rowOf(page, "Bread").waitFor();
    const notes = ["Oat milk (demo:ann)", "Tea (demo:ann)"];
    await expect.poll(() => notesOf(bob), PATIENT).toEqual(["Bread (demo:bob)", ...notes]);
    await expectStatus(page, "Online");
    await bob.local.close();

    const downloaded = link.bytes.toClient;
    link.set("reset");
    await server.restore();
    const after = await newDevice("bob");
    await expect.poll(() => notesOf(after), PATIENT).toEqual(["Milk (demo:ann)"]);
    link.set("pass");
    const notice = page.getByText("The server was restored from a backup.");
    await notice.waitFor();
    // Only ann's notes return, and her edit replaces the restored version without a conflict.
    await expect.poll(() => notesOf(after), PATIENT).toEqual(notes);
    await expectStatus(page, "Online");
    await rowOf(page, "Oat milk").waitFor();
    await rowOf(page, "Bread").waitFor({ state: "detached" });
    expect(await page.locator("mark").count()).toBe(0);
    // The unchanged items are not downloaded again.
    expect(link.bytes.toClient - downloaded).toBeLessThan(0.1 * ITEMS * ITEM_BYTES);
    await button(page, "Dismiss").click();
    await notice.waitFor({ state: "detached" });
    expect(uncaught).toEqual([]);
  },
  900_000,
);
