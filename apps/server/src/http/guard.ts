/**
 * Rejects requests from the pages of other sites.
 *
 * Without an access file, the port is protected by listening on loopback only. But a browser on
 * this machine could send requests for any page that it has open. So a request must name this
 * server by an address, a configured name or a name in its certificate (which prevents DNS
 * rebinding), must not come from another origin, and needs a header for changes that pages of other
 * origins cannot send.
 */
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { isHostName } from "../config/checks.js";
import type { Settings } from "../config/options.js";
import { wildcardOf } from "../config/origins.js";
import type { Certificates } from "../trust/tls.js";
import { HttpError } from "./http-error.js";

/**
 * The header that the dashboard and other servers send with every request that changes something.
 */
export const PAGE_HEADER = "x-vclock-page";

export class Guard {
  readonly #names: ReadonlySet<string>;
  readonly #origins: ReadonlySet<string>;
  readonly #certificates: Certificates | undefined;

  constructor(settings: Settings, certificates: Certificates | undefined) {
    const { members, listen, admin = listen, allowedHosts, allowedOrigins } = settings;
    const hosts = [...members, listen, admin].map(({ host }) => host);
    this.#names = new Set([...hosts, ...allowedHosts].map(normalised));
    this.#origins = new Set(allowedOrigins);
    this.#certificates = certificates;
  }

  /** Whether pages of this origin may use the public API. */
  isAllowed(origin: string): boolean {
    return this.#origins.has(origin) || this.#origins.has(wildcardOf(origin) ?? origin);
  }

  /**
   * For the public API. Browsers name the origin of each request that changes something.
   *
   * @throws HttpError for requests from the pages of origins that are not allowed
   */
  checkProgram(headers: IncomingHttpHeaders): void {
    const { origin } = headers;
    if (origin !== undefined && this.isAllowed(origin)) this.checkVisit(headers);
    else this.checkRead(headers);
  }

  /**
   * Checks only the host name, because a link on any site may lead to the dashboard.
   * @throws HttpError unless it was called by a name of this server's
   */
  checkVisit({ host = "" }: IncomingHttpHeaders): void {
    const name = hostName(host);
    const isLocal = name === "localhost" || name.endsWith(".localhost");
    if (isLocal || isIP(name) !== 0 || this.#names.has(name)) return;
    if (!isHostName(name)) throw forbidden("The header Host is missing or invalid");
    if (this.#certificates?.isFor(name) === true) return;
    throw forbidden(
      `Unknown host ${name}. Use the address of this server, or start it with --allow-host ${name}`,
    );
  }

  /** @throws HttpError unless the request may read */
  checkRead(headers: IncomingHttpHeaders): void {
    this.checkVisit(headers);
    const site = headers["sec-fetch-site"];
    if (site !== undefined && site !== "same-origin" && site !== "none") {
      throw forbidden("requests from other sites are rejected");
    }
    const { origin } = headers;
    if (origin === undefined) return;
    const host = URL.canParse(origin) ? new URL(origin).host : undefined;
    if (host === headers.host?.toLowerCase()) return;
    // A proxy may have replaced `Host`. A request is still same-origin if `Sec-Fetch-Site` says so,
    // or if the browser let the page set our header. The origin is then the name by which this
    // server was called.
    const isSameOrigin = site === "same-origin" || headers[PAGE_HEADER] !== undefined;
    if (host === undefined || !isSameOrigin) {
      throw forbidden("requests from other origins are rejected");
    }
    this.checkVisit({ host });
  }

  /** @throws HttpError unless the request may change something */
  checkWrite(headers: IncomingHttpHeaders): void {
    this.checkRead(headers);
    if (headers[PAGE_HEADER] === undefined) throw forbidden(`the header ${PAGE_HEADER} is missing`);
    const [type = ""] = (headers["content-type"] ?? "").split(";");
    if (type.trim().toLowerCase() !== "application/json") {
      throw new HttpError(415, "bad-request", "Send JSON");
    }
  }
}

function forbidden(message: string): HttpError {
  return new HttpError(403, "forbidden", message);
}

/** Without port and brackets. */
function hostName(host: string): string {
  const bare = host.startsWith("[") ? host.slice(1, host.indexOf("]")) : host.replace(/:\d*$/, "");
  return normalised(bare);
}

/** In lower case, and without the dot that may end a full name. */
function normalised(name: string): string {
  return name.toLowerCase().replace(/\.$/, "");
}
