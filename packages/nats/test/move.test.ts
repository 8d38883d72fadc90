/** SPEC.md S-16: what others may do to a site while a cluster moves into it, and afterwards. */
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { nodeId, VersionVector } from "@vclock/clock";
import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { describe, expect, it, onTestFinished } from "vitest";
import { connectSite, initSite } from "../src/index.js";
import { moveIntoSite, type MovingCluster } from "../src/internal.js";
import { Worker } from "./support/worker.js";

/** What happens while the command asks the operator, and while it closes the cluster. */
type Meanwhile = Partial<Record<"confirm" | "close", () => Promise<unknown>>>;

async function prepare() {
  const nats = await NatsCluster.start();
  onTestFinished(() => nats.stop());
  const servers = nats.addresses;
  const init = (site: string, ...copied: string[]) =>
    initSite({ servers, site, parts: 4, copies: copied.map((each) => ({ site: each })) });
  const create = async (name: string) => {
    await init(name);
    const site = await connectSite({ servers, site: name });
    onTestFinished(() => site.close());
    const clock = VersionVector.of([[nodeId(`s1~${name}`), 7]]);
    const cluster: Pick<MovingCluster, "clock"> & { movedTo: MovingCluster["movedTo"] } = {
      clock,
      movedTo: undefined,
    };
    const move = (meanwhile: Meanwhile = {}) =>
      moveIntoSite(
        { servers, site: name },
        {
          ...cluster,
          confirm: async () => void (await meanwhile.confirm?.()),
          async close({ id }) {
            cluster.movedTo = id;
            await meanwhile.close?.();
            return { clock, pieces: nothing() };
          },
        },
      );
    const startWorker = async () => (await Worker.start(site)).write("key");
    return { site, cluster, move, startWorker };
  };
  return { servers, init, create };
}

describe.skipIf(natsVersion === undefined)(`moveIntoSite${skipped}`, { timeout: 60_000 }, () => {
  it("keeps the snapshot if it is repeated while the first worker starts", async () => {
    const { site, move, startWorker } = await (await prepare()).create("eu");
    await move();
    const saved = await site.snapshots.list();
    expect(await move({ close: startWorker })).toMatchObject({ isNew: true });
    expect(await site.snapshots.list()).toEqual(saved);
  });

  it("makes workers wait for the snapshot before it closes the cluster", async () => {
    const { servers, create } = await prepare();
    const { move } = await create("eu");
    await expect(move({ close: () => Promise.reject(new Error("killed")) })).rejects.toThrow(
      "killed",
    );
    const connection = await connect({ servers });
    onTestFinished(() => connection.close());
    const { config } = await (await jetstreamManager(connection)).streams.info("VC_eu");
    expect(JSON.parse(config.description ?? "")).toMatchObject({ origin: "s1~eu:7" });
    expect(await move()).toMatchObject({ isNew: true });
  });

  it("never reports a move that a worker has prevented as finished", async () => {
    const { move, startWorker } = await (await prepare()).create("eu");
    await expect(move({ close: startWorker })).rejects.toThrow("site eu");
    await expect(move()).rejects.toThrow("workers have run in site eu");
  });

  it("leaves the cluster open if a worker starts before the operator agrees", async () => {
    const { cluster, move, startWorker } = await (await prepare()).create("eu");
    await expect(move({ confirm: startWorker })).rejects.toThrow("site eu");
    expect(cluster.movedTo).toBeUndefined();
  });

  it("fails if another site connects meanwhile, whose copy would lack the origin", async () => {
    const { init, create } = await prepare();
    const { move } = await create("eu");
    await expect(move({ close: () => init("us", "eu") })).rejects.toThrow("connected to other");
  });

  it("is followed only by sites that can start from its snapshots", async () => {
    const { servers, init, create } = await prepare();
    for (const name of ["eu", "us"]) await (await create(name)).move();
    await expect(init("us", "eu")).rejects.toThrow("cannot copy each other");

    await (await create("old")).startWorker();
    const connection = await connect({ servers });
    onTestFinished(() => connection.close());
    await (await jetstreamManager(connection)).streams.purge("VC_old");
    await expect(init("old", "eu")).rejects.toThrow("cannot copy each other");
    await expect(init("eu", "old")).rejects.toThrow("cannot copy each other");

    await init("ap", "eu");
    await init("sa");
    await init("eu", "ap", "sa");
    await init("sa", "ap", "eu");
    await expect(init("ap", "us")).rejects.toThrow("cannot copy each other");
  });
});

async function* nothing(): AsyncGenerator<Uint8Array> {
  yield Uint8Array.of(0);
}
