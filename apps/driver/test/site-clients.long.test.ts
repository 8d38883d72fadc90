import { join } from "node:path";
import { isNatsFrom, skipped } from "@vclock/toolkit/nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { runCommand } from "./support/command.js";
import { FIXTURES } from "./support/driver.js";
import { eventually } from "./support/eventually.js";
import { type SiteSetup, SitesUnderLoad } from "./support/site.js";

/** Those that prove the most. */
const RULES = [
  "no-lost-update",
  "no-false-conflict",
  "no-resurrection",
  "acknowledgement-covers-only-what-was-seen",
  "quorum-visibility",
  "survival",
  "convergence",
];

async function start(setup: SiteSetup): Promise<SitesUnderLoad> {
  const sites = await SitesUnderLoad.start(setup);
  onTestFinished(({ task }) => sites.close(task.result?.state !== "pass"));
  return sites;
}

async function expectClean(sites: SitesUnderLoad): Promise<void> {
  const { rules, findings } = await sites.verdict();
  expect(findings, `see ${sites.file}`).toEqual([]);
  const held = rules.filter(({ result }) => result === "holds").map(({ rule }) => rule);
  expect(held).toEqual(expect.arrayContaining(RULES));
}

describe.skipIf(!isNatsFrom(10))(`clients see no violation${skipped}`, () => {
  test("while workers and NATS servers of a site fail", async () => {
    const sites = { eu: ["1/1", "1/2", "2/2"] };
    const site = await start({ sites, natsServers: 3, seed: 1n });
    const [nats] = site.nats[0]?.servers ?? [];
    const [all, half] = site.workers;
    await site.more();
    await nats?.kill();
    await site.more();
    await nats?.start();
    await half?.kill();
    await site.more();
    await half?.start();
    all?.disconnect(true);
    await site.more();
    all?.disconnect(false);
    await site.more();
    await expectClean(site);

    // The recorder sees that these are workers.
    const servers = site.workers.flatMap(({ proxy }) => ["--servers", proxy.address]);
    const flags = [...servers, "--cluster", "vc-driver", "--out", join(site.dir, "recorded.jsonl")];
    const load = [process.execPath, join(FIXTURES, "load.mjs")];
    const { code, stdout, stderr } = await runCommand("record", ...flags, "--", ...load);
    expect(code, stdout + stderr).toBe(0);
  });

  test("while two sites cannot reach each other, and keys that both have changed are in conflict", async () => {
    const sites = await start({ sites: { eu: ["1/1"], us: ["1/1"] }, natsServers: 1, seed: 2n });
    const client = await sites.connect();
    onTestFinished(() => client.close());
    await sites.more();
    sites.nats[0]?.leafLink.set("drop");
    await Promise.all([sites.more(30, "s1"), sites.more(30, "s2")]);
    await Promise.all([
      client.at(0).update("lunch", "pizza"),
      client.at(1).update("lunch", "soup"),
    ]);
    const lunchAt = async (at: number) => {
      const { versions } = await client.at(at).read("lunch");
      return versions.flatMap((version) => (version.type === "value" ? [version.value] : []));
    };
    expect(await lunchAt(0)).toEqual(["pizza"]);
    sites.nats[0]?.leafLink.set("pass");
    for (const at of [0, 1]) {
      await eventually(async () => {
        expect(new Set(await lunchAt(at))).toEqual(new Set(["pizza", "soup"]));
      });
    }
    await expectClean(sites);
  });
});
