/** The devices of a user who was erased. @see SPEC.md R-23 */
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { signJwt } from "@vclock/toolkit/jwt";
import { freePorts } from "@vclock/toolkit/ports";
import { expect, it } from "vitest";
import { contentOf, deviceOf, rulesFor } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { temporaryFolder } from "../support/world.js";

async function start() {
  const folder = await temporaryFolder();
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  await writeFile(join(folder, "key.pem"), publicKey.export({ type: "spki", format: "pem" }));
  const app = {
    issuer: "i",
    audience: "a",
    keyFile: "key.pem",
    spaces: "spaces/",
    ...rulesFor("users/{sub}/"),
  };
  const users = { anonymous: { administer: true } };
  const accessFile = join(folder, "access.json");
  await writeFile(accessFile, JSON.stringify({ users, issuers: { app } }));
  const tokenOf = (sub: string) => signJwt(privateKey, { iss: "i", aud: "a", sub });
  const [port = 0] = await freePorts(1);
  const { ports, restart } = await startCluster(1, { accessFile, admin: { port } });
  return { tokenOf, port, ports, restart };
}

it("a device removes its copy, and does not take the erasure for a loss", async () => {
  const { tokenOf, port, ports, restart } = await start();
  const token = tokenOf("ann");
  const options = { token, prefixes: ["users/ann/"], afterReset: "resend" } as const;
  const { local, events, sync, goOffline } = await deviceOf(ports, options);
  await local.update("users/ann/a", 1);
  await sync();
  await goOffline();
  const erased = await fetch(`http://127.0.0.1:${port}/v1/erase?user=app:ann`, { method: "POST" });
  expect(await erased.json()).toMatchObject({ prefixes: [{ keys: 1 }, { keys: 0 }], receipts: 1 });
  await restart();
  await sync();
  await local.update("users/ann/new", 2);
  await sync();

  const client = await clientOf(ports, token);
  expect(await contentOf(client, "users/ann/")).toEqual({ "users/ann/new": [2] });
  expect(await contentOf(local, "users/ann/")).toEqual({ "users/ann/new": [2] });
  expect(events.map(({ type }) => type)).not.toContain("reset");
});

it("a member's device removes the erased owner's space, even if it was offline", async () => {
  const { tokenOf, port, ports, restart } = await start();
  const space = "spaces/{app:ann/a}/";
  const ann = await clientOf(ports, tokenOf("ann"));
  await ann.update(`${space}members/app:bob`, "reader");
  await ann.update(`${space}doc`, "text");
  const options = { token: tokenOf("bob"), prefixes: [space, "users/bob/"] };
  const { local, sync, goOffline } = await deviceOf(ports, options);
  await sync();
  expect(await contentOf(local, space)).toHaveProperty([`${space}doc`]);
  await goOffline();
  await fetch(`http://127.0.0.1:${port}/v1/erase?user=app:ann`, { method: "POST" });
  await restart();
  await expect(sync()).rejects.toThrow(space);
  await expect.poll(() => local.prefixes.get(space), { timeout: 30_000 }).toBe("denied");
  await expect.poll(() => contentOf(local, space)).toEqual({});
});
