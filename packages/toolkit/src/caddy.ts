/**
 * A real Caddy for tests, with the Caddyfile of `deploy/vm`. It listens on loopback, signs its
 * certificate with its own authority, installs that nowhere, and contacts no other host.
 *
 * @example
 * await using caddy = await startCaddy({ publicPort });
 * await connect({ servers: `wss://${caddy.address}`, tls: { ca: caddy.ca } });
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "node:tls";
import { fileURLToPath } from "node:url";

import { freePorts, LOOPBACK } from "./ports.js";
import { PATH, programVersion, tiedCommand } from "./programs.js";

export const hasCaddy: boolean = programVersion("caddy") !== undefined;
/** A suffix for the names of tests, which says why they are skipped. */
export const skipped: string = hasCaddy ? "" : ", SKIPPED: no Caddy is installed here";

const START_MS = 60_000;

export interface CaddyOptions {
  /** The port of the server's option `publicListen`, on loopback. */
  readonly publicPort: number;
  /** The names, as in `VC_ALLOWED_HOSTS`. Default `localhost`; the server must allow any other. */
  readonly host?: string;
}

export interface Caddy extends AsyncDisposable {
  readonly port: number;
  /** The first name and the port, for `https://` and `wss://`. */
  readonly address: string;
  /** The certificate of its authority, in PEM format. */
  readonly ca: string;
  stop(): Promise<void>;
}

/** Resolves when Caddy has its certificate. */
export async function startCaddy({ publicPort, host = "localhost" }: CaddyOptions): Promise<Caddy> {
  const dir = mkdtempSync(join(tmpdir(), "vc-caddy-"));
  const [port = 0, plainPort = 0] = await freePorts(2);
  writeFileSync(join(dir, "Caddyfile"), caddyfileFor(port, plainPort));
  const settings = { VC_ALLOWED_HOSTS: host, VC_PUBLIC_LISTEN: `${LOOPBACK}:${publicPort}` };
  const [program, ...words] = tiedCommand(shipped("vclock-caddy"), [
    "run",
    "--config",
    "Caddyfile",
  ]);
  const child = spawn(program, words, {
    cwd: dir,
    env: { PATH, HOME: dir, XDG_DATA_HOME: dir, ...settings },
    stdio: ["ignore", "ignore", "pipe"],
  });
  let log = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => (log += text));
  const ended = once(child, "close");
  const stop = async (): Promise<void> => {
    child.kill("SIGKILL");
    await ended;
    rmSync(dir, { recursive: true, force: true });
  };
  const [servername] = host.split(",");
  const deadline = performance.now() + START_MS;
  for (;;) {
    try {
      const ca = readFileSync(join(dir, "caddy/pki/authorities/local/root.crt"), "utf8");
      const socket = connect({ host: LOOPBACK, port, servername, ca });
      await once(socket, "secureConnect");
      socket.destroy();
      return { port, address: `${servername}:${port}`, ca, stop, [Symbol.asyncDispose]: stop };
    } catch (cause) {
      if (child.exitCode !== null || performance.now() > deadline) {
        await stop();
        throw new Error(`Caddy did not start: ${log}`, { cause });
      }
      await sleep(50);
    }
  }
}

/** The shipped file, unchanged, after the global options that keep Caddy on this machine. */
function caddyfileFor(port: number, plainPort: number): string {
  const options = [
    "admin off",
    "local_certs",
    "skip_install_trust",
    "auto_https disable_redirects",
    `default_bind ${LOOPBACK}`,
    `http_port ${plainPort}`,
    `https_port ${port}`,
  ];
  return `{\n${options.join("\n")}\n}\n${readFileSync(shipped("Caddyfile"), "utf8")}`;
}

function shipped(file: string): string {
  return fileURLToPath(new URL(`../../../deploy/vm/${file}`, import.meta.url));
}
