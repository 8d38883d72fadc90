import { randomBytes } from "node:crypto";
import type { ConnectionOptions } from "node:tls";
import type { ServerOptions } from "../../src/config/options.js";
import { replace, TestAuthority } from "./certificates.js";

/** Certificates for servers s1 to s3, and a file with the cluster's secret. */
export class Protection {
  readonly authority: TestAuthority;
  readonly secretFile: string;
  #secrets: readonly string[] = [];
  readonly #tls: ReadonlyMap<string, NonNullable<ServerOptions["tls"]>>;

  private constructor(
    authority: TestAuthority,
    tls: ReadonlyMap<string, NonNullable<ServerOptions["tls"]>>,
  ) {
    this.authority = authority;
    this.secretFile = authority.path("secret");
    this.#tls = tls;
  }

  static async create(): Promise<Protection> {
    const authority = await TestAuthority.create();
    const tls = await Promise.all(
      ["s1", "s2", "s3"].map(async (name) => [name, await authority.filesFor(name)] as const),
    );
    const protection = new Protection(authority, new Map(tls));
    await protection.setSecrets([newSecret()]);
    return protection;
  }

  get secrets(): readonly string[] {
    return this.#secrets;
  }

  async setSecrets(secrets: readonly string[]): Promise<void> {
    this.#secrets = secrets;
    await replace(this.secretFile, `${secrets.join("\n")}\n`);
  }

  /** For clients. */
  get client(): ConnectionOptions {
    return { ca: this.authority.ca };
  }

  /** The options of a server with TLS, a cluster secret, or both. */
  options(mode: Mode): (name: string) => Partial<ServerOptions> {
    return (name) => {
      const tls = this.#tls.get(name);
      return {
        ...(mode !== "secret" && tls !== undefined ? { tls } : {}),
        ...(mode !== "TLS" ? { clusterSecretFile: this.secretFile } : {}),
      };
    };
  }
}

export type Mode = "TLS" | "secret" | "TLS and secret";

export function newSecret(): string {
  return randomBytes(32).toString("hex");
}
