// Runs the recipe of deploy/vm: its installer, a server with its settings, Caddy with its
// Caddyfile, and its backup script. Only folders and ports differ.
import { type ChildProcess, execFile, spawn, spawnSync } from "node:child_process";
import { generateKeyPairSync, randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import * as fs from "node:fs";
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";
import { request, type RequestOptions } from "node:https";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseEnv, promisify } from "node:util";

import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { parse } from "yaml";

import { type Caddy, hasCaddy, skipped, startCaddy } from "../../packages/toolkit/src/caddy.js";
import { signJwt } from "../../packages/toolkit/src/jwt.js";
import { NatsCluster, natsVersion } from "../../packages/toolkit/src/nats.js";
import { freePorts, listenError, LOOPBACK } from "../../packages/toolkit/src/ports.js";
import { programVersion } from "../../packages/toolkit/src/programs.js";
import { dockerfile, read } from "./deploy-files.js";
import { root } from "../lib.mjs";

type Asking = Pick<RequestOptions, "method" | "localAddress"> & { headers?: OutgoingHttpHeaders };

const run = promisify(execFile);
const settings = parseEnv(read("deploy/vm/vclock.env")) as Record<string, string>;
const HOSTS = "kv.example,b.example, {name}.example";
const ORIGINS = [settings["VC_ALLOWED_ORIGINS"], "capacitor://localhost", "moz-extension://*"];
const dir = fs.mkdtempSync(join(tmpdir(), "vclock-vm-"));
afterAll(() => fs.rmSync(dir, { recursive: true }));

