/** Servers' HTTP ports, and requests to them as the page makes them. */
import { request } from "node:http";
import { freePorts } from "@vclock/toolkit/ports";
import type { Member, ServerOptions } from "../../src/config/options.js";
import type { Need } from "../../src/access/rules.js";
import { FAMILIES } from "../../src/http/server.js";
import type { RunningServer } from "../../src/start-server.js";
import { startMember } from "./cluster.js";
import { waitFor } from "./wait-for.js";

/** What each route needs, by its name. */
export const ROUTE_NEEDS: Readonly<Record<string, Need>> = Object.fromEntries(
  FAMILIES.flatMap(({ routes }) => routes.map(({ name, need }) => [name, need])),
);

/** Three servers that know each other's HTTP ports. */
export async function three(
  options: Readonly<Record<string, Partial<ServerOptions>>> = {},
): Promise<RunningServer[]> {
  const ports = await freePorts(6);
  const members = [0, 1, 2].map((i): Member => ({
    name: `s${i + 1}`,
    host: "127.0.0.1",
    port: ports[i] ?? 0,
    adminPort: ports[i + 3] ?? 0,
  }));
  const servers = await Promise.all(
    members.map(({ name, adminPort = 0 }) =>
      startMember(name, { members, admin: { port: adminPort }, ...options[name] }),
    ),
  );
  await waitFor("all to serve", () =>
    servers.every((server) => {
      const { phase, peers } = server.status();
      return phase === "serving" && peers.every(({ up }) => up);
    }),
  );
  return servers;
}

/** One server without others. */
export async function alone(options: Partial<ServerOptions> = {}): Promise<RunningServer> {
  const members = [{ name: "s1", host: "127.0.0.1", port: 0 }];
  const server = await startMember("s1", { members, ...options });
  await waitFor("it to serve", () => server.status().phase === "serving");
  return server;
}

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly body: any;
}

/** Asks with headers of one's own, `host` included, which `fetch` would not let through. */
export function ask(
  { adminPort }: RunningServer,
  path: string,
  headers: Readonly<Record<string, string>> = {},
  method = "GET",
  body?: string | Uint8Array,
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const options = { host: "127.0.0.1", port: adminPort, path, method, headers };
    const asking = request(options, (response) => {
      const chunks: Buffer[] = [];
      response.on("data", (chunk: Buffer) => chunks.push(chunk));
      response.on("end", () => {
        const text = Buffer.concat(chunks).toString();
        const isJson = /^application\/(problem\+)?json/.test(
          response.headers["content-type"] ?? "",
        );
        resolve({
          status: response.statusCode ?? 0,
          headers: response.headers,
          body: isJson && text !== "" ? JSON.parse(text) : text,
        });
      });
    });
    asking.on("error", reject);
    asking.end(body);
  });
}

/** The headers of a change by the page. */
export const OURS = { "content-type": "application/json", "x-vclock-page": "1" };

export function post(
  server: RunningServer,
  path: string,
  body: object,
  headers = OURS,
): Promise<Answer> {
  return ask(server, path, headers, "POST", JSON.stringify(body));
}

/** A text, as clients store it. */
export function value(text: string) {
  const bytes = [0xa0 | text.length, ...Buffer.from(text)];
  return { tag: 1, base64: Buffer.from(bytes).toString("base64") };
}
