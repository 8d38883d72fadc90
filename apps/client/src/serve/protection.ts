/**
 * How `vc serve` protects its servers.
 */
import type { ServerOptions } from "@vclock/server";
import { count } from "@vclock/toolkit/text";

import { checkClusterSecret } from "../settings/cluster-secret.js";
import { readTls } from "../settings/credentials.js";
import { howToRenew } from "../settings/new-certificates.js";
import { allowedHostsOf, fileOf, type Security } from "../settings/security.js";
import { ConfigError } from "../cli/errors.js";
import { protectionLine } from "../status/protection-line.js";
import { readUsers } from "./users.js";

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
      `Add --tls-cert and --tls-key. ${howToRenew(tls)}`,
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
 * Checks the files before the first server starts, so that the user gets one error instead of three.
 *
 * @returns how the cluster is protected, in one line
 * @throws ConfigError that names the setting and the file
 */
export async function checkProtection(
  { tls, clusterSecretFile, accessFile, allowUnprotected }: Security,
  names: readonly string[],
): Promise<string> {
  if (tls !== undefined) for (const name of names) readTls(tls, name);
  if (clusterSecretFile !== undefined) checkClusterSecret(clusterSecretFile);
  const users = accessFile && (await readUsers(accessFile));
  return protectionLine({
    encryption: tls === undefined ? "none" : "tls",
    servers: clusterSecretFile ? "secret" : tls ? "certificates" : "none",
    users:
      users === undefined ? undefined : `${count(users.users.size, "user")} in ${accessFile?.path}`,
    allowUnprotected,
  });
}
