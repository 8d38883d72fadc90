/**
 * Remembers how the servers of this machine were started, so that `vc` can warn before one starts
 * empty, and suggest commands that start it as before.
 *
 * Each record is a file of its own in the user's state directory. So commands that run at the same
 * time need no lock.
 */
import { createHash } from "node:crypto";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";

import { ignoringErrors } from "../../cli/errors.js";
import { readJson, statePath, writeJson } from "../state.js";
import type { Env } from "../table.js";
import { readLegacyRecords } from "./legacy-files.js";

const FORMAT = 1;
export const RECORDS_MAX = 1_000;

/** The last start of a server with one data folder. */
export interface LocalServer {
  readonly cluster: string;
  readonly name: string;
  /** `host:port` */
  readonly address: string;
  /** The value of `--data`, as an absolute path; `null` with `--memory`. */
  readonly data: string | null;
  /** Whether it started empty there, perhaps by mistake. Then its former data still counts. */
  readonly isDoubtful?: boolean;
  /** The paths of the files that protected it, by flag. */
  readonly protection?: Readonly<Record<string, string>> | undefined;
  /** By prefix. */
  readonly mergeRules?: Readonly<Record<string, string>> | undefined;
  /** The values of `--http-ports`, by the address of each server. */
  readonly httpPorts?: Readonly<Record<string, string>> | undefined;
  /** Only a worker has one. */
  readonly site?: LocalSite | undefined;
}

export interface LocalSite {
  readonly name: string;
  /** As `--worker` or `--serve-parts` name them; `undefined`: all. */
  readonly parts?: string | undefined;
  /** The words after `vc serve`, and the variables as `NAME=VALUE`. */
  readonly argv: readonly string[];
  readonly env: readonly string[];
}

/** The newest first. */
export type Records = readonly LocalServer[];

interface RecordFile {
  readonly format: typeof FORMAT;
  /** Higher than that of all earlier records, even if the wall clock goes back. */
  readonly sequence: number;
  readonly server: LocalServer;
}

export function readRecords(env: Env = process.env): Records {
  const servers = readFiles(env).map(({ server }) => server);
  return [...servers, ...readLegacyRecords(env).filter(isServer)];
}

/**
 * Replaces the earlier records of these servers with the same data. Beyond the limit, the oldest
 * records are removed.
 */
export function writeRecords(servers: readonly LocalServer[], env: Env = process.env): void {
  const sequence = (readFiles(env)[0]?.sequence ?? 0) + 1;
  for (const server of servers) {
    writeJson(pathOf(server, env), { format: FORMAT, sequence, server } satisfies RecordFile);
  }
  for (const { server } of readFiles(env).slice(RECORDS_MAX)) {
    ignoringErrors(() => rmSync(pathOf(server, env)));
  }
}

function pathOf({ cluster, name, address, data, site }: LocalServer, env: Env): string {
  const key = JSON.stringify([cluster, name, address, data, site?.name]);
  const hash = createHash("sha256").update(key).digest("hex").slice(0, 32);
  return join(statePath(env, "servers"), `${hash}.json`);
}

/** The newest first. Files that are damaged, or have a later format, are left out. */
function readFiles(env: Env): readonly RecordFile[] {
  const dir = statePath(env, "servers");
  return (ignoringErrors(() => readdirSync(dir)) ?? [])
    .filter((name) => name.endsWith(".json"))
    .map((name) => Object(readJson(join(dir, name))) as RecordFile)
    .filter((file) => file.format === FORMAT && file.sequence > 0 && isServer(file.server))
    .sort((a, b) => b.sequence - a.sequence);
}

function isServer(value: unknown): value is LocalServer {
  const server = Object(value) as LocalServer;
  const { cluster, name, address, data, protection, mergeRules, httpPorts, site } = server;
  const lists = [
    [cluster, name, address, data === null ? "" : data],
    Object.values({ ...protection, ...mergeRules, ...httpPorts }),
    ...(site === undefined ? [] : [[site?.name, site?.parts ?? ""], site?.argv, site?.env]),
  ];
  return lists.every((list) => Array.isArray(list) && list.every((v) => typeof v === "string"));
}
