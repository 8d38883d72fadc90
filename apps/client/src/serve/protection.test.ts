import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import type { Security } from "../settings/security.js";
import { checkProtection } from "./protection.js";

const app = { issuer: "https://id.example/", audience: "todo", jwks: "https://id.example/jwks" };

it.each([
  ["0 users", {}],
  ["0 users and 1 JWT issuer", { issuers: { app } }],
])("says that an access file has %s", async (expected, more) => {
  const dir = mkdtempSync(join(tmpdir(), "vc-protection-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, "access.json");
  writeFileSync(path, JSON.stringify({ users: {}, ...more }));
  const security = { accessFile: { path, source: "--access-file" } } as Security;
  expect(await checkProtection(security, [])).toContain(`Users: ${expected} in ${path}.`);
});
