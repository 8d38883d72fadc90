/** The client's own retry of an increment counts once, or the client reports an unknown outcome. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { type Client, connect } from "../src/index.js";
import { answerTo, type Behaviour, errorTo } from "./support/fake-server.js";
import { errorOf, startClient, startCluster, startFakes } from "./support/setup.js";

const [cluster, others] = await startCluster(2, afterAll);

/** A client that reaches s1 through a link that can be disturbed, and s2 directly. */
async function behindLink(): Promise<[Client, TcpLink]> {
  const [s1 = "", s2 = ""] = cluster.addresses;
  const link = await TcpLink.open({ host: LOOPBACK, port: Number(s1.split(":")[1]) });
  onTestFinished(() => link.close());
  const client = await connect({ servers: [link.address, s2], timeoutMs: 20_000 });
  onTestFinished(() => client.close());
  await client.at("s1").status();
  return [client, link];
}

async function addWithIds(server: string, key: string, count: number): Promise<void> {
  const counter = others.at(server).counter(key);
  await Promise.all(
    Array.from({ length: count }, (_, at) => counter.add(1, { id: `order-no-${at}` })),
  );
}

it.each([
  [10, "success"],
  [300, "unknown"],
])("counts once if the reply is lost and %i increments with ids follow", async (count, outcome) => {
  const [client, link] = await behindLink();
  const key = `lost reply ${count}`;
  link.set({ toServer: "pass", toClient: "drop" });
  const added = client.at("s1").counter(key).add(1_000);
  const reported = added.then(
    () => "success",
    (error: { applied: string }) => error.applied,
  );
  await expect.poll(() => others.counter(key).value()).toBe(1_000);
  await addWithIds("s1", key, count);
  link.set("pass");
  link.disconnect();
  expect([await reported, await others.counter(key).value()]).toEqual([outcome, 1_000 + count]);
});

it("counts once if the first request arrives after its retry and 300 other increments", async () => {
  const [client, link] = await behindLink();
  link.set({ toServer: "hold", toClient: "pass" });
  expect(await client.counter("late").add(1_000)).toMatchObject({ server: "s2" });
  await addWithIds("s2", "late", 300);
  link.set("pass");
  // The connection keeps the order of its requests.
  await client.at("s1").update("after", true);
  expect(await others.counter("late").value()).toBe(1_300);
});

it("sends a rejected increment to the next server as a new one, which a busy counter accepts", async () => {
  const full: Behaviour = ({ request, reply }) => reply(errorTo(request, "store-full"));
  const [first, second] = await startFakes(full, undefined);
  await (await startClient([first!, second!])).counter("k").add();
  const { value } = first!.requests[0] as { readonly value: unknown };
  expect(second!.requests).toMatchObject([{ value }]);
});

it("reports an unknown outcome if the first request is rejected while its retry is in flight", async () => {
  let reject = (): void => {};
  const stalled: Behaviour = ({ request, reply }) => {
    if (request.type === "update") reject = () => reply(errorTo(request, "bad-request"));
  };
  const silent: Behaviour = ({ request, reply }) => {
    if (request.type === "update") reject();
    else reply(answerTo(request));
  };
  const client = await startClient(await startFakes(stalled, silent), { timeoutMs: 20_000 });
  expect(await errorOf(client.counter("k").add())).toMatchObject({ applied: "unknown" });
});
