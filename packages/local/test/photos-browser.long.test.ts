/** The manual's recipe for shrinking a photo, and kept files in two tabs, in Chromium. */
import { readFile } from "node:fs/promises";
import { startServer } from "@vclock/server";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CHROMIUM_FLAGS, openTab, serveApp } from "./support/browser.js";

const PAGE = new URL("../../../docs/apps/shrink-photos.md", import.meta.url);
const HELPERS = `
  export { openFiles } from "@vclock/local/files";
  /** As a phone stores an upright photo: on its side, with the orientation 6. Its top is red. */
  export async function phonePhoto() {
    const canvas = new OffscreenCanvas(4000, 3000);
    const context = canvas.getContext("2d");
    context.fillStyle = "blue";
    context.fillRect(0, 0, 4000, 3000);
    context.fillStyle = "red";
    context.fillRect(0, 0, 1000, 3000);
    const jpeg = await canvas.convertToBlob({ type: "image/jpeg" });
    const exif = "ffe10022 457869660000 4d4d002a00000008 0001 011200030000000100060000 00000000";
    const bytes = exif.match(/\\w\\w/g).map((pair) => parseInt(pair, 16));
    return new Blob([jpeg.slice(0, 2), new Uint8Array(bytes), jpeg.slice(2)], { type: jpeg.type });
  }
  export async function describePhoto(blob) {
    const image = await createImageBitmap(blob);
    const { width, height } = image;
    const context = new OffscreenCanvas(width, height).getContext("2d");
    context.drawImage(image, 0, 0);
    const isRed = (x, y) => context.getImageData(x, y, 1, 1).data[0] > 200;
    return { type: blob.type, width, height, red: [isRed(width - 9, 9), isRed(9, height - 9)] };
  }`;

let browser: Browser;
let app: Awaited<ReturnType<typeof serveApp>>;

async function newProfile() {
  const profile = await browser.newContext();
  onTestFinished(() => profile.close());
  return profile;
}

describe.skipIf(chromiumPath === undefined)(`in Chromium${skipped}`, { timeout: 240_000 }, () => {
  beforeAll(async () => {
    const recipe = (await readFile(PAGE, "utf8")).split(/```(?:js)?\n/)[1];
    app = await serveApp(HELPERS + recipe);
    browser = await launch(CHROMIUM_FLAGS);
  }, 120_000);
  afterAll(async () => {
    await browser?.close();
    app?.server.close();
  }, 120_000);

  it("the manual's recipe shrinks a photo, and keeps it upright", async () => {
    const tab = await openTab(await newProfile(), app.origin, []);
    const shown = await tab.run("return describePhoto(await shrinkPhoto(await phonePhoto()));");
    expect(shown).toEqual({ type: "image/jpeg", width: 1200, height: 1600, red: [true, false] });
  });

  it("two tabs keep the same files, and show them offline after a reload", async () => {
    const [port = 0, httpPort = 0] = await freePorts(2);
    const members = [{ name: "s1", host: LOOPBACK, port }];
    const options = { admin: { port: httpPort }, allowedOrigins: [app.origin], dataDir: null };
    const server = await startServer({ name: "s1", members, logLevel: "silent", ...options });
    onTestFinished(() => server.stop());
    const link = await TcpLink.open({ host: LOOPBACK, port: httpPort });
    onTestFinished(() => link.close());
    const ann = await openTab(await newProfile(), app.origin, [httpPort]);
    await ann.run(`const files = openFiles(local);
      for (let at = 0; at < 6; at++) {
        const parts = Array.from({ length: at + 1 }, () => crypto.getRandomValues(new Uint8Array(60000)));
        await local.update("a/" + at, await files.save("a+files/", new Blob(parts)));
      }
      await Promise.all([local.synced(), files.synced()]);`);

    const profile = await newProfile();
    const one = await openTab(profile, app.origin, [link.port]);
    const other = await openTab(profile, app.origin, [link.port]);
    const files = "openFiles(local, { cacheBytesMax: 1 })";
    const complete = { isComplete: true, storedBytes: 1_260_000, totalBytes: 1_260_000 };
    await other.run(`${files};`);
    await one.run(`await ${files}.keep("a/");`);
    for (const tab of [one, other])
      await tab.until(`${files}.kept.get("a/")`, { ...complete, missing: [] });

    link.set("reset");
    link.disconnect();
    await other.reload();
    await other.until(`${files}.kept.get("a/").isComplete`, true);
    const state = await other.run(`return (await ${files}.get(await local.get("a/5"))).type;`);
    expect(state).toBe("ready");
  });
});
