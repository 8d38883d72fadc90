import { jetstreamManager } from "@nats-io/jetstream";
import { connect, nanos } from "@nats-io/transport-node";
import { VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { connectSite, initSite, type Site } from "../src/index.js";
import { Worker } from "./support/worker.js";

describe.skipIf(natsVersion === undefined)(`two sites that copy each other${skipped}`, () => {
  let [eu, us]: (NatsCluster | undefined)[] = [];
  let link: NatsCluster["leafLink"];
  let sites: Record<"eu" | "us", Site>;

  beforeAll(async () => {
    eu = await NatsCluster.start({ domain: "eu" });
    link = eu.leafLink;
    us = await NatsCluster.start({ domain: "us", leafOf: eu });
    const [atEu, atUs] = [
      { servers: eu.addresses, site: "eu" },
      { servers: us.addresses, site: "us" },
    ];
    await initSite(atEu);
    await initSite({ ...atUs, copies: [{ site: "eu", domain: "eu" }] });
    const { steps } = await initSite({ ...atEu, copies: [{ site: "us", domain: "us" }] });
    expect(steps.map(({ name, state }) => `${name} ${state}`)).toEqual([
      "VC_eu exists",
      "VC_eu_us created",
      "vc-parts exists",
    ]);
    sites = { eu: await connectSite(atEu), us: await connectSite(atUs) };
  }, 60_000);
  afterAll(async () => {
    await Promise.all(Object.values(sites ?? {}).map((site) => site.close()));
    await Promise.all([us?.stop(), eu?.stop()]);
  });

  it("gives the workers of each site both logs, also after the link was cut", async () => {
    const { eu, us } = sites;
    expect(eu.logs.map(({ site }) => site)).toEqual([eu.id, us.id]);
    const [atEu, atUs] = [await Worker.start(eu), await Worker.start(us)];
    await atEu.write("red");
    await expect.poll(() => atUs.keys).toContain("red");
    link.set("drop");
    await Promise.all([atEu.write("blue"), atUs.write("green")]);
    expect([atEu.keys, atUs.keys]).toEqual([
      ["red", "blue"],
      ["red", "green"],
    ]);
    const codes = async () => (await us.health()).warnings.map(({ code }) => code);
    await expect.poll(codes).toContain("copy-behind");
    link.set("pass");
    await expect
      .poll(() => [atEu.keys.toSorted(), atUs.keys.toSorted()])
      .toEqual([
        ["blue", "green", "red"],
        ["blue", "green", "red"],
      ]);
    // The copies have the sequences of their originals.
    const entries = (worker: Worker) =>
      worker.all("entry").map(({ site, sequence, id }) => `${id} ${site} ${sequence}`);
    expect(new Set(entries(atEu))).toEqual(new Set(entries(atUs)));
    expect(await atEu.look(us.id)).toMatchObject({ site: us.id, passed: true });
    await expect.poll(codes).not.toContain("copy-behind");
  }, 120_000);

  it("copies a log of the same servers, and says which other copies and restarts are needed", async () => {
    const atAsia = { servers: eu!.addresses, site: "asia" };
    await initSite(atAsia);
    const early = await connectSite(atAsia);
    // The name of their own domain changes nothing.
    const { warnings } = await initSite({ ...atAsia, copies: [{ site: "eu", domain: "eu" }] });
    expect(warnings.at(-1)?.message).toContain("site eu also has the updates of site us, which");
    const messages = (await early.health()).warnings.map(({ message }) => message).join("\n");
    expect(messages).toContain("the workers do not read the copy of the log of site eu");

    const asia = await connectSite(atAsia);
    const [atEu, there] = [await Worker.start(sites.eu), await Worker.start(asia)];
    await atEu.write("near");
    await expect.poll(() => there.keys).toContain("near");
    await Promise.all([early.close(), asia.close()]);
  }, 60_000);

  it("stops at a gap in the middle of a copy, and tells that entries are missing, if a log removed them before they were copied", async () => {
    const [atEu, atUs] = [await Worker.start(sites.eu), await Worker.start(sites.us)];
    await atEu.write("copied");
    await expect.poll(() => atUs.keys).toContain("copied");
    link.set("drop");
    const connection = await connect({ servers: eu!.addresses });
    const { streams } = await jetstreamManager(connection);
    await atEu.write("lost");
    await streams.update("VC_eu", { duplicate_window: nanos(100), max_age: nanos(100) });
    await expect.poll(async () => (await streams.info("VC_eu")).state.messages).toBe(0);
    await streams.update("VC_eu", { max_age: 0 });
    await connection.close();
    await atEu.write("later");
    link.set("pass");
    await expect.poll(() => atUs.errors).toMatchObject([{ stream: "VC_us_eu" }]);
    expect(atUs.keys.at(-1)).toBe("copied");
    await expect.poll(async () => (await sites.us.health()).logs[1]?.copy?.lag).toBe(0);
    const { logs, warnings } = await sites.us.health();
    expect(logs[1]?.copy?.missing).toBeGreaterThan(0);
    expect(warnings.map(({ code }) => code)).toContain("copy-incomplete");
    // A worker that starts before the gap reads up to it, and one that starts after it goes on.
    const before = await Worker.start(sites.us);
    await expect.poll(() => before.errors).toMatchObject([{ code: "VC_LOG_TRIMMED" }]);
    expect(before.keys).not.toContain("later");
    const lost = atEu.all("entry").find(({ id }) => id === "lost")!;
    const clock = VersionVector.of([[sites.eu.id, counterAfter(lost.sequence)]]);
    const after = await Worker.start(sites.us, { clock, range: { first: 0, last: 0 } });
    await atEu.write("other part", 63);
    await atEu.write("last");
    await expect.poll(() => after.keys).toContain("last");
    expect([after.keys.includes("later"), after.errors]).toEqual([true, []]);
  }, 120_000);
});
