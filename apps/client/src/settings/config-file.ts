/**
 * The config file: `vclock.json` or `.config/vclock.json`, in the current folder or the nearest one above that has either.
 *
 * @example
 * { "cluster": "shop", "servers": ["localhost:9990", { "name": "b", "host": "10.0.0.2", "port": 9990 }],
 *   "server": "b", "consistency": "quorum", "timeoutMs": 3000 }
 */
import { readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

import { decodeFile, NotUtf8Error } from "@vclock/trace";
import { list } from "@vclock/toolkit/text";

import { ConfigError } from "../cli/errors.js";
import { checkName, parseAddress, parsePort, type ServerAddress } from "./address.js";

/** The fields of a config file; all optional. */
export interface FileSettings {
  readonly cluster?: string;
  readonly servers?: readonly ServerAddress[];
  readonly server?: string;
  readonly consistency?: string;
  readonly timeoutMs?: number;
  /** Where servers keep their data; relative to the file's folder, like all paths in this file. */
  readonly data?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly tlsCa?: string;
  readonly clusterSecretFile?: string;
  readonly accessFile?: string;
  readonly allowUnprotected?: boolean;
  readonly allowedHosts?: readonly string[];
  readonly token?: string;
  readonly tokenFile?: string;
}

/** Fields that name a file for a protected cluster, and their flags. */
export const FILE_FLAGS = {
  tlsCert: "tls-cert",
  tlsKey: "tls-key",
  tlsCa: "tls-ca",
  clusterSecretFile: "cluster-secret-file",
  accessFile: "access-file",
  tokenFile: "token-file",
} as const;
export type FileField = keyof typeof FILE_FLAGS;
export const FILE_FIELDS = Object.keys(FILE_FLAGS) as readonly FileField[];

/** Stands for the authorities that Node knows, in the place of a path. */
const SYSTEM = "system";

export function isSystem(field: FileField, value: string | undefined): boolean {
  return field === "tlsCa" && value === SYSTEM;
}

const TEXTS = ["cluster", "consistency", "data", "token", ...FILE_FIELDS] as const;
const FIELDS = [
  "cluster",
  "servers",
  "server",
  "consistency",
  "timeoutMs",
  "data",
  ...FILE_FIELDS,
  "token",
  "allowUnprotected",
  "allowedHosts",
];

/** The path of the nearest config file at or above `dir`. */
export function findConfigFile(dir: string): string | undefined {
  for (let folder = dir; ; folder = dirname(folder)) {
    const names = [join(folder, "vclock.json"), join(folder, ".config", "vclock.json")];
    const found = names.find(exists);
    if (found !== undefined || dirname(folder) === folder) return found;
  }
}

/** True also for a file that this user cannot open: reading it then reports why. */
function exists(path: string): boolean {
  try {
    statSync(path);
    return true;
  } catch (error) {
    return !isMissing(error);
  }
}

function isMissing(error: unknown): boolean {
  return ["ENOENT", "ENOTDIR"].includes(String((error as NodeJS.ErrnoException).code));
}

/** @throws ConfigError when the file cannot be read, or has an unknown or invalid field */
export function readConfigFile(path: string): FileSettings {
  const parsed = parseFile(path);
  if (!isRecord(parsed)) throw new ConfigError(`${path}: not a JSON object`);
  for (const field of Object.keys(parsed)) {
    if (FIELDS.includes(field)) continue;
    throw new ConfigError(
      `${path}: unknown field ${JSON.stringify(field)}`,
      `The fields are ${list(FIELDS)}.`,
    );
  }
  const { servers, server, timeoutMs, allowUnprotected, allowedHosts } = parsed;
  const texts = TEXTS.map((field) => optional(field, parsed[field], isString, path, "a string"));
  return {
    ...Object.assign({}, ...texts),
    ...(servers === undefined ? {} : { servers: parseServers(servers, path) }),
    ...optional(
      "server",
      typeof server === "number" ? String(server) : server,
      isString,
      path,
      "a number or a name",
    ),
    ...optional("timeoutMs", timeoutMs, (v) => typeof v === "number", path, "a number"),
    ...optional(
      "allowUnprotected",
      allowUnprotected,
      (v) => typeof v === "boolean",
      path,
      "true or false",
    ),
    ...optional("allowedHosts", allowedHosts, isStrings, path, "an array of strings"),
  };
}

function parseFile(path: string): unknown {
  let text = "";
  try {
    const bytes = readFileSync(path);
    text = bytes.toString("latin1");
    text = decodeFile(bytes);
    return JSON.parse(text);
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    // These messages quote a part of the file.
    const told = text.includes("token")
      ? message.replace(/(?:, (?:\.{3})?"| In Latin).*$/s, "")
      : message;
    const why =
      error instanceof NotUtf8Error
        ? told
        : error instanceof SyntaxError
          ? `not JSON: ${told}`
          : isMissing(error)
            ? "the config file does not exist"
            : `the config file cannot be read (${code})`;
    throw new ConfigError(`${path}: ${why}`);
  }
}

function parseServers(servers: unknown, path: string): readonly ServerAddress[] {
  if (!Array.isArray(servers)) throw new ConfigError(`${path}: servers: not a list`);
  return servers.map((entry: unknown, i) => {
    const source = `${path}: servers[${i}]`;
    if (isString(entry)) return parseAddress(entry, i + 1, source);
    const { name = `s${i + 1}`, host, port } = isRecord(entry) ? entry : {};
    const portNumber = isWord(port) ? parsePort(String(port)) : undefined;
    if (!isString(host) || host === "" || portNumber === undefined || !isWord(name)) {
      throw ConfigError.of(source, `not "host:port" or {"name"?, "host", "port"}`);
    }
    return { name: checkName(String(name), source), host, port: portNumber };
  });
}

function optional<K extends string, T>(
  field: K,
  value: unknown,
  is: (value: unknown) => value is T,
  path: string,
  wanted: string,
): { readonly [P in K]?: T } {
  if (value === undefined) return {};
  if (is(value)) return { [field]: value } as { [P in K]: T };
  throw new ConfigError(`${path}: ${field}: not ${wanted}`);
}

function isString(value: unknown): value is string {
  return typeof value === "string";
}

function isStrings(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every(isString);
}

function isWord(value: unknown): value is string | number | boolean | null {
  return typeof value !== "object" || value === null;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
