import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

import { onTestFinished, TestRunner } from "vitest";

import type { LmdbStore } from "../../src/lmdb-store.js";

/** A path on a file system in memory, where there is one: for tests that write very often. */
export function freshDirectoryInMemory(): string {
  return freshDirectory(existsSync("/dev/shm") ? "/dev/shm" : tmpdir());
}

/** Skips the running test, so that it does not count as passed. */
export function skipWithout(what: string): never {
  return TestRunner.getCurrentTest()!.context.skip(`needs ${what}`);
}

/**
 * A small file system in memory, gone when the test is over. Skips the test if this user may not
 * mount one.
 */
export function freshDisk(size: string): Disk {
  const path = dirname(freshDirectory());
  if (spawnSync("mount", ["-t", "tmpfs", "-o", `size=${size}`, "tmpfs", path]).status !== 0)
    skipWithout("root on Linux, to mount a tmpfs");
  onTestFinished(() => void spawnSync("umount", ["-l", path]));
  const filler = join(path, "filler");
  return {
    path,
    fill: () => void spawnSync("dd", ["if=/dev/zero", `of=${filler}`, "bs=4096"]),
    makeRoom: () => rmSync(filler, { force: true }),
  };
}

export interface Disk {
  readonly path: string;
  /** Takes all room that is left. */
  fill(): void;
  makeRoom(): void;
}

/** A path for a store that is not there yet; gone when the test is over. */
export function freshDirectory(within: string = tmpdir()): string {
  const parent = mkdtempSync(join(within, "vclock-store-"));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  return join(parent, "store");
}

/** A copy as a crash would leave it. The store has nothing in flight. */
export function abandoned(store: LmdbStore): string {
  const directory = freshDirectory();
  cpSync(store.directory, directory, { recursive: true });
  return directory;
}
