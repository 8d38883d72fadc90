/**
 * NATS 2.9, which Debian 12 has, is enough to try a site. All other tests run on a current version.
 */
import { initSite } from "@vclock/nats";
import { NatsCluster, OLD_NATS } from "@vclock/toolkit/nats";
import { programVersion } from "@vclock/toolkit/programs";
import { expect, it } from "vitest";
import { clientOf, keys, TestSite } from "./support/site.js";

const isMissing = programVersion(OLD_NATS) === undefined;
const skipped = isMissing && process.platform === "linux" ? `, SKIPPED: no ${OLD_NATS}` : "";

it.skipIf(isMissing)(
  `a site runs on NATS 2.9, and says that it has no stamps${skipped}`,
  async () => {
    const site = await TestSite.on(await NatsCluster.start({ program: OLD_NATS }));
    const { warnings } = await initSite({ servers: site.nats.addresses, site: "eu" });
    expect(warnings.map(({ message }) => message).join()).toContain("has no stamps");
    const [first, second] = [await site.worker("w1", "1/2"), await site.worker("w2", "2/2")];
    const client = await clientOf(first);
    const replies = await Promise.all(keys.map((key) => client.update(key, `value of ${key}`)));
    expect(replies.map(({ type }) => type)).toEqual(keys.map(() => "writeReply"));
    await Promise.all([first.stop(), second.stop()]);
    const reader = await clientOf(await site.worker("w3"));
    for (const key of keys) expect(await reader.texts(key)).toEqual([`value of ${key}`]);
  },
);
