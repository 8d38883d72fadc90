/**
 * Servers that stop in good order and come back, and connections that are dead though their server
 * lives.
 */
import { expect, it } from "vitest";
import { eventually } from "./support/eventually.js";
import { answer, errorTo, type Exchange, type FakeServer } from "./support/fake-server.js";
import { errorOf, startClient, startFake, startFakes } from "./support/setup.js";

const keysOf = (fake: FakeServer): unknown[] =>
  fake.requests.map((request) => "key" in request && request.key);

it("a server that announces its stop gets no new requests, and answers those in flight", async () => {
  const held: Exchange[] = [];
  const [s1, s2] = await startFakes(undefined, undefined);
  const client = await startClient([s1!, s2!], { inFlightMax: 2 });
  await client.read("first");
  s1!.behaviour = (exchange) => held.push(exchange);
  const inFlight = [client.update("a", 1), client.read("b")];
  await eventually(() => held.length === 2);
  const queued = client.update("c", 1);

  // Unasked: the request with this id was answered long ago.
  s1!.tell(errorTo(s1!.requests[0]!, "stopped"));
  expect((await queued).type).toBe("written");
  expect((await client.update("d", 1)).type).toBe("written");
  expect(s1!.openConnections).toBe(1);

  for (const exchange of held) answer(exchange);
  expect((await Promise.all(inFlight)).map(({ type }) => type)).toEqual(["written", "absent"]);
  await eventually(() => s1!.openConnections === 0);
  expect([keysOf(s1!), keysOf(s2!)]).toEqual([
    ["first", "a", "b"],
    ["c", "d"],
  ]);
});

it("a client that has not asked anything leaves a server that stops, too", async () => {
  const [s1, s2] = await startFakes(undefined, undefined);
  const client = await startClient([s1!, s2!]);
  s1!.tell(errorTo({ type: "status", id: 0 }, "stopped"));
  await eventually(() => s1!.openConnections === 0);
  expect((await client.update("k", 1)).type).toBe("written");
  expect([s1!.requests.length, s2!.requests.length]).toEqual([0, 1]);
});

it("the only server may restart: what it has not applied is repeated when it is back", async () => {
  const before = await startFake();
  const { port } = before;
  const client = await startClient([before]);
  await client.read("first");
  before.behaviour = ({ request, reply }) => reply(errorTo(request, "stopped"));
  const update = client.update("k", 1);
  await eventually(() => before.requests.length >= 2);
  await before.stop();
  const read = client.read("k");
  const after = await startFake({ port });
  expect([(await update).type, (await read).type]).toEqual(["written", "absent"]);
  expect(after.requests.map(({ type }) => type).toSorted()).toEqual(["read", "update"]);
});

it("the only server may restart before it has answered anything", async () => {
  const before = await startFake();
  const { port } = before;
  const client = await startClient([before]);
  before.behaviour = ({ request, reply }) => reply(errorTo(request, "stopped"));
  const update = client.update("k", 1);
  await eventually(() => before.requests.length >= 1);
  await before.stop();
  await startFake({ port });
  expect((await update).type).toBe("written");
});

it("a server that stops and does not come back fails the request at its deadline", async () => {
  const fake = await startFake({
    behaviour: ({ request, reply }) => reply(errorTo(request, "stopped")),
  });
  const client = await startClient([fake]);
  const error = await errorOf(client.update("k", 1, { timeoutMs: 200 }));
  // On a busy machine, the last attempt may run out of time.
  expect(error.code).toMatch(/^VC_(STOPPED|TIMEOUT)$/);
  expect(error.applied).toBe("no");
});

it("a connection that has died without a word is replaced, where there is only one server", async () => {
  const deaf: Exchange[] = [];
  const fake = await startFake();
  const client = await startClient([fake]);
  fake.behaviour = (exchange) => (fake.connections === 1 ? deaf.push(exchange) : answer(exchange));
  expect((await client.read("a", { timeoutMs: 20_000 })).type).toBe("absent");
  expect((await client.update("b", 1)).type).toBe("written");
  expect(deaf.map(({ request }) => request.type)).toEqual(["read", "status"]);
  await eventually(() => fake.openConnections === 1);
});
