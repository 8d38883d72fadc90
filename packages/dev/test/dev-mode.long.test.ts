import { once } from "node:events";
import { readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { demoSignIn } from "../src/index.js";
import { type DevMode, type DevOptions, startDevMode } from "../src/mode/dev-mode.js";
import { resetData } from "../src/mode/folder.js";
import { findStarted, folderOf, LAST_START } from "../src/mode/project.js";
import { createProject, isolate, outcomeOf, signIn } from "./support/project.js";

beforeEach(() => void isolate());

async function start(dir: string, options: DevOptions = {}, warn = vi.fn()): Promise<DevMode> {
  const mode = await startDevMode(dir, options, warn);
  onTestFinished(() => mode.close());
  return mode;
}

/** Listens as another program would. @returns the port */
async function occupy(port = 0): Promise<number> {
  const other = createServer((socket) => socket.destroy()).listen(port, "127.0.0.1");
  onTestFinished(() => void other.close());
  await once(other, "listening");
  return (other.address() as AddressInfo).port;
}

describe("the data", () => {
  it("survives a restart, with the same addresses, and is private to the user", async () => {
    const dir = createProject();
    const first = await start(dir);
    await (await signIn(first.url)).update("users/ann/a", 1);
    expect(findStarted(join(dir, "node_modules"))).toMatchObject({ address: first.address });
    await first.close();
    expect(findStarted(dir)).toBeUndefined();

    const second = await start(dir);
    const { url, address, dashboardUrl } = first;
    expect(second).toMatchObject({ url, address, dashboardUrl });
    expect(await (await signIn(url)).get("users/ann/a")).toBe(1);
    expect(statSync(folderOf(dir)).mode & 0o077).toBe(0);
  });

  it("starts afresh after a reset, also in browsers, and keeps old tabs out", async () => {
    const dir = createProject();
    const first = await start(dir);
    const before = demoSignIn({ url: first.url }).options;
    await (await signIn(first.url)).update("users/ann/a", 1);
    await expect(resetData(dir)).rejects.toMatchObject({ code: "VC_DEV_IN_USE" });
    await first.close();
    await resetData(dir);

    const { url } = await start(dir, { port: Number(new URL(first.url).port) });
    expect(await (await signIn(url)).get("users/ann/a")).toBeUndefined();
    expect(demoSignIn({ url }).options.name).not.toBe(before.name);
    await expect(before.token()).rejects.toThrow("The data was reset. Reload the page.");
  });

  it("belongs to one project, and to one process", async () => {
    const dir = createProject();
    const own = await start(dir);
    await (await signIn(own.url)).update("users/ann/a", 1);
    await expect(start(dir)).rejects.toThrow(
      `already runs for this project, in process ${process.pid}`,
    );
    for (const other of [await start(createProject()), await start(dir, { memory: true })])
      expect(await (await signIn(other.url)).get("users/ann/a")).toBeUndefined();
    expect(findStarted(dir)?.url).toBe(own.url);

    rmSync(join(folderOf(dir), LAST_START));
    await expect(start(dir)).rejects.toMatchObject({ code: "VC_DEV_DATA" });
  });

  it("opens after a crash, even if other programs have got the pid and the ports", async () => {
    const dir = createProject();
    const first = await start(dir);
    const path = join(folderOf(dir), LAST_START);
    const whileRunning = readFileSync(path);
    await first.close();
    writeFileSync(path, whileRunning);
    await occupy(first.httpPort);
    await occupy(Number(new URL(first.url).port));
    const { url } = await start(dir);
    expect(await outcomeOf((await signIn(url)).update("users/ann/a", 1))).toBe("ok");
  });

  it("is not replaced if its secrets are damaged", async () => {
    const dir = createProject();
    await (await start(dir)).close();
    writeFileSync(join(folderOf(dir), "secrets.json"), "{");
    await expect(start(dir)).rejects.toThrow(/secrets\.json is missing, damaged.*vc dev --reset/);
  });
});

describe("options", () => {
  it("names those that cannot be honoured, and leaves nothing running", async () => {
    const dir = createProject({ "rules.json": "{ comments }" });
    const port = await occupy();
    await expect(start(dir, { port })).rejects.toThrow(`Port ${port} is in use.`);
    await expect(start(dir, { rule: {} } as DevOptions)).rejects.toThrow("Unknown option rule");
    await expect(start(dir, { storageBytes: 0 })).rejects.toThrow(/^storageBytes must be/);
    await expect(start(dir, { rules: join(dir, "none.json") })).rejects.toThrow("does not exist");
    await expect(start(dir, { rules: join(dir, "rules.json") })).rejects.toThrow("not JSON");
    vi.stubEnv("NODE_ENV", "production");
    await expect(start(dir)).rejects.toMatchObject({ code: "VC_DEV_UNSAFE" });
    vi.stubEnv("NODE_ENV", "development");
    expect(await outcomeOf(start(dir))).toBe("ok");
  });

  it("follows a file of rules, and keeps the last valid ones", async () => {
    const dir = createProject({ "rules.json": "\uFEFF{}" });
    const rules = join(dir, "rules.json");
    const warn = vi.fn();
    const ann = await signIn((await start(dir, { rules, memory: true }, warn)).url);
    const write = () => outcomeOf(ann.update("users/ann/numbers/1", 1));
    expect(await write()).toBe("ok");
    writeFileSync(rules, '{ "numbers/": { "role": "backend" } }');
    await expect.poll(write).toBe("VC_NOT_ALLOWED");
    writeFileSync(rules, '{ "numbers/": { "role": "robot" } }');
    await expect.poll(() => warn.mock.lastCall?.[0]).toMatch(/^The earlier rules stay: .*as role/);
    expect(await write()).toBe("VC_NOT_ALLOWED");
    writeFileSync(rules, '{ "cards/$id/approvals/": { "role": "admin" } }');
    await expect.poll(() => warn.mock.lastCall?.[0]).toContain("a path is no pattern");
  });
});

describe("the port for pages", () => {
  async function statusOf(url: string, method: string, headers: Record<string, string>) {
    const sent = request(url, { method, headers }).end();
    const events = [once(sent, "response"), once(sent, "upgrade")];
    const [response] = (await Promise.race(events)) as [IncomingMessage];
    response.socket.destroy();
    return response.statusCode;
  }

  it("serves only pages at localhost", async () => {
    const { url } = await start(createProject(), { memory: true });
    const webSocket = {
      connection: "upgrade",
      upgrade: "websocket",
      "sec-websocket-version": "13",
      "sec-websocket-key": Buffer.alloc(16).toString("base64"),
    };
    const ask = async (headers: Record<string, string>) => [
      await statusOf(`${url}/token?user=ann`, "POST", headers),
      await statusOf(new URL("/v1/socket", url).href, "GET", { ...webSocket, ...headers }),
    ];
    for (const origin of ["http://localhost:3000", "https://app.localhost", "http://[::1]:80"])
      expect(await ask({ origin, "sec-fetch-site": "cross-site" })).toEqual([200, 101]);
    for (const origin of ["https://other.example", "http://localhost.example", "null", ""])
      expect(await ask({ origin })).toEqual([403, 403]);
    expect(await ask({ host: "rebound.example" })).toEqual([403, 403]);
  });

  it("gives a token only for a POST with the id, and never the backend's", async () => {
    const { url } = await start(createProject(), { memory: true });
    expect(await statusOf(`${url}/token?user=ann`, "GET", {})).toBe(405);
    expect(await statusOf(new URL("/token?user=ann", url).href, "POST", {})).toBe(404);
    const named = await signIn(url, "backend");
    expect(await outcomeOf(named.read("users/ann/a"))).toBe("VC_NOT_ALLOWED");
    await expect(demoSignIn({ url, user: "a b" }).options.token()).rejects.toThrow("Invalid user");
  });
});
