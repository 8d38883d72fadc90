/**
 * A chat without a server: participants connect to each other over TCP. A `CausalBuffer` ensures
 * that no reply is shown before its question.
 *
 * A connection carries two kinds of lines, as JSON: `{ message }`, and `{ have }`, which asks for
 * all messages beyond a clock.
 */
import { randomUUID } from "node:crypto";
import { connect, createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { createInterface } from "node:readline";

import { formatDot, VersionVector } from "@vclock/clock";
import { CausalBuffer, CausalMessage } from "@vclock/clock/causal-buffer";

/** The name is part of the payload, because a buffer returns only payloads. */
export interface Line {
  readonly from: string;
  readonly text: string;
}

/** A message first arrives. It is shown when everything that its sender had seen is here, too. */
export type Happening = "arrived" | "shown";

export class Chat {
  readonly name: string;
  readonly #notify: (happening: Happening, line: Line) => void;
  readonly #buffer: CausalBuffer<Line>;
  /**
   * All messages, for participants who missed them. To continue after a restart, store this and the
   * buffer's clock on disk.
   */
  readonly #log = new Map<string, CausalMessage<Line>>();
  readonly #connections = new Set<Socket>();
  readonly #server: Server;

  constructor(name: string, notify: (happening: Happening, line: Line) => void) {
    this.name = name;
    this.#notify = notify;
    // A new id for each start, because this program forgets its messages when it ends.
    this.#buffer = new CausalBuffer(`${name}#${randomUUID()}`);
    this.#server = createServer((socket) => this.#attach(socket));
  }

  /** @returns the port: 0 takes any free one */
  async listen(port = 0): Promise<number> {
    await new Promise<void>((resolve) => void this.#server.listen(port, "127.0.0.1", resolve));
    return (this.#server.address() as AddressInfo).port;
  }

  /** Connects to another participant. */
  dial(port: number): Socket {
    const socket = connect(port, "127.0.0.1");
    this.#attach(socket);
    return socket;
  }

  say(text: string): void {
    const line = { from: this.name, text };
    const message = this.#buffer.send(line); // with a stamp of everything that was shown here
    this.#log.set(formatDot(message.dot), message);
    this.#notify("shown", line);
    for (const connection of this.#connections) send(connection, { message });
  }

  close(): void {
    for (const connection of this.#connections) connection.destroy();
    this.#server.close();
  }

  #attach(connection: Socket): void {
    this.#connections.add(connection);
    connection.on("error", () => {}); // "close" comes next
    connection.on("close", () => this.#connections.delete(connection));
    const lines = createInterface({ input: connection });
    lines.on("error", () => {}); // the same errors again
    lines.on("line", (text) => {
      try {
        this.#receive(connection, text);
      } catch (error) {
        connection.destroy(error as Error); // not a valid message
      }
    });
    send(connection, { have: this.#buffer.clock });
  }

  #receive(connection: Socket, text: string): void {
    const { message, have } = JSON.parse(text) as { message?: unknown; have?: unknown };
    if (have !== undefined) {
      const known = VersionVector.fromJSON(have);
      for (const message of this.#log.values()) {
        if (!known.covers(message.dot)) send(connection, { message });
      }
      return;
    }
    const arrived = CausalMessage.fromJSON(message, lineOf);
    if (this.#log.has(formatDot(arrived.dot))) return;
    this.#log.set(formatDot(arrived.dot), arrived);
    this.#notify("arrived", arrived.payload);

    // No line if this message must wait, and several if others were waiting for it.
    const lines = this.#buffer.receive(arrived);
    for (const line of lines) this.#notify("shown", line);
    // The sender has the missing messages, because it had seen them.
    if (lines.length === 0) send(connection, { have: this.#buffer.clock });
  }
}

/** Checks a payload from another program. */
function lineOf(payload: unknown): Line {
  const { from, text } = { ...(payload as Partial<Line> | null) };
  if (typeof from !== "string" || typeof text !== "string")
    throw new TypeError("not a line of a chat");
  return { from, text };
}

function send(connection: Socket, line: object): void {
  if (connection.writable) connection.write(`${JSON.stringify(line)}\n`);
}
