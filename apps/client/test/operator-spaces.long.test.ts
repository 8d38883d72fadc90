/** What an operator does when the owner of spaces leaves, or the issuer's name changes. */
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { expect, it, onTestFinished, vi } from "vitest";

import { OwnCluster } from "./support/cluster.js";
import { runCommand } from "./support/in-process.js";
import { linkKey, OPERATOR, spaceOf, Team } from "./support/team.js";

const ALONE = spaceOf("ann", "alone");
const WITH_ADMIN = spaceOf("ann", "admin");
const WITH_WRITER = spaceOf("ann", "writer");
const OF_BOB = spaceOf("bob", "b");

async function start(...flags: string[]) {
  const team = new Team();
  const cluster = await OwnCluster.start("--access-file", team.accessFile, ...flags);
  onTestFinished(() => cluster.stop());
  cluster.env["VC_TOKEN"] = OPERATOR;
  team.servers = cluster.ports.map((port) => `localhost:${port}`);
  await team.set("bob", { [`${OF_BOB}members/app:ann`]: "admin" });
  for (const space of [ALONE, WITH_ADMIN, WITH_WRITER, OF_BOB])
    await team.set("ann", { [`${space}doc`]: "text", [linkKey(space, "ann")]: "reader" });
  await team.set("ann", {
    [`${WITH_ADMIN}members/app:bob`]: "admin",
    [`${WITH_WRITER}members/app:cy`]: "writer",
  });
  await team.set("bob", { [linkKey(WITH_ADMIN, "bob")]: "reader" });
  const vc = (...words: string[]) => cluster.vc(...words, "--http-ports", ...cluster.adminPorts);
  return { team, cluster, vc };
}

it("lists an owner's spaces, and lets them go on without the owner", async () => {
  const { team, vc } = await start();
  expect((await vc("access spaces", "app:ann")).stdout).toMatchInlineSnapshot(`
    "space                     role   links  other members
    spaces/{app:ann/admin}/   owner  1      app:bob (admin)
    spaces/{app:ann/alone}/   owner  1      no one
    spaces/{app:ann/writer}/  owner  1      app:cy (writer)
    spaces/{app:bob/b}/       admin  1      app:bob (owner)
    "
  `);
  const removed = await vc("access spaces", "app:ann", "--remove");
  expect(removed.stderr).toContain(`No admin is left in 1 space: '${WITH_WRITER}'`);
  const typo = await vc("access spaces", "app:ann", "--remove", "--heir", "bob");
  expect(typo).toMatchObject({ code: 2, stderr: expect.stringContaining("not an end user") });
  const stranger = await vc("access spaces", "app:ann", "--remove", "--heir", "app:bbo");
  expect(stranger.stderr).toContain(`app:bbo was not a member of '${WITH_WRITER}'`);
  const unused = await vc("access spaces", "app:ann", "--remove", "--heir", "app:bob");
  expect(unused.stderr).toContain("app:bob got no role");
  await team.set("operator", { [`${WITH_WRITER}members/app:bbo`]: "none" });
  const inherited = await vc("access spaces", "app:ann", "--remove", "--heir", "app:bob");
  expect(inherited).toMatchObject({ code: 0, stderr: expect.stringContaining("addMembers") });
  expect(inherited.stdout).toMatchInlineSnapshot(`
    "space                     role   links  other members
    spaces/{app:ann/admin}/   none   0      app:bob (admin)
    spaces/{app:ann/alone}/   owner  0      no one
    spaces/{app:ann/writer}/  none   0      app:bob (admin) and app:cy (writer)
    spaces/{app:bob/b}/       none   0      app:bob (owner)
    "
  `);

  for (const space of [WITH_ADMIN, WITH_WRITER, OF_BOB]) {
    expect(await team.read("ann", `${space}doc`)).toBe("removed");
    expect(await team.join("eve", space, "ann")).toBe("not-a-member");
    await team.set("bob", { [`${space}members/app:dan`]: "reader" });
  }
  expect(await team.join("ann", WITH_ADMIN, "bob")).toBe("removed");
  expect(await team.join("eve", WITH_ADMIN, "bob")).toBe("joined");
}, 120_000);

it("erases an owner, and names a team's work before it deletes it", async () => {
  const { team, cluster, vc } = await start();
  await team.set("ann", { [`${WITH_ADMIN}members/.stepped-down`]: "app:bob" });
  const erase = (...flags: string[]) => vc("access erase", "app:ann", ...flags);
  const keys = async () => (await cluster.vc("keys", "spaces/")).stdout;
  const before = await keys();
  const plan = await erase("--dry-run", "--shared", "keep");
  expect(plan.stderr).toMatch(/needs format 6.*\nNo admin would be left/);
  expect(plan.stdout).toMatchInlineSnapshot(`
    "would erase 2 keys in 'spaces/{app:ann/'
    would erase 0 receipts
    would keep 'spaces/{app:ann/admin}/', shared with app:bob (admin): app:ann has stepped down
    would keep 'spaces/{app:ann/writer}/', shared with app:cy (writer)
    "
  `);
  const undecided = await erase();
  expect(undecided.stderr).toContain(`would DELETE '${WITH_WRITER}', shared with app:cy`);
  expect(undecided.stderr).toContain("app:ann --shared keep");
  const unconfirmed = await erase("--shared", "delete");
  expect(unconfirmed.stderr).toContain(`would DELETE '${WITH_WRITER}', shared with app:cy`);
  expect(unconfirmed.stderr).toContain("--shared delete --yes");
  expect(await keys()).toBe(before);

  // A script of an earlier release gets the same result, and a warning.
  expect(await erase("--yes")).toMatchObject({
    code: 0,
    stderr: expect.stringContaining("DELETE"),
  });
  expect(await team.read("cy", `${WITH_WRITER}doc`)).toBe("removed");
  expect(await team.read("operator", `${WITH_WRITER}doc`)).toEqual([]);
  expect(await team.read("bob", `${WITH_ADMIN}doc`)).toEqual(["text"]);
  expect(await team.read("ann", `${WITH_ADMIN}doc`)).toBe("removed");
}, 120_000);

