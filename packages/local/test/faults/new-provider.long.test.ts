/** An app that changes its identity provider, and keeps the issuer's name. */
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { signJwt } from "@vclock/toolkit/jwt";
import { expect, it } from "vitest";
import { contentOf, deviceOf } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { temporaryFolder } from "../support/world.js";

const SPACE = "spaces/{app:ann/a}/";

it("users keep their spaces, bans and pending changes, although their subjects differ", async () => {
  const folder = await temporaryFolder();
  const accessFile = join(folder, "access.json");
  const useProvider = async (iss: string, more: object) => {
    const { publicKey, privateKey } = generateKeyPairSync("ed25519");
    await writeFile(join(folder, iss), publicKey.export({ type: "spki", format: "pem" }));
    const app = { issuer: iss, audience: "a", keyFile: iss, spaces: "spaces/", ...more };
    const document = { users: {}, issuers: { app }, banned: ["app:eve"] };
    await writeFile(accessFile, JSON.stringify(document));
    return (claims: object) => signJwt(privateKey, { iss, aud: "a", ...claims });
  };
  const signOld = await useProvider("old", {});
  const { ports, restart } = await startCluster(1, { accessFile });
  const ann = await clientOf(ports, signOld({ sub: "ann" }));
  await ann.update(`${SPACE}members/app:bob`, "writer");
  let token = signOld({ sub: "bob" });
  const options = { token: () => token, prefixes: [SPACE] };
  const { local, sync, goOffline } = await deviceOf(ports, options);
  await sync();
  await goOffline();
  await local.update(`${SPACE}doc`, "offline");

  const signNew = await useProvider("new", { subjectClaim: "user_id" });
  await restart();
  token = signNew({ sub: "u2", user_id: "bob" });
  await sync();

  const owner = await clientOf(ports, signNew({ sub: "u1", user_id: "ann" }));
  expect(await contentOf(owner, SPACE)).toMatchObject({ [`${SPACE}doc`]: ["offline"] });
  const banned = clientOf(ports, signNew({ sub: "u3", user_id: "eve" }));
  await expect(banned).rejects.toThrow("app:eve is banned");
  await expect(clientOf(ports, signNew({ sub: "ann" }))).rejects.toThrow('invalid "user_id"');
});
