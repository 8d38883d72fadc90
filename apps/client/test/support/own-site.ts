/**
 * A site on a NATS server, with workers as users start them.
 */
import { listenError } from "@vclock/toolkit/ports";
import { NatsCluster, SITE_SERVERS } from "@vclock/toolkit/nats";

import { Commands } from "./cluster.js";
import { runCommand } from "./in-process.js";
import { freePorts, Serving } from "./processes.js";

/** A free port whose default admin port is free, too. */
async function portWithPage(): Promise<string> {
  for (;;) {
    const [port = ""] = await freePorts(1);
    const page = { host: "127.0.0.1", port: Number(port) - 1_000 };
    if ((await listenError(page)) === undefined) return port;
  }
}

/** Two workers, s1 and s2, with half of the keys each. */
export class OwnSite extends Commands {
  readonly serving: Serving[] = [];
  /** The flags of `vc` for this site. */
  readonly flags: readonly string[];

  private constructor(
    ports: readonly string[],
    readonly nats: NatsCluster,
  ) {
    super(ports);
    this.flags = ["--nats", `nats://${nats.addresses[0]}`, "--site", "eu"];
  }

  static async start(): Promise<OwnSite> {
    const nats = await NatsCluster.start({ count: SITE_SERVERS });
    const site = new OwnSite([await portWithPage(), await portWithPage()], nats);
    const { code, stderr } = await runCommand([
      "site init",
      ...site.flags,
      "--replicas",
      `${SITE_SERVERS}`,
    ]);
    if (code !== 0) throw new Error(stderr);
    await Promise.all([site.serve(1), site.serve(2)]);
    return site;
  }

  /** The page of s1. */
  get page(): string {
    return `http://localhost:${Number(this.ports[0]) - 1_000}/`;
  }

  /** Starts the first or the second worker, and waits until it is ready. */
  async serve(place: 1 | 2): Promise<void> {
    const port = this.ports[place - 1] ?? "";
    const own = ["--ports", port, "--admin-ports", String(Number(port) - 1_000)];
    const worker = new Serving("--worker", `${place}/2`, ...this.flags, ...own);
    this.serving[place - 1] = worker;
    await worker.event("ready");
  }

  async stop(): Promise<void> {
    await Promise.all(this.serving.map((worker) => worker.stop()));
    await this.nats.stop();
  }
}
