/** An access file with an issuer of end users, who have their own prefix and spaces. */
import { createHash, generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { signJwt } from "@vclock/toolkit/jwt";
import { temporaryFolder } from "./world.js";

/** The token of a user who may write all spaces, and the lists of them. */
export const BACKEND = "backend";
const hash = createHash("sha256").update(BACKEND).digest("base64url");
const users = {
  backend: {
    tokens: [`sha256:${hash}`],
    write: ["spaces/", "users/"],
    list: ["spaces/"],
    watch: ["spaces/"],
  },
};

export async function startIssuer(more: object = {}) {
  const folder = await temporaryFolder();
  const accessFile = join(folder, "access.json");
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  await writeFile(join(folder, "key.pem"), publicKey.export({ format: "pem", type: "spki" }));
  const own = { write: ["users/{sub}/"], watch: ["users/{sub}/"], spaces: "spaces/" };
  const app = {
    issuer: "https://id.example/",
    audience: "app",
    keyFile: "key.pem",
    ...own,
    ...more,
  };
  const ban = (banned: readonly string[]): Promise<void> =>
    writeFile(
      accessFile,
      JSON.stringify({ users, issuers: { app }, ...(banned.length > 0 && { banned }) }),
    );
  await ban([]);
  const token = (sub: string): string =>
    signJwt(privateKey, { iss: app.issuer, aud: app.audience, sub });
  return { accessFile, token, ban };
}
