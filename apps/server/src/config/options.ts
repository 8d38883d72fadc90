import { resolve } from "node:path";
import { formatAddress } from "@vclock/protocol/internal";
import { DEFAULT_TUNING, MERGE_RULES, type MergeRules, type Tuning } from "@vclock/replica";
import { isHostName, oneOf, port, record, text } from "./checks.js";
import { InvalidOptionsError } from "../errors.js";
import { checkLimits, type Limits } from "./limits.js";
import { LOG_LEVELS, type Log, type LogFormat, type LogLevel } from "../telemetry/log.js";
import { checkSite, type SiteSettings } from "./site-options.js";

/** A member of the cluster, and where this server dials it. */
export interface Member {
  /** Never changes: 1 to 64 of `A-Z a-z 0-9 . _ -`. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** Of the member's admin page, when known. */
  readonly adminPort?: number;
}

export interface Address {
  /** Default 127.0.0.1. Without an access file, anyone who can reach the port can read and change all data. */
  readonly host?: string;
  /** 0 takes any free port. */
  readonly port: number;
}

/** Files in PEM format. They are read again when they change. */
export interface TlsFiles {
  /** The server's certificate, followed by those between it and its authority, if there are any. */
  readonly cert: string;
  readonly key: string;
  /** The authorities that may have signed the certificates of other servers and of clients. Default: those of Node. */
  readonly ca?: string;
}

/** The options of a server. Plain data except for `log`, so that a process takes them as JSON. */
export interface ServerOptions {
  /** Servers and clients of other clusters are rejected. Default `"vclock"`. */
  readonly cluster?: string;
  /** Which of the members this one is. */
  readonly name: string;
  /**
   * All members, this one included, in the same order at each server. Of two members, the earlier dials the later. If it cannot reach it,
   * the later one dials.
   */
  readonly members: readonly Member[];
  /** The port for clients and peers: by default 127.0.0.1 and this member's port. */
  readonly listen?: Address;
  /** Where the admin page is: by default 127.0.0.1 and this member's `adminPort`, or its port less 1,000. `null` for none. */
  readonly admin?: Address | null;
  /** The folder that keeps this server's data, its own; made when missing. `null` keeps everything in memory only. */
  readonly dataDir: string | null;
  readonly logLevel?: LogLevel;
  /** `"pretty"` by default on a terminal, else `"json"`. */
  readonly logFormat?: LogFormat;
  /** Takes the log's lines instead of standard error. Not in a JSON configuration. */
  readonly log?: Log;
  readonly tuning?: Partial<Tuning>;
  readonly limits?: Partial<Limits>;
  /** How many recent events to keep for tracing; default 8,192. 0 turns tracing off. */
  readonly traceEvents?: number;
  /** Whether the page may cut connections and pause servers. It asks the parent process over their channel. */
  readonly playground?: boolean;
  /** Encrypts both ports. */
  readonly tls?: TlsFiles;
  /**
   * A file with a secret that all servers know, at least 32 characters. With several lines, each is a secret: servers connect
   * if they have one in common. Without this file, servers prove who they are by their certificates, if there is `tls`.
   */
  readonly clusterSecretFile?: string;
  /** A file with users and their permissions. Without it, everybody who can connect may do everything. */
  readonly accessFile?: string;
  /** Web pages of these origins may use the HTTP API, such as `https://app.example`. Default: none but the server's own page. */
  readonly allowedOrigins?: readonly string[];
  /**
   * More names by which clients may call the HTTP port, such as that of a load balancer. It always accepts IP addresses, `localhost`, the
   * members' hosts and the names in the server's certificate.
   */
  readonly allowedHosts?: readonly string[];
  /**
   * Also accepts connections without TLS, and servers that do not prove who they are: while you protect a running cluster,
   * server by server.
   */
  readonly allowUnprotected?: boolean;
  /**
   * How siblings are merged when clients read them, by the prefix of the key: `{ "cart:": "union" }`. The longest prefix that fits
   * decides. Give all servers the same rules.
   */
  readonly mergeRules?: MergeRules;
  /** Makes this server a worker of a site. It needs the package `@vclock/nats`, and is its only member. */
  readonly site?: SiteSettings;
}

