/** A storage on disk whose file is truncated, or whose disk is full. */
import { execFile, spawnSync } from "node:child_process";
import { truncateSync } from "node:fs";
import { cp, readFile, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { diskStorage } from "../src/node.js";
import { isWhole } from "../src/storage/lmdb-file.js";
import { all, deadAddress, open, temporaryFolder } from "./support/world.js";

const DAMAGED = { code: "VC_STORE_FAILED", message: expect.stringContaining("truncated") };
const COUNT = 60;

async function filled() {
  const folder = await temporaryFolder();
  const local = await open({ storage: diskStorage(folder) });
  for (let at = 0; at < COUNT; at++)
    await local.update(`a/${at}`, "x".repeat(at % 9 ? 900 : 9_000));
  return { folder, local, file: join(folder, "data.mdb") };
}

it("a file that is cut anywhere opens with all its data, or gives a typed error", async () => {
  const { folder, local, file } = await filled();
  await local.close();
  const { size } = await stat(file);
  const outcomes = new Set<unknown>();
  for (let bytes = 100; bytes < size + 4_000; bytes += 4_000) {
    const copy = await temporaryFolder();
    await cp(folder, copy, { recursive: true });
    await truncate(join(copy, "data.mdb"), Math.min(bytes, size));
    const outcome = await open({ storage: diskStorage(copy) }).then(
      async (opened) => (await all(opened.entries())).length,
      ({ code }) => code,
    );
    outcomes.add(outcome);
  }
  expect([...outcomes]).toEqual([DAMAGED.code, COUNT]);
}, 120_000);

it("a file opens if only unused pages are missing at its end", async () => {
  const { folder, local, file } = await filled();
  await local.close();
  // LMDB counts pages that it has taken and freed in one transaction, but does not write them.
  const bytes = await readFile(file);
  for (const lastPageAt of [144, 144 + bytes.readUInt32LE(48)])
    bytes.writeUInt32LE(bytes.readUInt32LE(lastPageAt) + 3, lastPageAt);
  await writeFile(file, bytes);
  expect(await all((await open({ storage: diskStorage(folder) })).entries())).toHaveLength(COUNT);
});

it.each(["arm", "ia32"])("a file of %s is not called damaged", async (value) => {
  const file = join(await temporaryFolder(), "data.mdb");
  // With 32 bits, the magic number comes 8 bytes earlier.
  const bytes = Buffer.alloc(8_192);
  bytes.writeUInt32LE(0xbeefc0de, 16);
  await writeFile(file, bytes);
  const { arch } = process;
  onTestFinished(() => void Object.defineProperty(process, "arch", { value: arch }));
  Object.defineProperty(process, "arch", { value });
  expect(isWhole(file)).toBe(true);
});

it("a file that is truncated while it is open fails the next change", async () => {
  const { local, file } = await filled();
  // Not on another thread: the copy may be writing, and a cut in mid-transaction causes SIGBUS.
  truncateSync(file, 10_000);
  await expect(local.update("a/1", 1)).rejects.toMatchObject(DAMAGED);
});

/** Runs a program for which a folder is a disk of 1 MB. */
const SMALL_DISK = ["-rm", "sh", "-c", 'mount -t tmpfs -o size=1m tmpfs "$0" && exec "$@"'];
const canMount = spawnSync("unshare", [...SMALL_DISK, "/mnt", "true"]).status === 0;

it.skipIf(!canMount)(
  "a full disk refuses edits, and accepts deletes",
  async () => {
    const folder = await temporaryFolder();
    const built = (file: string): string =>
      JSON.stringify(new URL(`../dist/${file}`, import.meta.url));
    const program = `import { openLocal } from ${built("index.js")};
    import { diskStorage } from ${built("node.js")};
    const storage = diskStorage(${JSON.stringify(folder)});
    const local = await openLocal({ storage, prefixes: ["a/"], servers: "${await deadAddress()}" });
    try {
      for (let at = 0; ; at++) await local.update("a/" + at, "x".repeat(3000));
    } catch ({ code }) {
      console.log(code);
    }
    for (let at = 0; at < 10; at++) await local.delete("a/" + at);
    await local.close();`;
    const node = [process.execPath, "--input-type=module", "--eval", program];
    const { stdout } = await promisify(execFile)("unshare", [...SMALL_DISK, folder, ...node]);
    expect(stdout).toBe("VC_STORE_FULL\n");
  },
  120_000,
);
