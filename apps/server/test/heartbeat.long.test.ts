/** A server pings a silent WebSocket, and closes it if no pong comes. */
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { TestClient } from "./support/client.js";
import { alone } from "./support/http.js";
import { RawConnection, socketUrl, webSocketTo } from "./support/raw-connection.js";
import { waitFor } from "./support/wait-for.js";

const STALL_MS = 400;
/** A timer can fire a little early by this clock. */
const SLACK_MS = 50;
const limits = { stallMs: STALL_MS, helloTimeoutMs: 600_000 };

it("pings after 2.5 times stallMs of silence, and closes after 5 times", async () => {
  const server = await alone({ limits });
  const start = performance.now();
  const dead = webSocketTo(socketUrl(server), { autoPong: false });
  const pingsMs: number[] = [];
  dead.on("ping", () => pingsMs.push(performance.now() - start));
  await waitFor("it to be closed", () => dead.readyState === dead.CLOSED);
  expect(performance.now() - start).toBeGreaterThan(5 * STALL_MS - SLACK_MS);
  expect(pingsMs).toHaveLength(1);
  expect(pingsMs[0]).toBeGreaterThan(2.5 * STALL_MS - SLACK_MS);
});

it("keeps a connection that answers its pings", async () => {
  const idle = webSocketTo(socketUrl(await alone({ limits })));
  for (let round = 0; round < 3; round++) await once(idle, "ping");
  expect(idle.readyState).toBe(idle.OPEN);
});

it("keeps a connection that makes requests, even without pongs", async () => {
  const url = socketUrl(await alone({ limits }));
  const client = await TestClient.over(await RawConnection.overWebSocket(url, { autoPong: false }));
  for (let round = 0; round < 60; round++) {
    await delay(STALL_MS / 10);
    expect(await client.texts("k")).toEqual([]);
  }
});

it("gives the place of a dead connection back to its user", async () => {
  const access = await TestAccess.of({ ann: { read: [""], connections: 1 } });
  const server = await alone({ limits, accessFile: access.path });
  const connect = async (autoPong: boolean): Promise<TestClient> => {
    const raw = await RawConnection.overWebSocket(socketUrl(server), { autoPong });
    return TestClient.over(raw, "vclock", access.token("ann"));
  };
  await connect(false);
  const isAdmitted = (): Promise<boolean> => connect(true).then(Boolean, () => false);
  await waitFor("a new connection to be admitted", isAdmitted);
  expect(await isAdmitted()).toBe(false);
});
