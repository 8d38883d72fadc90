import { resolve } from "node:path";
import { formatAddress } from "@vclock/protocol/internal";
import { DEFAULT_TUNING, type MergeRules, type Tuning } from "@vclock/replica";
import { ALL_RULES } from "@vclock/replica/internal";
import * as v from "valibot";
import * as check from "./checks.js";
import { InvalidOptionsError } from "../errors/errors.js";
import { DEFAULT_LIMITS, type Limits } from "./limits.js";
import { isOrigin } from "./origins.js";
import { LOG_LEVELS, type Log, type LogFormat, type LogLevel } from "../log/log.js";
import { parseParts, type SiteSettings } from "./site-options.js";

/** A member of the cluster, and where this server dials it. */
export interface Member {
  /** Never changes: 1 to 64 of `A-Z a-z 0-9 . _ -`. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** The member's HTTP port, if known. */
  readonly adminPort?: number;
}

export interface Address {
  /**
   * Default 127.0.0.1. Without an access file, anyone who can reach the port can read and change
   * all data.
   */
  readonly host?: string;
  /** 0 takes any free port. */
  readonly port: number;
}

/** Files in PEM format. They are read again when they change. */
export interface TlsFiles {
  /** The server's certificate, followed by any intermediate certificates. */
  readonly cert: string;
  readonly key: string;
  /**
   * The authorities that may have signed the certificates of other servers and of clients. Default:
   * those of Node.
   */
  readonly ca?: string;
}

/** The options of a server. Plain data except for `log`, so that a process takes them as JSON. */
export interface ServerOptions {
  /** Servers and clients of other clusters are rejected. Default `"vclock"`. */
  readonly cluster?: string;
  /** Which of the members this one is. */
  readonly name: string;
  /**
   * All members, this one included, in the same order at each server. Of two members, the earlier
   * dials the later. If that fails, the later one dials.
   */
  readonly members: readonly Member[];
  /** The port for clients and peers: by default 127.0.0.1 and this member's port. */
  readonly listen?: Address;
  /**
   * Where the admin page is: by default 127.0.0.1 and this member's `adminPort`, or its port less
   * 1,000. `null` for none.
   */
  readonly admin?: Address | null;
  /**
   * A further port, with only what apps need: the WebSocket, `/healthz`, and the HTTP API without
   * status and backups. It never asks for a client certificate. Its number cannot be 0.
   */
  readonly publicListen?: Address;
  /**
   * The data directory, for this server alone. It is created if it is missing. `null` keeps
   * everything in memory only.
   */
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
  /**
   * Whether the dashboard may cut connections and pause servers. The server asks its parent process
   * to do so, over IPC.
   */
  readonly playground?: boolean;
  /** Encrypts both ports. */
  readonly tls?: TlsFiles;
  /**
   * A file with a secret that all servers know, at least 32 characters. With several lines, each is
   * a secret: servers connect if they have one in common. Without this file, servers prove who they
   * are by their certificates, if there is `tls`.
   */
  readonly clusterSecretFile?: string;
  /**
   * A file with users and their permissions. Without it, everybody who can connect may do
   * everything.
   */
  readonly accessFile?: string;
  /**
   * Web pages of these origins may use the HTTP API, such as `https://app.example`. Default: none
   * but the server's own page.
   */
  readonly allowedOrigins?: readonly string[];
  /**
   * More names by which clients may call the HTTP port, such as that of a load balancer. It always
   * accepts IP addresses, `localhost`, the members' hosts and the names in the server's
   * certificate.
   */
  readonly allowedHosts?: readonly string[];
  /**
   * The IP addresses or ranges of your proxies, such as `10.0.0.0/8`. For their requests, logs and
   * the limit on wrong tokens use the client's address from `X-Forwarded-For`.
   */
  readonly trustedProxies?: readonly string[];
  /**
   * Also accepts connections without TLS, and servers that do not prove who they are: while you
   * protect a running cluster, server by server.
   */
  readonly allowUnprotected?: boolean;
  /**
   * How siblings are merged when clients read them, by the prefix of the key:
   * `{ "cart:": "union" }`. The longest prefix that fits decides. Give all servers the same rules.
   */
  readonly mergeRules?: MergeRules;
  /**
   * Writes no data in a newer format than this, so that you can go back to the release before an
   * upgrade. Features that need a newer format stay off, at the other members too.
   */
  readonly holdFormat?: number;
  /** Whether long pages of changes for devices are compressed. Default `true`. */
  readonly compression?: boolean;
  /**
   * Makes this server a worker of a site. It needs the package `@vclock/nats`, and is its only
   * member.
   */
  readonly site?: SiteSettings;
}

