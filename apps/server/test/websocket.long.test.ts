/**
 * The upgrade to a WebSocket. guarantees.long.test.ts has the limits that it shares with the other
 * transports.
 */
import { once } from "node:events";
import { encodeHello, decodeHelloReply } from "@vclock/protocol";
import { WEBSOCKET_MESSAGE_BYTES_MAX } from "@vclock/protocol/internal";
import { expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { defaults, TestClient } from "./support/client.js";
import { alone, ask } from "./support/http.js";
import { metric } from "./support/metrics.js";
import { Protection } from "./support/protection.js";
import { RawConnection, socketUrl, webSocketTo } from "./support/raw-connection.js";
import { waitFor } from "./support/wait-for.js";

const APP = "https://app.example";

it("checks the host and the origin", async () => {
  const server = await alone({ allowedOrigins: [APP], allowedHosts: ["kv.example"] });
  const outcome = (headers: Record<string, string>): Promise<string> =>
    once(webSocketTo(socketUrl(server), { headers }), "open").then(() => "open", String);
  const own = `http://127.0.0.1:${server.adminPort}`;
  for (const headers of [{}, { origin: APP }, { origin: own }, { host: "kv.example" }])
    expect(await outcome(headers), JSON.stringify(headers)).toBe("open");
  for (const headers of [
    { origin: "https://other.example" },
    { origin: "http://app.example" },
    { origin: "http://127.0.0.1:1" },
    { origin: "null" },
    { host: "rebind.example", origin: "http://rebind.example" },
    { host: "rebind.example", origin: APP },
  ])
    expect(await outcome(headers), JSON.stringify(headers)).toContain("403");
});

it("takes a page's user only from the token in its frames", async () => {
  const protection = await Protection.create();
  const access = await TestAccess.of({ ann: { write: [""] } });
  const options = { accessFile: access.path, allowedOrigins: [APP] };
  const server = await alone({ ...protection.options("TLS")("s1"), ...options });
  const url = socketUrl(server, "wss");
  const token = access.token("ann");
  const tls = { ca: protection.authority.ca, ...(await protection.authority.issue("ann")) };
  const update = async (more: object, sent: string | null) => {
    const raw = await RawConnection.overWebSocket(url, { ...tls, ...more });
    return (await (await TestClient.over(raw, "vclock", sent)).update("k", "v")).type;
  };
  expect(await update({}, null)).toBe("writeReply");
  expect(await update({ origin: APP }, token)).toBe("writeReply");
  const headers = { cookie: `token=${token}`, authorization: `Bearer ${token}` };
  await expect(update({ origin: APP, headers }, null)).rejects.toThrow("A token is required");
  await expect(RawConnection.overWebSocket(`${url}?token=${token}`, tls)).rejects.toThrow("404");
});

it("accepts no servers", async () => {
  const server = await alone();
  const { hello } = await TestClient.to(server.port);
  const raw = await RawConnection.overWebSocket(socketUrl(server));
  raw.send(encodeHello(hello));
  expect(decodeHelloReply(await raw.next("a refusal"))).toMatchObject({ code: "role" });
  await raw.untilClosed();
});

it("limits the time and the number of connections without a hello", async () => {
  const hasty = await alone({ limits: { helloTimeoutMs: 1_000 } });
  const silent = webSocketTo(socketUrl(hasty));
  const narrow = await alone({ limits: { helloTimeoutMs: 600_000, strangersMax: 1 } });
  const first = await RawConnection.overWebSocket(socketUrl(narrow));
  await TestClient.over(await RawConnection.overWebSocket(socketUrl(narrow)));
  await first.untilClosed();
  await waitFor("the silent one to be closed", () => silent.readyState === silent.CLOSED);
});

it("waits for the hellos of many distant devices that return together", async () => {
  const url = socketUrl(await alone({ limits: { helloTimeoutMs: 600_000 } }));
  const first = await RawConnection.overWebSocket(url);
  for (let group = 0; group < 10; group++)
    await Promise.all(Array.from({ length: 100 }, () => RawConnection.overWebSocket(url)));
  const client = await TestClient.over(first);
  expect(await client.texts("k")).toEqual([]);
});

it("carries long frames in short messages, and closes on a long message", async () => {
  const server = await alone();
  const client = await TestClient.over(await RawConnection.overWebSocket(socketUrl(server)));
  const long = "x".repeat(1_000_000);
  await client.update("k", long);
  expect(await client.texts("k")).toEqual([long]);
  // The start of a valid frame.
  const message = Buffer.alloc(WEBSOCKET_MESSAGE_BYTES_MAX + 1);
  message.writeUInt32BE(1_000_000);
  client.raw.socket.write(message);
  await client.raw.untilClosed();
});

it("pings an idle client, and disconnects one that does not read", async () => {
  const server = await alone({ limits: { stallMs: 100, helloTimeoutMs: 600_000 } });
  const idle = webSocketTo(socketUrl(server));
  await once(idle, "ping");
  await once(idle, "ping");

  const client = await TestClient.over(await RawConnection.overWebSocket(socketUrl(server)));
  await client.update("k", new Uint8Array(1_000_000));
  client.raw.socket.pause();
  for (let i = 0; i < 64; i++) client.post({ type: "read", key: "k", ...defaults({}) });
  const isGone = async () => (await metric(server, "vclock_connections")) === 0;
  await waitFor("it to be disconnected", isGone);
});

it("notifies its clients when it stops", async () => {
  const server = await alone();
  const client = await TestClient.over(await RawConnection.overWebSocket(socketUrl(server)));
  await server.stop();
  await client.raw.untilClosed();
  client.takeReplies();
  expect(client.notices).toMatchObject([{ code: "stopped" }]);
});

it("accepts a path with percent-encoded letters", async () => {
  const url = socketUrl(await alone()).replace("socket", "s%6Fcke%74");
  await expect(TestClient.over(await RawConnection.overWebSocket(url))).resolves.toBeDefined();
});

it("ignores the offer of an upgrade on other paths", async () => {
  const server = await alone();
  const headers = { connection: "Upgrade", upgrade: "h2c", "content-type": "text/plain" };
  expect((await ask(server, "/v1/keys/k", headers, "PUT", "v")).status).toBe(200);
  expect((await ask(server, "/v1/keys/k", headers)).body).toBe("v");
  expect((await ask(server, "/v1/socket", headers)).status).toBe(400);
});
