/**
 * The ports that speak HTTP. The HTTP port has all routes. The public port, if there is one, has
 * only those that an app needs. They share the limits of users and streams, but each has its own
 * connections, so a crowd at the public port does not keep out monitoring and backups.
 */
import type { Pool } from "../clients/pool.js";
import { mayTrustPrivateAuthority } from "../trust/default-authorities.js";
import { HEALTH } from "./health.js";
import { type Family, type Route, text } from "./router.js";
import { FAMILIES, HttpServer } from "./server.js";
import { createServices, type HttpParts, type Services } from "./services.js";
import { PUBLIC_API } from "./v1/api.js";

const isForApps = ({ need }: Route): boolean => need !== "monitor" && need !== "administer";

const PUBLIC_FAMILIES: readonly Family[] = [
  {
    ...HEALTH,
    routes: HEALTH.routes.filter(({ path }) => path === "/healthz"),
    noRoute: () => text(404, "no such page"),
  },
  { ...PUBLIC_API, routes: PUBLIC_API.routes.filter(isForApps) },
];

export class HttpPorts {
  readonly #services: Services;
  readonly #admin: HttpServer;
  readonly #public: HttpServer;

  constructor(parts: HttpParts) {
    const services = (this.#services = createServices(parts));
    this.#admin = new HttpServer(services, FAMILIES, () => mayCertificateNameUser(parts));
    this.#public = new HttpServer(services, PUBLIC_FAMILIES, () => false);
  }

  /**
   * @returns the number of the HTTP port, if the server has one
   * @throws ListenError
   */
  async listen(): Promise<number | undefined> {
    const { admin, publicListen } = this.#services.settings;
    if (publicListen !== undefined) await this.#public.listen(publicListen, "public port");
    return admin && this.#admin.listen(admin, "admin port");
  }

  /** The open streams of `/v1/changes`. */
  get streams(): Pool {
    return this.#services.changes.pool;
  }

  close(): void {
    for (const stream of this.#services.events.open) stream.end();
    for (const stream of this.#services.changes.open) stream.break();
    this.#admin.close();
    this.#public.close();
  }
}

/**
 * Whether a client certificate could name a user. Otherwise none is requested, because browsers
 * then open a dialog. A private authority can sign any user's name, but a public one signs only
 * domain names and email addresses, which have a dot.
 */
function mayCertificateNameUser({ settings, access }: HttpParts): boolean {
  const hasOwnAuthority = settings.tls?.ca !== undefined || mayTrustPrivateAuthority();
  return access.userNames.some((name) => hasOwnAuthority || name.includes("."));
}