describe.skipIf(!hasCaddy || process.platform !== "linux")(`behind Caddy${skipped}`, () => {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const backups = join(dir, "backups");
  let env: NodeJS.ProcessEnv;
  let server: ChildProcess | undefined;
  let log = "";
  let caddy: Caddy;
  /** For `localhost`, because a device looks up the name that it connects to. */
  let forDevices: Caddy;
  let admin: string;
  let httpPort: number;

  const sh = async (command: string, more = {}): Promise<string> =>
    (await run("sh", ["-ec", command], { cwd: dir, env: { ...env, ...more } })).stdout.trim();

  async function serve(): Promise<void> {
    const unit = read("deploy/systemd/vclock@.service");
    const command = /^ExecStart=\S+ (.*)$/m.exec(unit)?.[1] ?? "";
    const words = command.replace("%i", "s1").replace("/var/lib/vclock", "data").split(" ");
    log = "";
    server = spawn(join(dir, "vc"), words, { cwd: dir, env });
    for (const output of [server.stdout, server.stderr])
      output?.on("data", (text) => (log += text));
    await vi.waitFor(() => expect(log).toContain('"event":"ready"'), 60_000);
  }

  async function stop(): Promise<void> {
    if (server?.exitCode === null && server.kill()) await once(server, "exit");
    server = undefined;
  }

  beforeAll(async () => {
    let [port = 0] = await freePorts(1);
    // The HTTP port is 1,000 below.
    while ((await listenError({ host: LOOPBACK, port: port - 1_000 })) !== undefined)
      [port = 0] = await freePorts(1);
    httpPort = port - 1_000;
    const [publicPort = 0] = await freePorts(1);
    const own = read("deploy/vm/vclock.env")
      .replaceAll("/etc/vclock", dir)
      .replace("=kv.example", `=${HOSTS}`)
      .replace("=https://app.example", `=${ORIGINS.join(",")}`)
      .replace("9990", String(port))
      .replace("7990", String(publicPort));
    fs.symlinkSync(join(root, "apps/client/bin/run.js"), join(dir, "vc"));
    const PATH = [dir, dirname(process.execPath), process.env["PATH"]].join(":");
    env = { PATH, HOME: dir, ...parseEnv(own) };
    admin = await sh("vc access add admin --all > admin.token; cat admin.token");
    fs.writeFileSync(join(dir, "issuer.pem"), publicKey.export({ format: "pem", type: "spki" }));
    const [addIssuer] =
      /^vc access issuer (?:.*\\\n)*.*/m.exec(read("docs/operate/one-vm.md")) ?? [];
    await sh(`${addIssuer} --key-file issuer.pem`);
    await serve();
    caddy = await startCaddy({ publicPort, host: HOSTS });
    forDevices = await startCaddy({ publicPort });
  }, 180_000);
  afterAll(() => Promise.all([stop(), caddy?.stop(), forDevices?.stop()]));

  function tokenOf(sub: string): string {
    return signJwt(privateKey, { iss: "https://id.example/", aud: "todo", sub });
  }

  async function ask(path: string, token: string, more: Asking = {}) {
    const headers = { host: caddy.address, authorization: `Bearer ${token}`, ...more.headers };
    const target = { host: LOOPBACK, port: caddy.port, ca: caddy.ca, agent: false, path };
    const asking = request({ ...target, ...more, headers }).end(more.method && "v");
    const [response] = (await once(asking, "response")) as [IncomingMessage];
    onTestFinished(() => void asking.destroy());
    return response;
  }

  it("devices of an end user sync", async () => {
    // Its source needs the types of a browser, which scripts do not have.
    const { memoryStorage, openLocal } = await import(join(root, "packages/local/dist/index.js"));
    const open = async () => {
      const local = await openLocal({
        servers: [`wss://${forDevices.address}`],
        tls: { ca: forDevices.ca },
        token: tokenOf("ann"),
        prefixes: ["users/ann/"],
        storage: memoryStorage(),
      });
      onTestFinished(() => local.close());
      return local;
    };
    const [phone, laptop] = [await open(), await open()];
    await phone.update("users/ann/lunch", "pizza");
    await vi.waitFor(async () => {
      expect((await laptop.read("users/ann/lunch")).versions).toMatchObject([{ value: "pizza" }]);
    }, 30_000);
  }, 60_000);

  it("pages of the origin use the HTTP API, with any key, and get changes at once", async () => {
    const origin = settings["VC_ALLOWED_ORIGINS"];
    const [key, token] = ["users/bob//../../../../x", tokenOf("bob")];
    let changes = "";
    (await ask("/v1/changes?prefix=users/bob/", token)).on("data", (text) => (changes += text));
    await vi.waitFor(() => expect(changes).toContain("progress"), 30_000);
    const path = `/v1/keys/${encodeURIComponent(key)}`;
    const written = await ask(path, token, { method: "PUT", headers: { origin } });
    expect(written.statusCode).toBe(200);
    expect(written.headers["access-control-allow-origin"]).toBe(origin);
    await vi.waitFor(() => expect(changes).toContain(key), 30_000);
    const headers = { origin: "https://other.example" };
    expect((await ask(path, token, { headers })).statusCode).toBe(403);
  }, 60_000);

  it.each(["b.example", "s1.example"])(
    "%s is a further name",
    async (host) => {
      const status = async () => (await ask("/v1/keys", admin, { headers: { host } })).statusCode;
      // Caddy gets each certificate separately.
      await expect.poll(status, { timeout: 30_000 }).toBe(200);
    },
    60_000,
  );

  it.each(["capacitor://localhost", "moz-extension://1-2"])(
    "%s connects",
    async (origin) => {
      const listed = await ask("/v1/keys", admin, { headers: { origin } });
      expect(listed.headers["access-control-allow-origin"]).toBe(origin);
      const headers = {
        host: caddy.address,
        origin,
        connection: "Upgrade",
        upgrade: "websocket",
        "sec-websocket-version": "13",
        "sec-websocket-key": Buffer.alloc(16).toString("base64"),
      };
      const target = { host: LOOPBACK, port: caddy.port, ca: caddy.ca, path: "/v1/socket" };
      const asking = request({ ...target, headers }).end();
      const [response] = await Promise.race([once(asking, "upgrade"), once(asking, "response")]);
      response.socket.destroy();
      expect(response.statusCode).toBe(101);
    },
    60_000,
  );

  it.each([
    "/",
    "/index.html",
    "/api/cluster",
    "/api/trace",
    "/metrics",
    "/status",
    "/readyz",
    "/v1/status",
    "/v1/backup",
  ])("%s is not public, even for the administrator", async (path) => {
    expect((await ask(path, admin)).statusCode).toBe(404);
  });

  it("wrong tokens block their own address, whatever header they bring", async () => {
    for (let i = 0; i < 10; i++) {
      const headers = { "x-forwarded-for": `192.0.2.${i}` };
      await ask("/v1/keys", randomUUID(), { localAddress: "127.0.0.2", headers });
    }
    expect((await ask("/v1/keys", admin, { localAddress: "127.0.0.2" })).statusCode).toBe(401);
    expect((await ask("/v1/keys", admin, { localAddress: "127.0.0.3" })).statusCode).toBe(200);
    await vi.waitFor(() => expect(log).toContain('"remote":"127.0.0.2"'), 30_000);
  }, 60_000);

  async function lastBackupTime(): Promise<number> {
    const headers = { authorization: `Bearer ${admin}` };
    const metrics = await fetch(`http://${LOOPBACK}:${httpPort}/metrics`, { headers });
    return Number(/^vclock_last_backup_timestamp_seconds\S* (.*)/m.exec(await metrics.text())?.[1]);
  }

  async function setValue(key: string, body: Uint8Array): Promise<void> {
    const headers = {
      authorization: `Bearer ${admin}`,
      "content-type": "application/octet-stream",
    };
    const url = `http://${LOOPBACK}:${httpPort}/v1/keys/${key}`;
    expect((await fetch(url, { method: "PUT", headers, body })).status).toBe(200);
  }

  /** Changes one letter of the value of `marker`. */
  function damage(path: string): void {
    fs.writeFileSync(
      path,
      fs.readFileSync(path, "latin1").replaceAll("MARKED", "MARRED"),
      "latin1",
    );
  }

  it("makes room on a full disk, but keeps the last intact backup", async ({ skip }) => {
    const disk = fs.mkdtempSync(join(dir, "disk-"));
    const options = "size=60m,uid=1234,gid=1234";
    const { status } = spawnSync("mount", ["-t", "tmpfs", "-o", options, "tmpfs", disk]);
    skip(status !== 0, "only root can mount a small disk");
    onTestFinished(() => void spawnSync("umount", ["-l", disk]));
    const backUp = () => sh(`"${root}/deploy/vm/vclock-backup" "${disk}"`);
    const nameOf = (year: number): string => `${year}-01-01T030000Z`;
    const add = (year: number, bytes: number): void => {
      fs.mkdirSync(join(disk, nameOf(year), "s1"), { recursive: true });
      fs.writeFileSync(join(disk, nameOf(year), "s1/data.mdb"), Buffer.alloc(bytes));
    };
    const fillUp = (freeBytes = 0): void => {
      const { bavail, bsize } = fs.statfsSync(disk);
      fs.appendFileSync(join(disk, "other"), Buffer.alloc(bavail * bsize - freeBytes));
    };

    // A damaged backup, an empty folder, and a date from a wrong clock do not pass for the last.
    await sh(`vc update marker 'A MARKED VALUE'; vc backup "${join(dir, "intact")}"`);
    const savedAt = await lastBackupTime();
    // The next backup is larger than these, although it is compressed.
    await setValue("photo", randomBytes(300_000));
    for (const year of [2004, 2005, 2006, 2999])
      fs.cpSync(join(dir, "intact"), join(disk, nameOf(year)), { recursive: true });
    damage(join(disk, nameOf(2006), "s1/data.mdb"));
    fs.mkdirSync(join(disk, nameOf(2007)));
    fillUp();
    await expect(backUp()).rejects.toThrow("The disk is full");
    expect(fs.readdirSync(disk)).toEqual([...[2005, 2006, 2007, 2999].map(nameOf), "other"]);
    expect(await lastBackupTime()).toBe(savedAt);

    // Removing the first seems to be enough, but the data has grown since the last backup.
    fs.rmSync(join(disk, "other"));
    add(2001, 20_000);
    add(2002, 50_000_000);
    add(2003, 1);
    fillUp();
    const saved = /^saved (.*)/m.exec(await backUp())?.[1] ?? "";
    expect(fs.readdirSync(disk).slice(0, 2)).toEqual([2003, 2005].map(nameOf));
    for (const file of [".", "access.json", "s1/backup.br"])
      expect(fs.statSync(join(saved, file)).uid).toBe(1234);
    expect(await lastBackupTime()).toBeGreaterThan(savedAt);

    // There is room for several compressed backups, but not for the server's data once more.
    for (const key of ["a", "b", "c"]) await setValue(key, Buffer.alloc(900_000));
    await backUp();
    expect(fs.readdirSync(disk)[0]).toBe(nameOf(2003));
    add(2002, 3_000_000);
    fillUp(2_000_000);
    await backUp();
    expect(fs.readdirSync(disk)[0]).toBe(nameOf(2003));
  }, 180_000);

  it("removes a damaged backup before an older one that is intact", async () => {
    const folder = fs.mkdtempSync(join(dir, "nightly-"));
    const [intact, damaged] = ["2001-01-01T030000Z", "2001-01-02T030000Z"];
    await sh(`vc backup "${join(folder, intact)}" --compress`);
    fs.cpSync(join(folder, intact), join(folder, damaged), { recursive: true });
    fs.truncateSync(join(folder, damaged, "s1/backup.br"), 10);
    await sh(`"${root}/deploy/vm/vclock-backup" "${folder}"`, { BACKUPS_KEPT: "2" });
    expect(fs.readdirSync(folder)).toEqual([intact, expect.not.stringContaining("2001")]);
  }, 180_000);

  it("keeps the newest backups, removes none after a failure, and restores one", async () => {
    const backUp = (BACKUPS_KEPT: string) =>
      sh(`"${root}/deploy/vm/vclock-backup" "${backups}"`, { BACKUPS_KEPT });
    const [oldest, older] = ["2001-01-01T030000Z", "2001-01-02T030000Z"];
    for (const name of [oldest, older, "by-hand", ".incomplete/s1"])
      fs.mkdirSync(join(backups, name), { recursive: true });
    await sh("vc update color blue");
    await expect(backUp("0")).rejects.toThrow("BACKUPS_KEPT must be");
    const saved = (await backUp("2")).replace("saved ", "");
    const kept = [older, saved.slice(backups.length + 1), "by-hand"];
    expect(fs.readdirSync(backups)).toEqual(kept);
    expect(fs.readdirSync(saved)).toEqual(["access.json", "s1"]);

    // The disk loses the end of the next backup.
    const faulty = fs.mkdtempSync(join(dir, "bin-"));
    const wrapper = `"${dir}/vc" "$@" || exit\n[ "$1" != backup ] || truncate -s -1 "$2/s1/backup.br"`;
    fs.writeFileSync(join(faulty, "vc"), `#!/bin/sh\n${wrapper}\n`, { mode: 0o755 });
    const more = { BACKUPS_KEPT: "1", PATH: `${faulty}:${env["PATH"]}` };
    const damaged = sh(`"${root}/deploy/vm/vclock-backup" "${backups}"`, more);
    await expect(damaged).rejects.toThrow("The new backup is damaged");
    expect(fs.readdirSync(backups)).toEqual(kept);

    await sh("vc update color red");
    const preview = await sh(`vc recover "${saved}" color --dry-run`);
    expect(preview).toMatch(/backup: +"blue".*\n +live: +"red"/);
    await stop();
    await expect(backUp("1")).rejects.toThrow("No server sent a backup");
    expect(fs.readdirSync(backups)).toEqual(kept);
    await sh(`vc restore "${saved}" --data data`);
    await serve();
    expect(await sh("vc read color")).toBe("blue");
    expect(await lastBackupTime()).toBeGreaterThan(0);
  }, 180_000);
});

