/**
 * Where settings come from: flags, variables and the config file.
 */
import { dirname, resolve } from "node:path";

import { ConfigError } from "../cli/errors.js";
import { hasToken, tokenAsPath } from "../keys/tokens.js";
import { joinHostsAndPorts, parseAddress, type Source } from "./address.js";
import {
  FILE_FIELDS,
  FILE_FLAGS,
  findConfigFile,
  isSystem,
  readConfigFile,
  type FileField,
  type FileSettings,
} from "./config-file.js";

/** The flags for these settings, as given. A command has some of them. */
export interface ClusterFlags {
  readonly hosts?: readonly string[] | undefined;
  readonly ports?: readonly string[] | undefined;
  readonly cluster?: string | undefined;
  readonly server?: string | undefined;
  readonly consistency?: string | undefined;
  readonly timeout?: string | undefined;
  readonly config?: string | undefined;
  readonly data?: string | undefined;
  readonly "tls-cert"?: string | undefined;
  readonly "tls-key"?: string | undefined;
  readonly "tls-ca"?: string | undefined;
  readonly "cluster-secret-file"?: string | undefined;
  readonly "access-file"?: string | undefined;
  readonly "allow-unprotected"?: boolean | undefined;
  readonly "allow-host"?: readonly string[] | undefined;
  readonly "token-file"?: string | undefined;
}

/** Takes the first of these settings that a layer has. */
export type Pick = <K extends keyof FileSettings>(...fields: readonly K[]) => Picked<K> | undefined;

/** A setting, and where it comes from. */
export interface Picked<K extends keyof FileSettings> {
  readonly field: K;
  readonly value: NonNullable<FileSettings[K]>;
  readonly source: Source;
  /** A variable that would have replaced this setting, but is empty. */
  readonly emptyVariable: string | undefined;
}

type Values = { readonly [K in keyof FileSettings]: FileSettings[K] | undefined };

/** The flags, the variables or the config file. */
interface Layer {
  readonly values: Values;
  readonly source: (field: keyof FileSettings) => Source;
}

/** Takes each setting from the first of flags, variables and config file that has it. */
export function pickFrom(
  flags: ClusterFlags,
  env: Readonly<Record<string, string | undefined>>,
  dir: string,
): Pick {
  const variables = envLayer(env);
  const file = fileLayer(flags.config ?? nonEmpty(env["VC_CONFIG"]), dir);
  const layers = [flagLayer(flags), variables, file];
  return (...fields) => {
    const passed: string[] = [];
    for (const layer of layers) {
      if (layer === file && flags.config === undefined) passed.push("VC_CONFIG");
      for (const field of fields) {
        if (layer === variables) passed.push(variableOf(field));
        const value = layer.values[field];
        if (value === undefined) continue;
        const source = layer.source(field);
        const isPath = typeof value === "string" && Object.hasOwn(FILE_FLAGS, field);
        if (isPath && hasToken(value)) throw tokenAsPath(source);
        const emptyVariable = passed.find((name) => env[name]?.trim() === "");
        return { field, value, source, emptyVariable };
      }
    }
    return undefined;
  };
}

const IRREGULAR_FLAGS: Partial<Record<keyof FileSettings, Source>> = {
  servers: "--hosts and --ports",
  timeoutMs: "--timeout",
  allowedHosts: "--allow-host",
};

function flagLayer(flags: ClusterFlags): Layer {
  const { hosts, ports, cluster, server, consistency, timeout, data } = flags;
  return {
    values: {
      data,
      cluster,
      server,
      consistency,
      servers:
        hosts === undefined && ports === undefined ? undefined : joinHostsAndPorts(hosts, ports),
      timeoutMs: timeout === undefined ? undefined : Number(timeout || Number.NaN),
      ...fileValues((field) => flags[FILE_FLAGS[field]]),
      allowUnprotected: flags["allow-unprotected"] || undefined,
      allowedHosts: flags["allow-host"],
    },
    source: (field) => IRREGULAR_FLAGS[field] ?? `--${flagOf(field)}`,
  };
}

function envLayer(env: Readonly<Record<string, string | undefined>>): Layer {
  const servers = nonEmpty(env["VC_SERVERS"]);
  const timeout = nonEmpty(env["VC_TIMEOUT_MS"]);
  return {
    values: {
      data: undefined,
      servers: servers?.split(",").map((text, i) => parseAddress(text, i + 1, "VC_SERVERS")),
      cluster: nonEmpty(env["VC_CLUSTER"]),
      server: nonEmpty(env["VC_SERVER"]),
      consistency: nonEmpty(env["VC_CONSISTENCY"]),
      timeoutMs: timeout === undefined ? undefined : Number(timeout),
      ...fileValues((field) => nonEmpty(env[variableOf(field)])),
      token: nonEmpty(env["VC_TOKEN"]),
      allowUnprotected: isOn(nonEmpty(env["VC_ALLOW_UNPROTECTED"])),
      allowedHosts: nonEmpty(env["VC_ALLOWED_HOSTS"])
        ?.split(",")
        .map((host) => host.trim()),
    },
    source: variableOf,
  };
}

function fileValues(valueOf: (field: FileField) => string | undefined): Values {
  return Object.fromEntries(FILE_FIELDS.map((field) => [field, valueOf(field)]));
}

/** `tls-cert` of `tlsCert` */
function flagOf(field: string): string {
  return field.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** `VC_TLS_CERT` of `tlsCert` */
function variableOf(field: string): string {
  return `VC_${flagOf(field).replaceAll("-", "_").toUpperCase()}`;
}

function isOn(text: string | undefined): boolean | undefined {
  if (text === undefined) return undefined;
  if (/^(?:1|true)$/i.test(text.trim())) return true;
  if (/^(?:0|false)$/i.test(text.trim())) return false;
  throw new ConfigError(`VC_ALLOW_UNPROTECTED: ${JSON.stringify(text)} is not 1 or 0`);
}

function fileLayer(named: string | undefined, dir: string): Layer {
  const path = named ?? findConfigFile(dir);
  if (path === undefined) return { values: {}, source: String };
  const settings = readConfigFile(path);
  const inFolder = (file: string | undefined): string | undefined =>
    file && resolve(dir, dirname(path), file);
  const files = fileValues((field) =>
    isSystem(field, settings[field]) ? settings[field] : inFolder(settings[field]),
  );
  const values = { ...settings, ...files, data: inFolder(settings.data) };
  return { values, source: (field) => `${path}: ${field}` };
}

/** Without the end of a Windows line, which scripts leave when they read a value from a file. */
function nonEmpty(text: string | undefined): string | undefined {
  return text === undefined || text.trim() === "" ? undefined : text.replace(/\r$/, "");
}
