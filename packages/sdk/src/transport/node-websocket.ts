/**
 * A WebSocket of the package `ws`. Unlike the standard one, it takes certificates, says why it
 * failed, and lets an idle process end.
 */
import type { Socket } from "node:net";
import type { SecureContext } from "node:tls";
import type { WebSocket } from "ws";
import type { Fault, Transport } from "./link.js";
import { faultOf, holdProcess } from "./tcp.js";
import { linkOf, REJECTED } from "./websocket.js";

/** How much of a response an error quotes. */
const QUOTED_MAX = 200;

export function overWs(
  Ws: typeof WebSocket,
  secureContext: SecureContext | undefined,
): Transport<string> {
  return (url, opening, input) => {
    const options = { secureContext, perMessageDeflate: false };
    const socket = new Ws(url, options);
    let below: Socket | undefined;
    let fault: Fault | undefined;
    socket.on("upgrade", (response) => (below = response.socket));
    socket.on("error", (error) => (fault ??= faultOf(error, url.startsWith("wss:"))));
    socket.on("unexpected-response", (_, response) => {
      const isText = response.headers["content-type"]?.startsWith("text/plain") === true;
      response.once("readable", () => {
        const text = isText ? String(response.read() ?? "").slice(0, QUOTED_MAX) : "";
        const status = `status ${response.statusCode} ${text.replaceAll(/[^ -~]/g, "")}`.trim();
        fault = { ...REJECTED, what: `${REJECTED.what} (${status})` };
        socket.terminate();
      });
    });
    const link = linkOf(socket, opening, input);
    return {
      ...link,
      lost: link.lost.then((unexplained) => fault ?? unexplained),
      holdProcess: (hold) => below && holdProcess(below, hold),
      close: () => {
        socket.terminate();
        return link.close();
      },
    };
  };
}
