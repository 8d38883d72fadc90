/** `vc status` and `vc doctor` with the workers of a site, on a real NATS server. */
import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { expect, it, onTestFinished, vi } from "vitest";

import { Commands } from "./support/cluster.js";
import { runCommand } from "./support/in-process.js";
import { OwnSite } from "./support/own-site.js";
import { freePorts, Serving } from "./support/processes.js";

it.skipIf(natsVersion === undefined)(
  `workers are well if they serve all parts, and a missing one is found${skipped}`,
  async () => {
    const site = await OwnSite.start();
    onTestFinished(() => site.stop());
    for (const key of ["lunch", "color", "city"]) await site.vc("update", key, "x");

    // Workers look for entries of other parts every few seconds.
    const lags = async () =>
      (await site.json("status")).document.servers.map(({ lag }: { lag: number }) => lag);
    await expect.poll(lags, { interval: 500 }).toEqual([0, 0]);
    const status = await site.vc("status");
    expect(status).toMatchObject({ code: 0, stderr: "" });
    expect(status.stdout).toMatch(/ eu, parts 0-31 of 64\n.* eu, parts 32-63 of 64\n/);
    expect(status.stdout).toMatch(/\nlog +s1 +s2\neu~\S+ +\d+ +\d+\n$/);

    const doctor = await site.json("doctor");
    const inCluster = doctor.document.findings.filter(({ section }: any) => section !== "machine");
    // The NATS servers of a test have the default max_payload, and `vc` warns about that.
    const others = inCluster.filter(({ check }: any) => check !== "nats");
    expect(others.filter(({ verdict }: any) => verdict !== "ok")).toEqual([]);
    expect(inCluster).toContainEqual(
      expect.objectContaining({
        check: "nats",
        verdict: "warning",
        hint: "Set max_payload: 2MB in the configuration of all NATS servers.",
      }),
    );
    expect(inCluster).toContainEqual(
      expect.objectContaining({ message: "Workers serve all 64 parts of site eu" }),
    );

    await site.serving.pop()?.stop();
    const start = `vc serve ${site.flags.join(" ")} --worker 2/2`;
    for (const command of ["status", "doctor"]) {
      const { stdout, stderr } = await site.vc(command);
      expect(stdout + stderr).toContain("serves these parts of site eu: 32 to 63.");
      expect(stdout + stderr).toContain(start);
    }
  },
);

it.skipIf(natsVersion === undefined).each([1, 3])(
  `a full store of %i NATS servers is named as the cause, until there is room again${skipped}`,
  async (count) => {
    const nats = await NatsCluster.start({ count });
    onTestFinished(() => nats.stop());
    const limit = async (max_file_store: number) => {
      await nats.kill();
      for (const { config } of nats.servers) Object.assign(config.jetstream, { max_file_store });
      await nats.start();
    };
    await limit(300_000);
    const flags = ["--nats", nats.addresses.join(), "--site", "eu"];
    expect(await runCommand(["site init", ...flags, "--replicas", `${count}`])).toMatchObject({
      code: 0,
    });
    const site = new Commands(await freePorts(1));
    const worker = new Serving(...flags, "--ports", ...site.ports);
    onTestFinished(async () => void (await worker.stop()));
    await worker.event("ready");
    const problems = async () => {
      const { findings } = (await site.json("doctor", "--admin-ports", "none")).document;
      return findings.filter(
        ({ section, verdict }: any) => section === "cluster" && verdict === "problem",
      );
    };
    const update = () => site.vc("update", "big", "x".repeat(100_000), "--timeout", "3000");
    const patient = { timeout: 120_000, interval: 500 };

    await vi.waitFor(async () => {
      await update();
      expect(await problems()).toMatchObject([
        {
          message: expect.stringContaining("store of NATS is full"),
          hint: expect.stringContaining("max_file_store"),
        },
      ]);
    }, patient);
    await limit(1e9);
    await vi.waitFor(async () => {
      expect(await update()).toMatchObject({ code: 0 });
      expect(await problems()).toEqual([]);
    }, patient);
  },
  300_000,
);
