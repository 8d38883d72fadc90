/**
 * The least that a request over `node:net` and msgpackr costs: a server that sends back what it gets, and a client to match.
 */
import { once } from "node:events";
import { connect } from "node:net";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { StoreClient } from "../../load/client.js";
import { builtServer, type System } from "../system.js";
import { FrameReader, send } from "./frames.js";

export const echo: System = {
  name: "echo",
  start: async (workspace) => {
    const server = workspace.start("echo", process.execPath, [builtServer("echo")]);
    const { port } = await server.started;
    const open = (): Promise<StoreClient> => connectEcho(port);
    return {
      versions: "bare echo: msgpackr over node:net",
      processes: [server],
      ways: [
        { title: "bare echo", kind: "update", connect: open, counterpart: "vclock read, one" },
      ],
    };
  },
};

async function connectEcho(port: number): Promise<StoreClient> {
  const socket = connect({ host: LOOPBACK, port, noDelay: true });
  await once(socket, "connect");
  const reader = new FrameReader();
  const waiting = new Map<number, (isDone: true) => void>();
  let lastId = 0;
  socket.on("error", () => socket.destroy());
  socket.on("data", (chunk) =>
    reader.read(chunk, ([id]) => {
      waiting.get(id)?.(true);
      waiting.delete(id);
    }),
  );
  const call = (key: string, value: Uint8Array = new Uint8Array(0)): Promise<true> => {
    send(socket, [++lastId, key, value]);
    return new Promise((resolve) => waiting.set(lastId, resolve));
  };
  return { read: call, write: call, replace: call, close: async () => socket.destroy() };
}
