/**
 * `vc certs init`: a new authority, renewal, and folders in which something would be lost.
 */
import { X509Certificate } from "node:crypto";
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSecureContext } from "node:tls";

import { createAuthority } from "@vclock/toolkit/certificates";
import { afterEach, beforeEach, describe, expect, it } from "vitest";

import { runJson } from "./support/in-process.js";
import { freePorts, runVc, Serving } from "./support/processes.js";

const DAY_MS = 86_400_000;

let dir: string;
beforeEach(() => {
  dir = join(mkdtempSync(join(tmpdir(), "vc-certs-")), "certs");
});
afterEach(() => rmSync(join(dir, ".."), { recursive: true, force: true }));

function init(servers = "a=a.example:1,b=[fe80::1]:1") {
  return runJson(["certs init", "--dir", dir], { VC_SERVERS: servers });
}

const read = (name: string): string => readFileSync(join(dir, name), "utf8");
const parsed = (name: string): X509Certificate => new X509Certificate(read(`${name}.crt`));
const hosts = (name: string): string | undefined => parsed(name).subjectAltName;

/** The text of every file. */
function contents(): Readonly<Record<string, string>> {
  return Object.fromEntries(readdirSync(dir).map((name) => [name, read(name)]));
}

it("makes an authority, and a pair for each server and for clients", async () => {
  const { code, document } = await init();
  expect(code).toBe(0);
  expect(document).toMatchObject({ isNewAuthority: true });
  expect(hosts("a")).toBe(
    "DNS:a, DNS:a.example, DNS:localhost, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1",
  );
  expect(hosts("b")).toContain("IP Address:FE80:0:0:0:0:0:0:1");
  for (const name of ["a", "b", "client"]) {
    const cert = parsed(name);
    expect(cert.verify(parsed("ca").publicKey)).toBe(true);
    expect(Date.parse(cert.validTo) - Date.parse(cert.validFrom)).toBeLessThan(825 * DAY_MS);
    createSecureContext({ cert: read(`${name}.crt`), key: read(`${name}.key`) });
    expect(statSync(join(dir, `${name}.key`)).mode & 0o777).toBe(0o600);
  }
  expect(statSync(join(dir, "ca.key")).mode & 0o777).toBe(0o600);
  expect(readdirSync(dir).filter((name) => name.endsWith(".lock"))).toEqual([]);
});

it("adds allowed hosts to each server's certificate, but never another server's name", async () => {
  const more = ["--allow-host", "kv.example", "{name}.pods.example", "B"];
  await runJson(["certs init", "--dir", dir, ...more], { VC_SERVERS: "a=x:1,b=y:1" });
  expect(hosts("a")).toMatch(/^DNS:a, DNS:x, DNS:kv.example, DNS:a.pods.example, DNS:localhost,/);
  expect(hosts("b")).toMatch(/^DNS:b, DNS:y, DNS:kv.example, DNS:b.pods.example, DNS:localhost,/);
  expect(hosts("client")).toBe("DNS:client");
});

it("renews certificates of the same authority, with new servers and hosts", async () => {
  await init();
  const before = contents();
  const { document } = await init("a=moved.example:1,c=c.example:1");
  expect(document).toMatchObject({ isNewAuthority: false });
  const after = contents();
  expect([after["ca.crt"], after["ca.key"]]).toEqual([before["ca.crt"], before["ca.key"]]);
  expect(after["a.crt"]).not.toBe(before["a.crt"]);
  expect(after["b.crt"]).toBe(before["b.crt"]);
  expect(hosts("a")).toBe(
    "DNS:a, DNS:moved.example, DNS:localhost, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1, DNS:a.example",
  );
  createSecureContext({ cert: read("a.crt"), key: read("a.key") });
  createSecureContext({ cert: read("c.crt"), key: read("c.key") });
});

it("protects a server, with the settings that it prints", async () => {
  const [port = ""] = await freePorts(1);
  const config = join(dir, "../vclock.json");
  const fields = { servers: [`s1=localhost:${port}`], accessFile: "access.json" };
  writeFileSync(config, JSON.stringify(fields));
  const { document } = await runJson(["certs init", "--dir", dir, "--config", config]);
  writeFileSync(config, JSON.stringify({ ...fields, ...document.settings }));
  const added = await runVc(["access", "add", "ci", "--write", "flags/", "--config", config]);
  const env = { VC_CONFIG: config, VC_TOKEN: added.stdout.trim() };
  const serving = new Serving("--config", config);
  try {
    await serving.event("ready");
    expect(await runVc(["update", "flags/dark", "on"], env)).toMatchObject({ code: 0 });
    expect(await runVc(["update", "other", "on"], env)).toMatchObject({ code: 6, stdout: "" });
    expect(await runVc(["read", "flags/dark"], { VC_CONFIG: config })).toMatchObject({ code: 6 });
  } finally {
    await serving.stop();
  }
});

describe("changes nothing, and says why, if", () => {
  const write = (name: string, text: string) => writeFileSync(join(dir, name), text);
  it.each<[string, string, () => unknown]>([
    ["the authority's key is elsewhere", "ca.key does not", () => rmSync(join(dir, "ca.key"))],
    ["its certificate is missing", "ca.crt does not", () => rmSync(join(dir, "ca.crt"))],
    ["its certificate is damaged", "ca.crt is damaged", () => write("ca.crt", "x")],
    ["its key is damaged", "ca.key is damaged", () => write("ca.key", "x")],
    [
      "its key is another one",
      "ca.key does not belong to ca.crt",
      () => cpSync(join(dir, "a.key"), join(dir, "ca.key")),
    ],
    [
      "it expires within a day",
      "ca.crt is valid only until ",
      async () => {
        const { cert, key } = await createAuthority("old", 1);
        write("ca.crt", cert);
        write("ca.key", key);
      },
    ],
    [
      "the certificates are of another authority",
      "a.crt was not made with this authority",
      async () => {
        const { cert, key } = await createAuthority("other", 10);
        write("ca.crt", cert);
        write("ca.key", key);
      },
    ],
  ])("%s", async (_, message, damage) => {
    await init();
    await damage();
    const before = contents();
    const { code, document } = await init();
    expect(code).toBe(2);
    expect(document.error.message).toContain(message);
    expect(contents()).toEqual(before);
  });

  it("a server's files would replace others", async () => {
    const { code, document } = await init("Client=a.example:1");
    expect(code).toBe(2);
    expect(document.error.message).toContain("A server called Client");
  });
});