it.runIf(natsVersion !== undefined && process.platform === "linux")(
  "the nightly script backs up a site",
  async () => {
    const nats = await NatsCluster.start();
    onTestFinished(() => nats.stop());
    const bin = fs.mkdtempSync(join(dir, "bin-"));
    fs.symlinkSync(join(root, "apps/client/bin/run.js"), join(bin, "vc"));
    fs.writeFileSync(join(bin, "access.json"), "{}");
    const env = {
      PATH: [bin, dirname(process.execPath), process.env["PATH"]].join(":"),
      VC_ACCESS_FILE: join(bin, "access.json"),
      BACKUPS_KEPT: "1",
      BACKUP_SITE: "eu",
      BACKUP_NATS: nats.addresses.join(),
    };
    await run("vc", ["site", "init", "--nats", env.BACKUP_NATS, "--site", "eu"], { env });
    const backups = join(dir, "site-backups");
    fs.mkdirSync(join(backups, "2001-01-01T030000Z"), { recursive: true });
    const { stdout } = await run(join(root, "deploy/vm/vclock-backup"), [backups], { env });
    const saved = stdout.trim().replace("saved ", "");
    expect(fs.readdirSync(backups)).toEqual([saved.slice(backups.length + 1)]);
    expect(fs.readdirSync(saved)).toEqual(expect.arrayContaining(["access.json", "site.json"]));
    expect(fs.readdirSync(saved)).toContain("VC_eu.entries.br");
  },
  60_000,
);

