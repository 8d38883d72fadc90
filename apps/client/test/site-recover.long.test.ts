/**
 * `vc recover`, `vc export --backup` and `vc verify` on the backup of a site, with real workers.
 */
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { natsVersion, skipped } from "@vclock/toolkit/nats";
import { expect, it } from "vitest";

import { runCommand, runJson } from "./support/in-process.js";
import { BACKEND, clientOf, PATIENT, prepareMove } from "./support/move.js";

const SPACE = "spaces/{app:ann/k3}/";

it.skipIf(natsVersion === undefined)(
  `reads the snapshots and the logs in a site's backup${skipped}`,
  async () => {
    const { init, worker, siteFlags, dir } = await prepareMove(1);
    await init("eu", "--pattern", "users/*/");
    await init("us", "--copy", "eu");
    await init("eu", "--copy", "us");
    const [left, right, far] = await Promise.all([
      worker("eu", "w1", "1/2"),
      worker("eu", "w2", "2/2"),
      worker("us", "w3"),
    ]);
    const [eu, us] = [await clientOf([right]), await clientOf([far])];
    const keys = Array.from({ length: 20 }, (_, at) => `key-${at}`);
    for (const key of [...keys, `${SPACE}gone`]) await eu.update(key, "old");
    // Only this half gets a snapshot with these keys.
    await left.stop();
    await worker("eu", "w1", "1/2");
    for (const key of keys.slice(10)) await eu.update(key, "new");
    await eu.delete(`${SPACE}gone`);
    await eu.counter("users/ann/visits").add(3);
    await us.update(`${SPACE}title`, "from us", { context: "none" });
    // The next entry of eu depends on this read's mark, which is the last entry of us.
    const { context } = await us.read(`${SPACE}title`);
    await eu.session(context).update(`${SPACE}title`, "from eu", { context: "none" });

    const backup = join(dir, "backup");
    expect((await runJson(["site backup", backup, ...siteFlags("eu")])).code).toBe(0);
    const env = { VC_SERVERS: right.address, VC_TOKEN: BACKEND, VC_TIMEOUT_MS: "30000" };
    const exported = async (...words: string[]) => {
      const { code, stdout, stderr } = await runCommand(["export", ...words], env);
      expect(code, stderr).toBe(0);
      return stdout.trim().split("\n").slice(1);
    };
    const live = await exported();
    expect(live).toHaveLength(keys.length + 2);
    expect(await exported("--backup", backup)).toEqual(live);
    expect(await exported("users/ann/", "--backup", backup)).toEqual(await exported("users/ann/"));

    await eu.update(`${SPACE}title`, "damaged");
    const flags = ["--yes", "--no-authors", "--banned", "--undo-dir", dir];
    const recovered = await runJson(["recover", backup, SPACE, ...flags], env);
    expect(recovered).toMatchObject({ code: 0, document: { writes: 1, warnings: [] } });
    const titles = async () =>
      (await us.read(`${SPACE}title`)).versions.map((each: any): string => each.value).toSorted();
    await expect.poll(titles, PATIENT).toEqual(["from eu", "from us"]);

    expect((await runJson(["verify", backup])).code).toBe(0);
    await appendFile(join(backup, "VC_eu.entries"), "x");
    for (const words of [["verify"], ["export", "--backup"]]) {
      const { code, stderr } = await runCommand([...words, backup]);
      expect([code, stderr]).toEqual([1, expect.stringContaining("VC_eu.entries is damaged")]);
    }

    // As an earlier release has made it.
    const contents = JSON.parse(await readFile(join(backup, "site.json"), "utf8"));
    for (const log of contents.logs) delete log.entries;
    await writeFile(join(backup, "site.json"), JSON.stringify(contents));
    expect((await runJson(["verify", backup])).code).toBe(0);
    const { stderr } = await runCommand(["export", "--backup", backup]);
    expect(stderr).toContain("turn it into an export");
  },
);
