/** An app of release c9607f31 in a space that today's apps hand over and delete. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, onTestFinished } from "vitest";
import { memoryStorage } from "../../src/index.js";
import { startIssuer } from "../support/issuer.js";
import { share } from "../support/people.js";
import { loadRelease } from "../support/release.js";
import { startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

it("shows no new key as a member, can leave and return, and drops a deleted space", async () => {
  const issuer = await startIssuer();
  const cluster = await startCluster(1, { accessFile: issuer.accessFile, admin: { port: 0 } });
  const { ann, bob, space, link } = await share(issuer, cluster.ports, "admin");
  const release = await loadRelease();
  const local = await release.openLocal({
    servers: [`ws://${LOOPBACK}:${cluster.httpPorts()[0]}`],
    token: issuer.token("cy"),
    prefixes: ["users/cy/"],
    storage: memoryStorage(),
  });
  onTestFinished(() => local.close());
  const spaces = await release.openSpaces(local, { list: "users/cy/spaces/" });
  await bob.now(space).setProfile({ name: "Bob" });
  await ann.now(space).stepDown();
  await Promise.all([ann.sync(), bob.sync()]);

  for (const leaves of [true, false]) {
    await spaces.join(link);
    await local.synced();
    const members = ["app:ann", "app:bob", "app:cy"];
    await eventually(() => expect([...(spaces.all[0]?.members.keys() ?? [])]).toEqual(members));
    await local.update(`${space.prefix}k`, leaves);
    if (leaves) await spaces.all[0]?.leave();
    await local.synced();
    await eventually(async () => expect(await bob.local.get(`${space.prefix}k`)).toBe(leaves));
  }
  expect(await local.rejected()).toEqual([]);

  await bob.until(space, { hasSteppedDown: true });
  await bob.now(space).delete();
  await eventually(() => expect(spaces.all[0]?.state).toBe("denied"));
  await eventually(async () => expect(await local.get(`${space.prefix}k`)).toBeUndefined());
});
