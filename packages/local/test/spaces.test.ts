/** The main paths of spaces. `spaces.long.test.ts` has the details. */
import { expect, it } from "vitest";
import { openSpaces } from "../src/spaces.js";
import { startIssuer } from "./support/issuer.js";
import { all, eventually, startWorld } from "./support/world.js";

async function invited() {
  const { accessFile, token } = await startIssuer();
  const world = await startWorld({ accessFile });
  const deviceOf = async (sub: string) => {
    const device = await world.device({ token: token(sub), prefixes: [`users/${sub}/`] });
    return { ...device, spaces: await openSpaces(device.local, { list: `users/${sub}/spaces/` }) };
  };
  const ann = await deviceOf("ann");
  const space = await ann.spaces.create();
  const link = await space.invite({ role: "writer", url: "https://app.example/" });
  await ann.sync();
  return { ann, bob: await deviceOf("bob"), space, link };
}

it("shares a space through a link, until the member is removed", async () => {
  const { ann, bob, space, link } = await invited();
  await bob.spaces.join(link);
  await bob.local.update(`${space.prefix}name`, "Holiday");
  await bob.sync();
  await ann.sync();
  expect(await ann.local.get(`${space.prefix}name`)).toBe("Holiday");
  await eventually(() => expect(ann.spaces.all[0]?.members.get("app:bob")).toBe("writer"));

  await space.remove("app:bob");
  await eventually(() => expect(bob.spaces.all[0]?.state).toBe("denied"));
  expect(await all(bob.local.entries(space.prefix))).toEqual([]);
});

it("refuses a withdrawn link, and leaves no rejected change", async () => {
  const { ann, bob, space, link } = await invited();
  for (const { id } of await space.invitations()) await space.withdraw(id);
  await ann.sync();
  await expect(bob.spaces.join(link)).rejects.toMatchObject({ detail: "no-permission" });
  expect(bob.spaces.all).toEqual([]);
  expect(await bob.local.rejected()).toEqual([]);
});

it("refuses a withdrawn link, even if the app discards each rejection at once", async () => {
  const { ann, bob, space, link } = await invited();
  for (const { id } of await space.invitations()) await space.withdraw(id);
  await ann.sync();
  bob.local.onEvent((event) => {
    if (event.type === "rejected") void bob.local.discard(event.change.id);
  });
  await expect(bob.spaces.join(link)).rejects.toMatchObject({ detail: "no-permission" });
});

it("stops waiting for a join when the caller aborts, or the copy closes", async () => {
  const { bob, link } = await invited();
  await bob.sync();
  await bob.goOffline();
  const signal = AbortSignal.abort();
  await expect(bob.spaces.join(link, { signal })).rejects.toMatchObject({ code: "VC_ABORTED" });
  const joined = bob.spaces.join(link).catch((error: unknown) => error);
  await bob.local.rejected();
  await bob.local.close();
  expect(await joined).toMatchObject({ code: "VC_CLOSED" });
});