/** {@link ServerOptions} with every default filled in. */
export interface Settings {
  readonly cluster: string;
  readonly name: string;
  readonly members: readonly Member[];
  readonly listen: Required<Address>;
  readonly admin: Required<Address> | undefined;
  readonly dataDir: string | undefined;
  readonly logLevel: LogLevel;
  readonly logFormat: LogFormat;
  readonly log: Log | undefined;
  readonly tuning: Tuning;
  readonly limits: Limits;
  readonly traceEvents: number;
  readonly playground: boolean;
  readonly tls: TlsFiles | undefined;
  readonly clusterSecretFile: string | undefined;
  readonly accessFile: string | undefined;
  readonly allowedOrigins: readonly string[];
  readonly allowedHosts: readonly string[];
  readonly allowUnprotected: boolean;
  readonly mergeRules: MergeRules;
  readonly site: SiteSettings | undefined;
}

const FIELDS: ReadonlySet<string> = new Set<keyof ServerOptions>([
  "cluster",
  "name",
  "members",
  "listen",
  "admin",
  "dataDir",
  "logLevel",
  "logFormat",
  "log",
  "tuning",
  "limits",
  "traceEvents",
  "playground",
  "tls",
  "clusterSecretFile",
  "accessFile",
  "allowedOrigins",
  "allowedHosts",
  "allowUnprotected",
  "mergeRules",
  "site",
]);

/** An event takes about 200 bytes, and its keys. */
const TRACE_EVENTS = 8_192;
const TRACE_EVENTS_MAX = 1_000_000;

const LOOPBACK = "127.0.0.1";
/** The admin port lies this far below the port that it belongs to. */
const ADMIN_PORT_BELOW = 1_000;

/**
 * Checks options, from TypeScript or from a JSON file, and fills in the defaults.
 *
 * @throws InvalidOptionsError naming the first field that cannot be honoured
 */
export function checkOptions(options: ServerOptions): Settings {
  record(options, "the configuration");
  for (const field of Object.keys(options)) {
    if (!FIELDS.has(field)) throw new InvalidOptionsError(`${field}: no such option`);
  }
  const name = text(options.name, "name");
  const members = checkMembers(options.members);
  const self = members.find((member) => member.name === name);
  if (self === undefined) {
    throw new InvalidOptionsError(
      `name: ${name} is not a member. The members are ${members.map((member) => member.name).join(", ")}`,
    );
  }
  return {
    cluster: options.cluster === undefined ? "vclock" : text(options.cluster, "cluster"),
    name,
    members,
    listen: address(options.listen ?? { port: self.port }, "listen"),
    admin:
      options.admin === null
        ? undefined
        : address(options.admin ?? { port: adminPortOf(self) }, "admin"),
    dataDir: options.dataDir === null ? undefined : resolve(text(options.dataDir, "dataDir")),
    logLevel: oneOf(options.logLevel ?? "info", LOG_LEVELS, "logLevel"),
    logFormat: oneOf(
      options.logFormat ?? (process.stderr.isTTY ? "pretty" : "json"),
      ["json", "pretty"] as const,
      "logFormat",
    ),
    log: options.log,
    tuning: checkTuning(options.tuning ?? {}),
    limits: checkLimits(options.limits ?? {}),
    traceEvents: checkTraceEvents(options.traceEvents ?? TRACE_EVENTS),
    playground: options.playground === true,
    tls: options.tls === undefined ? undefined : checkTls(options.tls),
    clusterSecretFile: path(options.clusterSecretFile, "clusterSecretFile"),
    accessFile: path(options.accessFile, "accessFile"),
    allowedOrigins: checkOrigins(options.allowedOrigins ?? []),
    allowedHosts: checkHosts(options.allowedHosts ?? []),
    allowUnprotected: options.allowUnprotected === true,
    mergeRules: checkMergeRules(options.mergeRules ?? {}),
    site: options.site === undefined ? undefined : checkSite(options.site, members.length),
  };
}

/** Whether only this machine can reach what listens there. */
export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127(\.\d{1,3}){3}$/.test(host);
}

/** Where others find the page of a member: `host:port`. */
export function pageAddress(member: Member): string {
  return formatAddress({ host: member.host, port: adminPortOf(member) });
}

