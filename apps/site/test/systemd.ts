/**
 * Plays systemd for the runbooks: a program `systemctl` on the PATH, and servers on addresses of
 * this machine.
 *
 * An everyday run starts the servers in this process. With `LONG=1` each is a process that runs the
 * command of the systemd unit.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

import { type Member, type RunningServer, startServer } from "@vclock/server";

import { root } from "../src/documents.js";

const ADMIN_PORT = 8990;

type Settings = Readonly<Record<string, string | undefined>>;

export class Systemd {
  readonly #dir: string;
  readonly #running = new Map<string, RunningServer | ChildProcess>();
  readonly #control: Server;

  /**
   * @param dir has the folders `bin` (on the PATH of the runbooks), `data`, `etc` (with
   *   vclock.env), and `units`
   */
  constructor(dir: string) {
    this.#dir = dir;
    this.#control = createServer((request, response) => {
      const words = decodeURIComponent(request.url ?? "")
        .slice(1)
        .split(" ");
      this.#run(words).then(
        () => response.end(),
        (error: unknown) => response.writeHead(500).end(String(error)),
      );
    }).listen(0, "127.0.0.1", () => {
      const { port } = this.#control.address() as AddressInfo;
      const call = `curl -sS --fail-with-body "http://127.0.0.1:${port}/$(echo "$*" | sed 's/ /%20/g')"`;
      writeFileSync(join(dir, "bin/systemctl"), `#!/bin/sh\n${call}\n`, { mode: 0o755 });
    });
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.stop(name)));
    this.#control.close();
  }

  async start(name: string): Promise<void> {
    const settings = { ...this.#credentials(name), ...this.settings() };
    const isLong = process.env["LONG"] !== undefined;
    const server = isLong ? this.#spawn(name, settings) : await this.#startHere(name, settings);
    this.#running.set(name, server);
  }

  /** What vclock.env has. */
  settings(): Settings {
    const text = readFileSync(join(this.#dir, "etc/vclock.env"), "utf8");
    return Object.fromEntries(
      Array.from(text.matchAll(/^(\w+)=(.*)$/gm), ([, name, value]) => [name, value]),
    );
  }

  async stop(name: string): Promise<void> {
    const server = this.#running.get(name);
    this.#running.delete(name);
    if (server === undefined) return;
    if (!("kill" in server)) return server.stop();
    const ended = once(server, "exit");
    server.kill("SIGTERM");
    await ended;
  }

  /** `restart vclock@s1`, `enable --now vclock@s1`, … */
  async #run(words: readonly string[]): Promise<void> {
    const [action = ""] = words;
    if (action === "daemon-reload") return;
    const name = words.at(-1)?.replace("vclock@", "") ?? "";
    if (!["start", "stop", "restart", "enable", "disable"].includes(action)) {
      throw new Error(`systemctl ${words.join(" ")}`);
    }
    if (action !== "start" && action !== "enable") await this.stop(name);
    if (action !== "stop" && action !== "disable") await this.start(name);
  }

  /** Copies the files that the installed unit names, and sets its variables. */
  #credentials(name: string): Settings {
    const path = join(this.#dir, "units/vclock@.service.d/tls.conf");
    if (!existsSync(path)) return {};
    const unit = readFileSync(path, "utf8").replaceAll("%i", name);
    const folder = join(this.#dir, "credentials", name);
    mkdirSync(folder, { recursive: true });
    for (const [, id = "", file = ""] of unit.matchAll(
      /^LoadCredential=(.+):\/etc\/vclock\/(.+)$/gm,
    )) {
      copyFileSync(join(this.#dir, "etc", file), join(folder, id));
    }
    const variables = unit.matchAll(/\b(VC_\w+)=\/run\/credentials\/%n\/(\S+)/g);
    return Object.fromEntries(Array.from(variables, ([, own, id = ""]) => [own, join(folder, id)]));
  }

  #startHere(name: string, settings: Settings): Promise<RunningServer> {
    const members = (settings["VC_SERVERS"] ?? "").split(",").map((member): Member => {
      const [, own = "", host = "", port] = /^(.+)=(.+):(\d+)$/.exec(member) ?? [];
      return { name: own, host, port: Number(port) };
    });
    const listen = members.find((member) => member.name === name) ?? { host: "", port: 0 };
    const { VC_TLS_CERT: cert, VC_TLS_KEY: key, VC_TLS_CA: ca } = settings;
    const { VC_ACCESS_FILE: accessFile, VC_CLUSTER_SECRET_FILE: clusterSecretFile } = settings;
    return startServer({
      name,
      members,
      listen: { host: listen.host, port: listen.port },
      admin: { host: listen.host, port: ADMIN_PORT },
      dataDir: join(this.#dir, "data", name),
      logLevel: "silent",
      ...(cert && key && ca ? { tls: { cert, key, ca } } : {}),
      ...(accessFile === undefined ? {} : { accessFile }),
      ...(clusterSecretFile === undefined ? {} : { clusterSecretFile }),
      allowUnprotected: settings["VC_ALLOW_UNPROTECTED"] === "1",
    });
  }

  #spawn(name: string, settings: Settings): ChildProcess {
    const unit = readFileSync(join(root, "deploy/systemd/vclock@.service"), "utf8");
    const [, ...args] = (/^ExecStart=(.*)$/m.exec(unit)?.[1] ?? "")
      .replace("%i", name)
      .replace("/var/lib/vclock", join(this.#dir, "data"))
      .split(" ");
    return spawn(process.execPath, [join(root, "apps/client/bin/run.js"), ...args], {
      env: { ...process.env, ...settings },
      stdio: "ignore",
    });
  }
}
