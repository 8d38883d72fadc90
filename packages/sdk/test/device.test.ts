/** A device's connection, against servers that answer with given bytes and then close. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { nodeId } from "@vclock/clock";
import { encodeHello, type Refusal, TLS_REQUIRED } from "@vclock/protocol";
import { expect, it, onTestFinished } from "vitest";
import { runChannel } from "../src/device/channel.js";
import { openParts } from "../src/device/index.js";
import { baseSettingsOf } from "../src/options/settings.js";
import type { Transport } from "../src/transport/link.js";

const hello = (cluster: string): Uint8Array =>
  encodeHello({
    type: "hello",
    version: 1,
    role: "server",
    cluster,
    name: "s1",
    node: nodeId("s1~a"),
    run: "r",
  });
const refusal = (code: Refusal["code"], detail?: Refusal["detail"]): Uint8Array =>
  encodeHello({ type: "refusal", code, message: "No.", ...(detail && { detail }) });

async function connectTo(...answer: Uint8Array[]): Promise<{ error: unknown; seen: unknown[] }> {
  const server = createServer((socket) => {
    socket.on("error", () => {});
    socket.once("data", () => socket.end(Buffer.concat(answer)));
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const servers = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { network } = await openParts({ servers });
  const seen: unknown[] = [];
  const events = {
    opened: ({ name }: { name: string }) => void seen.push(name),
    received: (bodies: readonly Uint8Array[]) => void seen.push(...bodies.map((body) => [...body])),
  };
  const ended = network.connect(0, undefined, events, new AbortController().signal);
  return { error: await ended.catch((error: unknown) => error), seen };
}

it("reports the hello, the frames that came with it, and the end", async () => {
  const { error, seen } = await connectTo(hello("vclock"), Uint8Array.of(0, 0, 0, 1, 7));
  expect(seen).toEqual(["s1", [7]]);
  expect(error).toMatchObject({ code: "VC_CONNECTION_LOST" });
});

it.each([1, 2, 3, 5, 7, 64])("finds the frames in chunks of %i bytes", async (size) => {
  const bodies = [[7], [], Array.from({ length: 200 }, (_, at) => at), [1, 2]];
  const frames = bodies.flatMap((body) => [0, 0, 0, body.length, ...body]);
  const bytes = Uint8Array.of(...hello("vclock"), ...frames);
  // A socket would join the chunks.
  const transport: Transport = (_address, _opening, input) => ({
    lost: Promise.resolve().then(() => {
      for (let at = 0; at < bytes.length; at += size) input.take(bytes.subarray(at, at + size));
      return { what: "has closed" };
    }),
    write: () => true,
    holdProcess: () => {},
    close: async () => {},
  });
  const settings = { ...(await baseSettingsOf({}, [])), transport };
  const seen: number[][] = [];
  const events = {
    opened: () => {},
    received: (some: readonly Uint8Array[]) => void seen.push(...some.map((body) => [...body])),
  };
  const address = { text: "s1", url: "ws://localhost" };
  const ended = runChannel(address, settings, undefined, events, new AbortController().signal);
  await expect(ended).rejects.toMatchObject({ code: "VC_CONNECTION_LOST" });
  expect(seen).toEqual(bodies);
});

it("ends at a frame that is too long", async () => {
  const { error } = await connectTo(hello("vclock"), Uint8Array.of(255, 255, 255, 255));
  expect(error).toMatchObject({ code: "VC_PROTOCOL_VIOLATION" });
});

it.each([
  ["nothing", new Uint8Array(), { code: "VC_CONNECT_FAILED" }],
  ["HTTP", Buffer.from("HTTP/1.1 400 Bad Request"), { code: "VC_PROTOCOL_VIOLATION" }],
  ["the hello of another cluster", hello("other"), { code: "VC_WRONG_CLUSTER" }],
  ["that its cluster is another", refusal("cluster"), { code: "VC_WRONG_CLUSTER" }],
  ["that it lacks these credentials", refusal("version"), { code: "VC_OUTDATED_SERVER" }],
  ["that the token has expired", refusal("role", "token-expired"), { detail: "token-expired" }],
  ["that it requires TLS", encodeHello(TLS_REQUIRED), { detail: "tls-required" }],
  ["with a TLS alert", Uint8Array.of(0x15, 3, 3), { detail: "tls-required" }],
])("does not open if the server answers %s", async (_, answer, expected) => {
  const { error, seen } = await connectTo(answer);
  expect(error).toMatchObject(expected);
  expect(seen).toEqual([]);
});
