/**
 * Where development mode keeps the files of a project, and how other processes find it. The files
 * are in the user's state folder, because bundlers serve those of the project.
 *
 * Every command of `vc` loads this module, so it imports nothing of the server.
 *
 * @packageDocumentation
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

type Env = Readonly<Record<string, string | undefined>>;

/** How to reach development mode. */
export interface Endpoints {
  /** Of the demo sign-in. Its path is the id of the data. */
  readonly url: string;
  /** The client port, as `host:port`. */
  readonly address: string;
  readonly httpPort: number;
  readonly backendToken: string;
}

/** The content of {@link LAST_START}. It stays after a stop, so that the ports stay the same. */
export interface LastStart extends Endpoints {
  readonly format: 1;
  /** Absent after an orderly stop. */
  readonly pid?: number;
}

export const LAST_START = "last-start.json";
/** The server's data directory. */
export const DATA = "data";

/**
 * The folder for the project that `dir` is in. The packages of a workspace are one project. A
 * package keeps the data that it has from before it was part of that project, or because it needs
 * a port of its own.
 */
export function folderOf(dir: string, env: Env = process.env): string {
  const own = packageFolderOf(dir, env);
  return existsSync(join(own, DATA)) ? own : workspaceFolderOf(dir, env);
}

/** The folder for the data that a package does not share. */
export function packageFolderOf(dir: string, env: Env = process.env): string {
  return folderFor(packageOf(dir), env);
}

/** The folder that all packages of a workspace share. Outside one, that of the package. */
export function workspaceFolderOf(dir: string, env: Env = process.env): string {
  const own = packageOf(dir);
  return folderFor(findAbove(own, isWorkspace) ?? own, env);
}

function folderFor(project: string, env: Env): string {
  const hash = createHash("sha256").update(project).digest("hex").slice(0, 12);
  const name = basename(project).replaceAll(/[^\w-]/g, "_");
  return join(allFolders(env), `${name.slice(0, 40)}-${hash}`);
}

function allFolders(env: Env): string {
  return resolve(env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "vclock", "dev");
}

/** The nearest folder with a package.json, or `dir`. */
export function packageOf(dir: string): string {
  // On Windows, only the native function spells `c:\App` and `C:\app` alike.
  const real = process.platform === "win32" ? realpathSync.native(dir) : realpathSync(dir);
  return findAbove(real, (folder) => existsSync(join(folder, "package.json"))) ?? real;
}

/** Whether this is the root of a workspace of pnpm, or of npm, Yarn or Bun. */
function isWorkspace(folder: string): boolean {
  if (existsSync(join(folder, "pnpm-workspace.yaml"))) return true;
  try {
    return "workspaces" in JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  } catch {
    return false;
  }
}

function findAbove(dir: string, isWanted: (folder: string) => boolean): string | undefined {
  for (let folder = dir; folder !== dirname(folder); folder = dirname(folder)) {
    if (isWanted(folder)) return folder;
  }
  return undefined;
}

/** `undefined` if the file is missing, damaged, or of another format. */
export function readLastStart(folder: string): LastStart | undefined {
  try {
    const last = JSON.parse(readFileSync(join(folder, LAST_START), "utf8")) as LastStart;
    const hasUrls = URL.canParse(last.url) && URL.canParse(`tcp://${last.address}`);
    return last.format === 1 && hasUrls && Number.isInteger(last.httpPort) ? last : undefined;
  } catch {
    return undefined;
  }
}

/** The development mode of the project that `dir` is in, if its process is alive. */
export function findStarted(dir: string, env: Env = process.env): LastStart | undefined {
  // Most users of `vc` have none, and loading `node:crypto` for the hash takes time.
  if (!existsSync(allFolders(env))) return undefined;
  const last = readLastStart(folderOf(dir, env));
  return last?.pid !== undefined && isAlive(last.pid) ? last : undefined;
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
