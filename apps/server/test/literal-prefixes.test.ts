/** Text in braces that is no placeholder, in the prefixes of an issuer. */
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { signJwt } from "@vclock/toolkit/jwt";
import { expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { freshDir } from "./support/cluster.js";
import { alone, ask } from "./support/http.js";
import { collectLog } from "./support/log-lines.js";
import { waitFor } from "./support/wait-for.js";

const LIKE_CLAIMS = [
  "{app:config}/",
  "orgs/{app_metadata.org}/",
  "teams/{https://app.example/team}/",
  "groups/{cognito:groups}/{sub}/",
  "firms/{org-id}/",
  "clubs/{cliam:club-id}/",
  "homes/$uid/",
];

it("is literal, and the server warns if it looks like a claim", async () => {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const keyFile = join(await freshDir(), "issuer.pem");
  await writeFile(keyFile, publicKey.export({ format: "pem", type: "spki" }));
  const write = [...LIKE_CLAIMS, "{order:7}/", "own/{claim:app:config}/"];
  const app = { issuer: "https://id.example/", audience: "todo", keyFile, write };
  const access = await TestAccess.of({}, { app });
  const { log, lines } = collectLog("s1");
  const server = await alone({ accessFile: access.path, log });

  const claims = { iss: app.issuer, aud: "todo", sub: "ann", "app:config": "c1" };
  const headers = { authorization: `Bearer ${signJwt(privateKey, claims)}` };
  const update = async (prefix: string): Promise<number> =>
    (await ask(server, `/v1/keys/${encodeURIComponent(prefix)}k`, headers, "PUT", "v")).status;
  for (const prefix of [...LIKE_CLAIMS, "own/c1/"])
    expect(await update(prefix.replace("{sub}", "ann")), prefix).toBe(200);
  for (const prefix of ["c1/", "own/{claim:app:config}/", "groups/{cognito:groups}/bob/"])
    expect(await update(prefix), prefix).toBe(403);

  const warned = (): unknown[] =>
    lines.filter(({ event }) => event === "literal-prefix").map(({ prefix }) => prefix);
  expect(warned()).toEqual(LIKE_CLAIMS);
  const rules = {
    "cards/$id/approvals/": { role: "admin" },
    "cards/": { role: "reader" },
  } as const;
  await access.write(
    { anonymous: { monitor: true } },
    { app: { ...app, write: ["{a.b}/"], rules } },
  );
  await waitFor("a warning after the reload", () => warned().includes("{a.b}/"));
  const literal = ["{a.b}/", "cards/$id/approvals/"];
  expect(warned().slice(LIKE_CLAIMS.length)).toEqual(literal);
  const { literalPrefixes } = (await ask(server, "/status")).body as { literalPrefixes?: unknown };
  expect(literalPrefixes).toMatchObject(literal.map((prefix) => ({ issuer: "app", prefix })));
});

it("the server warns of a merge rule whose prefix looks like a pattern", async () => {
  const { log, lines } = collectLog("s1");
  const mergeRules = {
    "cart:*": "union",
    "users/:id/": "largest",
    "a/.+/": "union",
    "scores/": "largest",
  } as const;
  await alone({ mergeRules, log });
  const warned = lines.filter(({ event }) => event === "literal-prefix");
  expect(warned.map(({ prefix }) => prefix)).toEqual(["cart:*", "users/:id/", "a/.+/"]);
});
