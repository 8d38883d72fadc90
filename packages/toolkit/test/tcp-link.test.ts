import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LOOPBACK } from "../src/ports.js";
import { type Filter, TcpLink } from "../src/tcp-link.js";

/** A server that records what it receives, and a link to it. */
let received: string;
let accepted: Socket[];
let server: Server;
let link: TcpLink;
const clients: Socket[] = [];

beforeEach(async () => {
  received = "";
  accepted = [];
  server = createServer((socket) => {
    accepted.push(socket);
    socket.on("error", () => {});
    socket.on("data", (chunk) => {
      received += chunk.toString();
    });
  });
  server.listen(0, LOOPBACK);
  await once(server, "listening");
  link = await TcpLink.open(serverAddress());
});

afterEach(async () => {
  for (const socket of [...clients.splice(0), ...accepted]) socket.destroy();
  await link.close();
  server.close();
});

function serverAddress(): { host: string; port: number } {
  return { host: LOOPBACK, port: (server.address() as AddressInfo).port };
}

interface Client {
  readonly socket: Socket;
  received: string;
  closed: boolean;
}

async function connectClient(): Promise<Client> {
  const socket = connect(link.port, LOOPBACK);
  clients.push(socket);
  const client = { socket, received: "", closed: false };
  socket.on("error", () => {});
  socket.on("close", () => (client.closed = true));
  socket.on("data", (chunk) => (client.received += chunk.toString()));
  await Promise.race(
    ["connect", "close"].map((event) => new Promise((done) => socket.once(event, done))),
  );
  return client;
}

/** The machine may be busy. */
const eventually = (check: () => void): Promise<void> =>
  vi.waitFor(check, { timeout: 20_000, interval: 5 });

const seen = (text: string): Promise<void> => eventually(() => expect(received).toBe(text));

test("passes bytes both ways, and the end of a stream", async () => {
  const client = await connectClient();
  client.socket.write("hello");
  await seen("hello");
  accepted[0]!.write("answer");
  await eventually(() => expect(client.received).toBe("answer"));
  client.socket.end();
  await once(accepted[0]!, "end");
  await eventually(() => expect(client.closed).toBe(true));
});

test("held bytes arrive later, complete and in order", async () => {
  const client = await connectClient();
  client.socket.write("a");
  await seen("a");
  link.set({ toServer: "hold", toClient: "pass" });
  client.socket.write("b");
  // The answer shows that the link works and that "b" had the time to arrive.
  accepted[0]!.write("1");
  await eventually(() => expect(client.received).toBe("1"));
  expect(received).toBe("a");
  client.socket.write("c".repeat(300_000));
  link.set("pass");
  await seen(`ab${"c".repeat(300_000)}`);
});

test("dropped bytes reset the connection when the direction passes again", async () => {
  const client = await connectClient();
  client.socket.write("a");
  await seen("a");
  link.set({ toServer: "drop", toClient: "pass" });
  client.socket.write("lost");
  accepted[0]!.write("answer");
  await eventually(() => expect(client.received).toBe("answer"));
  expect(received).toBe("a");
  expect(client.closed).toBe(false);
  link.set("pass");
  await eventually(() => expect(client.closed).toBe(true));
  expect(received).toBe("a");
});

test("a connection that lost nothing survives", async () => {
  const client = await connectClient();
  client.socket.write("a");
  await seen("a");
  link.set("drop");
  link.set("pass");
  client.socket.write("b");
  await seen("ab");
});

test("while everything is dropped, one side does not notice the end of the other", async () => {
  const client = await connectClient();
  client.socket.write("a");
  await seen("a");
  link.set("drop");
  accepted[0]!.destroy();
  await once(accepted[0]!, "close");
  client.socket.write("lost");
  await new Promise<void>((resolve) => client.socket.write("more", () => resolve()));
  expect(client.closed).toBe(false);
  link.set("pass");
  await eventually(() => expect(client.closed).toBe(true));
});

test("reset closes connections and rejects new ones", async () => {
  const client = await connectClient();
  client.socket.write("a");
  await seen("a");
  link.set({ toServer: "reset", toClient: "pass" });
  await eventually(() => expect(client.closed).toBe(true));
  const second = await connectClient();
  await eventually(() => expect(second.closed).toBe(true));
});

test("without a target, connections are rejected", async () => {
  link.aim(undefined);
  const client = await connectClient();
  await eventually(() => expect(client.closed).toBe(true));
});

test("a filter changes what passes, and makes the sender wait while it is full", async () => {
  let isFull = true;
  const closed: string[] = [];
  const filter = (emit: (bytes: Uint8Array) => void, name: string): Filter => ({
    push: (chunk) => emit(Buffer.from(chunk.toString().toUpperCase())),
    get isFull() {
      return name === "toServer" && isFull;
    },
    flush: () => emit(Buffer.from("!")),
    close: () => void closed.push(name),
  });
  await link.close();
  link = await TcpLink.open(serverAddress(), ({ toServer, toClient }) => ({
    toServer: filter(toServer, "toServer"),
    toClient: filter(toClient, "toClient"),
  }));
  const client = await connectClient();
  client.socket.write("a");
  await eventually(() => expect(accepted).toHaveLength(1));
  accepted[0]!.write("b");
  await eventually(() => expect(client.received).toBe("B"));
  expect(received).toBe("");
  isFull = false;
  // Bytes in the other direction are the occasion to look again.
  accepted[0]!.write("c");
  await seen("A");
  client.socket.end();
  await seen("A!");
  await eventually(() => expect(closed).toEqual(["toServer", "toClient"]));
});

test("a limit slows all connections down together, and the end of a stream waits its turn", async () => {
  link.limit({ toServer: 100_000, toClient: Infinity });
  const both = [await connectClient(), await connectClient()];
  const start = performance.now();
  for (const client of both) client.socket.end("a".repeat(10_000));
  await eventually(() => expect(both.map((client) => client.closed)).toEqual([true, true]));
  expect(performance.now() - start).toBeGreaterThan(150);
  expect(received).toBe("a".repeat(20_000));
  expect(link.bytes).toEqual({ toServer: 20_000, toClient: 0 });
});

test("periodic cuts reset each new connection, and lose the bytes that wait", async () => {
  link.limit(100);
  link.disconnectEvery(30);
  for (let round = 0; round < 2; round++) {
    const client = await connectClient();
    client.socket.write("a".repeat(100_000));
    await eventually(() => expect(client.closed).toBe(true));
  }
  link.disconnectEvery(undefined);
  link.limit(Infinity);
  (await connectClient()).socket.write("b");
  await eventually(() => expect(received).toMatch(/^a{0,9999}b$/));
});
