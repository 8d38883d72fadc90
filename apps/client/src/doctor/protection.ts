/**
 * How the cluster is protected, as its servers say, and what is missing.
 */
import { list } from "@vclock/toolkit/text";

import { advice, vc, type Hint } from "../cli/hint.js";
import type { Security } from "../settings/security.js";
import { protectionLine } from "../status/protection-line.js";
import type { ServerProtection } from "./ask-page.js";
import { findingsOf, type Finding } from "./finding.js";
import type { PageReport } from "./pages.js";

const finding = findingsOf("cluster");

/** Whether servers prove who they are, as far as can be seen from here. */
export function isProtected(security: Security, pages: readonly PageReport[]): boolean {
  const { tls, clusterSecretFile } = security;
  if (tls !== undefined || clusterSecretFile !== undefined) return true;
  return pages.some(({ protection }) => protection !== undefined && protection.servers !== "none");
}

export function checkProtection(pages: readonly PageReport[]): Finding[] {
  const all = pages.flatMap(({ name, protection }) =>
    protection === undefined ? [] : [[name, protection] as const],
  );
  const [first] = all;
  if (first === undefined) {
    const why = "No page tells how the cluster is protected.";
    return [
      finding(
        "protection",
        "skipped",
        why,
        "To check it, give the pages' ports with --admin-ports. Servers of the first release do not tell it.",
      ),
    ];
  }
  const namesWhere = (is: (server: ServerProtection) => boolean): readonly string[] =>
    all.filter(([, server]) => is(server)).map(([name]) => name);
  const { encryption, servers, access } = first[1];
  const line = protectionLine({
    encryption,
    servers,
    users: access === null ? undefined : "from an access file",
    allowUnprotected: false,
  });
  const differ = namesWhere(
    (server) => server.encryption !== encryption || server.servers !== servers,
  );
  const otherFile = namesWhere((server) => server.access !== access);
  const halfOpen = namesWhere(({ allowUnprotected }) => allowUnprotected);
  const withoutUsers = namesWhere((server) => server.isOpen && server.access === null);
  const plaintext = namesWhere(
    (server) => server.isOpen && server.access !== null && server.encryption === "none",
  );
  const warn = (
    names: readonly string[],
    check: string,
    message: (names: string) => string,
    hint: Hint,
  ): Finding[] =>
    names.length === 0 ? [] : [finding(check, "warning", message(list(names)), hint)];
  return [
    finding("protection", "ok", line),
    ...warn(
      differ,
      "protection-differs",
      (names) => `${names} and ${first[0]} are protected in different ways.`,
      "Start all servers with the same certificates and cluster secret.",
    ),
    ...warn(
      otherFile,
      "access-differs",
      (names) => `The access file of ${names} differs from that of ${first[0]}.`,
      "Copy the same file to every server. Servers read it again when it changes; if one does not, its log says why.",
    ),
    ...warn(
      halfOpen,
      "allow-unprotected",
      (names) => `Unprotected connections are accepted by ${names}.`,
      "When all servers and clients are protected, restart without --allow-unprotected.",
    ),
    ...warn(
      withoutUsers,
      "open",
      (names) => `Other machines can connect to ${names}, and may then read and change all data.`,
      advice`Add users:  ${vc("access add", "NAME", "--all", "--access-file", "access.json")}\nThen start the servers with --access-file access.json. Or listen on this machine only: --bind 127.0.0.1`,
    ),
    ...warn(
      plaintext,
      "open",
      (names) =>
        `Other machines can connect to ${names} without TLS, so tokens and data can be read on the way.`,
      advice`To make certificates:  ${vc("certs init")}`,
    ),
  ];
}
