/** Workers that are protected: from clients, and by NATS. */
import { writeFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { TestAuthority } from "./support/certificates.js";
import { TestClient } from "./support/client.js";
import { startMember } from "./support/cluster.js";
import { hasNats, keys, skipped, TestSite } from "./support/site.js";

/** One is at w1, the other at w2. */
const [near = "", , , , far = ""] = keys;
const DENIED = { code: "bad-request", reason: "not-allowed" };

describe.skipIf(!hasNats)(`a protected worker${skipped}`, () => {
  it("checks users before it passes their requests on, and connects to NATS with TLS and a password", async () => {
    const authority = await TestAuthority.create();
    const tls = await authority.filesFor("nats");
    const credentialsFile = authority.path("credentials");
    await writeFile(credentialsFile, "vclock:s3:cret\n");
    const settings = {
      tls: { cert_file: tls.cert, key_file: tls.key },
      authorization: { user: "vclock", password: "s3:cret" },
    };
    const site = await TestSite.start(settings, { credentialsFile, tls: { ca: authority.ca } });
    const access = await TestAccess.of({
      root: { write: [""], list: [""] },
      ann: { read: [near], list: [near] },
    });
    const connection = { credentialsFile, tls: { ca: authority.path("ca.crt") } };
    const start = async (name: string, parts: string) => {
      const options = await site.options(name, parts, connection);
      const protection = { tls: await authority.filesFor(name), accessFile: access.path };
      const worker = await startMember(name, { ...options, ...protection });
      await worker.untilServing();
      return worker;
    };
    const workers = [await start("w1", "1/2"), await start("w2", "2/2")];
    for (const { port } of workers) {
      const connect = (user: string) =>
        TestClient.to(port, undefined, { ca: authority.ca }, access.token(user));
      const [root, ann] = [await connect("root"), await connect("ann")];
      for (const key of [near, far])
        expect(await root.update(key, key)).toMatchObject({ type: "writeReply" });
      expect(await ann.texts(near)).toEqual([near]);
      expect(await ann.read(far)).toMatchObject(DENIED);
      expect(await ann.update(near, "x")).toMatchObject(DENIED);
      expect(await ann.update(far, "x")).toMatchObject(DENIED);
      const shown = async (client: TestClient) =>
        (await client.keys("")).keys.map(({ key }) => key);
      expect(await shown(ann)).toEqual([near]);
      expect(await shown(root)).toEqual([near, far].toSorted());
    }
    await writeFile(credentialsFile, "vclock:wrong\n");
    const options = await site.options("w3", undefined, connection);
    await expect(startMember("w3", options)).rejects.toThrow("Authorization Violation");
  });
});
