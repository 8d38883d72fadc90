import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { sayHello } from "../src/chaos/intruder.js";
import { Cluster, CLUSTER_NAME } from "../src/cluster/cluster.js";
import { Reaper } from "../src/cluster/reaper.js";

const dir = mkdtempSync(join(tmpdir(), "vc-driver-intruder-"));
const clusterSecretFile = join(dir, "secret");
writeFileSync(clusterSecretFile, "0123456789".repeat(4));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

// Without a secret, the intruder succeeds. So the chaos run would notice.
test.each([
  ["refused by a server with a cluster secret", "refusal", { clusterSecretFile }],
  ["accepted by a server without one", "hello", {}],
])("an intruder is %s", async (_what, answer, options) => {
  const reaper = new Reaper();
  const cluster = await Cluster.open({ servers: 2, tuning: {}, ...options }, reaper);
  onTestFinished(async () => {
    await cluster.close();
    await reaper.close();
    rmSync(cluster.dir, { recursive: true, force: true });
  });
  await cluster.start(1);
  const intrusion = {
    port: cluster.port(1) ?? 0,
    cluster: CLUSTER_NAME,
    as: "s1",
    dialled: "s2",
  };
  for (const hasProofs of [false, true]) {
    expect(await sayHello({ ...intrusion, hasProofs })).toBe(answer);
  }
});