// Only root can create the user, and not every machine has systemd.
const canInstall = process.getuid?.() === 0 && programVersion("systemd-analyze") !== undefined;

it.runIf(canInstall)(
  "the installer enables units that systemd accepts, and keeps the settings",
  async () => {
    const target = join(dir, "root");
    const env = join(target, "etc/vclock/vclock.env");
    await run(join(root, "deploy/vm/install"), [target]);
    fs.appendFileSync(env, "BACKUPS_KEPT=3\n");
    await run(join(root, "deploy/vm/install"), [target]);
    expect(fs.readFileSync(env, "utf8")).toContain("BACKUPS_KEPT=3");
    expect(fs.readFileSync(join(target, "etc/passwd"), "utf8")).toMatch(/^vclock:/m);
    const dropIn = read("deploy/vm/caddy.conf");
    for (const [, program = ""] of dropIn.matchAll(/^Exec\w+=(\S+)/gm))
      fs.accessSync(join(target, program), fs.constants.X_OK);
    const units = ["vclock.target", "vclock@s1.service", "vclock-backup.timer"];
    const { stdout } = await run("systemctl", ["--root", target, "is-enabled", ...units]);
    expect(stdout).toBe("enabled\n".repeat(units.length));
    const backup = ["service", "timer"].map((kind) => `${root}/deploy/vm/vclock-backup.${kind}`);
    expect((await run("systemd-analyze", ["verify", ...backup])).stderr).not.toContain("vclock");
  },
  60_000,
);

it("compose.yml publishes only Caddy, and its services find each other", () => {
  const { vclock, caddy, backup } = parse(read("deploy/vm/compose.yml"), { merge: true }).services;
  expect(vclock.ports).toEqual(["127.0.0.1:8990:8990"]);
  const upstream = vclock.environment.VC_PUBLIC_LISTEN.replace("0.0.0.0", "vclock");
  expect(caddy.environment.VC_PUBLIC_LISTEN).toBe(upstream);
  expect(caddy.volumes).toContain(`./vclock-caddy:${caddy.command[0]}:ro`);
  // The server accepts the host name `vclock` because its own list has it.
  for (const { environment } of [vclock, backup])
    expect(environment.VC_SERVERS).toBe("s1=vclock:9990");
  const owned = /install -d -o 1000 -g 1000 (.*)/.exec(dockerfile)?.[1]?.split(" ");
  for (const volume of vclock.volumes) expect(owned).toContain(volume.split(":")[1]);
});
