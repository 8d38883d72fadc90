/**
 * A store that is measured beside others.
 */
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { PATH } from "@vclock/toolkit/programs";
import type { ServerProcess } from "@vclock/toolkit/server-process";
import type { Connect, StoreRecord } from "../load/client.js";
import type { Workspace } from "../workspace.js";

export interface System {
  /** For the flag `--systems`. */
  readonly name: string;
  /** The program that must be installed for it, and the command that does so. */
  readonly needs?: { readonly program: string; readonly install: string } | undefined;
  /** Starts three servers with empty folders, and resolves when they serve. */
  readonly start: (workspace: Workspace) => Promise<RunningSystem>;
}

export interface RunningSystem {
  /** Of the servers and the client library. */
  readonly versions: string;
  readonly processes: readonly ServerProcess[];
  /** The first is an update, and fills the store. */
  readonly ways: readonly Way[];
}

/** One way to use a system: an operation with a client and a guarantee. */
export interface Way {
  /** Unique among all systems. */
  readonly title: string;
  readonly kind: "read" | "update";
  readonly connect: Connect;
  /** The titles of the ways of vclock with the closest guarantee. Each gets a row. */
  readonly counterparts?: readonly string[];
}

/** Servers of a cluster. */
export const SERVERS = 3;

/** Of requests: longer than a stall that is worth measuring. */
export const TIMEOUT_MS = 30_000;

const CONNECTIONS = 8;
const RECORDS_AT_ONCE = 100;

/** Writes records, many at once. */
export async function preload(connect: Connect, records: readonly StoreRecord[]): Promise<void> {
  let next = 0;
  const fill = async (index: number): Promise<void> => {
    const client = await connect(index);
    while (next < records.length) {
      const part = records.slice(next, (next += RECORDS_AT_ONCE));
      await Promise.all(part.map(([key, value]) => client.write(key, value)));
    }
    await client.close();
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, (_, index) => fill(index)));
}

/** Whether the program that a system needs is there. */
export function isInstalled({ needs }: Pick<System, "needs">): boolean {
  const folders = PATH.split(delimiter);
  return needs === undefined || folders.some((folder) => existsSync(join(folder, needs.program)));
}

/** For the results: a system that is not installed. */
export function leftOut({ name, needs }: Pick<System, "name" | "needs">): string {
  return `Left out: ${name}. To install it: \`${needs?.install}\`.`;
}

/** The version of an npm package that this one depends on. */
export function packageVersion(name: string): string {
  const path = join(import.meta.dirname, "../../node_modules", name, "package.json");
  return (JSON.parse(readFileSync(path, "utf8")) as { readonly version: string }).version;
}
