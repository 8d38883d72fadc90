/** A plain client of the SDK orders its writes to a space after its own removals. */
import { setImmediate } from "node:timers/promises";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { connect, type VclockError } from "@vclock/sdk";
import { describe, expect, it, onTestFinished } from "vitest";
import { startDivisible } from "../support/divisible.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

const SPACE = "spaces/{app:ann/a}/";
const BOB = `${SPACE}members/app:bob`;
const SECRET = `${SPACE}secret`;
const ONE = { consistency: "one", timeoutMs: 500 } as const;
const BEHIND = { code: "VC_BEHIND", applied: "no" };

async function divided(who: "owner" | "backend" = "owner") {
  const { accessFile, token } = await startIssuer();
  const cluster = await startDivisible({ accessFile });
  const own = who === "owner" ? token("ann") : BACKEND;
  const client = await clientOf(cluster.ports, own);
  await client.update(BOB, "writer", { consistency: "all" });
  const bob = await clientOf(cluster.ports.slice(2), token("bob"));
  await cluster.cutOff();
  return { cluster, client, bob, own };
}

it.each(["owner", "backend"] as const)(
  "a server that lacks the removal takes no later write of the %s to that space",
  async (who) => {
    const { cluster, client, bob } = await divided(who);
    const earlier = client.session();
    await client.at(0).update(BOB, "none");
    const s3 = client.at(2);
    const writes = [
      () => s3.update(SECRET, 1, ONE),
      () => s3.update(SECRET, () => 1, ONE),
      () => s3.update("spaces/{app:ann/a}+files/1", 1, ONE),
      () => s3.counter(SECRET).add(1, ONE),
      () => s3.map(SECRET).set("k", 1, ONE),
      () => s3.session().update(SECRET, 1, ONE),
      () => earlier.at(2).update(SECRET, 1, ONE),
      () =>
        s3.updateMany(
          [
            ["spaces/{app:ann/b}/k", 1],
            [SECRET, 1],
          ],
          ONE,
        ),
    ];
    for (const write of writes) await expect(write()).rejects.toMatchObject(BEHIND);
    expect(await bob.get(SECRET, ONE)).toBeUndefined();

    // Other keys, reads and further removals do not wait.
    const patient = { consistency: "one" } as const;
    await s3.update("spaces/{app:ann/b}/k", 1, patient);
    await s3.get(SECRET, patient);
    await s3.update(`${SPACE}members/app:eve`, "none", patient);

    await cluster.heal();
    await s3.update(SECRET, 1, patient);
    await expect(bob.get(SECRET, patient)).rejects.toMatchObject({ detail: "removed" });
  },
);

it.each([
  ["a demotion", BOB, "reader"],
  ["a lock", `${SPACE}members/.deleted`, "app:ann"],
])("%s by a session counts for the whole client", async (_, key, value) => {
  const { client } = await divided("backend");
  await client
    .session()
    .at(0)
    .updateMany([
      [`${SPACE}k`, 1],
      [key, value],
    ]);
  await expect(client.at(2).update(SECRET, 1, ONE)).rejects.toMatchObject(BEHIND);
});

it("after a removal whose reply is lost, a minority takes no write at quorum", async () => {
  const { cluster, client: other, bob, own } = await divided();
  const link = await TcpLink.open({ host: LOOPBACK, port: cluster.ports[0] ?? 0 });
  onTestFinished(() => link.close());
  const servers = [link.address, `${LOOPBACK}:${cluster.ports[2]}`];
  const client = await connect({ servers, token: own, timeoutMs: 30_000 });
  onTestFinished(() => client.close());
  link.set({ toServer: "pass", toClient: "drop" });
  const removing = client.update(BOB, "none").catch((error: unknown) => error);
  await eventually(async () => expect(await other.get(BOB)).toBe("none"));
  link.disconnect();
  expect(await removing).toMatchObject({ applied: "unknown" });
  await expect(client.at(1).update(SECRET, 1, { timeoutMs: 500 })).rejects.toThrow();
  expect(await bob.get(SECRET, ONE)).toBeUndefined();
  await cluster.heal();
  await client.at(1).update(SECRET, 1);
  await expect(bob.get(SECRET, { consistency: "one" })).rejects.toThrow("was removed");
});

it("a change of a role with an unknown outcome holds up no write at the majority", async () => {
  const { cluster, client } = await divided("backend");
  // The partition must start after s3 has asked the majority, and before the write reaches it.
  for (let turns = 0; turns < 20; turns++) {
    await cluster.heal();
    await client.at(2).update(SECRET, 0, { consistency: "all" });
    const changing = client.at(2).update(BOB, "writer", { timeoutMs: 300 });
    const failure = changing.then(() => undefined).catch((error: VclockError) => error);
    for (let turn = 0; turn < turns; turn++) await setImmediate();
    await cluster.cutOff();
    const error = await failure;
    await client.at(0).update(BOB, "writer", { timeoutMs: 5_000 });
    await client.at(0).update(SECRET, 1, { timeoutMs: 5_000 });
    if (error?.dot !== undefined) break;
  }
}, 120_000);

it("at level one, a removal holds later writes back too, but another role does not", async () => {
  const { client, bob } = await divided("backend");
  await client.at(0).update(BOB, "reader", { consistency: "one" });
  await client.at(2).update(`${SPACE}open`, 1, { consistency: "one" });
  await client.at(0).update(BOB, "none", { consistency: "one" });
  await expect(client.at(2).update(SECRET, 1, ONE)).rejects.toMatchObject(BEHIND);
  expect(await bob.get(SECRET, ONE)).toBeUndefined();
});

it("after a restore has lost the removal, one write fails and says so", async () => {
  const { accessFile, token } = await startIssuer();
  const cluster = await startCluster(1, { accessFile });
  const client = await clientOf(cluster.ports, token("ann"));
  await client.update(SECRET, 0);
  await cluster.backUp();
  await eventually(() => client.update(BOB, "none"));
  await cluster.restore();
  await eventually(() => client.update("users/ann/k", 1));
  const { context } = await client.read(SECRET);
  await expect(client.update(SECRET, 1, { context })).rejects.toMatchObject({
    code: "VC_LOST",
    message: expect.stringContaining(SPACE),
  });
  await client.update(SECRET, 1, { context });
});

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a client goes on writing after removals in more spaces than it tells apart", async () => {
    const { accessFile } = await startIssuer();
    const client = await clientOf((await start({ accessFile })).ports, BACKEND);
    const spaces = Array.from({ length: 1_100 }, (_, at) => `spaces/{app:ann/${at}}/`);
    await client.updateMany(spaces.slice(0, 100).map((each) => [`${each}members/app:bob`, "none"]));
    await client.updateMany(spaces.slice(100).map((each) => [`${each}members/app:bob`, "none"]));
    for (const space of [...spaces.slice(0, 8), ...spaces.slice(-8)])
      await client.update(`${space}k`, 1, { consistency: "one" });
  });
});
