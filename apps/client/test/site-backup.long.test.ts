/** `vc site backup` and `vc site restore`, with real workers. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import {
  CLUSTER_SERVERS,
  isNatsFrom,
  NatsCluster,
  natsVersion,
  skipped,
} from "@vclock/toolkit/nats";
import { expect, it, onTestFinished } from "vitest";

import { Commands } from "./support/cluster.js";
import { runCommand, runJson } from "./support/in-process.js";
import { freePorts, Serving } from "./support/processes.js";

const KEYS = ["color", "lunch", "visits", "session", "late"];

async function startNats(): Promise<string[]> {
  const nats = await NatsCluster.start({ count: CLUSTER_SERVERS });
  onTestFinished(() => nats.stop());
  return ["--nats", nats.addresses.join()];
}

it.skipIf(natsVersion === undefined).each([[[]], [["--compress"]]])(
  `a restored site has the same versions, with their times and users, with %j${skipped}`,
  async (flags: string[]) => {
    const dir = await mkdtemp(join(tmpdir(), "vc-site-backup-"));
    onTestFinished(() => rm(dir, { recursive: true }));
    const [port = "", httpPort = ""] = await freePorts(2);
    const access = ["--access-file", join(dir, "access.json")];
    const { document: ann } = await runJson(["access add", "ann", "--write", "", ...access]);
    const serve = async (nats: string[], data: string): Promise<Serving> => {
      const ports = ["--ports", port, "--admin-ports", httpPort];
      const own = ["--site", "eu", "--data", join(dir, data)];
      const worker = new Serving(...nats, ...own, ...ports, ...access);
      onTestFinished(async () => void (await worker.stop()));
      await worker.event("ready");
      return worker;
    };
    const tokenFile = join(dir, "token");
    await writeFile(tokenFile, ann.token);
    const commands = new Commands([port]);
    const vc = async (...words: string[]) => {
      const { code, document } = await commands.json(...words, "--token-file", tokenFile);
      expect(code, JSON.stringify(document)).toBe(0);
      return document;
    };
    const versions = async (): Promise<any[][]> => {
      const found = [];
      for (const key of KEYS) found.push((await vc("read", key)).versions);
      return found;
    };

    const old = await startNats();
    await runCommand(["site init", ...old, "--site", "eu", "--replicas", `${CLUSTER_SERVERS}`]);
    const first = await serve(old, "old");
    await vc("update", "color", "blue");
    for (const value of ["pizza", "sushi"]) await vc("update", "lunch", value, "--context", "none");
    await vc("add", "visits", "5");
    await vc("update", "session", "x", "--ttl", "1h");
    // It saves a snapshot when it stops.
    await first.stop();
    const second = await serve(old, "old");
    await vc("update", "late", "yes");
    const before = await versions();
    expect(before[0]?.[0].user ?? null).toBe(isNatsFrom(10) ? "ann" : null);
    const path = join(dir, "backup");
    const saved = await runJson(["site backup", path, ...old, "--site", "eu", ...flags]);
    expect(saved).toMatchObject({ code: 0, document: { site: "eu", path } });
    const { format } = JSON.parse(await readFile(join(path, "site.json"), "utf8"));
    expect(format).toBe(flags.length === 0 ? 1 : 3);
    await vc("delete", "color");
    await second.stop();

    const refused = await runCommand(["site restore", path, ...old]);
    expect(refused.code).toBe(2);
    expect(refused.stderr).toContain("has the log VC_eu already");
    const fresh = await startNats();
    expect(await runJson(["site restore", path, ...fresh])).toMatchObject(saved);
    await serve(fresh, "new");
    expect(withoutTtl(await versions())).toEqual(withoutTtl(before));
    await vc("update", "color", "green");
  },
  300_000,
);

function withoutTtl(versions: object[][]): object[] {
  return versions.flat().map((each) => Object.assign(each, { ttlMs: "ttlMs" in each }));
}
