/** `vc backup` and `vc restore`, on real servers under load. */
import type { ChildProcess } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";

import { envOf, OwnCluster } from "./support/cluster.js";
import { runCommand } from "./support/in-process.js";
import { finished, freePorts, startVc, untilPrinted } from "./support/processes.js";

let cluster: OwnCluster;
let backups: string;
const admin = (): string[] => ["--admin-ports", ...cluster.adminPorts];

beforeAll(async () => {
  cluster = await OwnCluster.start();
  backups = `${cluster.dir}-backups`;
}, 120_000);
afterAll(async () => {
  await cluster.stop();
  rmSync(backups, { recursive: true, force: true });
});

const FORMS = [
  { form: "plain", flags: [] },
  { form: "compressed", flags: ["--compress"] },
];

describe("vc backup and vc restore", { timeout: 180_000 }, () => {
  it.each(FORMS)("bring back one moment of a busy cluster: $form", async ({ form, flags }) => {
    const client = await cluster.connect();
    const write = async (n: number): Promise<void> => {
      await client.update("first", n);
      await client.update("second", n);
    };
    let n = 0;
    for (; n < 20; n++) await write(n);
    const stop = new AbortController();
    const before = n - 1;
    const writing = (async () => {
      while (!stop.signal.aborted) await write(n++);
    })();
    const dir = join(backups, `monday-${form}`);
    const saved = await cluster.json("backup", dir, "--server", "s2", ...admin(), ...flags);
    expect(saved).toMatchObject({ code: 0, document: { server: "s2", path: join(dir, "s2") } });
    stop.abort();
    await writing;
    await client.update("third", "after the backup");

    const tooEarly = await cluster.vc("restore", dir, "--data", cluster.dir);
    expect(tooEarly.stderr).toContain("s1, s2 and s3 are still running. Nothing was changed.");
    expect(tooEarly.code).toBe(1);
    await client.close();
    await Promise.all(cluster.serving.map((serving) => serving.stop()));

    const restored = await cluster.vc("restore", dir, "--data", cluster.dir);
    expect(restored.stdout.replaceAll(cluster.dir, "DATA").split("\n")).toEqual([
      expect.stringMatching(/^moved DATA\/s2 to DATA\/s2\.set-aside-/),
      expect.stringMatching(/^moved DATA\/s1 to DATA\/s1\.set-aside-/),
      expect.stringMatching(/^moved DATA\/s3 to DATA\/s3\.set-aside-/),
      "restored s2 in DATA/s2",
      "",
    ]);
    expect(restored.stderr).toContain(`vc serve --data ${cluster.dir}\n`);

    await cluster.serve();
    const read = async (key: string): Promise<readonly number[]> =>
      (await cluster.json("read", key, "--consistency", "all")).document.values;
    const [first = 0, ...siblings] = await read("first");
    const [second = 0] = await read("second");
    expect(siblings).toEqual([]);
    expect(second, "everything before the backup").toBeGreaterThanOrEqual(before);
    expect([second, second + 1], "nothing is missing in between").toContain(first);
    expect(await read("third")).toEqual([]);
  });

  it("never replace a backup, and leave nothing if there is none", async () => {
    const dir = join(backups, "tuesday");
    expect((await cluster.vc("backup", dir, ...admin())).code).toBe(0);
    const [server = ""] = readdirSync(dir);
    const twice = await cluster.vc("backup", dir, ...admin());
    expect([twice.code, twice.stderr]).toEqual([2, expect.stringContaining("is not empty")]);
    expect(readdirSync(dir)).toEqual([server]);

    const nowhere = join(backups, "wednesday");
    const silent = await cluster.vc("backup", nowhere, "--admin-ports", ...cluster.ports);
    expect([silent.code, silent.stderr]).toEqual([5, expect.stringContaining("--http-ports")]);
    expect(existsSync(nowhere)).toBe(false);
  });

  it("say that a server is down, and how to start it", async () => {
    const [port = ""] = await freePorts(1);
    const servers = ["--ports", port, ...cluster.ports.slice(1)];
    const args = [join(backups, "down"), "--server", "s1", ...servers];
    const { code, stderr } = await cluster.vc("backup", ...args);
    expect(code).toBe(5);
    expect(stderr).toMatch(/To start it: {2}.*vc serve --only s1 .*\n.*vc doctor.*\n.*leave out/);
    expect(stderr).not.toContain("add --http-ports");
  });

  it("restore also servers with a data folder each: no newer data stays", async () => {
    const state = mkdtempSync(join(tmpdir(), "vc-test-"));
    onTestFinished(() => rmSync(state, { recursive: true, force: true }));
    const ports = await freePorts(3);
    const env = { ...envOf(ports), XDG_STATE_HOME: state };
    const start = (name: string): ChildProcess => {
      const data = ["--data", join(state, name), "--only", name];
      return startVc(["serve", "--admin-ports", "none", "--ports", ...ports, ...data], env);
    };
    const names = ["s1", "s2", "s3"];
    const servers = names.map(start);
    await Promise.all(servers.map((server) => untilPrinted(server, "ready")));
    const ended = Promise.all(servers.map((server) => finished(server)));
    for (const server of servers) server.kill("SIGTERM");
    await ended;
    cpSync(join(state, "s2"), join(state, "backup"), { recursive: true });
    const restored = await finished(startVc(["restore", join(state, "backup")], env));
    expect(restored.stdout.match(/^moved .*(?= to)/gm)).toEqual(
      ["s2", "s1", "s3"].map((name) => `moved ${join(state, name, name)}`),
    );
    for (const name of names) {
      expect(restored.stderr).toContain(
        `vc serve --http-ports none none none --only ${name} --data ${join(state, name)}\n`,
      );
    }
  });

  it("say what is wrong with a folder", async () => {
    const restore = (dir: string) => cluster.vc("restore", dir, "--data", cluster.dir);
    expect((await restore(join(backups, "friday"))).stderr).toContain("has no backup");
    for (const name of ["s1", "s2", "s9"])
      mkdirSync(join(backups, "many", name), { recursive: true });
    for (const name of ["s1", "s2", "s9"])
      writeFileSync(join(backups, "many", name, "data.mdb"), "");
    expect((await restore(join(backups, "many"))).stderr).toContain("has copies of s1, s2 and s9");
    expect((await restore(join(backups, "many/s9"))).stderr).toContain(
      "the backup is from s9, which is not in the list of servers",
    );
  });

  it.each(FORMS)("reject an answer that is cut off, or not a backup: $form", async ({ flags }) => {
    const answers: ((response: ServerResponse) => void)[] = [
      (response) => {
        response.writeHead(200, { "vclock-server": "s1" });
        response.write('{"format":"vclock-copy","version":1,"seed":1}\n', () => response.destroy());
      },
      (response) => response.writeHead(200, { "vclock-server": "s1" }).end("hello\n"),
      (response) => response.writeHead(200, { "vclock-server": "../s1" }).end("hello\n"),
      (response) => response.writeHead(404).end("no such page\n"),
    ];
    const server = createServer((_, response) => answers.shift()?.(response));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    const env = { ...cluster.env, VC_SERVERS: "s1=127.0.0.1:1" };
    const dir = join(backups, "thursday");
    for (const problem of [
      "the connection to s1 broke before the backup was complete",
      "this is not a copy of a store",
      "invalid server name",
      "its version of vclock is too old\n  Stop s1, copy its data folder",
    ]) {
      const { code, stderr } = await runCommand(
        ["backup", dir, "--admin-ports", `${port}`, ...flags],
        env,
      );
      expect(stderr).toContain(problem);
      expect(code).toBeGreaterThan(0);
      expect(existsSync(dir)).toBe(false);
    }
    server.close();
  });

  it.each(FORMS)("save a format that they do not know: $form", async ({ form, flags }) => {
    const known = Buffer.from(await (await fetch(`${cluster.page}v1/backup`)).arrayBuffer());
    const newer = known.toString("latin1").replace(/"version":\d+/, '"version":99');
    const bodies = [newer.slice(0, -1), newer, newer];
    // The report of a saved backup fails once, and then meets a server without that route.
    const statuses = [503, 404];
    const server = createServer(({ method }, response) => {
      if (method === "POST") response.writeHead(statuses.shift() ?? 500).end();
      else response.writeHead(200, { "vclock-server": "s1" }).end(bodies.shift(), "latin1");
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const { port } = server.address() as AddressInfo;
    const backUp = (dir: string, ...more: string[]) =>
      runCommand(["backup", dir, "--admin-ports", `${port}`, ...flags, ...more], {
        VC_SERVERS: "s1=127.0.0.1:1",
      });
    const dir = join(backups, `newer-${form}`);
    expect((await backUp(dir)).stderr).toContain("the copy was cut off");
    const saved = await backUp(dir);
    expect(saved.stderr).toContain("could not verify it: it does not know format 99");
    expect(saved.code).toBe(0);
    expect(saved.stderr).toContain("the metrics of s1 may not show it");
    const { stdout, stderr } = await backUp(`${dir}-json`, "--json");
    expect(stderr).not.toContain("metrics");
    expect(JSON.parse(stdout)).toMatchObject({ unknownFormat: 99 });

    const [free = ""] = await freePorts(1);
    const data = ["--data", join(backups, "newer-data"), "--ports", free];
    const restored = await runCommand(["restore", dir, ...data]);
    expect(restored.stderr).toContain("format 99");
    expect(restored.code).toBe(1);
  });

  it.each([
    ["SIGKILL", [], null, true],
    ["SIGKILL", ["--compress"], null, true],
    ["SIGINT", [], 130, false],
    ["SIGINT", ["--compress"], 130, false],
  ] as const)("can be repeated after %s, with %j", async (signal, flags, code, isLeft) => {
    const dir = join(backups, [signal, ...flags].join(""));
    const server = createServer((_, response) => {
      response.writeHead(200, { "vclock-server": "s1" });
      response.write('{"format":"vclock-copy","version":1,"seed":1}\n');
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    const args = ["backup", dir, "--admin-ports", `${port}`, ...flags];
    const child = startVc(args, { VC_SERVERS: "s1=127.0.0.1:1" });
    const ended = finished(child);
    await vi.waitFor(() => expect(existsSync(join(dir, "s1.incomplete"))).toBe(true), 30_000);
    child.kill(signal);
    expect((await ended).code).toBe(code);
    expect(existsSync(dir)).toBe(isLeft);
    server.closeAllConnections();
    server.close();

    const again = await cluster.vc("backup", dir, "--server", "s1", ...admin(), ...flags);
    expect(again.code).toBe(0);
    expect(readdirSync(dir)).toEqual(["s1"]);
  });
});
