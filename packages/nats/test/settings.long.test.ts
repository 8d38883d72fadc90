/** What a site finds out about the settings and limits of NATS, and how it signs in. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect, nkeys } from "@nats-io/transport-node";
import { isNatsFrom, NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { connectSite, initSite, type Warning } from "../src/index.js";
import { VARZ } from "../src/servers.js";
import { accountStorage } from "../src/storage.js";

const MIB = 2 ** 20;
const PATIENT = { timeout: 25_000 };

async function started(settings: object) {
  const nats = await NatsCluster.start({ settings });
  onTestFinished(() => nats.stop());
  return { servers: nats.addresses, site: "eu" };
}

async function folder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "vclock-settings-"));
  onTestFinished(() => rm(path, { recursive: true, force: true, maxRetries: 3 }));
  return path;
}

/** An account that may ask the servers. */
function importing(jetstream: object | string = "enabled"): object {
  const SYS = { exports: [{ service: VARZ, response_type: "stream" }] };
  const imports = [{ service: { account: "SYS", subject: VARZ } }];
  const APP = { jetstream, imports, users: [{ user: "app", password: "app" }] };
  return { system_account: "SYS", no_auth_user: "app", accounts: { SYS, APP } };
}

const having = (warnings: readonly Warning[], wanted: Warning["code"]) =>
  warnings.filter(({ code }) => code === wanted).map(({ message }) => message);

describe.skipIf(natsVersion === undefined)(`a site${skipped}`, () => {
  it.runIf(isNatsFrom(10))("warns if a server does not sync each update", async () => {
    const to = await started({ ...importing(), jetstream: { store_dir: await folder() } });
    await initSite(to);
    const site = await connectSite(to);
    onTestFinished(() => site.close());
    for (const ask of [() => initSite(to), () => site.health()])
      await vi.waitFor(async () => {
        const { warnings, unchecked } = await ask();
        expect(having(warnings, "old-server")).toEqual([
          expect.stringContaining("not sync each update on n1"),
        ]);
        expect(unchecked).toBeUndefined();
      }, PATIENT);
  });

  it.runIf(isNatsFrom(10)).each([
    ["has no import", {}],
    [
      "lacks the permission",
      {
        no_auth_user: "a",
        authorization: {
          users: [{ user: "a", password: "a", permissions: { publish: { deny: ["$SYS.>"] } } }],
        },
      },
    ],
  ])("says that it cannot check that if it %s", async (_, settings) => {
    const { warnings, unchecked } = await initSite(await started(settings));
    expect(having(warnings, "old-server")).toEqual([]);
    expect(unchecked?.message).toContain("sync_interval: always");
  });

  it("warns before the account, a server or a stream is full", async () => {
    const jetstreamOfServer = { store_dir: await folder(), max_file_store: 1.125 * MIB };
    const to = await started({
      ...importing({ max_file: 1.0625 * MIB }),
      jetstream: jetstreamOfServer,
    });
    await initSite(to);
    const [site, connection] = [await connectSite(to), await connect({ servers: to.servers })];
    onTestFinished(async () => void (await Promise.all([site.close(), connection.close()])));
    await (await jetstreamManager(connection)).streams.update("VC_eu", { max_bytes: MIB });
    const full = async () => having((await site.health()).warnings, "storage-full");
    const add = (mib: number) =>
      jetstream(connection).publish("vc.op.eu.0.k", Buffer.alloc(mib * MIB));
    await add(0.75);
    expect(await full()).toEqual([]);
    await add(0.1875);
    await vi.waitFor(async () => {
      expect(await full()).toEqual([
        "88 % of the storage of the NATS account are used",
        "83 % of the storage of the NATS server n1 are used",
        "93 % of the storage of the stream VC_eu are used",
      ]);
    }, PATIENT);
  });

  it("uses a seed as an nkey, in any form, and sends none as a token", async () => {
    const user = nkeys.createUser();
    const seed = Buffer.from(user.getSeed()).toString();
    const credentialsFile = join(await folder(), "user.nk");
    const init = async (to: Awaited<ReturnType<typeof started>>, text: string) => {
      await writeFile(credentialsFile, text);
      return initSite({ ...to, credentialsFile });
    };
    const to = await started({ authorization: { users: [{ nkey: user.getPublicKey() }] } });
    const framed = `-----BEGIN USER NKEY SEED-----\n${seed}\n------END USER NKEY SEED------\n`;
    for (const text of [`${seed}\r\n`, `${seed}\n${user.getPublicKey()}\n`, framed])
      await expect(init(to, text)).resolves.toMatchObject({ parts: 64 });
    // These servers would accept what is sent as a token.
    for (const token of [seed, seed.slice(0, -1)]) {
      const failure = await init(await started({ authorization: { token } }), token).catch(String);
      expect(failure).toContain("cannot connect to NATS");
      expect(failure).not.toContain(token);
    }
  });
});

it("the limit of a tier counts one copy", () => {
  const usage = (storage: number, max_storage: number) => ({ storage, limits: { max_storage } });
  const account = { ...usage(250, 0), tiers: { R1: usage(10, 20), R3: usage(240, 100) } };
  expect(accountStorage(account as never, 3)).toEqual({ usedBytes: 240, limitBytes: 300 });
});
