/** What `vc restore` and `vc site restore` do to the members of spaces. @see SPEC.md A-11 */
import { readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { startTestServer } from "@vclock/server";
import { restoreData } from "@vclock/server/backup";
import { isNatsFrom, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { expect, it, onTestFinished, vi } from "vitest";

import { envOf, OwnCluster } from "./support/cluster.js";
import { runCommand, runJson } from "./support/in-process.js";
import { freePorts, Serving } from "./support/processes.js";
import { linkKey, OPERATOR, spaceOf, Team } from "./support/team.js";

const SPACE = spaceOf("ann", "a");
const GONE = spaceOf("ann", "gone");
const WIPED = spaceOf("ann", "wiped");
const member = (name: string, space = SPACE): string => `${space}members/app:${name}`;

async function beforeBackup(team: Team): Promise<void> {
  for (const space of [SPACE, GONE, WIPED])
    await team.set("ann", { [`${space}doc`]: "old", [member("bob", space)]: "admin" });
  await team.set("ann", {
    [member("removed")]: "writer",
    [member("demoted")]: "writer",
    [linkKey(SPACE, "open")]: "reader",
    [linkKey(GONE, "open")]: "reader",
  });
  await team.join("left", SPACE, "open");
}

/** These are in a site's log, but in no snapshot. */
async function justBeforeBackup(team: Team): Promise<void> {
  await team.set("ann", { [linkKey(SPACE, "withdrawn")]: "writer" });
}

async function afterBackup(team: Team): Promise<void> {
  await team.set("ann", {
    [`${SPACE}doc`]: "new",
    [member("removed")]: "none",
    [member("demoted")]: "reader",
    [linkKey(SPACE, "later")]: "writer",
  });
  await team.join("joined", SPACE, "open");
  await team.set("left", { [member("left")]: "none" });
  await team.set("ann", { [`${GONE}members/.deleted`]: "app:ann" });
  await team.as("ann", async (ann) => {
    await ann.delete(linkKey(SPACE, "withdrawn"));
    await ann.delete(`${GONE}members/.contents`);
  });
  await team.set("ann", { [`${SPACE}members/.stepped-down`]: "app:bob", [member("ann")]: "none" });
  // The mistake that the restore is to undo.
  await team.as("operator", async (operator) => {
    for (const key of [`${WIPED}doc`, member("bob", WIPED)]) await operator.delete(key);
  });
}

async function expectCarried(team: Team): Promise<void> {
  expect(await team.read("joined", `${SPACE}doc`)).toEqual(["old"]);
  for (const name of ["removed", "left", "ann"])
    expect(await team.read(name, `${SPACE}doc`), name).toBe("removed");
  expect(await team.join("stranger", SPACE, "withdrawn")).toBe("not-a-member");
  expect(await team.join("removed", SPACE, "later")).toBe("removed");
  for (const name of ["left", "joined", "demoted"]) await team.join(name, SPACE, "later");
  expect(await team.read("bob", member("left"))).toEqual(["writer"]);
  expect(await team.read("bob", member("joined"))).toEqual(["writer"]);
  expect(await team.read("bob", member("demoted"))).toEqual(["reader"]);
  expect(await team.read("bob", `${WIPED}doc`)).toEqual(["old"]);

  expect(await team.read("bob", `${GONE}doc`)).toBe("removed");
  await team.as("operator", (operator) => operator.delete(`${GONE}members/.deleted`));
  expect(await team.read("bob", `${GONE}doc`)).toEqual(["old"]);
  expect(await team.join("stranger", GONE, "open")).toBe("not-a-member");
}

it("a cluster keeps its members when one server is restored and the others are emptied", async () => {
  const team = new Team();
  const cluster = await OwnCluster.start("--access-file", team.accessFile);
  onTestFinished(() => cluster.stop());
  cluster.env["VC_TOKEN"] = OPERATOR;
  team.servers = cluster.ports.map((port) => `localhost:${port}`);
  await beforeBackup(team);
  await justBeforeBackup(team);
  const backup = join(team.dir, "backup");
  await cluster.vc("backup", backup, "--server", "s2", "--http-ports", ...cluster.adminPorts);
  await afterBackup(team);
  await Promise.all(cluster.serving.map((serving) => serving.stop()));
  for (const name of ["s1", "s3"])
    renameSync(join(cluster.dir, name), join(cluster.dir, `${name}.old`));

  const restored = await cluster.vc("restore", backup, "--data", cluster.dir);
  expect(restored.stdout).toMatch(/kept the members of spaces from \S+s2.set-aside\S+: 10 changes/);
  expect(restored.stderr).toContain(GONE);
  expect(restored.stderr).toContain("only 1 of 3 servers");
  expect(restored.stderr).not.toMatch(/Warning|Cannot/);
  await cluster.serve();
  await expectCarried(team);
}, 180_000);

/** A single server, which runs only during `serving`. */
function alone() {
  const team = new Team();
  const data = join(team.dir, "data");
  const dataDir = join(data, "s1");
  const backup = join(team.dir, "backup");
  const env = { VC_SERVERS: "", VC_TOKEN: OPERATOR };
  const serving = async <T>(work: (httpPort: string) => Promise<T>): Promise<T> => {
    const options = { dataDir, accessFile: team.accessFile, admin: { port: 0 } };
    await using server = await startTestServer(options);
    team.servers = [server.address];
    env.VC_SERVERS = `s1=${server.address}`;
    return await work(`${server.adminPort}`);
  };
  const restore = (...flags: string[]) =>
    runCommand(["restore", backup, "--data", data, ...flags], env);
  const backUp = async (httpPort: string): Promise<void> => {
    rmSync(backup, { recursive: true, force: true });
    await runCommand(["backup", backup, "--http-ports", httpPort], env);
  };
  return { team, data, dataDir, backup, env, serving, restore, backUp };
}

it("says when it cannot keep them, and can be repeated or told not to", async () => {
  const { team, data, dataDir, backup, serving, restore, backUp } = alone();
  const whatRemovedReads = () => serving(() => team.read("removed", `${SPACE}doc`));
  await serving(async (httpPort) => {
    await beforeBackup(team);
    await justBeforeBackup(team);
    await backUp(httpPort);
    await afterBackup(team);
  });

  const misspelt = await restore("--members-from", join(data, "s9"));
  expect(misspelt).toMatchObject({ code: 1, stderr: expect.stringContaining("has no data") });
  expect(readdirSync(data)).toEqual(["s1"]);

  // A restored server keeps this file for as long as only the others take writes.
  writeFileSync(join(dataDir, "restored"), "");
  // A restore that was killed after it had set the data aside.
  let latest = "";
  const killed = restoreData({ source: join(backup, "s1"), dataDir, others: [] }, ({ to }) => {
    latest = to;
    throw new Error("killed");
  });
  await expect(killed).rejects.toThrow("killed");
  expect((await restore()).stdout).toContain(`from ${latest}: 10 changes`);
  expect((await restore()).stdout).toContain("10 changes");
  expect(await whatRemovedReads()).toBe("removed");

  expect((await restore("--reset-members")).stderr).toContain("send their removals again");
  expect(await whatRemovedReads()).toEqual(["old"]);

  writeFileSync(join(dataDir, "data.mdb"), "damaged");
  const damaged = await restore();
  expect(damaged.code).toBe(0);
  expect(damaged.stderr).toMatch(/Cannot take members from .*\nWarning: the members of spaces/);

  await restore("--members-from", latest);
  await serving(() => expectCarried(team));
}, 180_000);

it("takes the members from a later backup, even if both are compressed", async () => {
  const { team, dataDir, backup, env, serving, restore } = alone();
  const later = join(team.dir, "later");
  await serving(async (httpPort) => {
    const flags = ["--compress", "--http-ports", httpPort];
    await beforeBackup(team);
    await justBeforeBackup(team);
    await runCommand(["backup", backup, ...flags], env);
    await afterBackup(team);
    await runCommand(["backup", later, ...flags], env);
  });
  rmSync(dataDir, { recursive: true });
  expect((await restore("--members-from", join(later, "s1"))).stdout).toContain("10 changes");
  expect(readdirSync(join(later, "s1"))).toEqual(["backup.br", "protected"]);
  await serving(() => expectCarried(team));
}, 180_000);

it("takes no members from a folder that a finished restore has set aside", async () => {
  const { team, dataDir, serving, restore, backUp } = alone();
  await serving(async (httpPort) => {
    await beforeBackup(team);
    await backUp(httpPort);
    await team.set("ann", { [linkKey(SPACE, "leaked")]: "admin" });
  });
  await restore();
  await serving(async (httpPort) => {
    // The first write makes a restored server take a new id, and fails.
    await vi.waitFor(() => team.as("ann", (ann) => ann.delete(linkKey(SPACE, "leaked"))), 30_000);
    await backUp(httpPort);
  });
  rmSync(dataDir, { recursive: true });
  const first = await restore();
  // This one finds only the copy that the first has made.
  const second = await restore();
  await serving(async () => {
    await vi.waitFor(() => team.set("ann", { [`${SPACE}doc`]: "secret" }), 30_000);
    expect(await team.join("eve", SPACE, "leaked")).toBe("not-a-member");
  });
  for (const { stdout, stderr } of [first, second]) {
    expect(stdout).not.toContain("kept the members");
    expect(stderr).toContain("Warning: the members of spaces");
  }
}, 180_000);

it("changes nothing if --members-from names another cluster's folder, or the backup", async () => {
  const { team, data, backup, serving, restore, backUp } = alone();
  await serving(async (httpPort) => {
    await beforeBackup(team);
    await backUp(httpPort);
  });
  const other = alone();
  await other.serving(() => beforeBackup(other.team));
  for (const folder of [other.dataDir, join(backup, "s1")]) {
    const refused = await restore("--members-from", folder);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(`from ${folder}`) });
    expect(readdirSync(data)).toEqual(["s1"]);
  }
}, 180_000);

