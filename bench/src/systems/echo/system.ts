/**
 * The least that a request over `node:net` and msgpackr costs: a server that sends back what it gets, and a client to match.
 */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { StoreClient } from "../../load/client.js";
import { builtServer, type System } from "../system.js";
import { FrameReader, send } from "./frames.js";

export const echo: System = {
  name: "echo",
  start: async (workspace) => {
    const server = workspace.start("echo", process.execPath, [builtServer("echo")]);
    const { port } = await server.started;
    return {
      versions: "bare echo: msgpackr over node:net",
      processes: [server],
      ways: [
        {
          title: "bare echo",
          kind: "update",
          connect: () => connectEcho(port),
          counterpart: "vclock read, one",
        },
      ],
    };
  },
};

async function connectEcho(port: number): Promise<StoreClient> {
  const socket = connect({ host: LOOPBACK, port, noDelay: true });
  await once(socket, "connect");
  return new EchoClient(socket);
}

class EchoClient implements StoreClient {
  readonly #socket: Socket;
  readonly #reader = new FrameReader();
  readonly #waiting = new Map<number, () => void>();
  #lastId = 0;

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.on("error", () => socket.destroy());
    socket.on("data", (chunk) =>
      this.#reader.read(chunk, ([id]) => {
        this.#waiting.get(id)?.();
        this.#waiting.delete(id);
      }),
    );
  }

  async read(key: string): Promise<true> {
    await this.write(key, new Uint8Array(0));
    return true;
  }

  write(key: string, value: Uint8Array): Promise<void> {
    this.#lastId += 1;
    send(this.#socket, [this.#lastId, key, value]);
    return new Promise((resolve) => this.#waiting.set(this.#lastId, resolve));
  }

  async replace(key: string, value: Uint8Array): Promise<true> {
    await this.write(key, value);
    return true;
  }

  async close(): Promise<void> {
    this.#socket.destroy();
  }
}
