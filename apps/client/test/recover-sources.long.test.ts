/** What `vc recover` and `vc export --backup` read, and what they refuse. */
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { expect, it, onTestFinished, vi } from "vitest";

import { runCommand } from "./support/in-process.js";
import { Recovery, SPACE } from "./support/recovery.js";
import { unpacked } from "./support/released.js";

vi.setConfig({ testTimeout: 120_000 });

const refused = (text: string, code = 2): object => ({
  code,
  stderr: expect.stringContaining(text),
});

function contentOf(dir: string): unknown {
  const files = readdirSync(dir).map((name) => [name, readFileSync(join(dir, name), "base64")]);
  return [statSync(dir).mtimeMs, files];
}

it("shows the old and the live value of a key, and leaves a read-only backup as it is", async () => {
  const site = await Recovery.start();
  await site.team.set("operator", { color: "blue", colors: "old" });
  await site.backUp();
  await site.team.set("operator", { color: "red", colors: "new" });
  const dir = join(site.backup, "s1");
  // A copy of a data folder can have this file.
  writeFileSync(join(dir, "vclock-store.pid"), "1\n");
  for (const name of readdirSync(dir)) chmodSync(join(dir, name), 0o400);
  chmodSync(dir, 0o500);
  onTestFinished(() => chmodSync(dir, 0o700));
  const before = contentOf(dir);
  const { pid } = spawnSync(process.execPath, ["--version"]);
  mkdirSync(join(site.tmp, `vc-backup-copy-${pid}-killed`));

  const { stdout } = await site.text(site.backup, "color", "--dry-run");
  expect(stdout).toMatch(/backup: +"blue" \(by operator, .*\n +live: +"red"/);
  expect(stdout).toContain("1 key would change");
  expect(await site.team.read("operator", "color")).toEqual(["red"]);
  await site.stop();
  const exported = await runCommand(["export", "colors", "--backup", site.backup], site.env);
  expect(JSON.parse(exported.stdout.split("\n")[1] ?? "")).toMatchObject({ values: ["old"] });
  expect([contentOf(dir), readdirSync(site.tmp)]).toEqual([before, []]);
});

it("reads the folders of earlier releases, with and without a journal", async () => {
  const site = await Recovery.start();
  await site.team.set("operator", { other: "key" });
  const backups = ["727507a-backup", "compressed-backup", "compressed-site-backup"];
  for (const name of ["c742ba8-stopped", "c742ba8-killed", "727507a-killed", ...backups]) {
    const dir = unpacked(name);
    const before = contentOf(dir);
    await site.team.set("operator", { lunch: "garbled" });
    expect(await site.text(dir, "lunch", "--yes")).toMatchObject(refused("--any-cluster"));
    expect(await site.run(dir, "lunch", "--any-cluster")).toMatchObject({ result: { written: 1 } });
    expect((await site.keys("lunch"))["lunch"]).toEqual([
      ["sushi", undefined],
      ["pizza", undefined],
    ]);
    expect(await site.run(dir, "lunch", "--any-cluster")).toMatchObject({ writes: 0 });
    expect(contentOf(dir)).toEqual(before);
  }
  const { stdout } = await runCommand(["export", "--backup", unpacked("727507a-backup")], site.env);
  const lines = stdout
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => JSON.parse(line));
  expect(lines.map(({ key }) => key).join()).toBe("color,lunch,quota,session,user,visits");
  expect(lines.at(-1)).toMatchObject({ values: [7] });
});

it("recovers from an export, and only what that has", async () => {
  const site = await Recovery.start();
  const names = ["\uffff", "😀", "a"].map((name) => `${SPACE}notes/${name}`);
  await site.team.set(
    "ann",
    Object.fromEntries([...names, `${SPACE}name`].map((key) => [key, "old"])),
  );
  const before = await site.keys();
  const file = join(site.team.dir, "notes.jsonl");
  const asAnn = { ...site.env, VC_TOKEN: site.team.token("ann") };
  const { stdout } = await runCommand(["export", `${SPACE}notes/`], asAnn);
  writeFileSync(file, stdout);
  await site.team.set(
    "operator",
    Object.fromEntries([...names, `${SPACE}notes/b`].map((key) => [key, "new"])),
  );
  const { warnings } = await site.run(file, SPACE, "--delete-new");
  expect(warnings).toEqual([expect.stringContaining("The export has only")]);
  expect(await site.keys()).toEqual(before);

  const variants = {
    incomplete: stdout.split("\n").slice(0, -2).join("\n"),
    "not an export": "key,value\na,1\n",
    "only some of the keys": (
      await runCommand(["export", `${SPACE}notes/`, "--user", "app:ann"], asAnn)
    ).stdout,
    "line 2": '{"vclock":"undo","version":1,"prefix":"","keys":1}\n{"key":"a","versions":[7]}\n',
  };
  for (const [problem, content] of Object.entries(variants)) {
    writeFileSync(file, content);
    expect(await site.text(file, SPACE, "--delete-new", "--yes")).toMatchObject(refused(problem));
  }
});

it("changes nothing after a mistake", async () => {
  const site = await Recovery.start();
  const title = `${SPACE}cards/{1}/title`;
  await site.team.as("ann", (ann) =>
    ann.updateMany([
      [`${SPACE}cards/{1}`, true],
      [title, "old"],
    ]),
  );
  await site.backUp();
  await site.team.set("ann", { [title]: "new", [`${SPACE}later/a`]: "new" });
  const before = await site.keys();
  const run = (...words: string[]) => site.text(...words, "--delete-new", "--yes");

  expect(await run(site.backup, "")).toMatchObject(refused("PREFIX is empty"));
  for (const prefix of ["spac", `${SPACE}later/`])
    expect(await run(site.backup, prefix)).toMatchObject(refused("has no keys under"));
  expect(await run(site.backup, title)).toMatchObject(refused("Name the whole record"));
  expect(await run(join(site.team.dir, "missing"), SPACE)).toMatchObject(refused("has no backup"));
  expect(await run(join(site.team.dir, "data"), SPACE)).toMatchObject(refused("running server", 1));
  const unsaved = ["recover", site.backup, SPACE, "--yes", "--undo-dir", join(site.tmp, "missing")];
  expect(await runCommand(unsaved, site.env)).toMatchObject(refused("--undo-dir", 1));
  const asAnn = { ...site.env, VC_TOKEN: site.team.token("ann") };
  const ofCards = site.command([site.backup, `${SPACE}cards/`, "--yes"]);
  expect(await runCommand(ofCards, asAnn)).toMatchObject(refused("administer", 6));
  expect([await site.keys(), site.undoFiles]).toEqual([before, []]);

  expect(await runCommand([...ofCards, "--no-authors"], asAnn)).toMatchObject({ code: 0 });
  expect(await site.team.read("ann", title)).toEqual(["old"]);
  writeFileSync(join(site.backup, "s1/data.mdb"), "damaged");
  expect(await run(site.backup, SPACE)).toMatchObject(refused("cannot read the backup", 1));
  writeFileSync(join(site.backup, "site.json"), "{}");
  expect(await run(site.backup, SPACE)).toMatchObject(refused("unknown format", 1));
  expect(readdirSync(site.tmp)).toEqual([]);
});