it.skipIf(!isNatsFrom(10))(
  `a site keeps the members that its workers' folders have${skipped}`,
  async () => {
    const team = new Team();
    const [port = "", httpPort = ""] = await freePorts(2);
    team.servers = [`localhost:${port}`];
    const startNats = async (): Promise<string[]> => {
      const nats = await NatsCluster.start({ count: 1 });
      onTestFinished(() => nats.stop());
      return ["--nats", nats.addresses.join()];
    };
    const serve = async (nats: string[], data: string): Promise<Serving> => {
      const own = ["--site", "eu", "--data", join(team.dir, data)];
      const ports = ["--ports", port, "--admin-ports", httpPort];
      const worker = new Serving(...nats, ...own, ...ports, "--access-file", team.accessFile);
      onTestFinished(async () => void (await worker.stop()));
      await worker.event("ready");
      return worker;
    };
    const old = await startNats();
    await runCommand(["site init", ...old, "--site", "eu", "--replicas", "1"]);
    const first = await serve(old, "old");
    await beforeBackup(team);
    // It saves a snapshot when it stops.
    await first.stop();
    const second = await serve(old, "old");
    await justBeforeBackup(team);
    const backup = join(team.dir, "backup");
    await runCommand(["site backup", backup, ...old, "--site", "eu"]);
    await afterBackup(team);
    await second.stop();

    const restore = (nats: string[], data: string): string[] => [
      "site restore",
      backup,
      ...nats,
      "--data",
      join(team.dir, data),
    ];
    const without = await runCommand(restore(await startNats(), "missing"), envOf([port]));
    expect(without).toMatchObject({ code: 0, stderr: expect.stringContaining("Warning") });
    const fresh = await startNats();
    const other = alone();
    await other.serving(() => beforeBackup(other.team));
    const foreign = await runCommand([...restore(fresh, "old"), "--members-from", other.dataDir]);
    expect(foreign).toMatchObject({ code: 2, stderr: expect.stringContaining("another cluster") });
    const { document } = await runJson(restore(fresh, "old"));
    expect(document.membership).toMatchObject({ changes: 10, locked: [GONE], missingParts: [] });
    await serve(fresh, "new");
    await expectCarried(team);
  },
  300_000,
);
