import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { waitFor } from "../../test/support/wait-for.js";
import { type Closed, Connection } from "./connection.js";
import { openTunnel } from "./websocket.js";

/** A connection over a WebSocket, the socket below it, and its client. */
async function connect({ stallMs = 600_000, onFrame = (_: Connection) => {} }) {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const opened = once(client, "open");
  const [request, socket, head] = await once(server, "upgrade");
  onTestFinished(() => {
    client.terminate();
    socket.destroy();
    server.close();
  });
  const closings: Closed[] = [];
  const connection = await new Promise<Connection>((resolve) => {
    void openTunnel(request, head, undefined, (tunnel) => {
      const onClosed = (closed: Closed) => closings.push(closed);
      resolve(
        new Connection({ socket, tunnel, stallMs, onFrame: () => onFrame(connection), onClosed }),
      );
    });
  });
  await opened;
  return { connection, socket, client, closings };
}

function frameOf(bytes: number): Buffer {
  const frame = Buffer.alloc(bytes);
  frame.writeUInt32BE(bytes - 4);
  return frame;
}

it("stops reading while it takes frames more slowly than they arrive", async () => {
  const { connection, socket, client } = await connect({ onFrame: (each) => each.hold() });
  const frames = Buffer.concat(Array.from({ length: 10 }, () => frameOf(100)));
  for (let round = 0; round < 100 && !socket.isPaused(); round++) {
    const before = socket.bytesRead;
    client.send(frames);
    await waitFor("the frames", () => socket.bytesRead > before);
    connection.release();
  }
  expect(socket.isPaused()).toBe(true);
});

it("notices that its client closes it while it is held", async () => {
  const { connection, client, closings } = await connect({});
  connection.hold();
  client.send(frameOf(100));
  client.close();
  await waitFor("the end", () => closings.length > 0);
  expect(closings).toMatchObject([{ fault: undefined }]);
});

it("disconnects a client that does not read, even if only one short message waits", async () => {
  const { connection, socket, client, closings } = await connect({ stallMs: 500 });
  client.pause();
  while (socket.writableLength === 0) {
    connection.send(frameOf(4_000));
    await nextTurn();
  }
  await waitFor("the end", () => closings.length > 0);
  expect(closings).toEqual([{ reason: "does not read", fault: "slow-reader" }]);
});
