/** Checks each issuer in the access file: its prefixes, and that this machine can load its keys. */
import { resolve } from "node:path";

import type { AccessDocument, IssuerEntry } from "@vclock/server/access";
import { count } from "@vclock/toolkit/text";

import { findingsOf, type Finding } from "../status/finding.js";
import type { PageReport } from "./pages.js";

const finding = findingsOf("machine");

/** @param folder of the access file */
export async function checkIssuers(
  { issuers = {}, banned = [] }: AccessDocument,
  folder: string,
): Promise<Finding[]> {
  const { banWarnings, prefixWarnings } = await import("@vclock/server/internal/issuers");
  const entries = Object.entries(issuers);
  const ofKeys = await Promise.all(entries.map(([name, entry]) => checkKeys(name, entry, folder)));
  const warnings = [
    ...entries.flatMap(([name, entry]) => prefixWarnings(name, entry)),
    ...banWarnings(banned, new Set(Object.keys(issuers))),
  ];
  return [
    ...ofKeys,
    ...warnings.map(({ message, hint }) => finding.warning("issuer", message, hint)),
  ];
}

/**
 * Warns of mistakes in the access files of the servers, which this machine may not have: literal
 * prefixes, and issuers that are gone although the servers have their bans or data.
 * @param found what the check of this machine has reported already
 */
export async function checkServersIssuers(
  pages: readonly PageReport[],
  found: readonly Finding[],
): Promise<Finding[]> {
  const { banWarning, dataWarning } = await import("@vclock/server/internal/issuers");
  const named = (kind: "bans" | "data"): string[] => [
    ...new Set(pages.flatMap(({ missingIssuers }) => missingIssuers?.[kind] ?? [])),
  ];
  const missing = [...named("bans").map(banWarning), ...named("data").map(dataWarning)];
  const literal = pages.flatMap(({ literalPrefixes = [] }) => literalPrefixes);
  const hints = new Map(literal.map(({ message, hint }) => [message, hint]));
  const { warning } = findingsOf("cluster");
  return [
    ...Array.from(hints, ([message, hint]) => warning("issuer", message, hint)),
    ...missing.map(({ message, hint }) => warning("missing-issuer", message, hint)),
  ].filter(({ message }) => found.every((each) => each.message !== message));
}

async function checkKeys(name: string, entry: IssuerEntry, folder: string): Promise<Finding> {
  const { download, IssuerError, KeySet, readKeyFile } =
    await import("@vclock/server/internal/issuers");
  const { jwks, keyFile = "" } = entry;
  const place = jwks ?? resolve(folder, keyFile);
  try {
    const { members } = jwks === undefined ? readKeyFile(place) : new KeySet(await download(jwks));
    const message = `Issuer ${name} has ${count(members.length, "key")} at ${place}`;
    if (members.length > 0) return finding.ok("issuer", message);
    const hint = "Let the issuer sign with a key pair, such as RS256, instead of a shared secret.";
    return finding.problem("issuer", `${message}.`, hint);
  } catch (error) {
    if (!(error instanceof IssuerError)) throw error;
    const hint =
      jwks === undefined
        ? "Until the file is corrected, its users cannot sign in, and servers cannot start."
        : `Check ${jwks}, and HTTPS_PROXY if this machine needs a proxy. Servers use the keys that they know for up to a day.`;
    const message = `The keys of issuer ${name} cannot be loaded: ${error.message}.`;
    return finding.problem("issuer", message, hint);
  }
}
