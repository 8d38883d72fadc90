/** `POST /v1/erase` at real servers and workers. */
import { readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { type KeysReply, packValue, ValueTag } from "@vclock/protocol";
import { receiptsListing } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { defaults, TestClient } from "./support/client.js";
import { TestCluster } from "./support/cluster.js";
import { TestIssuer } from "./support/issuer.js";
import { invitation, set, SPACE, texts } from "./support/spaces.js";
import { ALL, Host, STAMPING_HOSTS } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

const RULES = { write: ["users/{sub}/", "open/"], read: ["inbox/{sub}/"], spaces: "spaces/" };
const ADMINISTRATOR = { anonymous: { administer: true } };

async function erase({ adminPort }: RunningServer, user: string, more = ""): Promise<unknown> {
  const url = `http://127.0.0.1:${adminPort}/v1/erase?user=${encodeURIComponent(user)}${more}`;
  return (await fetch(url, { method: "POST" })).json();
}

/** A write with a receipt. */
async function put({ adminPort }: RunningServer, token: string, key: string, body = "v") {
  const headers = { authorization: `Bearer ${token}`, "idempotency-key": key };
  const url = `http://127.0.0.1:${adminPort}/v1/keys/${encodeURIComponent(key)}?consistency=all`;
  expect((await fetch(url, { method: "PUT", headers, body })).status).toBe(200);
}

describe.each(STAMPING_HOSTS)("at a %s", (kind) => {
  it("erasing removes a user's keys, spaces and receipts, and nothing else", async () => {
    const issuer = await TestIssuer.start();
    const { server, root } = await Host.start(
      kind,
      ADMINISTRATOR,
      {},
      { app: issuer.entry(RULES) },
    );
    const own = ["users/ann/a", "spaces/{app:ann/s}/doc", "spaces/{app:ann/s}+files/f"];
    for (const key of [...own, "open/ann"]) await put(server, issuer.token("ann"), key);
    const others = ["spaces/{app:anna/s}/doc", "users/anna/a"];
    for (const key of others) await put(server, issuer.token("anna"), key);
    const letters = Array.from({ length: 450 }, (_, at) => root.postUpdate(`inbox/ann/${at}`, "v"));
    for (const id of letters) await root.reply(id);

    const space = { prefix: "spaces/{app:ann/s}/", outcome: "deleted", members: [] };
    const erased = (inbox: number, users: number, spaces: number, receipts: number) => ({
      user: "app:ann",
      prefixes: [
        { prefix: "inbox/ann/", keys: inbox },
        { prefix: "users/ann/", keys: users },
        { prefix: "spaces/{app:ann/", keys: spaces },
      ],
      receipts,
      isComplete: true,
      unreachable: [],
      spaces: spaces === 0 ? [] : [{ ...space, isLocked: false, hadSteppedDown: false }],
      dryRun: false,
    });
    expect(await erase(server, "app:ann")).toEqual(erased(450, 1, 2, 4));
    expect(await erase(server, "app:ann")).toEqual(erased(0, 0, 0, 0));
    // A request that is sent again does not bring its value back.
    await put(server, issuer.token("ann"), "users/ann/a");
    expect((await root.keys()).keys.map(({ key }) => key)).toEqual(["open/ann", ...others]);
    expect(await erase(server, "app:anna")).toMatchObject({ receipts: 2 });
  });

  it("a shared space goes on without its owner, and profiles and presence go", async () => {
    const issuer = await TestIssuer.start();
    const issuers = { app: issuer.entry(RULES) };
    const { server, root } = await Host.start(kind, ADMINISTRATOR, {}, issuers);
    const own = "spaces/{app:ann/s}";
    const other = "spaces/{app:bob/s}";
    const role = { tag: ValueTag.msgpack, bytes: packValue("admin") };
    for (const key of [`${own}/members/app:bob`, `${other}/members/app:ann`])
      await root.reply(
        root.post({ ...defaults({}), type: "update", key, value: role, returnVersions: false }),
      );
    // More than a page, so that the search has to skip the rest of the space.
    const files = Array.from({ length: 250 }, (_, at) =>
      root.postUpdate(`${own}+files/${at}`, "v"),
    );
    for (const id of files) await root.reply(id);
    for (const name of [own, other]) {
      for (const path of ["/doc", "/members/app:ann/profile", "+presence/app:ann/0"])
        await put(server, issuer.token("ann"), name + path);
    }

    const members = [{ user: "app:bob", role: "admin" }];
    const spaces = [{ prefix: `${own}/`, outcome: "kept", members }];
    expect(await erase(server, "app:ann", "&shared=keep")).toMatchObject({
      spaces,
      isComplete: true,
    });
    const listing = { type: "keys", prefix: "", limit: 1_000, conflictsOnly: false } as const;
    const { keys } = (await root.reply(root.post({ ...defaults({}), ...listing }))) as KeysReply;
    expect(keys.slice(250).map(({ key }) => key)).toEqual([
      `${own}/doc`,
      `${own}/members/.stepped-down`,
      `${own}/members/app:ann`,
      `${own}/members/app:bob`,
      `${other}/doc`,
      `${other}/members/app:ann`,
    ]);
  });
});

it("erasing finds the ceiling that a failed join has left", async () => {
  const issuer = await TestIssuer.start();
  const issuers = { app: issuer.entry({ ...RULES, storageBytes: 1 }) };
  const { server, root } = await Host.start("server", ADMINISTRATOR, {}, issuers);
  const ann = await TestClient.withToken(server.port, issuer.token("ann"));
  await set(root, invitation("s"), "writer");
  expect(await set(ann, `${SPACE}join`, "s")).toMatchObject({ code: "store-full", applied: "no" });
  const ceiling = `${SPACE}members/app:ann/ceiling`;
  expect(await texts(root, ceiling)).toEqual(["up to admin"]);
  await erase(server, "app:ann");
  expect(await texts(root, ceiling)).toEqual([]);
});

it("at an older format, it deletes nothing unless it may delete shared spaces", async () => {
  const issuer = await TestIssuer.start();
  const issuers = { app: issuer.entry(RULES) };
  const { server, root } = await Host.start("server", ADMINISTRATOR, { holdFormat: 5 }, issuers);
  const key = "spaces/{app:ann/s}/members/app:bob";
  const value = { tag: ValueTag.msgpack, bytes: packValue("admin") };
  await root.reply(
    root.post({ ...defaults({}), type: "update", key, value, returnVersions: false }),
  );
  await put(server, issuer.token("ann"), "users/ann/a");
  expect(await erase(server, "app:ann", "&shared=keep")).toMatchObject({
    detail: expect.stringContaining("format 6"),
  });
  expect((await root.keys()).keys).toHaveLength(2);
  const spaces = [{ outcome: "deleted", isLocked: false }];
  expect(await erase(server, "app:ann")).toMatchObject({ isComplete: true, spaces });
  expect((await root.keys()).keys).toEqual([]);
});

it("below the format of receipts, it erases without notices", async () => {
  const issuer = await TestIssuer.start();
  const issuers = { app: issuer.entry(RULES) };
  const { server, root } = await Host.start("server", ADMINISTRATOR, { holdFormat: 4 }, issuers);
  await root.update("users/ann/a", "v");
  expect(await erase(server, "app:ann")).toMatchObject({ isComplete: true });
  expect(server.status().clock.get(server.node)).toBe(2);
});

it("takes only the name of an end user, and clients cannot list receipts", async () => {
  const issuer = await TestIssuer.start();
  const host = await Host.start("server", ADMINISTRATOR, {}, { app: issuer.entry(RULES) });
  for (const name of ["", "root", "app", "app:", "other:ann", "app:ann/a", "app:a b"])
    expect(await erase(host.server, name), name).toMatchObject({ code: "bad-request" });
  const listing = { prefix: receiptsListing("app:ann"), limit: 1, conflictsOnly: false };
  const root = await host.as("root", "socket");
  expect(await root.ask({ type: "keys", ...listing })).toBe("bad-request");
});

it("a cluster's files have nothing of the user once each folder was replaced", async () => {
  const issuer = await TestIssuer.start();
  const access = await TestAccess.of({ ...ADMINISTRATOR, root: ALL }, { app: issuer.entry(RULES) });
  const cluster = await TestCluster.start(3, { onDisk: true, accessFile: access.path });
  const names = ["s1", "s2", "s3"];
  const hasMarker = async (name: string): Promise<boolean> => {
    const folder = cluster.dataDir(name) as string;
    const files = (await readdir(folder)).map((file) => readFile(join(folder, file)));
    return (await Promise.all(files)).some((bytes) => bytes.includes("MARKER"));
  };
  await put(cluster.server("s1"), issuer.token("MARKER"), "users/MARKER/a", "MARKER");
  await put(cluster.server("s1"), issuer.token("bob"), "users/bob/a");
  await cluster.stopOne("s3");
  expect(await hasMarker("s3")).toBe(true);
  await waitFor("s1 to miss s3", () =>
    cluster
      .server("s1")
      .status()
      .peers.some(({ up }) => !up),
  );
  expect(await erase(cluster.server("s1"), "app:MARKER")).toMatchObject({ unreachable: ["s3"] });
  await cluster.startOne("s3");
  await waitFor("the deletes to be forgotten", () =>
    names.every((name) => cluster.server(name).status().rememberedDeletes === 0),
  );

  for (const name of names) {
    await cluster.stopOne(name);
    await rm(cluster.dataDir(name) as string, { recursive: true });
    await cluster.startOne(name);
    await cluster.ready();
  }
  const root = await TestClient.withToken(cluster.server("s1").port, access.token("root"));
  expect((await root.keys()).keys).toMatchObject([{ key: "users/bob/a" }]);
  for (const name of names) await cluster.stopOne(name);
  for (const name of names) expect(await hasMarker(name), name).toBe(false);
}, 120_000);
