/**
 * The least that replicating an update takes, as a process. A server writes updates to its disk, then sends them to the others, which
 * write them, too. It answers when one of them has. Updates that arrive during a write share the next one. There are no clocks, no
 * conflicts, no checks, and nothing can be read.
 *
 * Arguments: a file to write to, and the ports of all servers, its own first.
 */
import { connect, createServer, type Socket } from "node:net";
import { encodeFrame, FrameReader, send, type EchoMessage } from "../echo/frames.js";
import { Groups, toFile } from "../groups.js";
import { listen } from "../listen.js";

/** An update of a client, or a batch of another server. */
interface Entry {
  readonly from: Socket;
  readonly message: EchoMessage;
  readonly bytes: Uint8Array;
}

/** The key of a message that has a batch of updates as its value. */
const BATCH = "\0batch";
const NOTHING = new Uint8Array(0);

const [path = "", ownPort, ...otherPorts] = process.argv.slice(2);
const groups = new Groups<Entry>(toFile(path), written);
const values = new Map<string, Uint8Array>();
const underWay = new Map<number, readonly Entry[]>();
let others: readonly Socket[] = [];
let lastBatch = 0;

function written(entries: readonly Entry[]): void {
  const updates = entries.filter(({ message }) => message[1] !== BATCH);
  for (const { from, message } of entries) {
    const [id, key, value] = message;
    if (key === BATCH) {
      new FrameReader().read(Buffer.from(value), keep);
      send(from, [id, BATCH, NOTHING]);
    } else {
      keep(message);
    }
  }
  if (updates.length === 0) return;
  underWay.set(++lastBatch, updates);
  const batch = Buffer.concat(updates.map(({ message }) => encodeFrame(message)));
  for (const other of others) send(other, [lastBatch, BATCH, batch]);
}

function keep([, key, value]: EchoMessage): void {
  values.set(key, value);
}

/** Another server has a batch on its disk. The first one counts. */
function acknowledged([id]: EchoMessage): void {
  for (const { from, message } of underWay.get(id) ?? []) send(from, [message[0], "", NOTHING]);
  underWay.delete(id);
}

function read(socket: Socket, onMessage: (message: EchoMessage) => void): Socket {
  const reader = new FrameReader();
  socket.on("data", (chunk) => reader.read(chunk, onMessage));
  return socket.on("error", () => socket.destroy());
}

const server = createServer({ noDelay: true }, (from) => {
  others = others.length > 0 ? others : otherPorts.map(dial);
  read(from, (message) => groups.add({ from, message, bytes: encodeFrame(message) }));
});

function dial(port: string): Socket {
  return read(connect({ host: "127.0.0.1", port: Number(port), noDelay: true }), acknowledged);
}

listen(server, Number(ownPort));
