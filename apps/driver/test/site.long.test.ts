import { Random } from "@vclock/simulation";
import { isNatsFrom, type NatsServer, skipped } from "@vclock/toolkit/nats";
import { expect, onTestFinished, test } from "vitest";
import { SitesUnderLoad } from "./support/site.js";

/** Each fault ends before the next one begins. */
const FAULTS: Readonly<Record<string, (site: SitesUnderLoad, random: Random) => Promise<void>>> = {
  "kill a NATS server": async (site, random) => {
    const server = random.pick(serversOf(site));
    await server.kill();
    await site.more();
    await server.start();
  },
  "kill all NATS servers": async (site) => {
    await Promise.all(serversOf(site).map((server) => server.kill()));
    await site.tried();
    await Promise.all(serversOf(site).map((server) => server.start()));
  },
  "pause a NATS server": async (site, random) => {
    const server = random.pick(serversOf(site));
    await server.pause();
    await site.more();
    server.resume();
  },
  "pause two NATS servers": async (site) => {
    const [one, two] = serversOf(site);
    await Promise.all([one?.pause(), two?.pause()]);
    await site.tried(200);
    one?.resume();
    await site.more();
    two?.resume();
  },
  "kill a worker": async (site, random) => {
    const worker = random.pick(site.workers);
    await worker.kill();
    await site.more();
    await worker.start();
  },
  "kill all workers": async (site) => {
    await Promise.all(site.workers.map((worker) => worker.kill()));
    await Promise.all(site.workers.map((worker) => worker.start()));
  },
  "pause a worker": async (site, random) => {
    const worker = random.pick(site.workers);
    await worker.pause();
    await site.more(100);
    worker.resume();
  },
  "cut a worker off from NATS": async (site, random) => {
    const worker = random.pick(site.workers);
    worker.disconnect(true);
    await site.more(100);
    worker.disconnect(false);
  },
};
const ROUNDS = process.env["FULL"] === undefined ? 1 : 3;
/** `VC_SITE_SEED=8` chooses other targets and other requests. */
const SEED = BigInt(process.env["VC_SITE_SEED"] ?? 7);

function serversOf({ nats }: SitesUnderLoad): readonly NatsServer[] {
  return nats[0]?.servers ?? [];
}

test.skipIf(!isNatsFrom(10))(
  `clients of a site see no violation during many faults${skipped}`,
  { timeout: 1_200_000 },
  async () => {
    const random = new Random(SEED);
    const sites = { eu: ["1/1", "1/2", "2/2"] };
    const site = await SitesUnderLoad.start({ sites, natsServers: 3, seed: SEED });
    onTestFinished(({ task }) => site.close(task.result?.state !== "pass"));
    for (let round = 0; round < ROUNDS; round++) {
      for (const inject of Object.values(FAULTS)) {
        await inject(site, random);
        await site.more();
      }
    }
    expect((await site.verdict()).findings, `see ${site.file}`).toEqual([]);
  },
);
