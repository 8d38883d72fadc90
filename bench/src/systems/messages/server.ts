/**
 * A server that decodes, checks and sends the messages that vclock needs for reads and updates, and syncs updates in the same order: first
 * here, then at the others. It does nothing else. There are no keys, conflicts, causal order, sessions, limits or metrics.
 *
 * Arguments: a path to write to, and the ports of all servers, its own first. With `--store` before them, it keeps updates in a store
 * by their keys, instead of writing them to a file, and a read looks up its key in memory.
 */
import { connect, createServer, type Socket } from "node:net";
import { CausalContext, nodeId, VersionVector, type NodeId } from "@vclock/clock";
import {
  decodeClientRequest,
  decodePeerMessage,
  encodeClientReply,
  encodePeerMessage,
  FrameDecoder,
  ValueTag,
  type Operation,
  type PeerMessage,
  type UpdateRequest,
} from "@vclock/protocol";
import { sendFrame } from "../echo/frames.js";
import { Groups, toFile } from "../groups.js";
import { listen } from "../listen.js";
import type { Changes } from "./to-store.js";

const FRAME_BYTES_MAX = 2 ** 24;
/** The code of a message is its second byte. From this one on, it comes from another server. */
const PEER_CODE_MIN = 64;

interface Asked {
  readonly from: Socket;
  readonly id: number;
}

interface Read extends Asked {
  readonly key: string;
}

/** A client's update, or the operations that another server sent. */
interface Entry extends Changes {
  readonly from: Socket;
  readonly changes: readonly [UpdateRequest] | readonly Operation[];
  readonly bytes: Uint8Array;
}

const hasStore = process.argv[2] === "--store";
const [path = "", ownPort = "", ...otherPorts] = process.argv.slice(hasStore ? 3 : 2);
const nodeAt = (port: string): NodeId => nodeId(`s~${port}`.padEnd(19, "a"));
const node = nodeAt(ownPort);
const run = "a".repeat(16);
const clock = VersionVector.of([ownPort, ...otherPorts].map((port) => [nodeAt(port), 100_000]));
const context = CausalContext.of(clock);
const dot = clock.next(node);
const anyBytes = new Uint8Array(100).fill(7);
/** Each key that was read has a value of its own. */
const values = new Map<string, Uint8Array>();
const [server, answered, unreachable] = ["s1", ["s1"], []];

const write = hasStore ? await (await import("./to-store.js")).toStore(path) : toFile(path);
const groups = new Groups<Entry>(write, written);
const others = new Map<NodeId, Socket>();
/** Updates that wait for another server, in the order of their counters. */
const underWay: (Asked & { readonly counter: number })[] = [];
let counter = 0;
/** Reads that wait for the clock of another server, and those for the next question. */
let round: readonly Read[] = [];
let nextRound: Read[] = [];

function asked(from: Socket, body: Uint8Array): void {
  const request = decodeClientRequest(body);
  if (request.type === "update") return groups.add({ from, changes: [request], bytes: body });
  if (request.type !== "read") throw new Error(`unexpected request: ${request.type}`);
  const read = { from, id: request.id, key: request.key };
  if (request.consistency === "one") show(read);
  else if (nextRound.push(read) === 1) setImmediate(askClock);
}

function valueOf(key: string): Uint8Array {
  let bytes = values.get(key);
  if (bytes === undefined) values.set(key, (bytes = anyBytes.slice()));
  return bytes;
}

function show({ from, id, key }: Read): void {
  const bytes = hasStore ? valueOf(key) : anyBytes;
  const versions = [{ dot, value: { tag: ValueTag.bytes, bytes } }];
  const [type, more, after] = ["readReply" as const, [], undefined];
  sendFrame(
    from,
    encodeClientReply({
      type,
      id,
      versions,
      clock,
      server,
      answered,
      unreachable,
      others: more,
      after,
    }),
  );
}

function askClock(): void {
  const [other] = others.values();
  if (round.length > 0 || nextRound.length === 0 || other === undefined) return;
  [round, nextRound] = [nextRound, []];
  sendFrame(other, encodePeerMessage({ type: "askClock", round: 1 }));
}

function told(from: Socket, message: PeerMessage, body: Uint8Array): void {
  if (message.type === "operations") groups.add({ from, changes: message.operations, bytes: body });
  else if (message.type === "askClock") sendClock(from, 0, message.round);
  else if (message.type !== "clock") throw new Error(`unexpected message: ${message.type}`);
  else if (message.round === undefined) acknowledged(message.known.counter);
  else {
    round.forEach(show);
    round = [];
    setImmediate(askClock);
  }
}

function sendClock(to: Socket, last: number, asking: number | undefined): void {
  const known = { counter: last, run, retired: false };
  sendFrame(
    to,
    encodePeerMessage({ type: "clock", clock, phase: "serving", known, round: asking }),
  );
}

function written(entries: readonly Entry[]): void {
  const operations: Operation[] = [];
  const newest = new Map<NodeId, number>();
  for (const { from, changes } of entries) {
    const last = changes.at(-1) as UpdateRequest | Operation;
    if ("dot" in last) {
      newest.set(last.dot.node, last.dot.counter);
      continue;
    }
    const { id, key, value } = last;
    const deps = operations.length === 0 ? clock : undefined;
    operations.push({ key, dot: { node, counter: ++counter }, value, supersedes: [dot], deps });
    underWay.push({ from, id, counter });
  }
  for (const [sender, last] of newest) sendClock(others.get(sender) as Socket, last, undefined);
  if (operations.length === 0) return;
  const frame = encodePeerMessage({ type: "operations", run, operations });
  for (const other of others.values()) sendFrame(other, frame);
}

function acknowledged(last: number): void {
  const count = last + 1 - (underWay[0]?.counter ?? Infinity);
  for (const { from, id } of underWay.splice(0, Math.max(0, count))) {
    const [type, siblings, shown] = ["writeReply" as const, 1, undefined];
    sendFrame(
      from,
      encodeClientReply({
        type,
        id,
        dot,
        context,
        clock,
        siblings,
        versions: shown,
        server,
        answered,
        unreachable,
      }),
    );
  }
}

function serve(socket: Socket): Socket {
  const decoder = new FrameDecoder(FRAME_BYTES_MAX);
  socket.on("data", (chunk) => {
    decoder.push(chunk);
    for (let body = decoder.next(); body !== undefined; body = decoder.next()) {
      if ((body[1] as number) >= PEER_CODE_MIN) told(socket, decodePeerMessage(body), body);
      else asked(socket, body);
    }
  });
  return socket.on("error", () => socket.destroy());
}

/** All servers listen before the first connection comes. */
function dialOthers(): void {
  for (const port of otherPorts)
    others.set(
      nodeAt(port),
      serve(connect({ host: "127.0.0.1", port: Number(port), noDelay: true })),
    );
}

listen(createServer({ noDelay: true }, serve).once("connection", dialOthers), Number(ownPort));
