/**
 * Works out the options of each server before `vc serve` starts the first process.
 */
import { join } from "node:path";

import type { MergeRule, ServerOptions } from "@vclock/server";

import { serverNamed, type ServerAddress } from "../settings/address.js";
import type { Settings } from "../settings/settings.js";
import { UsageError } from "../cli/errors.js";
import { protectionOf } from "./protection.js";
import { adminPortsOf } from "../settings/http-ports.js";

/** The flags of `vc serve`, except those that choose the cluster. */
export interface ServeFlags {
  readonly only?: readonly string[] | undefined;
  readonly memory: boolean;
  readonly "http-ports"?: readonly string[] | undefined;
  readonly "http-bind"?: string | undefined;
  readonly bind?: string | undefined;
  readonly "log-level": string;
  readonly "trace-events"?: number | undefined;
  readonly "no-compression"?: boolean | undefined;
  readonly merge?: readonly string[] | undefined;
}

/** A server to start. */
export interface ServerPlan {
  readonly name: string;
  /** Its position in the list of servers, from 0. */
  readonly index: number;
  readonly listen: { readonly host: string; readonly port: number };
  readonly admin: { readonly host: string; readonly port: number } | null;
  readonly dataDir: string | null;
  readonly options: ServerOptions;
}

/**
 * @param site makes the only server a worker of it
 * @throws UsageError when the flags do not fit together
 */
export function planServers(
  settings: Settings,
  flags: ServeFlags,
  site?: ServerOptions["site"],
): readonly ServerPlan[] {
  const { servers, cluster, holdFormat } = settings;
  const adminPorts = adminPortsOf(servers, flags["http-ports"]);
  const mergeRules = flags.merge && Object.fromEntries(flags.merge.map(mergeRuleOf));
  const members = servers.map((server, i) => ({
    ...server,
    ...(adminPorts[i] === undefined ? {} : { adminPort: adminPorts[i] }),
  }));
  const chosen = flags.only?.map((word) => serverNamed(servers, word, "--only")) ?? servers;
  if (settings.web.publicListen !== undefined && new Set(chosen).size > 1) {
    throw new UsageError(
      "Several servers cannot share the public port.",
      "Start one server with --only, or list only one with --ports.",
    );
  }
  return servers.flatMap((server, index) => {
    if (!chosen.includes(server)) return [];
    const { name, host, port } = server;
    const listen = { host: flags.bind ?? host, port };
    const adminPort = adminPorts[index];
    const adminHost = flags["http-bind"] ?? listen.host;
    const admin = adminPort === undefined ? null : { host: adminHost, port: adminPort };
    const dataDir = flags.memory ? null : join(settings.data, name);
    const options: ServerOptions = {
      cluster,
      name,
      members,
      listen,
      admin,
      dataDir,
      logLevel: flags["log-level"] as NonNullable<ServerOptions["logLevel"]>,
      logFormat: "json",
      ...settings.limits,
      ...protectionOf(settings.security, name),
      ...settings.web,
      ...(mergeRules === undefined ? {} : { mergeRules }),
      ...(holdFormat === undefined ? {} : { holdFormat }),
      ...(flags["no-compression"] === true ? { compression: false } : {}),
      ...(site === undefined ? {} : { site }),
      ...(flags["trace-events"] === undefined ? {} : { traceEvents: flags["trace-events"] }),
    };
    return [{ name, index, listen, admin, dataDir, options }];
  });
}

const MERGE_RULES: readonly string[] = ["largest", "smallest", "union", "fields", "latest"];

/** The prefix may have equals signs, too. */
function mergeRuleOf(text: string): [prefix: string, rule: MergeRule] {
  const at = text.lastIndexOf("=");
  const rule = MERGE_RULES.find((name) => name === text.slice(at + 1));
  if (at >= 0 && rule !== undefined) return [text.slice(0, at), rule as MergeRule];
  throw new UsageError(
    `--merge: ${JSON.stringify(text)} is not a prefix and a rule`,
    `Give them as PREFIX=RULE, such as cart:=union. The rules are ${MERGE_RULES.join(", ")}.`,
  );
}

/** The servers to ask over HTTP, with their HTTP ports: all, or the one that was chosen. */
export function httpAddressesOf(
  { servers, server }: Pick<Settings, "servers" | "server">,
  flag: readonly string[] | undefined,
): readonly ServerAddress[] {
  const ports = adminPortsOf(servers, flag);
  return servers.flatMap((each, i) => {
    const port = ports[i];
    if (port === undefined || (server !== undefined && each !== server)) return [];
    return [{ ...each, port }];
  });
}
