/** Runs one vclock server, and Vite with the demo issuer. */
import { mkdir, writeFile } from "node:fs/promises";
import { startTestServer } from "@vclock/server";
import { createServer } from "vite";
import { demoIssuer } from "./issuer.js";

const port = Number(process.env["PORT"] ?? 5173);
const origin = `http://localhost:${port}`;
const rights = { read: ["list/"], write: ["list/"], watch: ["list/"] };
const demo = { issuer: "demo", audience: "list", jwks: `${origin}/demo/jwks`, ...rights };
await mkdir(".vclock", { recursive: true });
await writeFile(".vclock/access.json", JSON.stringify({ users: {}, issuers: { demo } }));
const { adminPort } = await startTestServer({
  dataDir: ".vclock/s1",
  accessFile: ".vclock/access.json",
  admin: { host: "127.0.0.1", port: 0 },
  allowedOrigins: [origin],
});
process.env["VITE_SERVER"] = `ws://127.0.0.1:${adminPort}`;
const config = { plugins: [demoIssuer], server: { port, strictPort: true } };
await (await createServer({ root: `${import.meta.dirname}/..`, ...config })).listen();
console.log(`Open ${origin} in two windows. Ctrl-C stops the demo.`);
