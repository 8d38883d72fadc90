import { spawnSync } from "node:child_process";
import { mkdirSync, statfsSync } from "node:fs";
import { join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import { openLmdbStore } from "../src/open.js";
import { Child, childProgram } from "./support/child.js";
import { freshDirectory, skipWithout } from "./support/directory.js";

const program = childProgram();

/** An XFS of 256 MiB. */
function freshXfs(): string {
  const path = freshDirectory();
  const image = `${path}.image`;
  mkdirSync(path);
  const commands = [
    ["truncate", "-s", "320M", image],
    ["mkfs.xfs", "-q", image],
    ["mount", "-o", "loop", image, path],
  ] as const;
  for (const [command, ...args] of commands)
    if (spawnSync(command, args).status !== 0) skipWithout("root on Linux, to mount an XFS");
  onTestFinished(() => void spawnSync("umount", ["-l", path]));
  return path;
}

it(
  "reports a full disk when files share their blocks with a copy",
  { timeout: 60_000 },
  async () => {
    const disk = freshXfs();
    const directory = join(disk, "store");
    const store = await openLmdbStore({ directory });
    await store.write({ puts: [[Buffer.from("a"), Buffer.from("1")]], deletes: [] });
    await store.close();
    const copy = `${directory}.copy`;
    expect(spawnSync("cp", ["-r", "--reflink=always", directory, copy]).status).toBe(0);
    const { bavail, bsize } = statfsSync(disk);
    spawnSync("fallocate", ["-l", `${(bavail - 64) * bsize}`, join(disk, "filler")]);
    spawnSync("dd", ["if=/dev/zero", `of=${join(disk, "rest")}`, "bs=4096"]);
    for (const each of [directory, copy]) {
      const opener = new Child(process.execPath, [program.path, "open", each]);
      await expect(opener.next("open")).rejects.toThrow(/no space left on the disk/);
    }
  },
);
