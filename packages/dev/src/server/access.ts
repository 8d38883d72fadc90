/** The access file of a development server, and the tokens of its demo users. */
import { createPrivateKey, createPublicKey } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type AccessDocument,
  AccessFileError,
  hashOf,
  parseAccess,
  type WriteRule,
} from "@vclock/server/access";
import { prefixWarnings } from "@vclock/server/internal/issuers";
import { renameWhenFreeSync } from "@vclock/server/internal/rename";
import { decodeFile } from "@vclock/trace";
import { SignJWT } from "jose";
import { DevError } from "../errors.js";
import type { Secrets } from "./secrets.js";

/** What demo users may do. These are fields of an issuer in the access file. */
export interface AccessOptions {
  /** Write rules, such as `{ "comments/": { write: "author" } }`, or the path of a JSON file. */
  readonly rules?: Readonly<Record<string, WriteRule>> | string | undefined;
  /** The quota of each user. Default: 1,000,000,000. */
  readonly storageBytes?: number | undefined;
}

/** The servers know the demo user `ann` as `demo:ann`. */
export const ISSUER = "demo";
export const ACCESS_FILE = "access.json";
const KEY_FILE = "demo.pub";
export const STORAGE_BYTES = 1_000_000_000;
const ALL = [""];

/** @throws DevError if a server would reject these options */
export function accessOf(options: AccessOptions, secrets: Secrets): AccessDocument {
  const { rules, storageBytes = STORAGE_BYTES } = options;
  const tokens = [hashOf(secrets.backendToken)];
  const backend = { tokens, read: ALL, write: ALL, list: ALL, watch: ALL, administer: true };
  const demo = {
    issuer: ISSUER,
    audience: ISSUER,
    keyFile: KEY_FILE,
    write: ["users/{sub}/"],
    watch: ["users/{sub}/"],
    spaces: "spaces/",
    rules: typeof rules === "string" ? readRules(rules) : rules,
    storageBytes,
  };
  try {
    return parseAccess(JSON.stringify({ users: { backend }, issuers: { [ISSUER]: demo } }));
  } catch (cause) {
    if (!(cause instanceof AccessFileError)) throw cause;
    const message = cause.message.replace(`issuers.${ISSUER}.`, "");
    throw new DevError("VC_DEV_OPTIONS", message, { cause });
  }
}

/** The rules that only look like patterns. Call it once a server has accepted them. */
export function warningsOf({ rules }: AccessOptions): string[] {
  const entry = { rules: typeof rules === "string" ? (readRules(rules) as object) : rules };
  return prefixWarnings(ISSUER, entry).map(({ message, hint }) => `${message} ${hint}`);
}

function readRules(path: string): unknown {
  try {
    return JSON.parse(decodeFile(readFileSync(path)));
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const problem = code === "ENOENT" ? "the file does not exist" : message;
    const kind = cause instanceof SyntaxError ? "not JSON: " : "";
    throw new DevError("VC_DEV_OPTIONS", `Cannot read the rules in ${path}: ${kind}${problem}`, {
      cause,
    });
  }
}

/** Writes the access file and the issuer's public key. @returns the path of the access file */
export function writeAccess(folder: string, access: AccessDocument, secrets: Secrets): string {
  const publicKey = createPublicKey(secrets.privateKey).export({ type: "spki", format: "pem" });
  replaceFile(join(folder, KEY_FILE), publicKey.toString());
  const path = join(folder, ACCESS_FILE);
  replaceFile(path, `${JSON.stringify(access, undefined, 2)}\n`);
  return path;
}

/** Changes the access file. An option that is left out stays, since another app may have set it. */
export function updateAccess(folder: string, changed: AccessOptions, secrets: Secrets): void {
  const present = readAccess(folder);
  const { rules = present.rules, storageBytes = present.storageBytes } = changed;
  writeAccess(folder, accessOf({ rules, storageBytes }, secrets), secrets);
}

/** The rules and the quota in the access file. None if the server would reject that file. */
export function readAccess(folder: string): AccessOptions {
  try {
    const { issuers } = parseAccess(readFileSync(join(folder, ACCESS_FILE), "utf8"));
    return { rules: issuers?.[ISSUER]?.rules, storageBytes: issuers?.[ISSUER]?.storageBytes };
  } catch {
    return {};
  }
}

/** Readers never see half a file, and only its owner can read it. */
export function replaceFile(path: string, text: string): void {
  const temporary = `${path}.${process.pid}`;
  writeFileSync(temporary, text, { mode: 0o600 });
  renameWhenFreeSync(temporary, path);
}

/** @throws DevError unless a token can have this subject */
export async function signToken(user: string, secrets: Secrets): Promise<string> {
  if (typeof user !== "string" || !/^[\w.@+|-]{1,64}$/.test(user)) {
    const message = `Invalid user name ${JSON.stringify(user)}. Use 1 to 64 of the characters A-Z a-z 0-9 . _ @ + | -`;
    throw new DevError("VC_DEV_OPTIONS", message);
  }
  return new SignJWT({ iss: ISSUER, aud: ISSUER, sub: user })
    .setProtectedHeader({ alg: "ES256" })
    .setExpirationTime("1h")
    .sign(createPrivateKey(secrets.privateKey));
}
