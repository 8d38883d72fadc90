/** The HTTP API with slow readers, and with many clients at once. */
import { connect } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { alone, ask } from "./support/http.js";
import { waitFor } from "./support/wait-for.js";

const TEXT = { "content-type": "text/plain" };
const LONG = "x".repeat(1_000_000);

/** Sends a request, and reads nothing until told. */
function lazy(server: RunningServer, path: string) {
  const socket = connect(server.adminPort ?? 0, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  socket.pause();
  socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`);
  return {
    read: async () => {
      let bytes = 0;
      for await (const chunk of socket) bytes += (chunk as Buffer).length;
      return bytes;
    },
  };
}

it("a slow reader gets everything in the end", async () => {
  const server = await alone({ limits: { clientBytesMax: 8_000_000 } });
  for (let i = 0; i < 4; i++) await ask(server, `/v1/keys/k${i}`, TEXT, "PUT", LONG);
  const readers = Array.from({ length: 5 }, (_, i) => lazy(server, `/v1/keys/k${i % 4}`));
  const stream = lazy(server, "/v1/changes?since=beginning&once=true");
  const listing = lazy(server, "/v1/keys?values=true");
  for (const reader of [...readers, listing]) expect(await reader.read()).toBeGreaterThan(900_000);
  expect(await stream.read()).toBeGreaterThan(4_000_000);
});

it("clients that announce long values and send nothing do not lock out others", async () => {
  const server = await alone({ limits: { clientBytesMax: 8_000_000 } });
  let open = 0;
  for (let i = 0; i < 10; i++) {
    const socket = connect(server.adminPort ?? 0, "127.0.0.1");
    onTestFinished(() => void socket.destroy());
    open += 1;
    socket.on("error", () => undefined).on("close", () => (open -= 1));
    const length = "Content-Length: 1000000";
    socket.write(`PUT /v1/keys/k HTTP/1.1\r\nHost: localhost\r\n${length}\r\n\r\nx`);
  }
  // Meanwhile, the server has received all of them.
  await ask(server, "/v1/status");
  expect(await ask(server, "/v1/keys/other", TEXT, "PUT", "v")).toMatchObject({ status: 200 });
  expect(open).toBeLessThan(10);
});

it("many clients update and read at the same time", async () => {
  const server = await alone();
  const clients = Array.from({ length: 300 }, async (_, i) => {
    await ask(server, `/v1/keys/k${i}?consistency=one`, TEXT, "PUT", String(i));
    return (await ask(server, `/v1/keys/k${i}?consistency=one`)).body;
  });
  expect(await Promise.all(clients)).toEqual(clients.map((_, i) => String(i)));
  await waitFor("all keys", () => server.status().keys === 300);
});
