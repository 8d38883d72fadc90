/** Shared text in CodeMirror, and files, in Chromium, on a page that is served over plain http. */
import { startServer } from "@vclock/server";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { openTab, serveApp, type Tab } from "./support/browser.js";

/** Chromium resolves it to this machine, but does not trust it as it trusts localhost. */
const HOST = "lan.test";
const MIB = 1024 * 1024;
const MEDIA = `
  import { EditorView } from "@codemirror/view";
  import { openFiles } from "@vclock/local/files";
  import { syncDoc } from "@vclock/local/yjs";
  import { yCollab } from "y-codemirror.next";
  import * as Y from "yjs";
  export { openFiles };
  export async function edit() {
    const doc = new Y.Doc();
    const provider = syncDoc(local, "a/note/", doc);
    await provider.loaded;
    const text = doc.getText();
    new EditorView({ doc: text.toString(), extensions: [yCollab(text)], parent: document.body });
    return provider;
  }
  export function photo(bytes) {
    const parts = Array.from({ length: bytes / 65536 }, () => crypto.getRandomValues(new Uint8Array(65536)));
    return new Blob(parts, { type: "image/jpeg" });
  }`;
const SHOWN = 'document.querySelector(".cm-content").textContent';

let browser: Browser;
let app: Awaited<ReturnType<typeof serveApp>>;

/** @returns opens a device, which is a profile of the browser behind a link */
async function start() {
  const origin = app.origin.replace(LOOPBACK, HOST);
  const [port = 0, httpPort = 0] = await freePorts(2);
  const members = [{ name: "s1", host: LOOPBACK, port }];
  const options = { admin: { port: httpPort }, allowedOrigins: [origin], dataDir: null };
  const server = await startServer({ name: "s1", members, logLevel: "silent", ...options });
  onTestFinished(() => server.stop());
  return async (delivery: "pass" | "reset") => {
    const link = await TcpLink.open({ host: LOOPBACK, port: httpPort });
    const profile = await browser.newContext();
    onTestFinished(() => profile.close().then(() => link.close()));
    link.set(delivery);
    return { link, tab: () => openTab(profile, origin, [link.port]) };
  };
}

async function type({ page, run }: Tab, text: string): Promise<void> {
  await page.locator(".cm-content").press("End");
  await page.keyboard.type(text);
  await run("await provider.flush();");
}

describe.skipIf(chromiumPath === undefined)(`on plain http${skipped}`, { timeout: 240_000 }, () => {
  beforeAll(async () => {
    app = await serveApp(MEDIA);
    browser = await launch([`--host-resolver-rules=MAP ${HOST} ${LOOPBACK}`, "--no-proxy-server"]);
  }, 120_000);
  afterAll(async () => {
    await browser?.close();
    app?.server.close();
  }, 120_000);

  it("CodeMirror shares a text between tabs offline, over a reload, and with another device", async () => {
    const device = await start();
    const [ann, bob] = [await device("reset"), await device("pass")];
    const tabs = [await ann.tab(), await ann.tab(), await bob.tab()] as const;
    for (const { run } of tabs) await run("globalThis.provider = await edit();");
    await type(tabs[0], "bread ");
    await tabs[1].until(SHOWN, "bread ");
    await type(tabs[1], "milk ");
    await type(tabs[2], "eggs ");
    await tabs[0].reload();
    await tabs[0].run("await edit();");
    expect(await tabs[0].run(`return ${SHOWN};`)).toBe("bread milk ");
    ann.link.set("pass");
    await tabs[2].sync();
    await tabs[0].sync();
    await tabs[0].until(`${SHOWN}.includes("eggs")`, true);
    const merged = await tabs[0].run(`return ${SHOWN};`);
    expect(["bread milk eggs ", "eggs bread milk "]).toContain(merged);
    for (const { until } of tabs) await until(SHOWN, merged);
  });

  it("useFile shows another device's picture when it arrives, and releases it when it is deleted", async () => {
    const device = await start();
    const [ann, bob] = [await device("reset"), await device("pass")];
    const [sender, viewer] = [await ann.tab(), await bob.tab()];
    const file = await sender.run(`const canvas = new OffscreenCanvas(7, 5);
      canvas.getContext("2d");
      return openFiles(local).save("a+files/", await canvas.convertToBlob());`);
    await viewer.run(`globalThis.file = ${JSON.stringify(file)};
      function Photo() {
        const photo = useFile(openFiles(local), { ...file });
        return photo?.url ? React.createElement("img", { src: photo.url }) : photo?.type;
      }
      const photo = React.createElement(React.StrictMode, null, React.createElement(Photo));
      createRoot(document.querySelector("main")).render(photo);`);
    await viewer.until('document.querySelector("main").textContent', "missing");
    ann.link.set("pass");
    await sender.run("await openFiles(local).synced();");
    await viewer.until("document.images[0]?.naturalWidth", 7);
    await viewer.run(
      "globalThis.url = document.images[0].src; await openFiles(local).delete(file);",
    );
    await viewer.until('document.querySelector("main").textContent', "deleted");
    await viewer.until('fetch(url).then(() => "valid", () => "released")', "released");
  });

  it("fifty photos wait outside memory, two tabs upload each once, and destroy wipes them", async () => {
    const device = await start();
    const [ann, bob] = [await device("reset"), await device("pass")];
    const [first, second] = [await ann.tab(), await ann.tab()];
    expect(
      await first.run("return [isSecureContext, !!crypto.subtle, !!navigator.locks];"),
    ).toEqual([false, false, false]);
    const session = await first.page.context().newCDPSession(first.page);
    const memoryBytes = async (): Promise<number> => {
      await session.send("HeapProfiler.collectGarbage");
      const { usedSize, backingStorageSize } = await session.send("Runtime.getHeapUsage");
      return usedSize + backingStorageSize;
    };
    const before = await memoryBytes();
    const refs =
      await first.run(`const save = () => openFiles(local).save("a+files/", photo(${MIB / 4}));
      return Promise.all(Array.from({ length: 50 }, save));`);
    // The page runs on between the collection and the reading, so a reading can include garbage.
    await expect.poll(memoryBytes, { timeout: 30_000 }).toBeLessThan(before + 4 * MIB);
    await second.until("openFiles(local).pending.length", 50);
    expect(await second.run("return local.destroy().catch(({ detail }) => detail);")).toBe(
      "changes-pending",
    );

    await first.reload();
    ann.link.set("pass");
    await Promise.all([first, second].map(({ run }) => run("await openFiles(local).synced();")));
    // On a busy machine, a tab can lose its turn and repeat a chunk.
    expect(ann.link.bytes.toServer).toBeLessThan(15 * MIB);
    const other = await bob.tab();
    const sizes = `const states = await Promise.all(${JSON.stringify(refs)}.slice(-3).map((file) => openFiles(local).get(file)));
      return states.map((state) => state.blob?.size ?? state);`;
    expect(await other.run(sizes)).toEqual([MIB / 4, MIB / 4, MIB / 4]);

    // After the reload, this tab has not opened the files.
    await other.reload();
    const hasPieces = `const request = indexedDB.open("files:vclock:app");
      await new Promise((resolve) => (request.onsuccess = resolve));
      request.result.close();
      return request.result.objectStoreNames.contains("pieces");`;
    expect(await other.run(hasPieces)).toBe(true);
    await other.run("await local.destroy();");
    expect(await other.run(hasPieces)).toBe(false);
  });
});
