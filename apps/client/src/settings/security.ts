/**
 * The settings for a protected cluster. No file is read here: `vc serve` passes them to the
 * servers, and `credentials.ts` reads those of a client.
 */
import { resolve } from "node:path";

import { ConfigError } from "../cli/errors.js";
import type { Source } from "./address.js";
import type { Pick, Picked } from "./layers.js";
import { isSystem, SETTINGS } from "./table.js";

type FileField =
  | `${"tls" | "nats"}${"Cert" | "Key" | "Ca"}`
  | "natsCreds"
  | "clusterSecretFile"
  | "accessFile";

/** A file, and the setting that names it. */
export interface NamedFile {
  /** An absolute path. */
  readonly path: string;
  readonly source: Source;
}

/** Each path may have `{name}` in it: see {@link fileOf}. */
export interface TlsSettings {
  readonly cert: NamedFile | undefined;
  readonly key: NamedFile | undefined;
  /** `undefined`: the authorities that Node knows. */
  readonly ca: NamedFile | undefined;
  /** The setting that turns TLS on. */
  readonly source: Source;
}

export type TokenSetting =
  | { readonly type: "text"; readonly text: string; readonly source: Source }
  | ({ readonly type: "file" } & NamedFile);

export interface Security {
  /** `undefined`: no TLS. */
  readonly tls: TlsSettings | undefined;
  readonly clusterSecretFile: NamedFile | undefined;
  readonly accessFile: NamedFile | undefined;
  readonly allowUnprotected: boolean;
  /** More names of the servers. Each may have `{name}` in it: see {@link allowedHostsOf}. */
  readonly allowedHosts?: readonly string[] | undefined;
  readonly token: TokenSetting | undefined;
  /**
   * Set if a variable is empty, so that the token or certificate comes from another source. Clients
   * refuse to use that, because it may belong to another user.
   */
  readonly fallback?: { readonly variable: string; readonly source: Source } | undefined;
  /** For workers and `vc site init`. */
  readonly nats?: Readonly<Record<"creds" | "ca" | "cert" | "key", NamedFile | undefined>>;
}

/**
 * @param dir the folder that the paths of flags and variables are relative to
 * @throws ConfigError when one of certificate and key is missing
 */
export function securityOf(pick: Pick, dir: string): Security {
  const file = (field: FileField): NamedFile | undefined => {
    const picked = pick(field);
    if (picked === undefined) return undefined;
    const { value, source } = picked;
    if (value.trim() === "") throw ConfigError.of(source, "the name of the file is empty");
    return { path: resolve(dir, value), source };
  };
  const pair = (...fields: readonly [cert: FileField, key: FileField]) => {
    const [cert, key] = fields.map(file);
    if ((cert === undefined) === (key === undefined)) return { cert, key };
    const { source } = (cert ?? key) as NamedFile;
    const a = SETTINGS[fields[0]];
    const b = SETTINGS[fields[1]];
    throw new ConfigError(
      `${source} also needs the ${cert === undefined ? "certificate" : "key"}`,
      `Give both: --${a.flag} and --${b.flag}, ${a.variable} and ${b.variable}, or ${fields.join(" and ")} in vclock.json.`,
      { source },
    );
  };
  const { cert, key } = pair("tlsCert", "tlsKey");
  const nats = { creds: file("natsCreds"), ca: file("natsCa"), ...pair("natsCert", "natsKey") };
  const authorities = pick("tlsCa");
  const ca = isSystem("tlsCa", authorities?.value) ? undefined : file("tlsCa");
  const source = authorities?.source ?? cert?.source;
  const token = pick("token", "tokenFile");
  const identity = token ?? pick("tlsCert");
  const variable = identity?.emptyVariable;
  return {
    fallback:
      identity && variable !== undefined ? { variable, source: identity.source } : undefined,
    tls: source === undefined ? undefined : { cert, key, ca, source },
    ...(Object.values(nats).some(Boolean) && { nats }),
    clusterSecretFile: file("clusterSecretFile"),
    accessFile: file("accessFile"),
    allowUnprotected: pick("allowUnprotected")?.value ?? false,
    allowedHosts: checkHosts(pick("allowedHosts")),
    token:
      token === undefined
        ? undefined
        : token.field === "token"
          ? { type: "text", text: token.value, source: token.source }
          : { type: "file", path: resolve(dir, token.value), source: token.source },
  };
}

const HOST_NAME = /^\w[\w.-]{0,253}$/;

function checkHosts(picked: Picked<"allowedHosts"> | undefined): readonly string[] | undefined {
  const wrong = picked?.value.find((host) => !HOST_NAME.test(host.replaceAll("{name}", "s1")));
  if (wrong === undefined) return picked?.value;
  throw ConfigError.of(
    picked?.source,
    `${JSON.stringify(wrong)} is not a host name`,
    "Give each name in full, without scheme and port, such as kv.example.",
  );
}

/** The names by which clients may call one server, beside its host. */
export function allowedHostsOf({ allowedHosts = [] }: Security, name: string): readonly string[] {
  return allowedHosts.map((host) => host.replaceAll("{name}", name));
}

/** Whether this client may be a user with restricted permissions. */
export function mayLackWrite({ token, tls }: Security): boolean {
  return token !== undefined || tls !== undefined;
}

/** The file of one server, or that of a client. */
export function fileOf({ path }: NamedFile, name = "client"): string {
  return path.replaceAll("{name}", name);
}

/** The files with which a worker, or a client, connects to NATS. */
export function natsFilesOf(
  { nats }: Security,
  name?: string,
): { credentialsFile: string | undefined; tls: Record<string, string> | undefined } {
  const { creds, ...tls } = nats ?? {};
  const paths = Object.entries<NamedFile | undefined>(tls).flatMap(([field, file]) =>
    file === undefined ? [] : [[field, fileOf(file, name)] as const],
  );
  return {
    credentialsFile: creds && fileOf(creds, name),
    tls: paths.length === 0 ? undefined : Object.fromEntries(paths),
  };
}

/**
 * The flags that protect servers as these settings do, in any folder. A config file stands for all
 * that it names.
 */
export function protectionByFlag(security: Security): Readonly<Record<string, string>> {
  const { tls, clusterSecretFile, accessFile } = security;
  const files = {
    tlsCert: tls?.cert,
    tlsKey: tls?.key,
    tlsCa: tls?.cert && tls.ca,
    clusterSecretFile,
    accessFile,
  };
  const flags = Object.entries(files).flatMap(([field, file]) => {
    if (file === undefined) return [];
    const config = /^(.+): \w+$/.exec(file.source)?.[1];
    const { flag } = SETTINGS[field as FileField];
    return [config === undefined ? [flag, file.path] : ["config", resolve(config)]];
  });
  return Object.fromEntries(flags) as Record<string, string>;
}