it("says that a kept space is locked, and an operator can empty it", async () => {
  const { team, cluster, vc } = await start();
  await cluster.vc("update", `${WITH_WRITER}members/.deleted`, "operator");
  const kept = await vc("access erase", "app:ann", "--yes", "--shared", "keep");
  expect(kept.stdout).toContain(`kept '${WITH_WRITER}' (locked)`);
  expect(kept.stderr).toContain("#delete-a-space");
  expect(kept.stderr).not.toContain("No admin");
  await cluster.vc("delete", `${WITH_WRITER}members/.contents`);
  expect(await team.read("operator", `${WITH_WRITER}doc`)).toEqual([]);
}, 120_000);

it("warns if the format is too old to take a deleted space off devices", async () => {
  const { vc } = await start("--hold-format", "5");
  const { stderr } = await vc("access erase", "app:ann", "--yes", "--shared", "delete");
  expect(stderr).toContain("could not lock 2 spaces");
}, 120_000);

it("says that a user is banned, and that the access file has a key twice", async () => {
  const team = new Team();
  team.write("app", ["app:cy"]);
  const vc = (...words: string[]) => runCommand([...words, "--access-file", team.accessFile]);
  const test = ["access test", "app:cy", "read", "users/cy/x"];
  expect(await vc(...test)).toMatchObject({ code: 6, stderr: "app:cy is banned.\n" });
  expect(JSON.parse((await vc(...test, "--json")).stdout)).toMatchObject({ banned: true });

  const rules = '{"a/": {"role": "admin"}, "a/": {"write": "author"}}';
  expect((await vc("access issuer", "app", "--rules", rules)).stderr).toContain('"a/" twice');
  const text = readFileSync(team.accessFile, "utf8");
  writeFileSync(team.accessFile, text.replace("{", '{"banned": ["app:eve"],'));
  const listed = await vc("access list");
  expect(listed).toMatchObject({ code: 0, stderr: expect.stringContaining('"banned" twice') });
});

it("never has an old server erase for a dry run, or against --shared keep", async () => {
  const erased: string[] = [];
  const old = createServer(({ url = "" }, response) => {
    const isKnown = !url.includes("&");
    if (isKnown) erased.push(url);
    const done = { user: "app:ann", prefixes: [], receipts: 0, isComplete: true, unreachable: [] };
    const refusal = { detail: 'Unknown parameter "shared". Known: user' };
    response.writeHead(isKnown ? 200 : 400).end(JSON.stringify(isKnown ? done : refusal));
  });
  await once(old.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void old.close());
  const { port } = old.address() as AddressInfo;
  const erase = (...flags: string[]) =>
    runCommand(["access erase", "app:ann", "--yes", ...flags, "--http-ports", `${port}`], {
      VC_SERVERS: `127.0.0.1:${port}`,
    });
  for (const flags of [["--dry-run"], ["--shared", "keep"]])
    expect((await erase(...flags)).stderr).toContain("Nothing was deleted");
  expect(erased).toEqual([]);
  expect(await erase()).toMatchObject({ code: 0, stderr: expect.stringContaining("Warning") });
  expect(erased).toHaveLength(1);
});

it("vc doctor warns of a prefix that all users share, without the access file", async () => {
  const { team, vc } = await start();
  const file = JSON.parse(readFileSync(team.accessFile, "utf8"));
  file.issuers.app.write = ["orgs/{cliam:org}/"];
  writeFileSync(team.accessFile, JSON.stringify(file));
  await vi.waitFor(async () => {
    const { stdout } = await vc("doctor");
    expect(stdout.match(/cliam:org/g)).toHaveLength(1);
  }, 30_000);
});

it("warns of the bans and the data of a renamed issuer", async () => {
  const { team, cluster, vc } = await start();
  expect((await vc("doctor")).stdout).not.toContain("no issuer of that name");
  team.write("renamed", ["app:eve"]);
  await vi.waitFor(async () => {
    const { stdout } = await vc("doctor");
    expect(stdout).toContain("bans users of issuer app");
    expect(stdout).toContain("Users of issuer app have stored data");
  }, 30_000);
  for (const words of [["access list"], ["access ban", "renamed:x"]]) {
    const { stderr } = await runCommand([...words, "--access-file", team.accessFile]);
    expect(stderr.match(/These bans have no effect/g)).toHaveLength(1);
  }
  expect((await cluster.serving[0]?.stop())?.stderr).toContain("Users of issuer app have stored");
}, 120_000);

it("a reader exports a space and its files as the manual says", async () => {
  const { team, cluster } = await start();
  const files = `${ALONE.slice(0, -1)}+files/`;
  await team.set("ann", { [`${ALONE}members/app:cy`]: "reader" });
  cluster.env["VC_TOKEN"] = team.token("cy");
  expect((await cluster.vc("export", ALONE)).stdout).toContain(`${ALONE}doc`);
  expect((await cluster.vc("export", files)).code).toBe(0);
  expect((await cluster.vc("records")).stderr).toContain("You may list only some of the keys");
}, 120_000);
