/**
 * Debian's Firefox and WebKit, which Playwright cannot drive.
 *
 * @example
 * const browser = await FIREFOX.launch();
 * const page = await browser.newPage();
 * await page.goto(origin); // its HTML starts with OBEY
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LOOPBACK } from "../ports.js";
import { programVersion, tiedCommand } from "../programs.js";
import { RemotePage } from "./remote-page.js";

/** Settings of Firefox, as in `about:config`. */
export type Preferences = Readonly<Record<string, string | number | boolean>>;

interface Profile {
  readonly folder: string;
  /** The browser's own services, such as updates, get a dead proxy on this port. */
  readonly proxyPort: number;
  readonly preferences: Preferences;
}

/** @returns the command that opens a URL */
type Command = (profile: Profile, url: string) => Promise<[string, ...string[]]>;

export interface BrowserKind {
  /** For the names of tests. It says if they are skipped. */
  readonly name: string;
  readonly isInstalled: boolean;
  launch(this: void, preferences?: Preferences): Promise<OtherBrowser>;
}

/** `.ci/install` installs them only on Linux. */
const isLinux = process.platform === "linux";

const firefox = ["firefox-esr", "firefox"].find((name) => isLinux && programVersion(name));
const startFirefox: Command = async ({ folder, proxyPort, preferences }, url) => {
  const all = {
    "network.proxy.type": 1,
    "network.proxy.http": LOOPBACK,
    "network.proxy.http_port": proxyPort,
    "network.proxy.ssl": LOOPBACK,
    "network.proxy.ssl_port": proxyPort,
    "network.proxy.allow_bypass": false,
    "network.proxy.failover_direct": false,
    "network.dns.disabled": true,
    "network.trr.mode": 5,
    "network.captive-portal-service.enabled": false,
    "network.connectivity-service.enabled": false,
    // Tests open tabs by script, use several at once, and kill the browser.
    "dom.disable_open_during_load": false,
    "dom.popup_maximum": -1,
    "dom.min_background_timeout_value": 4,
    "browser.sessionstore.resume_from_crash": false,
    "toolkit.startup.max_resumed_crashes": -1,
    ...preferences,
  };
  const lines = Object.entries(all).map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
  );
  await writeFile(join(folder, "user.js"), lines.join(""));
  return [firefox ?? "", "--headless", "--no-remote", "--profile", folder, url];
};

const miniBrowser = (isLinux ? readdirSync("/usr/lib") : [])
  .flatMap((arch) => ["4.1", "4.0"].map((api) => `/usr/lib/${arch}/webkit2gtk-${api}/MiniBrowser`))
  .find((file) => existsSync(file));
const startWebKit: Command = async ({ proxyPort }, url) => [
  "xvfb-run",
  "--auto-servernum",
  miniBrowser ?? "",
  `--proxy=http://${LOOPBACK}:${proxyPort}`,
  `--ignore-host=${LOOPBACK}`,
  // Tests make their own certificates, and the browser reaches nothing but loopback.
  "--ignore-tls-errors",
  "--javascript-can-open-windows-automatically=true",
  url,
];

export const FIREFOX: BrowserKind = kindOf("Firefox", firefox, startFirefox);

export const OTHER_BROWSERS: readonly BrowserKind[] = isLinux
  ? [FIREFOX, kindOf("WebKit", miniBrowser, startWebKit)]
  : [];

function kindOf(name: string, program: string | undefined, command: Command): BrowserKind {
  return {
    name: program === undefined ? `${name}, SKIPPED: it is not installed here` : name,
    isInstalled: program !== undefined,
    async launch(preferences = {}) {
      const folder = await mkdtemp(join(tmpdir(), "vclock-browser-"));
      const proxy = createServer((socket) => socket.destroy());
      await once(proxy.listen(0, LOOPBACK), "listening");
      const proxyPort = (proxy.address() as AddressInfo).port;
      return new OtherBrowser(command, { folder, proxyPort, preferences }, proxy);
    },
  };
}

/** A browser with a profile of its own. Its process starts with its first page. */
export class OtherBrowser {
  readonly #command: Command;
  readonly #profile: Profile;
  readonly #proxy: Server;
  readonly #pages: RemotePage[] = [];
  /** An extra page, which stays open to open the others. */
  #opener: Promise<RemotePage> | undefined;
  #process: { readonly pid: number; readonly ended: Promise<unknown> } | undefined;

  constructor(command: Command, profile: Profile, proxy: Server) {
    this.#command = command;
    this.#profile = profile;
    this.#proxy = proxy;
  }

  async newPage(): Promise<RemotePage> {
    return this.#addPage(async (url) => {
      const opener = await (this.#opener ??= this.#start());
      await opener.evaluate(`void open(${JSON.stringify(url)}, "_blank", "noopener")`);
    });
  }

  /** Ends the process as a crash does. The next page starts it again, with the same profile. */
  kill(): Promise<void> {
    return this.#end("SIGKILL");
  }

  async close(): Promise<void> {
    await this.#end("SIGTERM");
    this.#proxy.close();
    // The browser's other processes may still be writing.
    await rm(this.#profile.folder, { recursive: true, force: true, maxRetries: 10 });
  }

  #addPage(openTab: (url: string) => Promise<void>): RemotePage {
    const page = new RemotePage(openTab);
    this.#pages.push(page);
    return page;
  }

  async #start(): Promise<RemotePage> {
    const opener = this.#addPage(async (url) => {
      const [program, ...args] = await this.#command(this.#profile, url);
      const [file, ...rest] = tiedCommand(program, args);
      const { folder } = this.#profile;
      const env = { PATH: process.env["PATH"], HOME: folder, TMPDIR: folder };
      const child = spawn(file, rest, { env, detached: true, stdio: "ignore" });
      await once(child, "spawn");
      this.#process = { pid: child.pid as number, ended: once(child, "exit") };
    });
    await opener.goto();
    return opener;
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const running = this.#process;
    this.#process = undefined;
    this.#opener = undefined;
    for (const page of this.#pages.splice(0)) page.disconnect();
    if (running === undefined) return;
    // The browser leads a group with all its processes.
    process.kill(-running.pid, signal);
    await running.ended;
  }
}
