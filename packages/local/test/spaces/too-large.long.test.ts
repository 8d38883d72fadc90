import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { personOf, share } from "../support/people.js";
import { clientOf, startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

it("the members of a space that is too large can be managed, and synced() tries again", async () => {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile, dataDir: null });
  const { space, ...first } = await share(issuer, ports);
  await Promise.all([first.ann.local.close(), first.bob.local.close()]);
  const backend = await clientOf(ports, BACKEND);
  // A download checks its size only every 8 MiB, so it can exceed its limit of 128 MiB by that
  // much.
  const keys = Array.from({ length: 146 }, (_, at) => `${space.prefix}data/${at}`);
  for (const key of keys) await backend.update(key, randomBytes(1_000_000));

  const ann = await personOf("ann", issuer, ports);
  const bob = await personOf("bob", issuer, ports);
  // Each device downloads 128 MiB first.
  for (const { find } of [ann, bob])
    await expect.poll(() => find(space)?.state, { timeout: 120_000 }).toBe("too-large");
  await bob.until(space, { role: "writer" });
  await eventually(() => expect(ann.now(space).members.get("app:bob")).toBe("writer"));
  const [invitation] = await ann.now(space).invitations();
  await ann.now(space).withdraw(invitation?.id ?? "");
  await ann.now(space).remove("app:bob");
  await bob.until(space, { state: "denied", role: undefined });
  await ann.until(space, { pendingRemovals: [] });
  expect(await ann.now(space).invitations()).toEqual([]);

  for (const key of keys.slice(1)) await backend.delete(key);
  await ann.sync();
  expect(ann.local.prefixes.get(space.prefix)).toBe("current");
  expect(await ann.local.get(`${space.prefix}data/0`)).toHaveLength(1_000_000);
  for (const { local } of [ann, bob]) await eventually(() => expect(local.prefixes.size).toBe(2));
  expect(await ann.local.get(`${space.prefix}members/app:bob`)).toBe("none");
}, 300_000);