/** {@link ServerOptions} with every default filled in, and absolute paths. */
export type Settings = Required<Omit<ServerOptions, WithoutDefault | keyof Completed>> &
  Completed & { readonly [Field in WithoutDefault]?: ServerOptions[Field] | undefined };

type WithoutDefault = "log" | "tls" | "clusterSecretFile" | "accessFile" | "holdFormat" | "site";

interface Completed {
  readonly listen: Required<Address>;
  readonly admin: Required<Address> | undefined;
  readonly publicListen?: Required<Address> | undefined;
  readonly dataDir: string | undefined;
  readonly tuning: Tuning;
  readonly limits: Limits;
}

/** An event takes about 200 bytes, and its keys. */
const TRACE_EVENTS = 8_192;
const TRACE_EVENTS_MAX = 1_000_000;

export const LOOPBACK = "127.0.0.1";
/** The default HTTP port is this much lower than the client port. */
const ADMIN_PORT_BELOW = 1_000;

const text = check.is<string>((value) => typeof value === "string" && value !== "", "a string");
const path = v.pipe(
  text,
  v.transform((given) => resolve(given)),
);
const isPort = (value: unknown): boolean => v.is(check.wholeNumber(0, 65_535), value);
const portNumber = check.is<number>(isPort, "a port from 0 to 65535");
const flag = v.optional(v.fallback(v.boolean(), false), false);
const address = check.fields({ host: v.optional(text, LOOPBACK), port: portNumber }, null);

const NAME = v.pipe(
  text,
  v.regex(
    /^[\w.-]{1,64}$/,
    ({ input }) => `${JSON.stringify(input)} is not 1 to 64 of A-Z a-z 0-9 . _ -`,
  ),
);
const MEMBER = v.pipe(
  check.fields(
    { name: NAME, host: text, port: portNumber, adminPort: v.nullish(portNumber) },
    null,
  ),
  v.transform(({ adminPort, ...rest }): Member =>
    typeof adminPort === "number" ? { ...rest, adminPort } : rest,
  ),
);

const ORIGINS = check.strings(isOrigin, "an origin such as https://app.example", "not a list");
const HOSTS = check.strings(check.isHostName, "a host name such as kv.example", "not an array");
const PROXIES = check.strings(check.isAddressRange, "an IP address or range", "not an array");

const RULES = v.pipe(
  check.record,
  v.rawTransform(({ dataset: { value: rules }, addIssue }) => {
    for (const [prefix, rule] of Object.entries(rules)) {
      const problem = check.problemOf(check.oneOf(ALL_RULES), rule);
      if (problem !== undefined) addIssue({ message: `${JSON.stringify(prefix)}: ${problem}` });
    }
    return { ...rules } as MergeRules;
  }),
);

const TLS = v.pipe(
  check.fields({ ca: v.optional(path), cert: path, key: path }),
  v.transform(({ ca, ...own }): TlsFiles => (ca === undefined ? own : { ...own, ca })),
);

