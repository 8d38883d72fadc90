/**
 * The files of a protected cluster: certificates, a secret, users, and a config file that names
 * them.
 */
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { hashOf, newToken, type UserEntry } from "@vclock/server/access";
import { createAuthority, issueCertificate } from "@vclock/toolkit/certificates";

import { freePorts } from "./processes.js";

const ALL = { read: [""], write: [""], list: [""], watch: [""], administer: true };

export class ProtectedFiles {
  readonly dir: string = mkdtempSync(join(tmpdir(), "vc-protected-"));
  /** Of `admin`, who may do everything. */
  readonly token: string = newToken();
  readonly config: string = join(this.dir, "vclock.json");

  private constructor(readonly ports: readonly string[]) {}

  /** @param days how long the servers' certificates are valid */
  static async make(servers: number, days = 100): Promise<ProtectedFiles> {
    const files = new ProtectedFiles(await freePorts(servers));
    const authority = await createAuthority("test", 100);
    files.write("certs/ca.crt", authority.cert);
    for (const name of [...files.ports.map((_, i) => `s${i + 1}`), "client"]) {
      const role = name === "client" ? "client" : "server";
      const hosts = ["localhost", "127.0.0.1"];
      const issued = await issueCertificate(authority, { name, hosts, role, days });
      files.write(`certs/${name}.crt`, issued.cert);
      files.write(`certs/${name}.key`, issued.key);
    }
    files.write("secret", "a secret of more than 32 characters\n");
    files.users({});
    files.configure({});
    return files;
  }

  path(name: string): string {
    return join(this.dir, name);
  }

  /** Replaces a file as a whole, so that no server reads half of it. */
  write(name: string, content: string): string {
    const path = this.path(name);
    mkdirSync(join(path, ".."), { recursive: true });
    writeFileSync(`${path}.new`, content, { mode: 0o600 });
    renameSync(`${path}.new`, path);
    return path;
  }

  /** Writes the access file: `admin`, and these users. */
  users(others: Readonly<Record<string, UserEntry>>): void {
    const admin = { tokens: [hashOf(this.token)], ...ALL };
    this.write("access.json", JSON.stringify({ users: { admin, ...others } }));
  }

  /** Writes the config file. A field that is `undefined` is left out. */
  configure(fields: object): void {
    const all = {
      servers: this.ports.map((port) => `localhost:${port}`),
      timeoutMs: 30_000,
      tlsCert: "certs/{name}.crt",
      tlsKey: "certs/{name}.key",
      tlsCa: "certs/ca.crt",
      clusterSecretFile: "secret",
      accessFile: "access.json",
      ...fields,
    };
    this.write("vclock.json", JSON.stringify(all));
  }

  remove(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }
}
