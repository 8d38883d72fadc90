import { cp, rm } from "node:fs/promises";
import { natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { expect, it, onTestFinished } from "vitest";
import { connectSite, initSite, LogRewoundError } from "../src/index.js";
import { Worker } from "./support/worker.js";

it.skipIf(natsVersion === undefined)(
  `notices a rewound log by an entry of another part, also after it has grown again${skipped}`,
  async () => {
    const nats = await NatsCluster.start();
    onTestFinished(() => nats.stop());
    const to = { servers: nats.addresses, site: "eu" };
    await initSite({ ...to, parts: 2 });
    const { store_dir: folder } = nats.servers[0]!.config.jetstream as { store_dir: string };
    await cp(folder, `${folder}.copy`, { recursive: true });
    const before = await connectSite(to);
    const range = { first: 0, last: 0 };
    const [writer, worker] = [await Worker.start(before), await Worker.start(before, { range })];
    await worker.look(before.id);
    await writer.write("lost", 1);
    worker.log.send([{ type: "look", site: before.id, isRough: true }]);
    await expect.poll(() => worker.all("looked")).toHaveLength(2);
    const { last: after, timeMs } = worker.all("looked")[1]!;
    expect(after).toBe(writer.all("entry")[0]?.sequence);
    const stored = { range, after, stamps: [{ site: before.id, sequence: after, timeMs }] };
    await Worker.start(before, stored);
    await before.close();

    await nats.kill();
    await rm(folder, { recursive: true });
    await cp(`${folder}.copy`, folder, { recursive: true });
    await nats.start();
    const site = await connectSite(to);
    onTestFinished(() => site.close());
    // A folder of the first release has no stamps.
    await expect(Worker.start(site, { after })).rejects.toThrow("it is at 0, but had 2 before");
    const other = await Worker.start(site);
    for (const key of ["a", "b", "c"]) {
      await expect(Worker.start(site, stored)).rejects.toThrow(LogRewoundError);
      await other.write(key);
    }
    await expect(Worker.start(site, stored)).rejects.toThrow("restored from an older copy");
    expect(other.all("entry").map(({ sequence }) => sequence)).toEqual([1, 2, 3]);
  },
  60_000,
);