export function adminPortOf({ adminPort, port }: Member): number {
  return adminPort ?? Math.max(0, port - ADMIN_PORT_BELOW);
}

function checkMembers(given: unknown): readonly Member[] {
  if (!Array.isArray(given) || given.length === 0) {
    throw new InvalidOptionsError("members: expected a list of at least one member");
  }
  const names = new Set<string>();
  return given.map((member: unknown, index) => {
    const at = `members[${index}]`;
    record(member, at);
    const name = text(member["name"], `${at}.name`);
    if (!/^[A-Za-z0-9._-]{1,64}$/.test(name)) {
      throw new InvalidOptionsError(
        `${at}.name: ${JSON.stringify(name)} is not 1 to 64 of A-Z a-z 0-9 . _ -`,
      );
    }
    if (names.has(name)) throw new InvalidOptionsError(`${at}.name: ${name} is used twice`);
    names.add(name);
    const host = text(member["host"], `${at}.host`);
    const checked = { name, host, port: port(member["port"], `${at}.port`) };
    const adminPort = member["adminPort"];
    return adminPort === undefined || adminPort === null
      ? checked
      : { ...checked, adminPort: port(adminPort, `${at}.adminPort`) };
  });
}

function checkTls(given: TlsFiles): TlsFiles {
  record(given, "tls");
  for (const field of Object.keys(given)) {
    if (!["cert", "key", "ca"].includes(field)) {
      throw new InvalidOptionsError(`tls.${field}: no such option`);
    }
  }
  const ca = path(given.ca, "tls.ca");
  const [cert, key] = [resolve(text(given.cert, "tls.cert")), resolve(text(given.key, "tls.key"))];
  return { cert, key, ...(ca === undefined ? {} : { ca }) };
}

function checkOrigins(given: unknown): readonly string[] {
  if (!Array.isArray(given)) throw new InvalidOptionsError("allowedOrigins: not a list");
  return given.map((origin: unknown) => {
    if (typeof origin === "string" && URL.canParse(origin) && new URL(origin).origin === origin) {
      return origin;
    }
    throw new InvalidOptionsError(
      `allowedOrigins: ${JSON.stringify(origin)} is not an origin such as https://app.example`,
    );
  });
}

function checkHosts(given: unknown): readonly string[] {
  if (!Array.isArray(given)) throw new InvalidOptionsError("allowedHosts: not an array");
  return given.map((host: unknown) => {
    if (typeof host === "string" && isHostName(host)) return host;
    throw new InvalidOptionsError(
      `allowedHosts: ${JSON.stringify(host)} is not a host name such as kv.example`,
    );
  });
}

function path(given: string | undefined, field: string): string | undefined {
  return given === undefined ? undefined : resolve(text(given, field));
}

function checkTuning(given: Partial<Tuning>): Tuning {
  record(given, "tuning");
  for (const [field, value] of Object.entries(given)) {
    if (!Object.hasOwn(DEFAULT_TUNING, field)) {
      throw new InvalidOptionsError(`tuning.${field}: no such setting`);
    }
    if (!Number.isSafeInteger(value) || value < 0) {
      throw new InvalidOptionsError(
        `tuning.${field}: ${String(value)} is not a whole number of 0 or more`,
      );
    }
  }
  return { ...DEFAULT_TUNING, ...given };
}

function checkMergeRules(given: MergeRules): MergeRules {
  record(given, "mergeRules");
  for (const [prefix, rule] of Object.entries(given))
    oneOf(rule, MERGE_RULES, `mergeRules: ${JSON.stringify(prefix)}`);
  return { ...given };
}

function checkTraceEvents(given: number): number {
  if (Number.isSafeInteger(given) && given >= 0 && given <= TRACE_EVENTS_MAX) return given;
  throw new InvalidOptionsError(
    `traceEvents: ${String(given)} is not a whole number from 0 to ${TRACE_EVENTS_MAX}`,
  );
}

function address(given: Address, field: string): Required<Address> {
  record(given, field);
  const host = given.host === undefined ? LOOPBACK : text(given.host, `${field}.host`);
  return { host, port: port(given.port, `${field}.port`) };
}
