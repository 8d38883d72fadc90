import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { openLmdbStore } from "@vclock/store-lmdb";
import { expect, it, onTestFinished } from "vitest";
import { DataDirectoryError } from "../errors/errors.js";
import { freshDir } from "../../test/support/cluster.js";
import { restoreData, type RestoreStep } from "./restore.js";

const key = new TextEncoder().encode("color");

async function write(directory: string, value: string): Promise<void> {
  const store = await openLmdbStore({ directory });
  await store.write({ puts: [[key, new TextEncoder().encode(value)]], deletes: [] });
  await store.close();
}

async function read(directory: string): Promise<string> {
  const store = await openLmdbStore({ directory });
  const value = new TextDecoder().decode(store.get(key));
  await store.close();
  return value;
}

async function folders(): Promise<{ source: string; dataDir: string; others: string[] }> {
  const dir = realpathSync(await freshDir());
  return {
    source: join(dir, "backup/s2"),
    dataDir: join(dir, "data/s2"),
    others: [join(dir, "data/s1"), join(dir, "data/s3")],
  };
}

it("puts the backup in place, and sets aside what was there", async () => {
  const task = await folders();
  await write(task.source, "blue");
  await write(task.dataDir, "red");
  await write(task.others[0] as string, "red");
  const steps: RestoreStep[] = [];
  await restoreData(task, (step) => steps.push(step));
  expect(steps.map(({ type }) => type)).toEqual(["set-aside", "set-aside", "restored"]);
  expect(existsSync(join(task.dataDir, "restored"))).toBe(true);
  expect(await read(task.dataDir)).toBe("blue");
  expect(existsSync(task.others[0] as string)).toBe(false);
  for (const step of steps) if (step.type === "set-aside") expect(await read(step.to)).toBe("red");
  expect(await read(task.source)).toBe("blue");
});

/** Moves a directory to another place, and leaves a relative link to it. */
function moveBehindLink(directory: string): string {
  const target = join(directory, "../../disk", `moved-${basename(directory)}`);
  mkdirSync(dirname(target), { recursive: true });
  renameSync(directory, target);
  symlinkSync(`../disk/${basename(target)}`, directory);
  return target;
}

function filesIn(directory: string): readonly (readonly [string, string])[] {
  return readdirSync(directory).map((name) => [
    name,
    readFileSync(join(directory, name), "latin1"),
  ]);
}

it.each(["folder", "files"])("never writes into a backup with links as its %s", async (linked) => {
  const task = await folders();
  await write(task.source, "blue");
  const before = filesIn(task.source);
  const source = `${task.source}-latest`;
  if (linked === "folder") symlinkSync(task.source, source);
  else {
    mkdirSync(source);
    for (const [name] of before) symlinkSync(join(task.source, name), join(source, name));
  }
  await restoreData({ ...task, source }, () => undefined);
  expect(await read(task.dataDir)).toBe("blue");
  await write(task.dataDir, "green");
  expect(filesIn(task.source).every(([, content], i) => content === before[i]?.[1])).toBe(true);
  expect(readdirSync(task.source)).toEqual(before.map(([name]) => name));
});

it("makes writable data of a read-only backup", async () => {
  const task = await folders();
  await write(task.source, "blue");
  for (const name of readdirSync(task.source)) chmodSync(join(task.source, name), 0o444);
  chmodSync(task.source, 0o555);
  onTestFinished(() => chmodSync(task.source, 0o700));
  await restoreData(task, () => undefined);
  expect(statSync(task.dataDir).mode & 0o777).toBe(0o700);
  for (const name of readdirSync(task.source))
    expect(statSync(join(task.dataDir, name)).mode & 0o777).toBe(0o600);
});

it("leaves data directories that are links on their disks", async () => {
  const task = await folders();
  const [other = ""] = task.others;
  await write(task.source, "blue");
  for (const directory of [task.dataDir, other]) await write(directory, "red");
  const targets = [task.dataDir, other].map(moveBehindLink);
  const moved: string[] = [];
  await restoreData(task, (step) => step.type === "set-aside" && moved.push(step.to));
  expect([task.dataDir, other].map((link) => realpathSync(link))).toEqual(targets);
  expect([await read(task.dataDir), await read(other)]).toEqual(["blue", ""]);
  expect(moved.map((path) => path.split(".set-aside-")[0])).toEqual(targets);
  for (const path of moved) expect(await read(path)).toBe("red");
});

it("restores behind a link to an empty disk, but not to a missing one", async () => {
  const task = await folders();
  await write(task.source, "blue");
  mkdirSync(dirname(task.dataDir));
  symlinkSync("../disk/s2", task.dataDir);
  await expect(restoreData(task, () => expect.unreachable())).rejects.toThrow("does not exist");
  mkdirSync(join(task.dataDir, "../../disk"));
  await restoreData(task, () => undefined);
  expect(lstatSync(task.dataDir).isSymbolicLink()).toBe(true);
  expect(await read(task.dataDir)).toBe("blue");
});

