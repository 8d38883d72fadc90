/** The server's certificate, which it shows to clients and to other servers, and the certificates that they show. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { isIP, type Socket } from "node:net";
import {
  checkServerIdentity,
  TLSSocket,
  type ConnectionOptions,
  type PeerCertificate,
  type TlsOptions,
} from "node:tls";
import { decodeFile } from "@vclock/trace";
import { messageOf } from "../errors.js";
import type { Log } from "../log.js";
import type { Member, TlsFiles } from "../options.js";
import { WatchedFiles } from "./watched-files.js";

/** All in PEM format. */
interface Pems {
  readonly cert: string;
  readonly key: string;
  /** The authorities that may have signed others' certificates. Without it, those that Node knows. */
  readonly ca?: string;
}

const OLDEST = { minVersion: "TLSv1.2" } as const;
/** The purpose "server" in a certificate. */
const SERVER_PURPOSE = "1.3.6.1.5.5.7.3.1";

export class Certificates {
  readonly #files: WatchedFiles<Pems>;
  /** Parsing takes longer than answering a request. */
  #parsed: { readonly pem: string; readonly own: X509Certificate } | undefined;

  /**
   * @param provenName set if other servers recognise this one by its certificate, which then must be for this name
   * @throws InvalidOptionsError if a file is missing or invalid
   */
  constructor({ cert, key, ca }: TlsFiles, log: Log, provenName?: string) {
    this.#files = new WatchedFiles({
      what: "the TLS certificates",
      paths: [cert, key, ...(ca === undefined ? [] : [ca])],
      parse: (contents) => {
        const pems = pemsOf(contents);
        if (provenName !== undefined) checkProof(pems, provenName);
        return pems;
      },
      log,
    });
  }

  /** For `tls.createServer`. Clients may show a certificate; see {@link certificateName}. */
  get ofServer(): TlsOptions {
    return { ...this.#files.value, ...OLDEST, requestCert: true, rejectUnauthorized: false };
  }

  /**
   * For `tls.connect` and `https.request` to a member. Make them anew for each connection, because files change.
   *
   * The member's certificate must be signed by our authority, and be for the member's name.
   *
   * @param orHost whether a certificate for the member's host is enough
   */
  toMember({ name, host }: Pick<Member, "name" | "host">, orHost = true): ConnectionOptions {
    return {
      ...this.#files.value,
      ...OLDEST,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      checkServerIdentity: (_host: string, shown: PeerCertificate) => {
        if (isForMember(new X509Certificate(shown.raw), name)) return undefined;
        if (orHost) return checkServerIdentity(host, shown);
        return new Error(`its certificate is not for the name ${name}`);
      },
    };
  }

  /** Whether this server's certificate is for a host name. */
  isFor(host: string): boolean {
    const pem = this.#files.value.cert;
    if (this.#parsed?.pem !== pem) this.#parsed = { pem, own: new X509Certificate(pem) };
    return this.#parsed.own.checkHost(host) !== undefined;
  }

  /** Calls back after each change. */
  onChange(listener: () => void): void {
    this.#files.onChange(listener);
  }

  close(): void {
    this.#files.close();
  }
}

export function isEncrypted(socket: Socket): boolean {
  return socket instanceof TLSSocket;
}

/** The common name in the certificate that the other side has shown, if our authority has signed it. */
export function certificateName(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return undefined;
  // A closed socket has no certificate any more, and a resumed session may have none. A certificate may have several names.
  const shown = socket.getPeerCertificate() as Partial<PeerCertificate> | null;
  const name: unknown = shown?.subject?.CN;
  return typeof name === "string" ? name : undefined;
}

/** Whether the other side has shown the certificate of a member that our authority has signed. */
export function hasCertificateOf(socket: Socket, member: string): boolean {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return false;
  const shown = socket.getPeerX509Certificate();
  return shown !== undefined && isForMember(shown, member);
}

/** The other side's IP address. An IPv4 address that is mapped into IPv6 is plain IPv4. */
export function ipOf({ remoteAddress = "" }: Socket): string {
  return remoteAddress.replace(/^::ffff:(?=\d+\.)/i, "");
}

/** The words in an error of OpenSSL, which also names functions and files. */
export function plainReason(message: string): string {
  return /:SSL routines:[^:]*:([^:]+)/.exec(message)?.[1] ?? message;
}

/** A client's certificate is no server's, even if a client has the name of a member. */
function isForMember(certificate: X509Certificate, member: string): boolean {
  // Node calls the extended usage `keyUsage`. Certificates without it are for all purposes.
  const purposes = certificate.keyUsage as readonly string[] | undefined;
  if (purposes !== undefined && !purposes.includes(SERVER_PURPOSE)) return false;
  return certificate.checkHost(member, { subject: "always", wildcards: false }) !== undefined;
}

/** Other servers would reject a certificate that fails here. */
function checkProof({ cert, ca }: Pems, name: string): void {
  const own = new X509Certificate(cert);
  if (!isForMember(own, name)) {
    const names = own.subjectAltName ?? own.subject;
    throw new Error(`tls.cert is not a certificate for the server ${name}, but for ${names}`);
  }
  if (ca !== undefined && !isSignedBy(certificatesIn(ca), certificatesIn(cert))) {
    throw new Error("tls.cert is not signed by an authority in tls.ca");
  }
}

/** @param chain a certificate, followed by those between it and its authority */
function isSignedBy(
  authorities: readonly X509Certificate[],
  chain: readonly X509Certificate[],
): boolean {
  const links = chain.findIndex((each, i) => i > 0 && !isIssuer(each, chain[i - 1]));
  const connected = links < 0 ? chain : chain.slice(0, links);
  return connected.some((each) => authorities.some((authority) => isIssuer(authority, each)));
}

function isIssuer(issuer: X509Certificate, issued: X509Certificate | undefined): boolean {
  return issued !== undefined && issued.checkIssued(issuer) && issued.verify(issuer.publicKey);
}

function certificatesIn(pem: string): readonly X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

function pemsOf(contents: readonly Buffer[]): Pems {
  const [cert = "", key = "", ca] = contents.map((content) => decodeFile(content));
  const own = read("tls.cert", "certificate", () => new X509Certificate(cert));
  const secret = read("tls.key", "private key without a password", () => createPrivateKey(key));
  if (!own.checkPrivateKey(secret)) throw new Error("tls.key is not the key of tls.cert");
  if (ca === undefined) return { cert, key };
  read("tls.ca", "certificate", () => new X509Certificate(ca));
  return { cert, key, ca };
}

function read<T>(field: string, expected: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    const message = `${field} is not a ${expected} in PEM format (${messageOf(error)})`;
    throw new Error(message, { cause: error });
  }
}
