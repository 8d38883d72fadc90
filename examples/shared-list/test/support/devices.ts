/** The devices of a story, in any of three browsers. */
import { once } from "node:events";
import { createServer, type IncomingMessage, request as send } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { pipeline } from "node:stream";
import { text } from "node:stream/consumers";

import { drive } from "@vclock/toolkit/browsers/driven-page";
import type { BrowserKind } from "@vclock/toolkit/browsers/other-browsers";
import { OBEY, type RemotePage } from "@vclock/toolkit/browsers/remote-page";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { Page } from "playwright-core";
import type { Demo } from "./demo.js";

export interface Devices {
  /** A page with a storage and a network of its own. */
  newDevice(): Promise<Page>;
  /** Closes the devices so far. @returns their uncaught errors */
  reset(): Promise<string[]>;
  close(): Promise<void>;
}

export function inChromium(demo: Demo): Devices {
  return {
    newDevice: () => demo.newDevice(),
    async reset() {
      for (const profile of demo.browser.contexts()) await profile.close();
      return demo.uncaught.splice(0);
    },
    close: async () => {},
  };
}

/** The user confirms every dialog, and reads British dates. */
const USER = `<script>
  confirm = () => true;
  Intl.DateTimeFormat = class extends Intl.DateTimeFormat {
    constructor(locale = "en-GB", options) { super(locale, options); }
  };
</script>`;

/** Starting a browser takes long. So devices share one, and each has its own origin. */
export async function inOther(kind: BrowserKind, demo: Demo): Promise<Devices> {
  const browser = await kind.launch();
  const uncaught: string[] = [];
  const opened: (RemotePage | Gateway)[] = [];
  return {
    async newDevice() {
      const gateway = await openGateway(demo.origin);
      opened.push(gateway);
      const newPage = async (): Promise<Page> => {
        const remote = await browser.newPage();
        opened.unshift(remote);
        remote.on("pageerror", ({ message }) => uncaught.push(message));
        const context = () => ({ newPage, setOffline: gateway.setOffline });
        return drive(remote, gateway.origin, { context });
      };
      return newPage();
    },
    async reset() {
      const errors = [...uncaught];
      for (const each of opened.splice(0)) await each.close();
      uncaught.length = 0;
      return errors;
    },
    close: () => browser.close(),
  };
}

type Gateway = Awaited<ReturnType<typeof openGateway>>;

/** A proxy that serves the demo on another port, adds our scripts to its page, and can be cut. */
async function openGateway(demoOrigin: string) {
  const { host, port } = new URL(demoOrigin);
  const sockets = new Set<Socket>();
  let isOffline = false;
  const forward = ({ method, url, headers }: IncomingMessage) => {
    const changed = { host, origin: demoOrigin, "accept-encoding": "identity" };
    return send({ host: LOOPBACK, port, method, path: url, headers: { ...headers, ...changed } });
  };
  const server = createServer((request, response) => {
    const forwarded = forward(request).on("error", () => response.destroy());
    forwarded.end().on("response", (reply) => {
      const { "content-length": _, ...headers } = reply.headers;
      response.writeHead(reply.statusCode ?? 502, headers);
      if (headers["content-type"]?.startsWith("text/html"))
        void text(reply).then((html) => response.end(html.replace("<head>", `$&${OBEY}${USER}`)));
      else pipeline(reply, response, () => {});
    });
  });
  server.on("upgrade", (request, socket) => {
    socket.on("error", () => {});
    const forwarded = forward(request).end();
    for (const event of ["error", "response"]) forwarded.on(event, () => socket.destroy());
    forwarded.on("upgrade", ({ headers }, upstream, head) => {
      const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join("")}\r\n`);
      socket.write(head);
      pipeline(socket, upstream, socket, () => {});
    });
  });
  server.on("connection", (socket) => {
    if (isOffline) socket.destroy();
    else sockets.add(socket.on("close", () => sockets.delete(socket)));
  });
  await once(server.listen(0, LOOPBACK), "listening");
  const setOffline = async (isCut: boolean): Promise<void> => {
    isOffline = isCut;
    if (isCut) for (const socket of sockets) socket.destroy();
  };
  return {
    origin: `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`,
    setOffline,
    close: () => setOffline(true).then(() => void server.close()),
  };
}
