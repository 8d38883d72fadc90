/**
 * How `vc serve` protects its servers. Loads the server's part for users only if there is an access
 * file.
 */
import { existsSync } from "node:fs";

import type { ServerOptions } from "@vclock/server";
import type { AccessDocument } from "@vclock/server/access";
import { count, shellWord } from "@vclock/toolkit/text";

import { advice, vc } from "../cli/hint.js";
import { checkClusterSecret, readCredentials, readText, readTls } from "../settings/credentials.js";
import { howToRenew } from "../settings/security-hint.js";
import { allowedHostsOf, fileOf, type NamedFile, type Security } from "../settings/security.js";
import { ConfigError } from "../cli/errors.js";
import { protectionLine } from "../status/protection-line.js";
import type { Call } from "../cli/suggestions.js";
import { FIRST_KEY } from "./suggest.js";

type Protection = Pick<
  ServerOptions,
  "tls" | "clusterSecretFile" | "accessFile" | "allowUnprotected" | "allowedHosts"
>;

/**
 * The options of one server.
 *
 * @throws ConfigError when TLS is on, and the servers have no certificates
 */
export function protectionOf(security: Security, name: string): Protection {
  const { tls, clusterSecretFile, accessFile, allowUnprotected } = security;
  const allowedHosts = allowedHostsOf(security, name);
  return {
    ...(tls === undefined ? {} : { tls: tlsOf(tls, name) }),
    ...(clusterSecretFile === undefined ? {} : { clusterSecretFile: clusterSecretFile.path }),
    ...(accessFile === undefined ? {} : { accessFile: accessFile.path }),
    ...(allowUnprotected ? { allowUnprotected } : {}),
    ...(allowedHosts.length === 0 ? {} : { allowedHosts }),
  };
}

function tlsOf(tls: NonNullable<Security["tls"]>, name: string): NonNullable<Protection["tls"]> {
  const { cert, key, ca, source } = tls;
  if (cert === undefined || key === undefined) {
    throw new ConfigError(
      `${source} turns TLS on, but the servers have no certificates`,
      advice`Add --tls-cert and --tls-key. ${howToRenew(tls)}`,
      { source },
    );
  }
  return {
    cert: fileOf(cert, name),
    key: fileOf(key, name),
    ...(ca === undefined ? {} : { ca: fileOf(ca, name) }),
  };
}

/**
 * Checks the files before the first server starts, so that the user gets one error instead of
 * three.
 *
 * @returns how the cluster is protected, in one line
 * @throws ConfigError that names the setting and the file
 */
export async function checkProtection(
  { tls, clusterSecretFile, accessFile, allowUnprotected }: Security,
  servers: readonly { readonly name: string }[],
): Promise<string> {
  if (tls !== undefined) for (const { name } of servers) readTls(tls, name);
  if (clusterSecretFile !== undefined) checkClusterSecret(clusterSecretFile);
  return protectionLine({
    encryption: tls === undefined ? "none" : "tls",
    servers: clusterSecretFile ? "secret" : tls ? "certificates" : "none",
    users: accessFile && `${countUsers(await readUsers(accessFile))} in ${accessFile.path}`,
    allowUnprotected,
  });
}

function countUsers({ users, issuers = {} }: AccessDocument): string {
  const usersText = count(Object.keys(users).length, "user");
  const issuerCount = Object.keys(issuers).length;
  return issuerCount === 0 ? usersText : `${usersText} and ${count(issuerCount, "JWT issuer")}`;
}

/** @throws ConfigError when the access file does not exist, or is invalid */
async function readUsers({ path, source }: NamedFile): Promise<AccessDocument> {
  if (!existsSync(path)) {
    throw ConfigError.of(
      source,
      `${path} does not exist`,
      advice`To create it:  ${vc("access add", "NAME", "--all")}`,
    );
  }
  const text = readText(path, source);
  const { AccessFileError, parseAccess } = await import("@vclock/server/access");
  try {
    return parseAccess(text);
  } catch (error) {
    if (!(error instanceof AccessFileError)) throw error;
    throw ConfigError.of(source, `${path}: ${error.message}`);
  }
}

/**
 * How to get a token for the first commands that `vc serve` suggests.
 *
 * @returns `undefined` if they work without it
 */
export async function signInCommand({ vc }: Call, security: Security): Promise<string | undefined> {
  const { accessFile, token } = security;
  if (accessFile === undefined) return undefined;
  const { AccessList, may } = await import("@vclock/server/access");
  const users = new AccessList(await readUsers(accessFile));
  // Another terminal does not have this one's VC_TOKEN.
  const isThere = token !== undefined && token.source !== "VC_TOKEN";
  const own = isThere
    ? readCredentials({ ...security, tls: undefined, fallback: undefined }).token
    : undefined;
  const user = own === undefined ? users.anonymous : users.userOfToken(own);
  if (user !== undefined && may(user, "write", FIRST_KEY)) return undefined;
  return `export VC_TOKEN=$(${vc} access add demo --write ${FIRST_KEY} --new-token --access-file ${shellWord(accessFile.path)})`;
}
