import { spawnSync } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Listening } from "@vclock/toolkit/server-process";
import { describe, expect, it, onTestFinished } from "vitest";
import type { ServerOptions } from "../src/config/options.js";
import { defaults, TestClient } from "./support/client.js";
import { freshDir, localMembers } from "./support/cluster.js";
import { parseMetrics } from "./support/metrics.js";
import { LoggingProcess, MAIN } from "./support/process.js";
import { waitFor } from "./support/wait-for.js";

function run(...setup: ConstructorParameters<typeof LoggingProcess>): LoggingProcess {
  const process = new LoggingProcess(...setup);
  onTestFinished(async () => void (await process.kill()));
  return process;
}

async function configs(
  count: number,
  changes: Partial<ServerOptions> = {},
): Promise<ServerOptions[]> {
  const dir = await freshDir();
  const members = await localMembers(count);
  const shared: Partial<ServerOptions> = { admin: { port: 0 }, logFormat: "json" };
  return members.map(({ name }) =>
    Object.assign({ name, members, dataDir: join(dir, name) }, shared, changes),
  );
}

async function start(config: ServerOptions): Promise<{ process: LoggingProcess } & Listening> {
  const process = run(config);
  return { process, ...(await process.untilListening()) };
}

async function untilServing(port: number): Promise<TestClient> {
  const client = await TestClient.to(port);
  await waitFor(
    "the server to serve",
    async () => (await client.status()).status.phase === "serving",
  );
  return client;
}

