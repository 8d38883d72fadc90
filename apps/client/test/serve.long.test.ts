/**
 * How `vc serve` starts and ends.
 */
import { execFileSync, spawn } from "node:child_process";

import { describe, expect, it } from "vitest";

import { playground } from "./support/cluster.js";
import { runJson } from "./support/in-process.js";
import {
  BIN,
  finished,
  freePorts,
  Serving,
  startVc,
  until,
  untilPrinted,
} from "./support/processes.js";

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

/** Whether a process is paused. */
function isStopped(pid: number): boolean {
  const state = execFileSync("ps", ["-o", "state=", "-p", String(pid)], { encoding: "utf8" });
  return state.startsWith("T");
}

/** All servers ended in order, and then `vc serve`. */
async function endedInOrder(serving: Serving, ...pids: readonly number[]): Promise<void> {
  const { code, stderr } = await serving.ended;
  expect(code, stderr).toBe(0);
  expect(stderr).not.toMatch(/error|killed/);
  const exits = serving.all.filter(({ event }) => event === "exited");
  expect(exits).toHaveLength(pids.length);
  for (const exit of exits) expect(exit).toMatchObject({ code: 0, signal: null, expected: true });
  expect(serving.all.at(-1)).toEqual({ event: "stopped" });
  expect(pids.filter(isAlive)).toEqual([]);
}

describe("the user stops vc serve", () => {
  it("with one Ctrl-C that arrives several times, as npm forwards it", async () => {
    const serving = new Serving("--ports", ...(await freePorts(1)));
    await serving.event("ready");
    const pid = await serving.pid("s1");
    for (let i = 0; i < 3; i += 1) serving.child.kill("SIGINT");
    await endedInOrder(serving, pid);
    expect(serving.all.map(({ event }) => event)).toEqual([
      "listening",
      "ready",
      "exited",
      "stopped",
    ]);
  });

  it("while servers are paused, by a signal or on the page", async () => {
    const [a = "", b = "", ...admin] = await freePorts(4);
    const serving = new Serving("--playground", "--ports", a, b, "--admin-ports", ...admin);
    await serving.event("ready");
    const [one, two] = [await serving.pid("s1"), await serving.pid("s2")];
    await playground(`http://localhost:${admin[0]}/`, "pause", "s2");
    process.kill(one, "SIGSTOP");
    await until(() => isStopped(one) && isStopped(two));
    serving.child.kill("SIGTERM");
    await endedInOrder(serving, one, two);
  });

  it("with Ctrl-C to the whole process group, twice", async () => {
    const flags = ["--json", "--memory", "--admin-ports", "none", "--log-level", "warn"];
    const words = [BIN, "serve", ...flags, "--ports", ...(await freePorts(1))];
    const shell = spawn("sh", ["-c", `"$0" "$@"; exit $?`, process.execPath, ...words], {
      detached: true,
      stdio: ["ignore", "pipe", "pipe"],
    });
    const ended = finished(shell);
    const printed = await untilPrinted(shell, '"ready"');
    const { pid } = JSON.parse(printed.split("\n")[0] ?? "") as { readonly pid: number };
    process.kill(-Number(shell.pid), "SIGINT");
    process.kill(-Number(shell.pid), "SIGINT");
    const { stdout, stderr } = await ended;
    expect(stderr).toBe("");
    expect(stdout).toContain(
      '{"event":"exited","name":"s1","code":0,"signal":null,"expected":true}',
    );
    expect(stdout).toContain('{"event":"stopped"}');
    expect(isAlive(pid)).toBe(false);
  });
});

it("ends with 0 if the user stops it, even if a server had stopped before", async () => {
  const serving = new Serving("--ports", "0", "0");
  await serving.event("ready");
  const ports = serving.all.flatMap(({ event, port }) => (event === "listening" ? [port] : []));
  expect(new Set([...ports, 0]).size).toBe(3);
  process.kill(await serving.pid("s1"), "SIGKILL");
  expect(await serving.event("exited", "s1")).toMatchObject({
    expected: false,
    restart: expect.stringMatching(/ serve .*--only s1$/),
  });
  expect((await serving.stop()).code).toBe(0);
});

