import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { Connection } from "./connection.js";
import { waitFor } from "../../test/support/wait-for.js";

/** Both ends of a connection within this process. */
async function socketPair(): Promise<readonly [Socket, Socket]> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const near = connect((server.address() as AddressInfo).port, "127.0.0.1");
  const [far] = (await once(server, "connection")) as [Socket];
  server.close();
  onTestFinished(() => {
    near.destroy();
    far.destroy();
  });
  return [near, far];
}

/** A frame with a number and as many zeros as it says. */
function frameOf(number: number, zeros: number): Buffer {
  const frame = Buffer.alloc(8 + zeros);
  frame.writeUInt32BE(4 + zeros);
  frame.writeUInt32BE(number, 4);
  return frame;
}

it("delivers frames in order and none while it is held, however they arrive", async () => {
  const [near, far] = await socketPair();
  const received: number[] = [];
  let isHeld = false;
  const connection = new Connection({
    socket: far,
    stallMs: 10_000,
    onFrame: (body) => {
      expect(isHeld).toBe(false);
      received.push(Buffer.from(body).readUInt32BE());
      if (received.length % 3 !== 0) return;
      isHeld = true;
      connection.hold();
      setImmediate(() => {
        isHeld = false;
        connection.release();
      });
    },
    onClosed: () => {},
  });
  const sent = Array.from({ length: 600 }, (_, number) => number);
  for (const number of sent) {
    near.write(frameOf(number, (number * 7919) % 9_000));
    if (number % 7 === 0) await new Promise((resolve) => setImmediate(resolve));
  }
  await waitFor("all frames", () => received.length === sent.length);
  expect(received).toEqual(sent);
});

it("leaves what arrives while it is held in the socket, and takes it before what comes later", async () => {
  const [, far] = await socketPair();
  const received: number[] = [];
  const connection = new Connection({
    socket: far,
    stallMs: 10_000,
    onFrame: (body) => received.push(Buffer.from(body).readUInt32BE()),
    onClosed: () => {},
  });
  connection.hold();
  far.push(frameOf(1, 0));
  expect(far.readableLength).toBe(frameOf(1, 0).length);
  connection.release();
  far.push(frameOf(2, 0));
  await waitFor("both frames", () => received.length === 2);
  expect(received).toEqual([1, 2]);
});

it("sends short and long frames in order, and all of them before it ends", async () => {
  const [near, far] = await socketPair();
  const ignore = () => undefined;
  const connection = new Connection({
    socket: near,
    stallMs: 60_000,
    onFrame: ignore,
    onClosed: ignore,
  });
  const frames = [0, 9_000, 9_000, 5, 70_000, 0, 3].map((zeros, number) => frameOf(number, zeros));
  for (const frame of frames) connection.send(frame);
  const ended = connection.end("done", 60_000);
  const received = Buffer.concat((await far.toArray()) as Buffer[]);
  await ended;
  expect(received.equals(Buffer.concat(frames))).toBe(true);
});
