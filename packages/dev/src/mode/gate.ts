/**
 * The port that an app's pages use. It hands out the tokens of demo users, and passes WebSockets on
 * to the server, which would need a list of the pages' origins before the bundler has a port.
 *
 * A browser sends requests for any page that it has open. So a request must call this port by a
 * loopback name, which prevents DNS rebinding, and must not come from a page of another machine. To
 * get a token, it also needs the id of the data. The backend's token is never served.
 */
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { type Duplex, pipeline } from "node:stream";
import { isLoopbackName, LOOPBACK } from "../loopback.js";
import type { DevServer } from "../server/dev-server.js";

export interface Gate {
  /** For `demoSignIn`. */
  readonly url: string;
  close(): Promise<void>;
}

/** By these, the server would recognise a page of another origin. */
const OF_PAGES = new Set(["origin", "sec-fetch-site"]);

export const TEXT_HEADERS: Readonly<Record<string, string>> = {
  "content-type": "text/plain",
  "x-content-type-options": "nosniff",
  "cache-control": "no-store",
};

/** @param id of the data @throws Node's error if the port cannot be bound */
export async function openGate(server: DevServer, id: string, port: number): Promise<Gate> {
  const sockets = new Set<Duplex>();
  const gate = createServer((request, response) => void answer(request, response, server, id));
  gate.on("connection", (socket) => {
    sockets.add(socket);
    socket.on("close", () => sockets.delete(socket));
  });
  gate.on("upgrade", (request, socket, head) => {
    socket.on("error", () => socket.destroy());
    if (isFromThisMachine(request)) forward(request, socket, head, server.httpPort);
    else refuseUpgrade(socket);
  });
  await once(gate.listen(port, LOOPBACK), "listening");
  return {
    url: `http://${LOOPBACK}:${(gate.address() as AddressInfo).port}/${id}`,
    async close() {
      const closed = once(gate.close(), "close");
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

export function refuseUpgrade(socket: Duplex): void {
  socket.end("HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n");
}

export function isFromThisMachine({ headers }: IncomingMessage): boolean {
  // HTTP/2 has another name for the host.
  const { host = String(headers[":authority"]), origin } = headers;
  const isLocal = (url: string): boolean =>
    URL.canParse(url) && isLoopbackName(new URL(url).hostname);
  return isLocal(`http://${host}`) && (origin === undefined || isLocal(origin));
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  server: DevServer,
  id: string,
): Promise<void> {
  const send = (status: number, text: string): void => {
    response.writeHead(status, TEXT_HEADERS).end(text);
  };
  if (!isFromThisMachine(request)) return send(403, "Only pages at localhost may sign in.");
  const { method, headers, url = "" } = request;
  if (headers.origin !== undefined)
    response.setHeader("access-control-allow-origin", headers.origin);
  const [path, query] = url.split("?");
  if (path === `/${id}`) return send(200, "This is the demo sign-in of vclock.");
  if (path !== `/${id}/token`) return send(404, "The data was reset. Reload the page.");
  // Browsers name the origin of every POST, but not of every GET.
  if (method !== "POST") return send(405, "Use POST.");
  try {
    return send(200, await server.tokenOf(new URLSearchParams(query).get("user") ?? ""));
  } catch (error) {
    return send(400, (error as Error).message);
  }
}

/** Passes a WebSocket on to a port of this machine. */
export function forward(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  port: number,
): void {
  const headers = Object.entries(request.headers)
    .filter(([name]) => !OF_PAGES.has(name))
    .map(([name, value]) => `${name}: ${String(value)}\r\n`);
  const upstream = connect({ host: LOOPBACK, port, noDelay: true });
  upstream.write(`GET ${request.url} HTTP/1.1\r\n${headers.join("")}\r\n`, "latin1");
  upstream.write(head);
  pipeline(socket, upstream, socket, () => {
    socket.destroy();
    upstream.destroy();
  });
}
