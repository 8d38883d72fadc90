/**
 * Certificates that openssl makes, as an operator's own authority would: a server names the reason
 * why it could not connect with them.
 */
import { execFileSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { ServerOptions, TlsFiles } from "../src/config/options.js";
import { TestClient } from "./support/client.js";
import { localMembers, startMember, TestCluster } from "./support/cluster.js";
import { collectLog } from "./support/log-lines.js";
import { Protection } from "./support/protection.js";
import { waitFor } from "./support/wait-for.js";

const AUTHORITY = "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign";
const NAMES = "subjectAltName=DNS:s1,DNS:s2,IP:127.0.0.1";
const BOTH = "extendedKeyUsage=serverAuth,clientAuth";

let dir: string;
const path = (file: string): string => join(dir, file);

/** Writes NAME.crt and NAME.key. */
function issue(name: string, by: string, extensions: string, { days = 30, bits = 0 } = {}): void {
  const openssl = (words: string): unknown =>
    execFileSync("openssl", words.split(" "), { cwd: dir, stdio: "pipe" });
  if (bits > 0) openssl(`genrsa -out ${name}.key ${bits}`);
  else openssl(`ecparam -name prime256v1 -genkey -noout -out ${name}.key`);
  openssl(`req -new -key ${name}.key -subj /CN=${name} -out request`);
  writeFileSync(path("extensions"), `${extensions}\n`);
  const signer =
    by === name ? `-signkey ${name}.key` : `-CA ${by}.crt -CAkey ${by}.key -CAcreateserial`;
  openssl(
    `x509 -req -sha256 -in request ${signer} -days ${days} -extfile extensions -out ${name}.crt`,
  );
}

/** @param cert @param ca the certificates in each file, joined by + */
function files(cert: string, ca = "root"): TlsFiles {
  const joined = (names: string): string => {
    const pems = names.split("+").map((name) => readFileSync(path(`${name}.crt`), "utf8"));
    writeFileSync(path(`${names}.pem`), pems.join(""));
    return path(`${names}.pem`);
  };
  return { cert: joined(cert), key: path(`${cert.split("+")[0]}.key`), ca: joined(ca) };
}

beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), "vclock-certificates-"));
  issue("root", "root", AUTHORITY);
  issue("good", "root", `${NAMES}\n${BOTH}`);
  issue("serverOnly", "root", `${NAMES}\nextendedKeyUsage=serverAuth`);
  issue("clientOnly", "root", `${NAMES}\nextendedKeyUsage=clientAuth`);
  issue("noSignature", "root", `${NAMES}\n${BOTH}\nkeyUsage=keyEncipherment`);
  issue("weak", "root", NAMES, { bits: 512 });
  const authorities = {
    middle: AUTHORITY,
    noAuthority: "basicConstraints=CA:FALSE",
    forServers: `${AUTHORITY}\nextendedKeyUsage=serverAuth`,
    constrained: `${AUTHORITY}\nnameConstraints=permitted;DNS:example`,
  };
  for (const [name, extensions] of Object.entries(authorities)) {
    issue(name, "root", extensions);
    issue(`of-${name}`, name, `${NAMES}\n${BOTH}`);
  }
  // OpenSSL 4 rejects a negative number.
  issue("expired", "root", AUTHORITY, { days: 0 });
  issue("of-expired", "expired", NAMES);
});
afterAll(() => rmSync(dir, { recursive: true }));

/** Starts a server. @returns its warnings about the certificate */
async function warningsOf(name: string, options: Partial<ServerOptions>): Promise<unknown[]> {
  const { log, lines } = collectLog(name);
  await startMember(name, { ...options, log });
  return lines.filter(({ event }) => event === "certificate-fault").map(({ reason }) => reason);
}

describe("a server that proves its name by its certificate", () => {
  it.each([
    ["serverOnly", "root", "lacks the extended key usage clientAuth"],
    ["clientOnly", "root", "lacks the extended key usage serverAuth"],
    ["noSignature", "root", "key usage digitalSignature"],
    ["of-middle", "middle", 'not its root. Add the certificate of "CN=root"'],
    ["of-middle+middle+root", "middle", "has an intermediate authority, but not its root"],
    ["of-middle", "root", 'but by "CN=middle". If that is an intermediate authority, append'],
    ["of-noAuthority+noAuthority", "root", "CA:TRUE"],
    ["of-forServers+forServers", "root", "leaves out clientAuth"],
    ["of-constrained+constrained", "root", "openssl verify"],
    ["weak", "root", "key too small"],
  ])("does not start with %s and the authority %s", async (cert, ca, cause) => {
    await expect(startMember("s1", { tls: files(cert, ca) })).rejects.toMatchObject({
      code: "VC_SERVER_OPTIONS",
      message: expect.stringContaining(cause),
    });
  });

  it("starts with an expired authority, which can be replaced while it runs, and names it", async () => {
    const { validTo } = new X509Certificate(readFileSync(path("expired.crt")));
    await expect.poll(() => Date.now()).toBeGreaterThan(Date.parse(validTo) + 1_000);
    expect(await warningsOf("s1", { tls: files("of-expired+expired") })).toEqual([
      expect.stringContaining('the authority "CN=expired" expired on'),
    ]);
  });

  it("keeps its files if the new ones could not connect", async () => {
    const tls = { ...files("good"), cert: path("live.crt"), key: path("live.key") };
    const put = (name: string): void => {
      copyFileSync(path(`${name}.crt`), tls.cert);
      copyFileSync(path(`${name}.key`), tls.key);
    };
    put("good");
    const { log, lines } = collectLog("s1");
    const { port } = await startMember("s1", { tls, log });
    put("serverOnly");
    await waitFor("the error", () => lines.some(({ reason }) => /clientAuth/.test(String(reason))));
    expect(lines.map(({ event }) => event)).not.toContain("file-reloaded");
    const ca = readFileSync(path("root.crt"), "utf8");
    expect((await TestClient.to(port, "vclock", { ca })).hello.name).toBe("s1");
  });
});

describe("files that work", () => {
  it.each([
    ["of-middle+middle", "root"],
    ["of-middle", "middle+root"],
  ])("connect: %s and the authority %s", async (cert, ca) => {
    const tls = files(cert, ca);
    expect(await warningsOf("s1", { tls })).toEqual([]);
    await TestCluster.start(2, { tls });
  });

  it("need no clientAuth with a cluster secret, or for a single server", async () => {
    const tls = files("serverOnly");
    const { secretFile: clusterSecretFile } = await Protection.create();
    expect(await warningsOf("s1", { tls, clusterSecretFile })).toEqual([]);
    expect(await warningsOf("s1", { tls, members: await localMembers(1) })).toEqual([]);
    await TestCluster.start(2, { tls, clusterSecretFile });
  });

  it("need no clientAuth at the last member, which dials no other, but it warns", async () => {
    const optionsFor = (name: string) => ({ tls: files(name === "s2" ? "serverOnly" : "good") });
    expect(await warningsOf("s2", optionsFor("s2"))).toEqual([
      expect.stringContaining("clientAuth"),
    ]);
    await TestCluster.start(2, { optionsFor });
  });
});

it("a server with a cluster secret names an intermediate authority without its root", async () => {
  const { secretFile: clusterSecretFile } = await Protection.create();
  expect(await warningsOf("s1", { tls: files("of-middle", "middle"), clusterSecretFile })).toEqual([
    expect.stringContaining("but not its root"),
  ]);
});
