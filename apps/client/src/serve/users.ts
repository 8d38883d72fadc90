/**
 * The users of the servers that `vc serve` starts. Loads the server's part for them only if there is an access file.
 */
import { existsSync } from "node:fs";

import type { AccessList } from "@vclock/server/access";
import { shellWord } from "@vclock/toolkit/text";

import { readCredentials, readText } from "../settings/credentials.js";
import type { NamedFile, Security } from "../settings/security.js";
import { ConfigError } from "../cli/errors.js";
import type { Call } from "../cli/suggestions.js";
import { FIRST_KEY } from "./suggest.js";

/** @throws ConfigError when the access file does not exist, or is invalid */
export async function readUsers({ path, source }: NamedFile): Promise<AccessList> {
  if (!existsSync(path)) {
    throw ConfigError.of(
      source,
      `${path} does not exist`,
      `To create it:  \`vc access add NAME --all\``,
    );
  }
  const text = readText(path, source);
  const { AccessFileError, AccessList: List, parseAccess } = await import("@vclock/server/access");
  try {
    return new List(parseAccess(text));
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
  const users = await readUsers(accessFile);
  const { may } = await import("@vclock/server/access");
  // Another terminal does not have this one's VC_TOKEN.
  const isThere = token !== undefined && token.source !== "VC_TOKEN";
  const own = isThere
    ? readCredentials({ ...security, tls: undefined, fallback: undefined }).token
    : undefined;
  const user = own === undefined ? users.anonymous : users.userOfToken(own);
  if (user !== undefined && may(user, "write", FIRST_KEY)) return undefined;
  return `export VC_TOKEN=$(${vc} access add demo --write ${FIRST_KEY} --new-token --access-file ${shellWord(accessFile.path)})`;
}
