// A user's first hour on Windows. windows.long.test.ts copies this file into a project that has
// `vc` installed, and runs it there with Node for Windows.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const VC = resolve("vc/bin/run.js");
const OPTIONS = { timeout: 120_000 };
const DATA = ["--data", "my data\\für vclock"];

/** No process can press Ctrl-C for another here. With this module, its input ending does that. */
const CTRL_C = 'process.stdin.resume().on("end", () => process.emit("SIGINT")).unref()';

function start(t, ...args) {
  const ctrlC = `--import=data:text/javascript,${encodeURIComponent(CTRL_C)}`;
  const child = spawn(process.execPath, [ctrlC, VC, ...args]);
  t.after(() => child.kill());
  const running = { stdout: "", stderr: "", ended: once(child, "close") };
  for (const name of ["stdout", "stderr"])
    child[name].setEncoding("utf8").on("data", (text) => (running[name] += text));
  running.until = async (text) => {
    while (!running.stdout.includes(text)) {
      assert.equal(child.exitCode, null, running.stderr);
      await delay(50, undefined, { signal: t.signal });
    }
  };
  running.stop = () => {
    child.stdin.end();
    return running.ended;
  };
  return running;
}

function run(...args) {
  return spawnSync(process.execPath, [VC, ...args], { encoding: "utf8", timeout: 60_000 });
}

function vc(...args) {
  const { status, stdout, stderr } = run(...args);
  assert.equal(status, 0, `vc ${args.join(" ")}\n${stderr}`);
  return stdout.trim();
}

function installed(name) {
  return import(pathToFileURL(createRequire(VC).resolve(name)).href);
}

/** Starts two servers on free ports, unless `ports` names them. */
async function serve(t, ports = ["0", "0"]) {
  const serving = start(t, "serve", ...DATA, "--json", "--ports", ...ports);
  await serving.until('"ready"');
  const events = () =>
    serving.stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  const listening = events().filter(({ event }) => event === "listening");
  listening.sort((a, b) => a.name.localeCompare(b.name));
  return { ...serving, events, ports: listening.map(({ port }) => String(port)) };
}

await test("servers start in a new folder, stop in order, and are restored", OPTIONS, async (t) => {
  const first = await serve(t);
  const at = ["--ports", ...first.ports];
  vc("update", "lunch", "pizza", ...at);
  vc("backup", "backups\\monday", ...at);
  vc("update", "lunch", "sushi", ...at);
  const { isStoreOpen } = await installed("@vclock/store-lmdb");
  assert.equal(isStoreOpen(join(DATA[1], "s1")), true);

  assert.deepEqual(await first.stop(), [0, null]);
  const exits = first.events().filter(({ event }) => event === "exited");
  assert.deepEqual(
    exits.map(({ code }) => code),
    [0, 0],
  );

  vc("restore", "backups\\monday", ...DATA, ...at);
  const second = await serve(t, first.ports);
  assert.equal(vc("read", "lunch", ...at), "pizza");
  await second.stop();
});

await test("a file is replaced while another program reads it", OPTIONS, async (t) => {
  const file = ["--access-file", "access.json"];
  vc("access", "add", "ann", "--all", ...file);
  const reading = openSync("access.json", "r");
  const refused = run("access", "add", "bob", "--all", ...file);
  assert.match(refused.stderr, /another program has it open/);

  const adding = start(t, "access", "add", "bob", "--all", ...file);
  while (!readIfAny("access.json.lock").includes("bob")) await delay(10, undefined, t);
  closeSync(reading);
  assert.deepEqual(await adding.ended, [0, null]);
  assert.match(readFileSync("access.json", "utf8"), /"bob"/);
});

function readIfAny(path) {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}

await test("development mode runs a batch file, and ends what that starts", OPTIONS, async (t) => {
  mkdirSync("tools");
  writeFileSync("tools/app.cmd", `@"${process.execPath}" app.cjs %*\r\n`);
  writeFileSync(
    "app.cjs",
    "console.log(process.pid, process.argv[2]); setInterval(() => {}, 1000)",
  );
  const developing = start(t, "dev", "--", "tools/app", "two words");
  await developing.until("two words");
  // Wine's taskkill cannot end a tree of processes.
  if (process.env.WINEPREFIX !== undefined) process.kill(Number.parseInt(developing.stdout, 10));
  // The app shares the output of vc, so this also waits for the app to end.
  await developing.stop();
});

await test("a device keeps its copy in a folder", OPTIONS, async () => {
  const { startTestApp } = await installed("@vclock/dev/testing");
  const { openLocal } = await installed("@vclock/local");
  const { diskStorage } = await installed("@vclock/local/node");
  const options = () => ({ storage: diskStorage("copies\\ann"), prefixes: ["users/ann/"] });
  const app = await startTestApp();
  try {
    await app.backend.update("users/ann/theme", "dark");
    await app.device("ann", options());
  } finally {
    await app.close();
  }
  const local = await openLocal(options());
  assert.equal(await local.get("users/ann/theme"), "dark");
  await local.close();
});

await test("an error without a code is not taken for a full disk", OPTIONS, async () => {
  const { isFull } = await installed("@vclock/store-lmdb/internal");
  assert.equal(isFull(new Error("something else")), false);
});

await test("the scripts of the repository find their tools", OPTIONS, async () => {
  const { runTool } = await import(pathToFileURL("scripts/lib.mjs").href);
  writeFileSync("node_modules/.bin/greet.cmd", "@echo hello\r\n");
  assert.equal(runTool("greet", []).trim(), "hello");
});