describe("a server process", () => {
  it("ends only when its clients have every reply, however long that is", async () => {
    const [config] = await configs(1);
    const { process, port, adminPort } = await start(config!);
    const client = await untilServing(port);
    await client.update("large", new Uint8Array(1 << 20).fill(7));
    client.raw.socket.pause();
    // In one piece: once the client does not read its replies, the server reads no more of its
    // requests.
    client.raw.socket.cork();
    const ids = Array.from({ length: 40 }, () =>
      client.post({ type: "read", key: "large", ...defaults({}) }),
    );
    client.raw.socket.uncork();
    const answered = async () => {
      const metrics = await (await fetch(`http://127.0.0.1:${adminPort}/metrics`)).text();
      return [...parseMetrics(metrics)].some(
        ([name, count]) => /^vclock_requests_total{.*"read"/.test(name) && count === ids.length,
      );
    };
    await waitFor("the replies", answered);
    process.signal("SIGTERM");
    await waitFor("the signal", () => process.log.some(({ event }) => event === "stopping"));
    const refused = () =>
      TestClient.to(port).then(
        () => false,
        () => true,
      );
    await waitFor("the port to be closed", refused);
    client.raw.socket.resume();
    for (const id of ids) expect((await client.reply(id)).type).toBe("readReply");
    expect(await process.ended).toEqual({ code: 0, signal: null });
  });

  it("says in one line of JSON where it listens, and logs numbered lines", async () => {
    const [config] = await configs(1);
    const { process, ...listening } = await start(config!);
    expect(listening).toEqual({
      event: "listening",
      name: "s1",
      port: config?.members[0]?.port,
      adminPort: expect.any(Number),
      node: expect.stringMatching(/^s1~[a-z2-7]{16}$/),
    });
    (await untilServing(listening.port)).close();
    expect(process.log.map(({ n }) => n)).toEqual(process.log.map((_, index) => index + 1));
    const metrics = await fetch(`http://127.0.0.1:${listening.adminPort}/metrics`);
    expect(parseMetrics(await metrics.text()).get("process_resident_memory_bytes")).toBeGreaterThan(
      1e6,
    );
  });

  it("says which updates a crash has damaged on disk", async () => {
    const [config] = await configs(1);
    const first = await start(config!);
    const client = await untilServing(first.port);
    await client.update("kept", "a");
    await client.update("precious", "the last value");
    await first.process.kill();
    const dir = config!.dataDir!;
    for (const name of await readdir(dir)) {
      const bytes = await readFile(join(dir, name));
      const at = bytes.lastIndexOf("the last value");
      if (at < 0) continue;
      bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
      await writeFile(join(dir, name), bytes);
    }
    const second = await start(config!);
    expect(await (await untilServing(second.port)).texts("kept")).toEqual(["a"]);
    expect(second.process.log.find(({ event }) => event === "updates-lost")).toMatchObject({
      level: 50,
      keys: ["precious"],
      more: 0,
    });
  });

  it("takes its configuration from the environment, or from a file", async () => {
    const [config] = await configs(1, { dataDir: null });
    const fromEnv = run(undefined, { VC_SERVER_CONFIG: JSON.stringify(config) });
    const { port } = await fromEnv.untilListening();
    await fromEnv.stop();
    const dir = await freshDir();
    // As Windows saves it.
    const text = Buffer.from(`\ufeff${JSON.stringify(config)}`, "utf16le");
    await writeFile(join(dir, "server.json"), text);
    expect((await run(join(dir, "server.json")).untilListening()).port).toBe(port);
  });

  it.each([
    ["no configuration", [], "no configuration (pass JSON or a file name"],
    ["a file that is not there", ["/nonexistent.json"], "cannot read the configuration"],
    ["JSON that is cut off", ['{"name":'], "cannot read the configuration"],
    ["an option that does not exist", ['{"nmae":"s1"}'], "nmae: no such option"],
  ])("exits with 2 and one line of words for %s", (_what, args, message) => {
    const run = spawnSync(process.execPath, [MAIN, ...args], { encoding: "utf8" });
    expect(run).toMatchObject({ status: 2, stdout: "" });
    expect(run.stderr.split("\n")).toEqual([expect.stringContaining(message), ""]);
  });

  it("exits with 2 when a file with certificates is missing", async () => {
    const [config] = await configs(1, { dataDir: null });
    const tls = { cert: "/nonexistent.crt", key: "/nonexistent.key" };
    const process = run({ ...config!, tls });
    expect((await process.ended).code).toBe(2);
    expect(process.lines).toHaveLength(1);
    expect(process.lines[0]).toContain("cannot start: the TLS certificates: ENOENT");
  });

  it("exits with 1 and says what to do when its port, or its directory, is taken", async () => {
    const [config] = await configs(1);
    await start(config!);
    const sameDirectory = run({ ...config!, listen: { port: 0 } });
    expect((await sameDirectory.ended).code).toBe(1);
    expect(sameDirectory.lines.join("\n")).toContain("stop it first, or use another directory");
    const samePort = run({ ...config!, dataDir: null });
    expect((await samePort.ended).code).toBe(1);
    expect(samePort.lines.join("\n")).toContain(
      "the address is in use (stop what listens there, or choose another port)",
    );
  });

  it("warns that anyone may write when it listens to more than this machine", async () => {
    const [config] = await configs(1, { dataDir: null });
    const { process } = await start({ ...config!, listen: { host: "0.0.0.0", port: 0 } });
    await waitFor("the warning", () => process.log.some(({ event }) => event === "open-to-all"));
  });
});

describe("SIGTERM", () => {
  it.each(["SIGTERM", "SIGINT"] as const)(
    "%s answers what is in flight and exits with 0",
    async (signal) => {
      const [config] = await configs(1);
      const { process, port } = await start(config!);
      const client = await untilServing(port);
      const ids = Array.from({ length: 500 }, (_, i) => client.postUpdate(`k${i}`, "v"));
      await client.reply(ids[0]!);
      process.signal(signal);
      for (const id of ids) {
        const reply = await client.reply(id);
        // What the replica had was finished; what came after the signal was certainly not begun.
        if (reply.type !== "writeReply")
          expect(reply).toMatchObject({ code: "stopped", applied: "no" });
      }
      expect(await process.ended).toEqual({ code: 0, signal: null });
      expect(process.log.at(-1)?.event).toBe("stopped");
    },
  );

  it("fails updates that wait for peers for too long, and exits with 0", async () => {
    const all = await configs(2, { limits: { stopGraceMs: 200 } });
    const [first, second] = [await start(all[0]!), await start(all[1]!)];
    const client = await untilServing(first.port);
    await second.process.pause();
    const id = client.postUpdate("k", "v", { consistency: "all", timeoutMs: 60_000 });
    await waitFor(
      "the update to wait",
      async () => (await client.status()).status.waitingRequests > 0,
    );
    first.process.signal("SIGTERM");
    expect(await client.reply(id)).toMatchObject({
      type: "errorReply",
      code: "stopped",
      applied: "unknown",
    });
    expect(await first.process.ended).toEqual({ code: 0, signal: null });
  });

  it("exits with 1 when the store does not close in time, and loses no update", async () => {
    const [config] = await configs(1, { limits: { stopGraceMs: 100 } });
    const stuck = join(import.meta.dirname, "support", "stuck-disk.cjs");
    const first = run(config, { NODE_OPTIONS: `--require ${JSON.stringify(stuck)}` });
    const { port } = await first.untilListening();
    await (await untilServing(port)).update("k", "v");
    first.signal("SIGTERM");
    expect(await first.ended).toEqual({ code: 1, signal: null });
    expect(first.log.at(-1)).toMatchObject({ event: "stop-overdue" });
    await start(config!);
    expect((await (await untilServing(port)).status()).status.keys).toBe(1);
  });
});

describe("kill -9", () => {
  it("of all servers right after acknowledgements loses none of them", async () => {
    const all = await configs(3);
    const first = await Promise.all(all.map(start));
    const client = await untilServing(first[0]!.port);
    const acknowledged: string[] = [];
    for (let i = 0; i < 50; i++) {
      const reply = await client.update(`k${i}`, `v${i}`);
      if (reply.type === "writeReply") acknowledged.push(`k${i}`);
    }
    await Promise.all(first.map(({ process }) => process.kill()));
    expect(acknowledged).toHaveLength(50);
    const second = await Promise.all(all.map(start));
    expect(second.map(({ node }) => node)).toEqual(first.map(({ node }) => node));
    const reader = await untilServing(second[1]!.port);
    for (const key of acknowledged)
      expect(await reader.texts(key)).toEqual([key.replace("k", "v")]);
  });
});

describe("SIGSTOP and SIGCONT", () => {
  it("leave no storm behind: the calls given up meanwhile are not answered one by one", async () => {
    const all = await configs(2, { limits: { helloTimeoutMs: 100, backoffMaxMs: 100 } });
    const caller = await start(all[0]!);
    const stopped = await start(all[1]!);
    const client = await untilServing(caller.port);
    await stopped.process.pause();
    await waitFor("the caller to notice and call again and again", async () => {
      const { peers } = (await client.status()).status;
      return peers[0]?.silentMs !== undefined && peers[0].silentMs > 4_000;
    });
    const before = stopped.process.log.length;
    stopped.process.resume();
    await waitFor(
      "the two to be connected",
      async () => (await client.status()).status.peers[0]?.up,
    );
    const connected = stopped.process.log
      .slice(before)
      .filter(({ event }) => event === "peer-connected");
    expect(connected.length).toBeLessThan(5);
    expect(stopped.process.log.some(({ event }) => event === "stall")).toBe(true);
    expect(await client.update("k", "v", { consistency: "all" })).toMatchObject({
      type: "writeReply",
    });
  });
});
