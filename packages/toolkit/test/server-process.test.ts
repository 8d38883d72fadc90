import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { heapOptions, ServerProcess, type ProcessSetup } from "../src/server-process.js";

/** Says that it listens, and repeats what it is told. */
const SERVER = `
  process.on("message", (message) => process.send({ heard: message, env: process.env.VC_COLOUR }));
  process.on("disconnect", () => process.exit());
  process.on("SIGTERM", () => process.exit(3));
  console.error("starts");
  console.log(JSON.stringify({ event: "listening", name: "s1", port: 7, adminPort: null, node: "s1~x" }));
`;

const started: ServerProcess[] = [];
afterEach(async () => {
  await Promise.all(started.splice(0).map((server) => server.kill()));
});

/** The machine may be busy. */
const eventually = (check: () => void): Promise<void> =>
  vi.waitFor(check, { timeout: 20_000, interval: 5 });

function start(script: string, setup: Partial<ProcessSetup> = {}): ServerProcess {
  const server = new ServerProcess({
    name: "s1",
    command: [process.execPath, "-e", script],
    ...setup,
  });
  started.push(server);
  return server;
}

test("a server listens, answers messages, pauses and stops", async () => {
  const messages: unknown[] = [];
  const lines: string[] = [];
  const server = start(SERVER, {
    env: { VC_COLOUR: "red" },
    log: (line) => lines.push(line),
    onMessage: (message) => messages.push(message),
  });
  expect(await server.untilListening()).toMatchObject({ port: 7, adminPort: null, node: "s1~x" });
  server.send({ a: 1 });
  await eventually(() => expect(messages).toEqual([{ heard: { a: 1 }, env: "red" }]));
  await server.pause();
  server.send({ b: 2 });
  expect([server.isPaused, messages.length]).toEqual([true, 1]);
  server.resume();
  await eventually(() => expect(messages).toHaveLength(2));
  const failure = vi.fn();
  server.failure().catch(failure);
  expect(await server.stop()).toEqual({ code: 3, signal: null });
  expect(lines).toEqual(["starts"]);
  expect(failure).not.toHaveBeenCalled();
});

test("an early end is an error with the last lines of the log", async () => {
  const server = start("console.error('no disk'); process.exitCode = 4;");
  const failure = server.failure();
  await expect(server.untilListening()).rejects.toThrow(
    "s1 ended with exit code 4 before it could listen\n  no disk",
  );
  await expect(failure).rejects.toThrow("s1 ended with exit code 4 unexpectedly\n  no disk");
});

test("a server that does not listen in time is an error", async () => {
  const server = start("setInterval(() => {}, 1000)");
  await expect(server.untilListening(1)).rejects.toThrow("s1 did not listen within 1 ms");
});

test("a program that cannot be started is an error", async () => {
  const server = start("", { command: ["/no/such/program"] });
  await expect(server.untilListening()).rejects.toThrow("ENOENT");
});

test("a paused server can be ended, and its log can go to a file", async () => {
  const dir = mkdtempSync(join(tmpdir(), "vclock-toolkit-"));
  const log = join(dir, "s1.log");
  const server = start(SERVER, { log });
  await server.untilListening();
  await server.pause();
  expect(await server.stop()).toEqual({ code: 3, signal: null });
  expect(readFileSync(log, "utf8")).toBe("starts\n");
  rmSync(dir, { recursive: true });
});

test.each([
  [24, undefined, ["--max-semi-space-size=16"]],
  [24, "--max-old-space-size=4096", ["--max-semi-space-size=16"]],
  [24, "--max-semi-space-size=64", []],
  [24, "--max_semi_space_size=64", []],
  [1, undefined, []],
])("with %d GiB and NODE_OPTIONS %s, a server's heap gets %j", (gib, given, expected) => {
  expect(heapOptions(gib * 2 ** 30, given)).toEqual(expected);
});