const pem = v.exactOptional(path);
const isPositive = (value: unknown): boolean => v.is(check.wholeNumber(1), value);
const SITE = check.fields({
  nats: check.listOf(text, "address"),
  name: text,
  // Checked by `parseParts`.
  parts: v.optional(v.any()),
  credentialsFile: v.optional(path),
  tls: v.optional(check.fields({ ca: pem, cert: pem, key: pem })),
  snapshotMs: v.optional(v.custom<number>(isPositive, "expected an integer of 1 or more")),
  skipsLostEntries: v.optional(v.boolean("expected true or false")),
} satisfies Record<keyof SiteSettings, unknown>);

/** Any value without fields, such as `false`, stands for the defaults. */
const LIMITS = v.pipe(
  v.optional(v.any(), {}),
  v.transform((given: object): unknown => ({ ...given })),
  check.numbers(DEFAULT_LIMITS, 1, "no such limit"),
);

const usualFormat = (): LogFormat => (process.stderr.isTTY ? "pretty" : "json");
const OPTIONS = check.fields({
  name: text,
  members: check.listOf(MEMBER, "member"),
  cluster: v.optional(text, "vclock"),
  listen: v.nullish(address),
  admin: v.nullish(address),
  publicListen: v.optional(
    check.fields({ host: v.optional(text, LOOPBACK), port: check.wholeNumber(1, 65_535) }),
  ),
  dataDir: v.nullable(path),
  logLevel: v.nullish(check.oneOf(LOG_LEVELS), "info"),
  logFormat: v.nullish(check.oneOf(["json", "pretty"]), usualFormat),
  log: v.optional(v.any()),
  tuning: check.numbers(DEFAULT_TUNING, 0, "no such setting"),
  limits: LIMITS,
  traceEvents: v.nullish(check.wholeNumber(0, TRACE_EVENTS_MAX), TRACE_EVENTS),
  playground: flag,
  tls: v.optional(TLS),
  clusterSecretFile: v.optional(path),
  accessFile: v.optional(path),
  allowedOrigins: v.nullish(ORIGINS, []),
  allowedHosts: v.nullish(HOSTS, []),
  trustedProxies: v.nullish(PROXIES, []),
  allowUnprotected: flag,
  mergeRules: v.nullish(RULES, {}),
  holdFormat: v.optional(check.wholeNumber(1)),
  compression: v.optional(v.boolean("expected true or false"), true),
  site: v.optional(SITE),
} satisfies Record<keyof ServerOptions, unknown>);

/**
 * Checks options, from TypeScript or from a JSON file, and fills in the defaults.
 *
 * @throws InvalidOptionsError naming the first field that cannot be honoured
 */
export function checkOptions(options: ServerOptions): Settings {
  const { listen, admin, dataDir, ...settings } = check.parse(OPTIONS, options);
  const names = settings.members.map(({ name }) => name);
  const twice = names.findIndex((name, index) => names.indexOf(name) < index);
  if (twice >= 0)
    throw new InvalidOptionsError(`members[${twice}].name: ${names[twice]} is used twice`);
  const self = settings.members.find(({ name }) => name === settings.name);
  if (self === undefined) {
    const message = `name: ${settings.name} is not a member. The members are ${names.join(", ")}`;
    throw new InvalidOptionsError(message);
  }
  if (settings.site !== undefined && names.length > 1)
    throw new InvalidOptionsError("members: a worker of a site has no other members");
  // Whether the site has these parts is known only when NATS has answered.
  if (settings.site?.parts !== undefined) parseParts(settings.site.parts);
  return {
    ...settings,
    listen: listen ?? { host: LOOPBACK, port: self.port },
    admin: admin === null ? undefined : (admin ?? { host: LOOPBACK, port: adminPortOf(self) }),
    dataDir: dataDir ?? undefined,
  };
}

/** Whether only this machine can reach what listens there. */
export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127(\.\d{1,3}){3}$/.test(host);
}

/** The address of a member's HTTP port: `host:port`. */
export function pageAddress(member: Member): string {
  return formatAddress({ host: member.host, port: adminPortOf(member) });
}

export function adminPortOf({ adminPort, port }: Member): number {
  return adminPort ?? Math.max(0, port - ADMIN_PORT_BELOW);
}
