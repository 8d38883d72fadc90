import { rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createAuthority, issueCertificate, type Issued } from "@vclock/toolkit/certificates";
import type { TlsFiles } from "../../src/config/options.js";
import { freshDir } from "./cluster.js";

/**
 * An authority, and a folder with its certificate and those that it signs. The folder goes when the
 * test ends.
 */
export class TestAuthority {
  readonly #dir: string;
  readonly #authority: Issued;
  /** The certificate of the authority. */
  readonly ca: string;

  private constructor(dir: string, authority: Issued) {
    this.#dir = dir;
    this.#authority = authority;
    this.ca = authority.cert;
  }

  static async create(): Promise<TestAuthority> {
    const authority = await createAuthority("test authority", 1);
    const created = new TestAuthority(await freshDir(), authority);
    await writeFile(created.path("ca.crt"), authority.cert);
    return created;
  }

  path(file: string): string {
    return join(this.#dir, file);
  }

  issue(name: string, role: "server" | "client" = "client", more: string[] = []): Promise<Issued> {
    const hosts = role === "server" ? ["localhost", "127.0.0.1", ...more] : [];
    return issueCertificate(this.#authority, { name, role, hosts, days: 1 });
  }

  /** Writes a new certificate for a server. @returns the files for its option `tls` */
  async filesFor(server: string, hosts: string[] = []): Promise<TlsFiles> {
    const { cert, key } = await this.issue(server, "server", hosts);
    await replace(this.path(`${server}.crt`), cert);
    await replace(this.path(`${server}.key`), key);
    return {
      cert: this.path(`${server}.crt`),
      key: this.path(`${server}.key`),
      ca: this.path("ca.crt"),
    };
  }
}

/** Replaces a file as a whole, so that no server reads half of it. */
export async function replace(path: string, content: string): Promise<void> {
  await writeFile(`${path}.new`, content);
  await rename(`${path}.new`, path);
}
