/** What an operator sees of spaces and of one user, and how they change that user's quota. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

import { memoryStorage, openLocal } from "@vclock/local";
import { openFiles } from "@vclock/local/files";
import { startTestServer } from "@vclock/server";
import { expect, it, onTestFinished, vi } from "vitest";

import { openCollection } from "../src/records/open.js";
import { runCommand } from "./support/in-process.js";
import { linkKey, OPERATOR, spaceOf, Team } from "./support/team.js";

const BOARD = spaceOf("ann", "board");
const PATIENT = { timeout: 60_000 };

async function start() {
  const team = new Team();
  const edit = (...words: string[]) => runCommand([...words, "--access-file", team.accessFile]);
  const own = ["--write", "users/{sub}/", "--watch", "users/{sub}/"];
  await edit("access issuer", "app", ...own, "--storage-bytes", "100000");
  await edit("access add", "operator", "--all");
  const server = await startTestServer({ accessFile: team.accessFile, admin: { port: 0 } });
  onTestFinished(() => server.stop());
  team.servers = [server.address];
  const env = { VC_SERVERS: `s1=${server.address}`, VC_TOKEN: OPERATOR, VC_TIMEOUT_MS: "30000" };
  const as = (token: string, ...words: string[]) => runCommand(words, { ...env, VC_TOKEN: token });
  const vc = (...words: string[]) => as(OPERATOR, ...words);
  const http = (...words: string[]) => vc(...words, "--http-ports", `${server.adminPort}`);
  return { team, env, edit, as, vc, http };
}

it("lists spaces, shows one, and says what a user may not see", PATIENT, async () => {
  const { team, env, edit, as, vc } = await start();
  await team.set("ann", {
    [`${BOARD}members/app:bob`]: "writer",
    [`${BOARD}members/app:cy`]: "admin",
    [`${BOARD}title`]: "Plans",
    [linkKey(BOARD, "secret")]: "reader",
  });
  await team.set("cy", { [linkKey(BOARD, "of a removed admin")]: "admin" });
  await team.set("ann", { [`${BOARD}members/app:cy`]: "none" });
  await team.as("bob", async (client) => {
    await client.update(`${BOARD}members/app:bob/profile`, { name: "Bob\u001b[2J\nB" });
    await openCollection(client, `${BOARD}cards/`).insert({ title: "one" });
  });
  await team.set("operator", {
    [`${spaceOf("bob", "given")}members/app:cy`]: "admin",
    [`${spaceOf("bob", "given")}members/.stepped-down`]: "app:cy",
    [`${spaceOf("cy", "gone")}members/.deleted`]: "operator",
  });
  const all = await vc("spaces");
  expect(all.stdout).toMatchInlineSnapshot(`
    "space                    owner    members  state
    spaces/{app:ann/board}/  app:ann        2
    spaces/{app:bob/given}/  app:bob        2  owner stepped down
    spaces/{app:cy/gone}/    app:cy         1  locked
    "
  `);
  expect(all.stderr).toBe("");
  expect(await runCommand(["spaces"], { ...env, VC_ACCESS_FILE: team.accessFile })).toEqual(all);
  const limited = async (limit: number) =>
    (await vc("spaces", "--json", "--limit", `${limit}`)).stdout.split("\n").length - 1;
  expect([await limited(2), await limited(3), await limited(4)]).toEqual([2, 3, 3]);
  const one = await vc("spaces", BOARD.slice(0, -1));
  expect(one.stdout).toMatchInlineSnapshot(`
    "spaces/{app:ann/board}/

    member   role             name
    app:ann  owner
    app:bob  writer           Bob\\x1b[2J\\nB
    app:cy   left or removed

    link           role    created by  expires
    2bb80d537b1d…  reader  app:ann     never

    collection
    cards/

    1 key outside collections
    "
  `);
  expect(await as(team.token("bob"), "spaces", BOARD)).toEqual(one);
  expect((await vc("spaces", spaceOf("ann", "typo"))).code).toBe(4);
  expect((await vc("spaces", "app:ann")).stderr).toContain("access spaces app:ann");

  const ofAnn = await as(team.token("ann"), "spaces", "--json");
  expect(JSON.parse(ofAnn.stdout)).toMatchObject({ prefix: BOARD, members: 2, isLocked: false });
  expect(ofAnn.stderr).toContain("there can be more spaces");
  expect((await as(team.token("eve"), "spaces", BOARD)).code).toBe(6);
  const add = async (...words: string[]) => (await edit("access add", ...words)).stdout.trim();
  const viewer = await add("viewer", "--read", "spaces/", "--list", "spaces/");
  expect(await as(viewer, "spaces")).toEqual(all);
  const lister = await add("lister", "--list", "spaces/");
  expect((await as(lister, "spaces")).stderr).toContain("may not read the members of 3 spaces");
});

it("lets a device at its quota continue, and shows where its bytes are", PATIENT, async () => {
  const { team, edit, http } = await start();
  const local = await openLocal({
    storage: memoryStorage(),
    servers: [...team.servers],
    token: team.token("ann"),
    prefixes: ["users/ann/todos/"],
  });
  onTestFinished(() => local.close());
  await local.update("users/ann/todos/{1}", { title: "x".repeat(150_000) });
  await vi.waitFor(() => expect(local.status.error).toMatchObject({ detail: "quota" }), PATIENT);
  const raised = await edit("access quota", "app:ann", "1MiB");
  expect(raised.stdout).toBe("app:ann may store 1,048,576 bytes (1.0 MiB)\n");
  await local.synced();
  const files = openFiles(local);
  await files.save("users/ann/photos/", new Blob([new Uint8Array(300_000)]));
  await files.synced();
  await team.set("ann", { [`${BOARD}title`]: "Plans" });

  const { stdout } = await http("users", "app:ann");
  expect(stdout).toMatch(/% of 1.0 MiB.*\n\nroles: owner of 1 space\n/);
  expect(stdout).toMatch(/users\/ann\/ +private prefix\n.* photos\/ +files\n.* todos\/ +records\n/);
  const { users, storage } = JSON.parse((await http("users", "app:ann", "--json")).stdout);
  expect(users).toMatchObject([{ bytes: storage.bytes, storageBytes: 2 ** 20 }]);
  expect(storage.rest).toBe(0);
  expect((await http("users", "app:bob", "--brief")).stdout).toMatch(/0% of 97.7 KiB[ \d]+\n$/);
  expect((await edit("access list")).stdout).toContain(raised.stdout);
  const tested = await edit("access test", "app:ann", "write", "users/ann/x", "--json");
  expect(JSON.parse(tested.stdout)).toMatchObject({ allowed: true, storageBytes: 2 ** 20 });
  const erased = await http("access erase", "app:ann", "--dry-run");
  expect(erased.stderr).toContain("access quota app:ann default");

  await edit("access quota", "app:ann", "default");
  await vi.waitFor(async () => {
    const writing = team.set("ann", { [`users/ann/${Math.random()}`]: "more" });
    await expect(writing).rejects.toMatchObject({ detail: "quota" });
  }, PATIENT);
});

it("exports what a user wrote, and nothing of others", PATIENT, async () => {
  const { team, vc } = await start();
  const chunk = `${BOARD.slice(0, -1)}+files/{f}/0`;
  await team.set("ann", { [`${BOARD}members/app:bob`]: "writer", [`${BOARD}title`]: "OF ANN" });
  await team.as("ann", (client) =>
    openCollection(client, `${BOARD}cards/`).insert({ a: "OF ANN" }),
  );
  await team.as("bob", async (client) => {
    await client.update(`${BOARD}title`, "of bob", { context: "none" });
    await client.update(`${BOARD}members/app:bob/profile`, { name: "Bob" });
    await client.update(chunk, new Uint8Array([1, 2]));
    const cards = openCollection(client, `${BOARD}cards/`);
    for await (const card of cards.list()) await cards.delete(card);
  });
  await team.set("ann", { [`${BOARD}members/app:bob`]: "none" });
  const { stdout, stderr } = await vc("export", "--user", "app:bob");
  expect(
    stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line)),
  ).toMatchObject([
    { keys: 3, conflicts: 0 },
    { key: chunk, values: [{ $binary: "AQI=" }] },
    { key: `${BOARD}members/app:bob/profile`, values: [{ name: "Bob" }] },
    { key: `${BOARD}title`, values: ["of bob"], authors: ["app:bob"] },
  ]);
  expect(stdout).not.toContain("OF ANN");
  expect(stderr).toContain("Left out 1 record that app:bob deleted");
  expect((await vc("export", "--user", "bob")).stderr).toContain("Found nothing");
  for (const flags of [
    ["--user", ""],
    ["--user", "app:bob", "--records"],
  ])
    expect(await vc("export", `${BOARD}cards/`, ...flags)).toMatchObject({ code: 2, stdout: "" });
});

it("runs the commands of the guide", PATIENT, async () => {
  const { team, edit, vc, http } = await start();
  await team.set("ann", { [`${spaceOf("ann", "k3q9x7")}title`]: "Plans" });
  const guide = ["users.md", "personal-data.md"]
    .map((page) => readFileSync(join(import.meta.dirname, "../../../docs/operate", page), "utf8"))
    .join("");
  const blocks = [...guide.matchAll(/^```sh\n([^`]+)\n```/gm)];
  const commands = blocks.flatMap(([, block = ""]) => block.split("\n"));
  expect(commands.length).toBeGreaterThan(6);
  for (const command of commands) {
    const [, name = "", ...words] = command.replace(/ >.*/, "").match(/[^\s']+/g) ?? [];
    const result =
      name === "access"
        ? edit(`access ${words[0]}`, ...words.slice(1))
        : (name === "users" ? http : vc)(name, ...words);
    expect(await result, command).toMatchObject({ code: 0 });
  }
});

it("shows the figures of a user at an older server, with a note", async () => {
  const user = { name: "ci", bytes: 5, requests: 0, connections: 0, watches: 0 };
  const figures = { users: [{ ...user, storageBytes: null }], servers: ["s1"], missing: [] };
  const old = createServer(({ url = "" }, response) => {
    const isKnown = url.startsWith("/api/users");
    response.writeHead(isKnown ? 200 : 404).end(JSON.stringify(isKnown ? figures : {}));
  });
  await once(old.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void old.close());
  const { port } = old.address() as AddressInfo;
  const users = (...flags: string[]) =>
    runCommand(["users", "ci", ...flags, "--http-ports", `${port}`], {
      VC_SERVERS: `127.0.0.1:${port}`,
    });
  const { stdout } = await users("--brief");
  expect(await users()).toMatchObject({
    code: 0,
    stdout,
    stderr: expect.stringMatching(/too old/),
  });
  expect(JSON.parse((await users("--json")).stdout)).toMatchObject(figures);
});