it("stops when npm's shell ends by SIGTERM, which does not reach vc", async () => {
  const flags = ["--json", "--memory", "--admin-ports", "none", "--log-level", "warn"];
  const words = [BIN, "serve", ...flags, "--ports", ...(await freePorts(1))];
  const shell = spawn("sh", ["-c", `"$0" "$@"; exit $?`, process.execPath, ...words], {
    env: { ...process.env, npm_lifecycle_event: "npx" },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const ended = finished(shell);
  await untilPrinted(shell, '"ready"');
  shell.kill("SIGTERM");
  // The output ends with the last process that has it.
  expect((await ended).stdout).toContain('{"event":"stopped"}');
});

it("no server outlives vc serve, even if that is killed", async () => {
  const serving = new Serving("--ports", ...(await freePorts(1)));
  const pid = await serving.pid("s1");
  serving.child.kill("SIGKILL");
  await serving.ended;
  await until(() => !isAlive(pid));
});

describe("vc serve ends with its last server", () => {
  it.each([
    ["SIGKILL", "killed by SIGKILL", "the system when memory runs out"],
    ["SIGTERM", "another process sent it SIGTERM or SIGINT", "run the same command"],
  ])("and says why: after %s", async (signal, how, next) => {
    const [port = ""] = await freePorts(1);
    const child = startVc(["serve", "--memory", "--admin-ports", "none", "--ports", port]);
    const ended = finished(child);
    const printed = await untilPrinted(child, "Ctrl-C stops the servers.");
    const listens = `^s1 listens on localhost:${port} {2}data in memory only, process (\\d+)$`;
    const pid = Number(new RegExp(listens, "m").exec(printed)?.[1]);
    expect(printed).toContain("s1 is ready. In another terminal, try:");
    expect(printed).toContain(`vc update color blue --ports ${port} `);
    process.kill(pid, signal);
    const { code, stderr } = await ended;
    expect(code).toBe(1);
    expect(stderr).toContain(`s1 stopped unexpectedly: ${how}.\n`);
    expect(stderr).toContain(next);
    expect(stderr).not.toContain("The last lines");
    expect(stderr).toMatch(/s1~[a-z2-7]{16}/);
    expect(stderr).toContain("error: The server stopped.");
  });

  it("also with a playground", async () => {
    const ports = await freePorts(4);
    const flags = ["--ports", ...ports.slice(0, 2), "--admin-ports", ...ports.slice(2)];
    const serving = new Serving("--playground", ...flags);
    const pids = await Promise.all([serving.pid("s1"), serving.pid("s2")]);
    for (const pid of pids) process.kill(pid, "SIGKILL");
    expect(await serving.ended).toMatchObject({ code: 1 });
    for (const name of ["s1", "s2"]) {
      const restart = expect.stringMatching(new RegExp(` serve .*--only ${name}$`));
      expect(await serving.event("exited", name)).toMatchObject({ restart });
    }
  });

  it("also if that was never ready: a new server waits for a majority", async () => {
    const serving = new Serving("--only", "1", "--ports", ...(await freePorts(3)));
    process.kill(await serving.pid("s1"), "SIGKILL");
    expect(await serving.ended).toMatchObject({ code: 1 });
  });
});

it("a port that another program uses is one error, before any server starts", async () => {
  const [free = "", taken = ""] = await freePorts(2);
  const serving = new Serving("--ports", taken);
  await serving.event("listening");
  const { code, document } = await runJson(["serve", "--memory", "--ports", free, taken]);
  expect(code).toBe(1);
  expect(document).toEqual({
    error: {
      code: "VC_SERVE",
      message: `s2 cannot listen on its port, localhost:${taken}: another program uses it.`,
      hint: expect.stringContaining("vc status"),
    },
  });
  await serving.stop();
});
