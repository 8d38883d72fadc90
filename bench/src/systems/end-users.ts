/** End users of an app, who sign in with a JWT. */
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { signJwt } from "@vclock/toolkit/jwt";

export interface EndUsers {
  readonly accessFile: string;
  readonly tokenOf: (issuer: string, subject: string) => string;
}

/**
 * Writes an access file.
 *
 * @param permissions those of each issuer's users, by the issuer's name
 * @param anonymous those of clients without a token
 */
export function endUsers(
  folder: string,
  permissions: Readonly<Record<string, object>>,
  anonymous: object = {},
): EndUsers {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const issuers = Object.fromEntries(
    Object.entries(permissions).map(([issuer, granted]) => [
      issuer,
      { issuer, audience: "bench", keyFile: "key.pem", ...granted },
    ]),
  );
  const accessFile = join(folder, "access.json");
  writeFileSync(join(folder, "key.pem"), publicKey.export({ format: "pem", type: "spki" }));
  writeFileSync(
    accessFile,
    JSON.stringify({ users: { anonymous: { monitor: true, ...anonymous } }, issuers }),
  );
  const tokenOf = (iss: string, sub: string): string =>
    signJwt(privateKey, { iss, aud: "bench", sub, exp: Date.now() / 1_000 + 86_400 });
  return { accessFile, tokenOf };
}
