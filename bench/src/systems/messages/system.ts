/** The least that reads and updates cost with vclock's messages: what vclock can come near to without breaking its clients. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import {
  decodeClientReply,
  encodeClientRequest,
  FrameDecoder,
  ValueTag,
  type ClientRequest,
  type Consistency,
} from "@vclock/protocol";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { StoreClient } from "../../load/client.js";
import { startBareCluster } from "../bare-cluster.js";
import { SERVERS, type System, type Way } from "../system.js";

const TIMEOUT_MS = 30_000;
const FRAME_BYTES_MAX = 65_536;
const readBuffer = Buffer.alloc(65_536);

export const messages: System = {
  name: "messages",
  start: async (workspace) => {
    const { processes, ports } = await startBareCluster(workspace, "messages");
    return {
      versions: "bare messages: vclock's messages over node:net, to three servers",
      processes,
      ways: waysOf("bare messages", ports),
    };
  },
};

/** The same servers, but they keep each key's newest value on disk. */
export const store: System = {
  name: "store",
  start: async (workspace) => {
    const { processes, ports } = await startBareCluster(workspace, "messages", ["--store"]);
    return {
      versions: "bare store: vclock's messages and its store, without the replica",
      processes,
      ways: waysOf("bare store", ports),
    };
  },
};

function waysOf(name: string, ports: readonly number[]): Way[] {
  return [
    wayOf(name, ports, "read", "one"),
    wayOf(name, ports, "read", "quorum"),
    wayOf(name, ports, "update", "quorum"),
  ];
}

function wayOf(
  name: string,
  ports: readonly number[],
  kind: "read" | "update",
  level: Consistency,
): Way {
  return {
    title: `${name} ${kind}, ${level}`,
    kind,
    connect: async (index) => {
      const client = new MessageClient(ports[index % SERVERS] as number, level);
      await client.connected;
      return client;
    },
    counterpart: `vclock ${kind}, ${level}`,
  };
}

/** Like the SDK, it reads into one buffer, and wakes servers for several requests at once. */
class MessageClient implements StoreClient {
  readonly connected: Promise<unknown>;
  readonly #socket: Socket;
  readonly #level: Consistency;
  readonly #decoder = new FrameDecoder(FRAME_BYTES_MAX);
  readonly #waiting = new Map<number, (value: unknown) => void>();
  #frames: Uint8Array[] = [];
  #lastId = 0;

  constructor(port: number, level: Consistency) {
    this.#level = level;
    const callback = (length: number): true => {
      this.#receive(Buffer.from(readBuffer.subarray(0, length)));
      return true;
    };
    const onread = { buffer: readBuffer, callback };
    this.#socket = connect({ host: LOOPBACK, port, noDelay: true, onread });
    this.#socket.on("error", () => this.#socket.destroy());
    this.connected = once(this.#socket, "connect");
  }

  read(key: string): Promise<unknown> {
    return this.#ask({
      type: "read",
      id: ++this.#lastId,
      key,
      consistency: this.#level,
      session: undefined,
      timeoutMs: TIMEOUT_MS,
      others: [],
    });
  }

  write(key: string, bytes: Uint8Array): Promise<unknown> {
    return this.#ask({
      type: "update",
      id: ++this.#lastId,
      key,
      value: { tag: ValueTag.bytes, bytes },
      context: undefined,
      consistency: this.#level,
      session: undefined,
      timeoutMs: TIMEOUT_MS,
      returnVersions: false,
    });
  }

  #ask(request: ClientRequest): Promise<unknown> {
    if (this.#frames.push(encodeClientRequest(request)) === 1) setImmediate(() => this.#flush());
    return new Promise((answer) => this.#waiting.set(request.id, answer));
  }

  #flush(): void {
    this.#socket.write(Buffer.concat(this.#frames));
    this.#frames = [];
  }

  #receive(chunk: Uint8Array): void {
    this.#decoder.push(chunk);
    for (let body = this.#decoder.next(); body !== undefined; body = this.#decoder.next()) {
      const reply = decodeClientReply(body);
      this.#waiting.get(reply.id)?.(reply);
      this.#waiting.delete(reply.id);
    }
  }

  async replace(key: string, value: Uint8Array): Promise<true> {
    await this.write(key, value);
    return true;
  }

  async close(): Promise<void> {
    this.#socket.destroy();
  }
}
