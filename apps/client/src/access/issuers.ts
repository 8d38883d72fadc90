/** The issuers of an access file: changing them, finding their keys, and their end users. */
import {
  AccessFileError,
  AccessList,
  parseAccess,
  type AccessDocument,
  type IssuerEntry,
  type User,
} from "@vclock/server/access";
import { escapeInLine, shellWord } from "@vclock/toolkit/text";

import { ConfigError, ignoringErrors, UsageError } from "../cli/errors.js";
import { advice, vc } from "../cli/hint.js";
import { duplicateKeyIn } from "./duplicate-key.js";

const KEYS_HINT = "Check --issuer, or give the address of its keys with --jwks.";
const SAFE_ISSUER = /^(?:https:\/\/|http:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?(?:\/|$))/;

export function issuerOf({ issuers = {} }: AccessDocument, name: string): IssuerEntry | undefined {
  return Object.hasOwn(issuers, name) ? issuers[name] : undefined;
}

/** Adds an issuer, or replaces the given fields. @throws UsageError if servers would reject that */
export function withIssuer(
  document: AccessDocument,
  name: string,
  given: Readonly<Record<string, unknown>>,
): AccessDocument {
  const fields = Object.entries(given).filter(([, value]) => value !== undefined);
  const entry = { ...issuerOf(document, name), ...Object.fromEntries(fields) };
  // An issuer has one source of keys.
  if (given["jwks"] !== undefined) delete entry.keyFile;
  if (given["keyFile"] !== undefined) delete entry.jwks;
  // Servers of earlier releases reject the field, even if it is empty.
  if (Object.keys(entry.rules ?? {}).length === 0) delete entry.rules;
  const issuers = { ...document.issuers, [name]: entry };
  try {
    return parseAccess(JSON.stringify({ ...document, issuers }));
  } catch (error) {
    if (!(error instanceof AccessFileError)) throw error;
    throw new UsageError(`Nothing was changed: ${error.message}.`);
  }
}

/** @throws UsageError */
export function rulesIn(json: string): Readonly<Record<string, unknown>> {
  const rules = objectIn(json);
  const twice = rules && duplicateKeyIn(json);
  if (twice !== undefined) throw new UsageError(`--rules has ${escapeInLine(twice)} twice.`);
  if (rules !== undefined) return rules;
  throw new UsageError(
    `--rules must be a JSON object, such as '{"comments/": {"write": "author"}}'.`,
  );
}

/** For an issuer that now names another provider. */
export function providerWarning(name: string, entry: IssuerEntry | undefined): string {
  const claim = entry?.subjectClaim ?? "sub";
  return `Users of ${name} keep their keys, spaces and bans only if the claim ${claim} of the new provider has their old subject. To use another claim, add --subject-claim.`;
}

/** Asks an issuer for the address of its keys (OpenID Connect Discovery). */
export async function discoverKeys(issuer: string): Promise<string> {
  if (!SAFE_ISSUER.test(issuer)) {
    throw new UsageError("--issuer is no https:// URL, so its keys cannot be found.", KEYS_HINT);
  }
  const { download, TENANT } = await import("@vclock/server/internal/issuers");
  // Entra describes all tenants under the name `common`.
  const base = issuer.replace(TENANT, "common").replace(/\/$/, "");
  const url = `${base}/.well-known/openid-configuration`;
  const text = await download(url).catch((cause: Error) => {
    throw new ConfigError(`cannot load ${url}: ${cause.message}`, KEYS_HINT, { cause });
  });
  const { issuer: named, jwks_uri: jwks } = objectIn(text) ?? {};
  if (typeof named !== "string" || typeof jwks !== "string") {
    throw new ConfigError(`${url} does not name an issuer and its keys`, KEYS_HINT);
  }
  if (named === issuer) return jwks;
  throw new ConfigError(
    `${url} names another issuer, and tokens must match exactly`,
    `If that is your issuer, use --issuer ${escapeInLine(shellWord(named))}`,
  );
}

/** @param name such as `app:ann` @throws UsageError if no such user can sign in */
export async function endUserNamed(
  document: AccessDocument,
  name: string,
  claimsJson = "{}",
): Promise<User> {
  const colon = name.indexOf(":");
  const issuer = name.slice(0, colon);
  const subject = name.slice(colon + 1);
  if (issuerOf(document, issuer) === undefined) {
    const hint = advice`To see all issuers:  ${vc("access list")}`;
    throw new UsageError(`There is no issuer ${JSON.stringify(issuer)}.`, hint);
  }
  const claims = objectIn(claimsJson);
  if (claims === undefined) throw new UsageError("--claims must be a JSON object.");
  const { endUser } = await import("@vclock/server/internal/issuers");
  const user = endUser(new AccessList(document), { issuer, subject, claims });
  if (user !== undefined) return user;
  throw new UsageError(
    `${escapeInLine(name)} cannot sign in: the subject is invalid, or a claim has too many values.`,
  );
}

function objectIn(json: string): Readonly<Record<string, unknown>> | undefined {
  const value: unknown = ignoringErrors(() => JSON.parse(json));
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  return isObject ? (value as Record<string, unknown>) : undefined;
}
