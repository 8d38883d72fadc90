import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { FrameDecoder } from "@vclock/protocol";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type FrameTally, frameTally, NO_FRAME_FAULTS } from "../src/cluster/frames.js";
import { Network } from "../src/cluster/network.js";
import { eventually } from "./support/eventually.js";

/** A server that records the frames it gets, and a client that reaches it as s1 reaches s2. */
let received: string[];
let accepted: Socket[];
let server: Server;
let network: Network;
let tally: FrameTally;
let client: Socket;
let isClosed: boolean;

beforeEach(async () => {
  received = [];
  accepted = [];
  server = createServer((socket) => {
    const decoder = new FrameDecoder();
    accepted.push(socket);
    socket.on("error", () => {});
    socket.on("data", (chunk) => {
      decoder.push(chunk);
      for (let body = decoder.next(); body !== undefined; body = decoder.next()) {
        received.push(Buffer.from(body).toString());
      }
    });
  });
  server.listen(0, LOOPBACK);
  await once(server, "listening");
  tally = frameTally();
  network = await Network.open(2, { random: { fraction: () => 0 }, tally });
  network.aim(1, (server.address() as AddressInfo).port);
  isClosed = false;
  const current = connect(network.port(0, 1), LOOPBACK);
  current.on("error", () => {});
  // The client of an earlier test may close only now.
  current.on("close", () => (isClosed ||= client === current));
  client = current;
  await once(client, "connect");
  send("hello");
  await gets("hello");
});

afterEach(async () => {
  for (const socket of [client, ...accepted]) socket.destroy();
  await network.close();
  server.close();
});

function send(text: string): void {
  const header = Buffer.alloc(4);
  header.writeUInt32BE(text.length);
  client.write(Buffer.concat([header, Buffer.from(text)]));
}

function gets(...texts: readonly string[]): Promise<void> {
  return eventually(() => expect(received).toEqual(texts));
}

const both = { from: [0, 1], to: [0, 1] };

test("swallow removes whole frames in one direction, and the connection survives", async () => {
  const heal = network.disconnect([{ from: [0], to: [1] }], "swallow");
  send("lost");
  await eventually(() => expect(tally.dropped).toBe(1));
  heal();
  send("next");
  await gets("hello", "next");
  expect([isClosed, accepted.length]).toEqual([false, 1]);
});

test("a silent cut resets the connection when it heals, because bytes were lost", async () => {
  const heal = network.disconnect([{ from: [0], to: [1] }], "silent");
  send("lost");
  await eventually(() => expect(tally.dropped).toBe(1));
  expect(isClosed).toBe(false);
  heal();
  await eventually(() => expect(isClosed).toBe(true));
  expect(received).toEqual(["hello"]);
});

test("frame faults begin and end on an open connection", async () => {
  const end = network.disturb(both, { ...NO_FRAME_FAULTS, double: 1 });
  send("one");
  await gets("hello", "one", "one");
  end();
  const endSwap = network.disturb(both, { ...NO_FRAME_FAULTS, swap: 1 });
  send("two");
  await eventually(() => expect(tally.swapped).toBe(1));
  endSwap();
  send("three");
  await gets("hello", "one", "one", "three", "two");
});

test("frames that are held back arrive before the end of the stream", async () => {
  network.disturb(both, { ...NO_FRAME_FAULTS, swap: 1 });
  send("last");
  client.end();
  await gets("hello", "last");
});

test("a connection without frames is reset", async () => {
  client.write(Buffer.alloc(64, 255));
  await eventually(() => expect(isClosed).toBe(true));
});
