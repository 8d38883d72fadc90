/** Vite as apps set it up: with https, with `bundledDev`, and in several processes. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { OTHER_BROWSERS } from "@vclock/toolkit/browsers/other-browsers";
import { createAuthority, issueCertificate } from "@vclock/toolkit/certificates";
import { freePorts } from "@vclock/toolkit/ports";
import { createServer, type InlineConfig, type ViteDevServer } from "vite";
import { beforeEach, expect, it, onTestFinished } from "vitest";
import { findStarted, isAlive, type LastStart } from "../src/mode/project.js";
import { vclock } from "../src/vite.js";
import { createProject, isolate, signIn } from "./support/project.js";

const VITE = join(import.meta.dirname, "../node_modules/vite/bin/vite.js");
const APP = {
  "index.html": '<script type="module" src="/app.js"></script>',
  "app.js": `import { demoSignIn } from "@vclock/dev";
    import { openLocal } from "@vclock/local";
    const { home, options } = demoSignIn();
    openLocal(options).then((local) => local.update(home + "page", location.protocol));`,
};

const webKit = OTHER_BROWSERS.find(({ name }) => name.startsWith("WebKit"));
const authority = await createAuthority("test", 1);
const https = await issueCertificate(authority, {
  name: "vite",
  hosts: ["127.0.0.1"],
  role: "server",
  days: 1,
});

beforeEach(() => void isolate());

const startedIn = (root: string) => findStarted(root) as LastStart;

async function listen(root: string, config: InlineConfig): Promise<ViteDevServer> {
  const [port = 0] = await freePorts(1);
  const server = { host: "127.0.0.1", port, ...config.server };
  const vite = await createServer({
    root,
    logLevel: "warn",
    plugins: [vclock()],
    ...config,
    server,
  });
  onTestFinished(() => vite.close());
  return vite.listen();
}

it.runIf(webKit?.isInstalled).each([
  ["https", "https:", { server: { https } }],
  ["bundledDev", "http:", { experimental: { bundledDev: true } }],
  ["https and bundledDev", "https:", { server: { https }, experimental: { bundledDev: true } }],
])(`a page syncs with %s, in ${webKit?.name}`, async (_, protocol, config) => {
  const root = createProject(APP);
  const vite = await listen(root, config);
  const browser = await webKit!.launch();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto();
  // An https page could not reach the test, so it reports through the store.
  await page.evaluate(`void open(${JSON.stringify(vite.resolvedUrls?.local[0])})`);
  const ann = await signIn(startedIn(root).url);
  await expect.poll(() => ann.get("users/ann/page")).toBe(protocol);

  await vite.close();
  expect(findStarted(root)).toBeUndefined();
});

it("Vite's https port signs in only pages at localhost that connect to it directly", async () => {
  const root = createProject();
  const vite = await listen(root, { server: { https } });
  const route = `${vite.resolvedUrls?.local[0]}__vclock`;
  const statusOf = async (path: string, method: string, headers: object, localAddress: string) => {
    const options = { method, headers: { ...headers }, localAddress, rejectUnauthorized: false };
    const sent = request(route + path, options).end();
    const events = [once(sent, "response"), once(sent, "upgrade")];
    const [response] = (await Promise.race(events)) as [IncomingMessage];
    response.socket.destroy();
    return response.statusCode;
  };
  const webSocket = {
    connection: "upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": Buffer.alloc(16).toString("base64"),
  };
  const token = `${new URL(startedIn(root).url).pathname}/token?user=ann`;
  const ask = async (headers: object, from = "127.0.0.1") => [
    await statusOf(token, "POST", headers, from),
    await statusOf("/v1/socket", "GET", { ...webSocket, ...headers }, from),
  ];
  expect(await ask({ origin: "https://localhost:3000" })).toEqual([200, 101]);
  expect(await ask({ origin: "https://other.example" })).toEqual([403, 403]);
  expect(await ask({ host: "rebound.example" })).toEqual([403, 403]);
  for (const name of ["x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "via"])
    expect(await ask({ [name]: "192.0.2.1" }), name).toEqual([403, 403]);
  // Stands for another machine. Only Linux has this address.
  if (process.platform === "linux") expect(await ask({}, "127.0.0.2")).toEqual([403, 403]);
});

it("two apps of a monorepo start at once, and each outlives the other", async () => {
  const config =
    'import { vclock } from "@vclock/dev/vite"; export default { plugins: [vclock()] };';
  const apps = ["web", "admin"];
  const files = apps.flatMap((app) => [
    [`${app}/package.json`, '{"type":"module"}'],
    [`${app}/vite.config.js`, config],
  ]);
  const root = createProject({ "pnpm-workspace.yaml": "", ...Object.fromEntries(files) });
  const start = async (app: string) => {
    const [port = 0] = await freePorts(1);
    const args = [VITE, "--host=127.0.0.1", `--port=${port}`, "--configLoader=native"];
    const child = spawn(process.execPath, args, { cwd: join(root, app) });
    const ended = once(child, "exit");
    onTestFinished(async () => void (child.kill("SIGKILL"), await ended));
    let said = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (said += text));
    await expect.poll(() => said).toContain("#token=");
    return child;
  };
  const running = await Promise.all(apps.map(start));
  const { url, pid } = startedIn(root);
  const ann = await signIn(url);
  await ann.update("users/ann/a", 1);

  running.find((child) => child.pid === pid)?.kill("SIGINT");
  const other = running.find((child) => child.pid !== pid);
  await expect.poll(() => findStarted(root)).toMatchObject({ url, pid: other?.pid });
  await expect.poll(() => ann.get("users/ann/a")).toBe(1);

  // Vite refuses to run twice in one folder.
  const stopped = running.findIndex((child) => child.pid === pid);
  await expect.poll(() => isAlive(pid ?? 0)).toBe(false);
  const again = await start(apps[stopped] ?? "");
  other?.kill("SIGTERM");
  await expect.poll(() => findStarted(root)).toMatchObject({ url, pid: again.pid });
  await expect.poll(() => ann.get("users/ann/a")).toBe(1);
});
