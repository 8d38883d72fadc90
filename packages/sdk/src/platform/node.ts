/**
 * What `#platform` is in Node, Deno and Bun. `web.ts` has the same exports; package.json chooses
 * between the two.
 */
import process from "node:process";
import type { ClientOptions } from "../api/client.js";
import type { ServerAddress, Transport } from "../transport/link.js";
import { overWs } from "../transport/node-websocket.js";
import { overTcp } from "../transport/tcp.js";
import { secureContextOf } from "../transport/tls.js";

export { isDeepStrictEqual as isEqual } from "node:util";
export { parseAddress } from "@vclock/protocol/internal";
export { sendSoon } from "./sending.js";
export { withEnvironment } from "./environment.js";

/**
 * The most that a pause between two readings of the clock counts for deadlines. Not 0, so that a
 * busy process still reaches them.
 */
export const PAUSE_MS_MAX: number = 200;

/** @throws {InvalidOptionError} */
export async function transportFor(
  addresses: readonly ServerAddress[],
  tls: ClientOptions["tls"],
): Promise<Transport> {
  const context = secureContextOf(tls);
  const tcp = overTcp(context);
  if (addresses.every(({ url }) => url === undefined)) return tcp as Transport;
  // Loading it takes time, and most programs never need it.
  const webSocket = overWs((await import("ws")).WebSocket, context);
  return (to, ...rest) => (to.url === undefined ? tcp(to, ...rest) : webSocket(to.url, ...rest));
}

/** Calls back after the event loop has read pending socket data. @returns removes the callback */
export function afterReading(callback: () => void): () => void {
  // Not `clearImmediate`: given the handle of a test's fake timer, it stops all later immediates.
  let isRemoved = false;
  setImmediate(() => {
    if (!isRemoved) callback();
  });
  return () => void (isRemoved = true);
}

/** Lets the process end although the timer is set. */
export function unref(timer: NodeJS.Timeout): NodeJS.Timeout {
  return timer.unref();
}

export function emitWarning(text: string, code: string): void {
  process.emitWarning(text, { type: "VclockWarning", code });
}
