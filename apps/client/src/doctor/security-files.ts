/**
 * Checks of the files that protect a cluster: can others read them, are they valid, do certificates
 * expire.
 */
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

import { count, list, shellWord } from "@vclock/toolkit/text";

import { advice, vc } from "../cli/hint.js";
import type { ServerAddress } from "../settings/address.js";
import { checkClusterSecret } from "../settings/credentials.js";
import { isLoopback } from "../settings/locality.js";
import { fileOf, type NamedFile, type Security } from "../settings/security.js";
import { ConfigError, ignoringErrors } from "../cli/errors.js";
import { checkExpiry } from "./certificates.js";
import { findingsOf, type Finding } from "../status/finding.js";
import { checkIssuers } from "./issuers.js";

const finding = findingsOf("machine");

export interface SecurityFacts {
  readonly security: Security;
  readonly servers: readonly ServerAddress[];
  readonly configFile: string | undefined;
  readonly nowMs: number;
}

export async function checkSecurityFiles(facts: SecurityFacts): Promise<Finding[]> {
  return [
    ...certificates(facts),
    ...clusterSecret(facts.security),
    ...(await accessFile(facts.security)),
    ...secretFiles(facts).flatMap(readableByOthers),
    ...tokenInPlaintext(facts),
  ];
}

/** The certificates on this machine, of the authority, the servers and the client. */
function certificates({ security: { tls }, servers, nowMs }: SecurityFacts): Finding[] {
  const paths = [tls?.ca, tls?.cert].flatMap((file) => pathsOf(file, servers));
  return [...new Set(paths)].flatMap((path) => {
    // Commands that need the file report if it is invalid.
    const cert = ignoringErrors(() => new X509Certificate(readFileSync(path)));
    return cert === undefined ? [] : [checkExpiry(finding, path, cert, nowMs, tls)];
  });
}

/** The file's paths, with `{name}` expanded for the client and for each server. */
function pathsOf(file: NamedFile | undefined, servers: readonly ServerAddress[]): string[] {
  return file ? [fileOf(file), ...servers.map(({ name }) => fileOf(file, name))] : [];
}

function clusterSecret({ clusterSecretFile: file }: Security): Finding[] {
  if (file === undefined) return [];
  try {
    checkClusterSecret(file);
    return [finding.ok("cluster-secret", `Cluster secret in ${file.path}`)];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return [finding.problem("cluster-secret", `${error.message}.`, error.hint)];
  }
}

async function accessFile({ accessFile: file }: Security): Promise<Finding[]> {
  if (file === undefined) return [];
  const { parseAccess } = await import("@vclock/server/access");
  try {
    const document = parseAccess(readFileSync(file.path));
    const { users } = document;
    return [
      finding.ok("access-file", `${count(Object.keys(users).length, "user")} in ${file.path}`),
      ...(await checkIssuers(document, dirname(file.path))),
    ];
  } catch (error) {
    const { message } = error as Error;
    const hint = "Servers keep the permissions that they had, but cannot start again.";
    return [finding.problem("access-file", `${file.path}: ${message}`, hint)];
  }
}

/** The files with tokens, keys and secrets that exist here. */
function secretFiles({ security, servers, configFile }: SecurityFacts): readonly string[] {
  const { tls, token, clusterSecretFile, accessFile: access } = security;
  const isInConfig = token?.type === "text" && token.source !== "VC_TOKEN";
  const paths = [
    ...pathsOf(tls?.key, servers),
    tls?.ca && join(dirname(tls.ca.path), "ca.key"),
    clusterSecretFile?.path,
    access?.path,
    token?.type === "file" ? token.path : undefined,
    isInConfig ? configFile : undefined,
  ];
  return [...new Set(paths)].filter((path) => path !== undefined && existsSync(path)) as string[];
}

function readableByOthers(path: string): Finding[] {
  if (process.platform === "win32" || (statSync(path).mode & 0o004) === 0) return [];
  for (let folder = dirname(path); ; folder = dirname(folder)) {
    if ((statSync(folder).mode & 0o001) === 0) return [];
    if (dirname(folder) === folder) break;
  }
  const hint = `To prevent this:  chmod 600 ${shellWord(path)}`;
  return [finding.warning("secret-files", `All users of this machine can read ${path}.`, hint)];
}

function tokenInPlaintext({ security: { tls, token }, servers }: SecurityFacts): Finding[] {
  const far = servers.filter(({ host }) => !isLoopback(host)).map(({ name }) => name);
  if (tls !== undefined || token === undefined || far.length === 0) return [];
  const message = `The token goes to ${list(far)} without encryption: others in the network can read it.`;
  const hint = advice`Start the servers with certificates, and name their authority with --tls-ca. To make them:  ${vc("certs init")}`;
  return [finding.warning("token", message, hint)];
}
