/**
 * Bundles the built packages and their peers with Metro, compiles them with Hermes'
 * compiler, and runs them on Hermes, against a real SQLite and a real server. The tools have
 * hundreds of dependencies, so the test installs them itself, and runs only with `FULL=1`.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cp, readFile, writeFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, onTestFinished } from "vitest";
import { Doc } from "yjs";
import { syncDoc } from "../../src/yjs.js";
import { openDatabase } from "../support/sqlite.js";
import { startWorld, temporaryFolder } from "../support/world.js";

/**
 * The last React Native for Node 20, and the last Hermes that its makers published as a program.
 */
const TOOLS = [
  "react-native@0.86.3",
  "@react-native/metro-config@0.86.3",
  "hermes-engine-cli@0.12.0",
];
const PACKAGES = join(import.meta.dirname, "../../..");
const hasHermes = process.platform === "linux" && process.arch === "x64";

/** @returns the name with the version that the other tests use */
async function asInstalled(name: string): Promise<string> {
  const manifest = await readFile(join(PACKAGES, "local/node_modules", name, "package.json"));
  return `${name}@${JSON.parse(manifest.toString()).version}`;
}

/** Creates an app that has the packages as an installation from npm has them. */
async function createApp(): Promise<string> {
  const app = await temporaryFolder();
  await cp(join(PACKAGES, "local/testdata/react-native"), app, { recursive: true });
  const write = (file: string, text: string) => writeFile(join(app, file), text);
  const local = JSON.parse(await readFile(join(PACKAGES, "local/package.json"), "utf8"));
  const libraries = Object.keys(local.dependencies).filter((name) => !name.startsWith("@vclock/"));
  const peers = Object.keys(local.peerDependencies).filter((name) => !/^(lmdb|react)$/.test(name));
  await write("package.json", "{}");
  const flags = ["--no-audit", "--no-fund", "--ignore-scripts", "--prefer-offline"];
  await run(
    app,
    "npm",
    "install",
    ...flags,
    ...TOOLS,
    ...(await Promise.all(peers.map(asInstalled))),
  );
  for (const name of libraries) {
    const [from, to] = [
      join(PACKAGES, "local/node_modules", name),
      join(app, "node_modules", name),
    ];
    await cp(from, to, { recursive: true, dereference: true });
  }
  for (const name of ["clock", "protocol", "sdk", "local"])
    for (const part of ["package.json", "dist"])
      await cp(join(PACKAGES, name, part), join(app, "node_modules/@vclock", name, part), {
        recursive: true,
      });
  // All entry points must bundle, also those that the app does not run.
  const entries = Object.keys(local.exports).filter((name) => !/node|package/.test(name));
  const imports = entries.map((name) => `require(${JSON.stringify(join(local.name, name))})`);
  await write(
    "index.js",
    `require("./host.js"); require("./app.js"); globalThis.unused = () => [${imports.join()}];`,
  );
  await write("babel.config.js", 'exports.presets = ["module:@react-native/babel-preset"];');
  return app;
}

function run(cwd: string, program: string, ...args: string[]): Promise<unknown> {
  // Metro keeps its cache in the folder for temporary files.
  const env = { ...process.env, TMPDIR: cwd, NODE_ENV: "production" };
  return promisify(execFile)(program, args, { cwd, env });
}

/** Runs a bundle in Hermes' REPL, and carries out the calls of `host.js`. @returns its result */
async function runOnHermes(app: string, bundle: string, port: number): Promise<unknown> {
  const hermes = spawn(join(app, "node_modules/hermes-engine-cli/linux64-bin/hermes"));
  onTestFinished(() => void hermes.kill("SIGKILL"));
  const enter = (code: string) => hermes.stdin.write(`void ${code}\n`);
  let socket: Socket;
  let chunks: AsyncIterator<Buffer>;
  const host: Record<string, (...args: any[]) => unknown> = {
    sleep: (ms) => sleep(ms, undefined, { ref: false }),
    open: () => void Object.assign(host, openDatabase(join(app, "copy.db"))),
    // The client port takes the same bytes as the WebSocket.
    async connect() {
      const opened = (socket = connect(port, LOOPBACK));
      onTestFinished(() => void opened.end());
      chunks = opened[Symbol.asyncIterator]();
      await once(opened, "connect");
    },
    send: (bytes) => socket.write(bytes),
    receive: async () => new Uint8Array((await chunks.next()).value ?? []),
  };
  const replace = (_: string, value: unknown) =>
    value instanceof Uint8Array ? { $bytes: [...value] } : value;
  const revive = (_: string, value: any) => (value?.$bytes ? Uint8Array.from(value.$bytes) : value);
  const answer = async (id: number, result: unknown): Promise<void> => {
    const json = JSON.stringify({ result: await result }, replace);
    if (!hermes.killed) enter(`answer(${id}, ${JSON.stringify(json)})`);
  };
  enter(`(0, eval)(${JSON.stringify(bundle)})`);
  for await (const line of createInterface(hermes.stdout)) {
    if (line.includes("Uncaught")) throw new Error(line);
    const [, call] = /CALL (.*)/.exec(line) ?? [];
    if (call === undefined) continue;
    const { id, method, args } = JSON.parse(call, revive);
    if (method === "done") return args[0];
    void answer(id, host[method](...args));
  }
  throw new Error("Hermes ended without a result");
}

it.runIf(hasHermes && process.env["FULL"] !== undefined)(
  "an app bundles, compiles, and syncs on Hermes",
  async () => {
    const app = await createApp();
    const flags = ["--platform", "android", "--dev", "false", "--max-workers", "1"];
    await run(app, "node_modules/.bin/metro", "build", "index.js", "--out", "bundle.js", ...flags);
    const compiler = "node_modules/hermes-compiler/hermesc/linux64-bin/hermesc";
    await run(app, compiler, "-O", "-w", "-emit-binary", "-out", "bundle.hbc", "bundle.js");

    const world = await startWorld();
    const client = await world.client();
    await client.update("a/title", "desk");
    await client.counter("a/n").add(1);
    const compressed = "né 😀 ".repeat(500);
    await client.update("b/long", compressed);
    const bundle = await readFile(join(app, "bundle.js"), "utf8");
    expect(await runOnHermes(app, bundle, world.port)).toEqual({
      lacking: expect.stringContaining("This runtime lacks crypto.getRandomValues, TextDecoder"),
      invalid: "VC_INVALID_VALUE",
      siblings: ["desk", "phone"],
      entries: ["a/n=3", `a/rich=né 😀,${2n ** 60n},7,[object Object],-1.5`, "a/title=both"],
      text: "né 😀!",
      rows: ["milk", "tea"],
      compressed,
    });
    const rich = ["né 😀", 2n ** 60n, Uint8Array.of(7), { at: new Date(5) }, -1.5];
    expect([await client.get("a/title"), await client.get("a/rich")]).toEqual(["both", rich]);
    const { local, sync } = await world.device({ prefixes: ["b/"] });
    const doc = new Doc();
    await sync();
    await syncDoc(local, "b/note/", doc).loaded;
    expect(doc.getText().toJSON()).toBe("né 😀!");
  },
  1_800_000,
);
