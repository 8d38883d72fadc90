/**
 * A process that is suspended and continued: its deadlines have not come nearer, and no change is
 * lost.
 */
import { nodeId } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { connect } from "../src/connect.js";
import { eventually } from "./support/eventually.js";
import { answer, answerTo, type Exchange } from "./support/fake-server.js";
import { startClient, startFake } from "./support/setup.js";
import { suspend } from "./support/suspend.js";

const TIMEOUT_MS = 500;
const SUSPENDED_MS = 1_200;

describe.skipIf(process.platform === "win32")("after the process was suspended", () => {
  it("requests in flight still have their time", async () => {
    const held: Exchange[] = [];
    const fake = await startFake({ behaviour: (exchange) => held.push(exchange) });
    const client = await startClient([fake], { timeoutMs: TIMEOUT_MS });
    const calls = Promise.all([
      client.read("k"),
      client.update("k", 1),
      client.status(),
      client.keys().next(),
    ]);
    await eventually(() => held.length === 4);
    await suspend(SUSPENDED_MS);
    setImmediate(() => held.forEach(answer));
    expect(await calls).toMatchObject([
      { type: "absent" },
      { type: "written" },
      {},
      { done: true },
    ]);
  });

  it("a connection that is being opened still has its time", async () => {
    const fake = await startFake({ greeting: "silence" });
    const connecting = connect({ servers: [fake.address], connectTimeoutMs: TIMEOUT_MS });
    await eventually(() => fake.connections === 1);
    await suspend(SUSPENDED_MS);
    setImmediate(() => fake.greetLate());
    await (await connecting).close();
  });

  it("changes go on, though the server has hung up meanwhile and is not back at once", async () => {
    const asked: Exchange[] = [];
    const fake = await startFake({ behaviour: (exchange) => asked.push(exchange) });
    const client = await startClient([fake]);
    const changes = client.changes("", { giveUpMs: TIMEOUT_MS });
    const next = changes.next();
    await eventually(() => asked.length === 1);
    answer(asked[0]!);
    await eventually(() => asked.length === 2);
    await suspend(SUSPENDED_MS);
    fake.behaviour = (exchange) => {
      asked.push(exchange);
      if (asked.length <= 5) return exchange.hangUp();
      const { request, reply } = exchange;
      reply({ ...answerTo(request), changes: [{ key: "k", versions: [] }] } as never);
    };
    fake.hangUp();
    expect((await next).value).toMatchObject({ type: "changed", key: "k" });
    // Each request goes on from the last answer.
    const since = asked.slice(1).map(({ request }) => request.type === "changes" && request.since);
    expect(since.every((clock) => clock !== false && clock?.get(nodeId("s1~x")) === 1)).toBe(true);
    await changes.return?.();
  });
});
