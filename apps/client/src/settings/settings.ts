/**
 * The settings of a command: which cluster, and how to send requests. Each setting comes from its
 * flag, else from its variable, else from the config file, else from the default.
 */
import { resolve } from "node:path";

import type { ServerOptions } from "@vclock/server";
import { list } from "@vclock/toolkit/text";

import { ConfigError } from "../cli/errors.js";
import {
  checkServers,
  DEFAULT_SERVERS,
  serverNamed,
  type ServerAddress,
  type Source,
} from "./address.js";
import { pickFrom, type Picked, type Pick as PickSetting } from "./layers.js";
import { securityOf, type Security } from "./security.js";
import { CONSISTENCIES, type ClusterFlags, type Env } from "./table.js";
import { webSettingsOf, type WebSettings } from "./web.js";

export type { ClusterFlags } from "./table.js";

/** How many servers must confirm a request before it succeeds. */
export type Consistency = (typeof CONSISTENCIES)[number];

/** Valid settings. */
export interface Settings {
  readonly cluster: string;
  readonly servers: readonly ServerAddress[];
  /** Where the list of servers came from. */
  readonly serversSource: Source;
  /** The server to use; `undefined`: the first that answers. */
  readonly server: ServerAddress | undefined;
  readonly consistency: Consistency;
  readonly timeoutMs: number;
  /** The absolute path of the folder where `vc serve` keeps data, in one folder per server. */
  readonly data: string;
  /** The newest format that `vc serve` writes there. */
  readonly holdFormat?: number | undefined;
  /** The limits of the servers that `vc serve` starts, as their options. */
  readonly limits?: Pick<ServerOptions, "limits" | "tuning">;
  readonly security: Security;
  readonly web: WebSettings;
}

const DEFAULT_DATA = ".vclock";

/** The source of the list of servers when the user gave none. */
export const FROM_DEFAULT: Source = "the default";

const TIMEOUT_MS_MAX = 3_600_000;

/**
 * Combines flags, variables and config file.
 *
 * @param env the variables that `vc help` lists are read
 * @param dir where the search for a config file starts
 * @throws UsageError, ConfigError naming the flag, variable or file with the invalid setting
 */
export function resolveSettings(flags: ClusterFlags, env: Env, dir: string): Settings {
  const pick = pickFrom(flags, env, dir);
  const listed = pick("servers") ?? { value: DEFAULT_SERVERS, source: FROM_DEFAULT };
  const servers = checkServers(listed.value, listed.source);
  const server = pick("server");
  return {
    cluster: checkCluster(pick("cluster")),
    servers,
    serversSource: listed.source,
    server: server && serverNamed(servers, server.value, server.source, ConfigError),
    consistency: checkConsistency(pick("consistency")),
    timeoutMs: checkTimeout(pick("timeoutMs")),
    data: resolve(dir, pick("data")?.value ?? DEFAULT_DATA),
    holdFormat: pick("holdFormat")?.value,
    limits: limitsOf(pick),
    security: securityOf(pick, dir),
    web: webSettingsOf(pick),
  };
}

/** The server to use, or all. */
export function serversToAsk({ server, servers }: Settings): readonly ServerAddress[] {
  return server === undefined ? servers : [server];
}

function limitsOf(pick: PickSetting): Pick<ServerOptions, "limits" | "tuning"> {
  const clients = pick("maxClients");
  const bytes = pick("maxBufferBytes");
  const watches = pick("maxWatches");
  const requests = pick("maxRequests");
  return {
    limits: {
      ...(clients && { clientsMax: clients.value }),
      ...(bytes && { clientBytesMax: bytes.value }),
    },
    tuning: {
      ...(watches && { watchesMax: watches.value }),
      ...(requests && { waitingRequestsMax: requests.value }),
    },
  };
}

function checkCluster(picked: Picked<"cluster"> | undefined): string {
  if (picked === undefined) return "vclock";
  if (/^[^\p{Cc}]{1,64}$/u.test(picked.value)) return picked.value;
  throw ConfigError.of(
    picked.source,
    `invalid cluster name ${JSON.stringify(picked.value)}`,
    "A name has 1 to 64 characters, without control characters.",
  );
}

function checkConsistency(picked: Picked<"consistency"> | undefined): Consistency {
  if (picked === undefined) return "quorum";
  const known = CONSISTENCIES.find((consistency) => consistency === picked.value);
  if (known !== undefined) return known;
  throw ConfigError.of(
    picked.source,
    `unknown consistency ${JSON.stringify(picked.value)}`,
    `Use ${list(CONSISTENCIES, "none", "or")}.`,
  );
}

function checkTimeout(picked: Picked<"timeoutMs"> | undefined): number {
  if (picked === undefined) return 5_000;
  const { value, source } = picked;
  if (Number.isSafeInteger(value) && value >= 1 && value <= TIMEOUT_MS_MAX) return value;
  throw ConfigError.of(source, "not a duration from 1ms to 1h, such as 5s or 500ms");
}
