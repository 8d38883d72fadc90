/** Checks each issuer in the access file: its prefixes, and that this machine can load its keys. */
import { resolve } from "node:path";

import type { IssuerEntry } from "@vclock/server/access";
import { count } from "@vclock/toolkit/text";

import { findingsOf, type Finding } from "../status/finding.js";

const finding = findingsOf("machine");

/** @param folder of the access file */
export async function checkIssuers(
  issuers: Readonly<Record<string, IssuerEntry>>,
  folder: string,
): Promise<Finding[]> {
  const { prefixWarnings } = await import("@vclock/server/internal/issuers");
  const entries = Object.entries(issuers);
  const ofKeys = await Promise.all(entries.map(([name, entry]) => checkKeys(name, entry, folder)));
  const ofPrefixes = entries
    .flatMap(([name, entry]) => prefixWarnings(name, entry))
    .map(({ message, hint }) => finding.warning("issuer", message, hint));
  return [...ofKeys, ...ofPrefixes];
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
