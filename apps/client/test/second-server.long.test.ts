/**
 * A second server of one name: what users see when their list of servers has a wrong address for a
 * server that runs.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, expect, it, onTestFinished } from "vitest";

import { runCommand } from "./support/in-process.js";
import { freePorts, Serving } from "./support/processes.js";

const dir = mkdtempSync(join(tmpdir(), "vc-second-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

it(
  "no command leads to a second s3 while the first runs at an address that is not in the list",
  {
    timeout: 60_000,
  },
  async () => {
    const [first = "", second = "", third = "", wrong = ""] = await freePorts(4);
    const right = ["--ports", first, second, third];
    const listOfS1 = ["--ports", first, second, wrong];
    const serve = (name: string, ports: readonly string[], data = "data"): Serving => {
      const serving = new Serving("--only", name, "--data", join(dir, data), ...ports);
      onTestFinished(async () => void (await serving.stop()));
      return serving;
    };
    const s1 = serve("s1", listOfS1);
    const s2 = serve("s2", right);
    const s3 = serve("s3", right);
    // New servers are ready when they have met both others: s3 has connected to s1.
    await Promise.all([s1, s2, s3].map((each) => each.event("ready")));
    await s2.stop();
    const own = ["--ports", third, "--consistency", "one"];
    expect((await runCommand(["update", "k", "v", ...own])).code).toBe(0);

    const read = await runCommand(["read", "k", "--server", "s3", ...listOfS1]);
    expect(read.stderr).toContain("If s3 runs at another address, do not start it again");
    const doctor = await runCommand(["doctor", ...listOfS1]);
    expect(doctor.stdout).toContain("it is running: s1 is connected to it");
    expect(doctor.stdout).not.toContain("serve --only s3");
    const again = await serve("s3", listOfS1, "other").ended;
    expect(again.code).toBe(1);
    expect(again.stderr).toContain("s3 is already running: s1 is connected to it.");

    await serve("s2", right).event("ready");
    for (const port of [first, second, third]) {
      const { stdout } = await runCommand(["read", "k", "--ports", port]);
      expect(stdout).toBe("v\n");
    }
  },
);