it("refuses a data directory that links to the backup", async () => {
  const task = await folders();
  await write(task.source, "blue");
  mkdirSync(dirname(task.dataDir));
  symlinkSync(task.source, task.dataDir);
  await expect(restoreData(task, () => expect.unreachable())).rejects.toThrow(
    "links to the backup",
  );
});

it.runIf(process.getuid?.() === 0)("gives the data to the owner of the old data", async () => {
  const task = await folders();
  const [other = ""] = task.others;
  await write(task.source, "blue");
  for (const directory of [task.dataDir, other]) {
    await write(directory, "red");
    chownSync(moveBehindLink(directory), 1234, 1234);
  }
  await restoreData(task, () => undefined);
  for (const path of [task.dataDir, other].flatMap((each) => [each, join(each, "data.mdb")]))
    expect(statSync(path).uid).toBe(1234);
});

it.runIf(process.getuid?.() === 0).each([
  ["the old data", "s2", "s2"],
  ["what an interrupted attempt set aside", "s2.set-aside-2001", "s2"],
  ["the nearest folder", "home", "home/new/data/s2"],
])("gives all that it creates to the owner of %s", async (_, present, target) => {
  const { source } = await folders();
  const dir = await freshDir();
  await write(source, "blue");
  writeFileSync(join(source, "protected"), "");
  await write(join(dir, present), "red");
  writeFileSync(join(dir, present, "issuer-keys.json"), "{}", { mode: 0o600 });
  const paths = (): string[] =>
    readdirSync(dir, { recursive: true, encoding: "utf8" }).map((name) => join(dir, name));
  for (const path of paths()) chownSync(path, 1234, 5678);
  const isNew = present === "home";
  const others = isNew ? [join(dir, "home/other/s1")] : [];
  await restoreData({ source, dataDir: join(dir, target), others }, () => undefined);
  for (const path of paths()) expect(statSync(path), path).toMatchObject({ uid: 1234, gid: 5678 });
  expect(existsSync(join(dir, target, "issuer-keys.json"))).toBe(!isNew);
});

it("does not copy a file that the old data only links to", async () => {
  const task = await folders();
  await write(task.source, "blue");
  await write(task.dataDir, "red");
  symlinkSync(join(task.source, "data.mdb"), join(task.dataDir, "issuer-keys.json"));
  await restoreData(task, () => undefined);
  expect(existsSync(join(task.dataDir, "issuer-keys.json"))).toBe(false);
});

it.each(["the backup", "the server", "another server", "what an interrupted attempt set aside"])(
  "protects all servers if %s was protected",
  async (where) => {
    const task = await folders();
    const directory = {
      "the backup": task.source,
      "the server": task.dataDir,
      "another server": task.others[0],
    }[where];
    const marked = directory ?? `${task.dataDir}.set-aside-2026-01-01`;
    await write(marked, "red");
    writeFileSync(join(marked, "protected"), "");
    await write(task.source, "blue");
    await restoreData(task, () => undefined);
    for (const each of [task.dataDir, ...task.others]) {
      expect(existsSync(join(each, "protected")), each).toBe(true);
      expect(await read(each)).toBe(each === task.dataDir ? "blue" : "");
    }
  },
);

it("changes nothing while one of the servers runs", async () => {
  const task = await folders();
  await write(task.source, "blue");
  await write(task.dataDir, "red");
  const running = await openLmdbStore({ directory: task.others[1] as string });
  const restoring = restoreData(task, () => expect.unreachable());
  await expect(restoring).rejects.toThrow(`a server is using ${task.others[1]}`);
  await running.close();
  expect(await read(task.dataDir)).toBe("red");
});

it("changes nothing if the backup is damaged", async () => {
  const task = await folders();
  await write(task.source, "blue");
  writeFileSync(join(task.source, "data.mdb"), "damaged");
  await write(task.dataDir, "red");
  const restoring = restoreData(task, () => expect.unreachable());
  await expect(restoring).rejects.toThrow(DataDirectoryError);
  expect(readdirSync(join(task.dataDir, ".."))).toEqual(["s2"]);
  expect(await read(task.dataDir)).toBe("red");
});

it("continues after an attempt that was interrupted", async () => {
  const task = await folders();
  await write(task.source, "blue");
  mkdirSync(`${task.dataDir}.restoring`, { recursive: true });
  writeFileSync(join(`${task.dataDir}.restoring`, "data.mdb"), "half a copy");
  await restoreData(task, () => undefined);
  expect(readdirSync(join(task.dataDir, ".."))).toEqual(["s2"]);
  expect(await read(task.dataDir)).toBe("blue");
});
