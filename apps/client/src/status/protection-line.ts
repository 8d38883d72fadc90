/**
 * How a cluster is protected, in one line.
 */

export interface Protection {
  readonly encryption: "tls" | "none";
  /** How servers prove who they are. */
  readonly servers: "secret" | "certificates" | "none";
  /** `undefined`: everybody may do everything. */
  readonly users: string | undefined;
  readonly allowUnprotected: boolean;
}

const SERVERS = {
  secret: "cluster secret",
  certificates: "certificates",
  none: "not authenticated",
};

/** `Encryption: TLS. Servers: certificates. Users: 3 users in access.json.` */
export function protectionLine(protection: Protection): string {
  const { encryption, servers, users, allowUnprotected } = protection;
  return [
    `Encryption: ${encryption === "tls" ? "TLS" : "none"}.`,
    `Servers: ${SERVERS[servers]}.`,
    `Users: ${users ?? "none, so every client has full access"}.`,
    ...(allowUnprotected ? ["Unprotected connections are also accepted."] : []),
  ].join(" ");
}
