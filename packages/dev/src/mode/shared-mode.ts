/**
 * One development mode for all processes of a project, such as the Vite servers of a monorepo.
 *
 * The first process runs the server, and the others join it. When that process ends, one of the
 * others starts the server again, with the same data, ports and rules. Pages only reconnect.
 *
 * A server has one port. So an app that asks for another gets a server and data of its own.
 */
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { DevError } from "../errors.js";
import type { AccessOptions } from "../server/access.js";
import { checkMayStart, type DevMode, type DevOptions, startDevMode } from "./dev-mode.js";
import { findRunning, inFolder, secretsFor, usesDataIn } from "./folder.js";
import { hasOtherAccess, joinRunning } from "./joined.js";
import { DATA, folderOf, type LastStart, packageFolderOf, workspaceFolderOf } from "./project.js";
import { withStartLock } from "./start-lock.js";

const CHECK_MS = 500;

const OTHER_ADDRESS =
  "Development mode has started again at another address. Restart this process.";
const OTHER_ACCESS =
  "The running server had other rules or another quota, from another app or from an earlier start of this one. These replace them. Give all apps the same ones.";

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
  const folder = folderOf(dir);
  // Without the lock, it could overwrite the record of the project's own server.
  if (options.memory) return withStartLock(folder, () => startDevMode(dir, options, warn));
  const part = await withStartLock(folder, () => joinOrStart({ dir, folder, warn }, options));
  const place = { dir, folder: part.mode.folder ?? folder, warn };
  if (place.folder !== workspaceFolderOf(dir)) warn(describeOwnData(place, options));
  return new SharedMode(place, options.port, part);
}

/** An app that has used the shared data before would otherwise seem to have lost it. */
function describeOwnData({ dir, folder }: Place, { port }: DevOptions): string {
  const shared = workspaceFolderOf(dir);
  const own = port ? "port and data" : "data";
  const stop = port ? "stop this app, remove its port," : "stop this app";
  const sentences = [`This app has its own ${own}, so it does not share the workspace's.`];
  if (existsSync(join(shared, DATA)))
    sentences.push(`Any data that it has shared before is still in ${shared}.`);
  sentences.push(
    `To use the shared data, ${stop} and rename ${folder}.`,
    "To delete that folder instead, run in the app's folder: npx vc dev --reset",
  );
  return sentences.join(" ");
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

/** The running server that has the project's data. One in memory does not count. */
async function findShared({ dir, folder }: Place): Promise<LastStart | undefined> {
  const running = await findRunning(dir);
  return running !== undefined && usesDataIn(folder, running) ? running : undefined;
}

async function joinOrStart(place: Place, options: DevOptions): Promise<Part> {
  const { dir, folder, warn } = place;
  const own = { ...place, folder: packageFolderOf(dir) };
  // Another process of this app may have got its own data while this one waited for the lock.
  if (folder !== own.folder && folderOf(dir) === own.folder) return startApart(own, options);
  const running = await findShared(place);
  if (running === undefined)
    return { mode: await startDevMode(dir, options, warn), runsServer: true };
  const { port } = new URL(running.url);
  if (options.port && options.port !== Number(port)) {
    if (folder !== own.folder) return startApart(own, options);
    const message = `Development mode already runs for this project at port ${port}, not ${options.port}. Give all apps the same port, or leave it out here, or stop process ${running.pid}.`;
    throw new DevError("VC_DEV_IN_USE", message);
  }
  const mode = joinRunning(folder, running, warn);
  if (hasOtherAccess(folder, options)) warn(OTHER_ACCESS);
  mode.setAccess(options);
  return { mode, runsServer: false };
}

/** Gives an app its own data directory, by which later starts and `vc` find its folder. */
function startApart(place: Place, options: DevOptions): Promise<Part> {
  const { folder } = place;
  const dataDir = join(folder, DATA);
  return withStartLock(folder, async () => {
    if (existsSync(dataDir)) return joinOrStart(place, options);
    secretsFor(folder, dataDir);
    inFolder(folder, () => mkdirSync(dataDir, { mode: 0o700 }));
    try {
      return await joinOrStart(place, options);
    } catch (error) {
      // A mistyped port must not end the sharing.
      rmSync(dataDir, { recursive: true, force: true });
      throw error;
    }
  });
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
  /** It keeps giving the server this process's rules, also after a takeover. */
  readonly #first: DevMode;
  /** The server, once this process runs it. */
  #server: DevMode | undefined;

  constructor(place: Place, port: number | undefined, part: Part) {
    this.url = part.mode.url;
    this.address = part.mode.address;
    this.httpPort = part.mode.httpPort;
    this.backendToken = part.mode.backendToken;
    this.dashboardUrl = part.mode.dashboardUrl;
    this.folder = place.folder;
    this.#place = place;
    this.#first = part.mode;
    this.#server = part.runsServer ? part.mode : undefined;
    this.#standingBy = this.#standBy(port);
  }

  setAccess(access: AccessOptions): void {
    this.#first.setAccess(access);
  }

  async close(): Promise<void> {
    if (this.#closed.signal.aborted) return;
    this.#closed.abort();
    await this.#standingBy;
    const server = this.#server;
    if (server !== this.#first) await this.#first.close();
    // Without the lock, the next process would find the ports still in use, and take others.
    if (server !== undefined) await withStartLock(this.folder, () => server.close());
  }

  /** Waits for the server to stop, and then tries to start it until some process runs it. */
  async #standBy(port: number | undefined): Promise<void> {
    const { signal } = this.#closed;
    let said: string | undefined;
    while (this.#server === undefined) {
      let problem: string | undefined;
      try {
        await delay(CHECK_MS, undefined, { signal });
        const { url } = (await findShared(this.#place)) ?? (await this.#takeOver(port));
        if (url !== this.url) problem = OTHER_ADDRESS;
      } catch (error) {
        if (signal.aborted) return;
        problem = `The server has stopped, and cannot start in this process: ${(error as Error).message}`;
      }
      if (problem !== undefined && problem !== said) this.#place.warn(problem);
      said = problem;
    }
  }

  /** Starts the server with the rules that it had, unless another process is faster. */
  #takeOver(port: number | undefined): Promise<{ readonly url: string }> {
    const { dir, folder, warn } = this.#place;
    return withStartLock(folder, async () => {
      const running = await findShared(this.#place);
      if (running !== undefined) return running;
      this.#server = await startDevMode(dir, { port }, warn, true);
      return this.#server;
    });
  }
}
