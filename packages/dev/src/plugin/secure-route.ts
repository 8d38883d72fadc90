/**
 * The demo sign-in and the WebSocket at Vite's own port, if that has https. WebKit lets an https
 * page reach no plain address, not even 127.0.0.1.
 *
 * Unlike the gate, Vite may listen on the network, where a client can send any headers. So the
 * connection itself must come from this machine, and not through a proxy or a tunnel.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import type { ViteDevServer } from "vite";
import { LOOPBACK } from "../loopback.js";
import { forward, isFromThisMachine, refuseUpgrade, TEXT_HEADERS } from "../mode/gate.js";

const ROUTE = "/__vclock";
const LOOPBACK_ADDRESSES = new Set([LOOPBACK, "::1", `::ffff:${LOOPBACK}`]);
/** Headers that proxies add. One that adds none cannot be told from a browser. */
const OF_PROXIES = /^(forwarded|via|x-real-ip|x-forwarded-.+)$/;

/**
 * @param gateUrl of the demo sign-in
 * @returns its path at Vite's port; `undefined` without https
 */
export function addSecureRoute(server: ViteDevServer, gateUrl: string): string | undefined {
  const { config, httpServer, middlewares } = server;
  if (!config.server.https || httpServer === null) return undefined;
  const gate = new URL(gateUrl);
  middlewares.use((request, response, next) => {
    if (!request.url?.startsWith(`${ROUTE}/`)) return next();
    if (!isAllowed(request))
      return void response.writeHead(403).end("Only pages at localhost may sign in.");
    askGate(gate.origin + request.url.slice(ROUTE.length), request, response).catch(() => {
      response.writeHead(502).end("Development mode is not running.");
    });
  });
  httpServer.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    if (!request.url?.startsWith(`${ROUTE}/`)) return;
    socket.on("error", () => socket.destroy());
    if (!isAllowed(request)) return refuseUpgrade(socket);
    request.url = request.url.slice(ROUTE.length);
    forward(request, socket, head, Number(gate.port));
  });
  return ROUTE + gate.pathname;
}

function isAllowed(request: IncomingMessage): boolean {
  const isDirect = !Object.keys(request.headers).some((name) => OF_PROXIES.test(name));
  const isLocal = LOOPBACK_ADDRESSES.has(request.socket.remoteAddress ?? "");
  return isDirect && isLocal && isFromThisMachine(request);
}

async function askGate(
  url: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { origin } = request.headers;
  const answer = await fetch(url, { method: request.method ?? "GET" });
  const text = await answer.text();
  if (origin !== undefined) response.setHeader("access-control-allow-origin", origin);
  response.writeHead(answer.status, TEXT_HEADERS).end(text);
}
