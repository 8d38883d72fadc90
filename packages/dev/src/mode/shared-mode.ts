/**
 * One development mode for all processes of a project, such as the Vite servers of a monorepo.
 *
 * The first process runs the server, and the others join it. When that process ends, one of the
 * others starts the server again, with the same data, ports and rules. Pages only reconnect.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { AccessOptions } from "../server/access.js";
import { checkMayStart, type DevMode, type DevOptions, startDevMode } from "./dev-mode.js";
import { findRunning, inUse, usesDataIn } from "./folder.js";
import { hasOtherAccess, joinRunning } from "./joined.js";
import { folderOf, workspaceFolderOf } from "./project.js";
import { withStartLock } from "./start-lock.js";

const CHECK_MS = 500;

const OWN_DATA =
  "This app has its own data, so it does not share the workspace's. To delete its data and share, stop it and run in its folder: npx vc dev --reset";
const OTHER_ACCESS =
  "Another process of this project set other rules or another quota. These replace them. Give all apps the same ones, or give them to only one app.";

/**
 * Joins the development mode of the project that `dir` is in, or starts it.
 *
 * @param warn gets what goes wrong later
 * @throws DevError
 */
export async function shareDevMode(
  dir: string,
  options: DevOptions,
  warn: (message: string) => void,
): Promise<DevMode> {
  checkMayStart(options);
  if (options.memory) return startDevMode(dir, options, warn);
  const folder = folderOf(dir);
  if (folder !== workspaceFolderOf(dir)) warn(OWN_DATA);
  const place = { dir, folder, warn };
  const part = await withStartLock(folder, () => joinOrStart(place, options, false));
  return new SharedMode(place, options, part);
}

interface Place {
  readonly dir: string;
  readonly folder: string;
  readonly warn: (message: string) => void;
}

/** The part that this process plays. */
interface Part {
  readonly mode: DevMode;
  readonly runsServer: boolean;
}

/** A process without rules or a quota leaves those of the others alone. */
function setsAccess({ rules, storageBytes }: AccessOptions): boolean {
  return rules !== undefined || storageBytes !== undefined;
}

async function joinOrStart(place: Place, options: DevOptions, isTakeover: boolean): Promise<Part> {
  const { dir, folder, warn } = place;
  const running = await findRunning(dir);
  if (running === undefined) {
    const keepsAccess = isTakeover && !setsAccess(options);
    return { mode: await startDevMode(dir, options, warn, keepsAccess), runsServer: true };
  }
  const isOtherPort = Boolean(options.port) && options.port !== Number(new URL(running.url).port);
  if (isOtherPort || !usesDataIn(folder, running)) throw inUse(running);
  const mode = joinRunning(folder, running, warn);
  if (setsAccess(options)) {
    if (hasOtherAccess(folder, options)) warn(OTHER_ACCESS);
    mode.setAccess(options);
  }
  return { mode, runsServer: false };
}

class SharedMode implements DevMode {
  readonly url: string;
  readonly address: string;
  readonly httpPort: number;
  readonly backendToken: string;
  readonly dashboardUrl: string;
  readonly folder: string;
  readonly #place: Place;
  readonly #closed = new AbortController();
  readonly #standingBy: Promise<void>;
  #options: DevOptions;
  #part: Part;

  constructor(place: Place, options: DevOptions, part: Part) {
    this.url = part.mode.url;
    this.address = part.mode.address;
    this.httpPort = part.mode.httpPort;
    this.backendToken = part.mode.backendToken;
    this.dashboardUrl = part.mode.dashboardUrl;
    this.folder = place.folder;
    this.#place = place;
    this.#options = options;
    this.#part = part;
    this.#standingBy = this.#standBy().catch((error: Error) => {
      if (this.#closed.signal.aborted) return;
      place.warn(`The server has stopped, and cannot start in this process: ${error.message}`);
    });
  }

  setAccess(access: AccessOptions): void {
    const { rules, storageBytes } = access;
    if (setsAccess(access) || setsAccess(this.#options)) this.#part.mode.setAccess(access);
    this.#options = { ...this.#options, rules, storageBytes };
  }

  async close(): Promise<void> {
    if (this.#closed.signal.aborted) return;
    this.#closed.abort();
    await this.#standingBy;
    const { mode, runsServer } = this.#part;
    // Without the lock, the next process would find the ports still in use, and take others.
    await (runsServer ? withStartLock(this.folder, () => mode.close()) : mode.close());
  }

  /** Waits for the server to stop, and then starts it, unless another process is faster. */
  async #standBy(): Promise<void> {
    const { dir, folder, warn } = this.#place;
    while (!this.#part.runsServer) {
      await delay(CHECK_MS, undefined, { signal: this.#closed.signal });
      const isRunning = (await findRunning(dir))?.url === this.#part.mode.url;
      if (isRunning) continue;
      await this.#part.mode.close();
      this.#part = await withStartLock(folder, () => joinOrStart(this.#place, this.#options, true));
      if (this.#part.mode.url !== this.url)
        warn("Development mode has started again at another address. Restart this process.");
    }
  }
}
