/** `vc status` and `vc doctor` with the workers of a site, on a real NATS server. */
import { natsVersion, skipped } from "@vclock/toolkit/nats";
import { expect, it, onTestFinished } from "vitest";

import { OwnSite } from "./support/own-site.js";
import { until } from "./support/processes.js";

it.skipIf(natsVersion === undefined)(
  `workers are well if they serve all parts, and a missing one is found${skipped}`,
  async () => {
    const site = await OwnSite.start();
    onTestFinished(() => site.stop());
    for (const key of ["lunch", "color", "city"]) await site.vc("update", key, "x");

    // Workers look for entries of other parts every few seconds.
    const lags = async () =>
      (await site.json("status")).document.servers.map(({ lag }: { lag: number }) => lag);
    await until(async () => (await lags()).every((lag: number) => lag === 0));
    const status = await site.vc("status");
    expect(status).toMatchObject({ code: 0, stderr: "" });
    expect(status.stdout).toMatch(/ eu, parts 0-31 of 64\n.* eu, parts 32-63 of 64\n/);
    expect(status.stdout).toMatch(/\nlog +s1 +s2\neu~\S+ +\d+ +\d+\n$/);

    const doctor = await site.json("doctor");
    const inCluster = doctor.document.findings.filter(({ section }: any) => section !== "machine");
    // The NATS server of a test is alone, and `vc` warns about that.
    const others = inCluster.filter(({ check }: any) => check !== "nats");
    expect(others.filter(({ verdict }: any) => verdict !== "ok")).toEqual([]);
    expect(inCluster).toContainEqual(
      expect.objectContaining({
        check: "nats",
        verdict: "warning",
        hint: "Use three NATS servers, and 3 replicas.",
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
