/** What `#platform` is in browsers and at the edge. `node.ts` describes the exports. */
import type * as Ws from "ws";
import { ConnectFailedError, InvalidOptionError } from "../api/errors.js";
import { type Attempt, isFirefox, linkWithDetour } from "../transport/firefox.js";
import { linkOf } from "../transport/websocket.js";
import type * as Node from "./node.js";

declare const WebSocket: typeof Ws.WebSocket;

/**
 * Pauses count in full: a hidden tab has slow timers, and in `workerd`, a timer ends with the
 * request that set it.
 */
export const PAUSE_MS_MAX: number = Infinity;

export const parseAddress: typeof Node.parseAddress = (text) => {
  throw new InvalidOptionError(`${text} is not a WebSocket address`, {
    hint: 'This runtime has no TCP. Use the HTTP port, such as "ws://localhost:8990".',
  });
};

export const transportFor: typeof Node.transportFor = async (_addresses, tls) => {
  if (Object.values(tls ?? {}).some((pem) => pem !== undefined))
    throw new InvalidOptionError("This runtime cannot use the certificates in tls");
  return ({ url = "" }, opening, input) => {
    const open = (spelling: string): Attempt => {
      const socket = new WebSocket(spelling);
      return { socket, link: linkOf(socket, opening, input) };
    };
    try {
      return isFirefox() ? linkWithDetour(url, open) : open(url).link;
    } catch (cause) {
      const hint = "A page that is served over HTTPS needs wss://";
      throw new ConnectFailedError(`Cannot open ${url}: ${String(cause)}`, { cause, hint });
    }
  };
};

export const withEnvironment: typeof Node.withEnvironment = async (options) => options;

/**
 * Each connection sends by itself: in `workerd`, one request must not use the connection of
 * another.
 */
export const sendSoon: typeof Node.sendSoon = (send) => queueMicrotask(send);

export const afterReading: typeof Node.afterReading = (callback) => {
  const timer = setTimeout(callback);
  return () => clearTimeout(timer);
};

export const unref: typeof Node.unref = (timer) => timer;

export const emitWarning: typeof Node.emitWarning = (text, code) =>
  console.warn(`${code}: ${text}`);

export { isEqual } from "@vclock/protocol/internal";
