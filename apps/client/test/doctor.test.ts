/**
 * `vc doctor` without servers. `failures.long.test.ts` has it with servers.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, expect, it } from "vitest";

import { runCommand, runJson } from "./support/in-process.js";
import { freePorts } from "./support/processes.js";

const dir = mkdtempSync(join(tmpdir(), "vc-doctor-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

it("no server runs: the exit code is 1, and the report has the command that starts it", async () => {
  const [port = ""] = await freePorts(1);
  const { code, stdout } = await runCommand(["doctor", "--data", dir, "--ports", port]);
  expect(code).toBe(1);
  expect(stdout).toContain(`s1 does not answer: nothing listens at localhost:${port}.`);
  expect(stdout).toContain(`vc serve --only s1 --data ${dir} --ports ${port}`);
  expect(stdout).toMatch(/\n\d problems, .* passed\.\n$/);
});

it("an invalid config file is a problem, and no server is asked", async () => {
  const config = join(dir, "wrong.json");
  writeFileSync(config, '{ "servers": ["localhost"] }');
  const { code, document } = await runJson(["doctor", "--config", config]);
  expect({ code, configFile: document.configFile }).toEqual({ code: 1, configFile: config });
  expect(document.findings).toContainEqual(
    expect.objectContaining({
      check: "config",
      verdict: "problem",
      message: `${config}: servers[0]: "localhost" is not host:port`,
    }),
  );
  expect(document.findings.filter(({ section }: any) => section !== "machine")).toEqual([]);
});

it("an invalid flag is wrong usage", async () => {
  const { code, document } = await runJson(["doctor", "--ports", "x"]);
  expect(code).toBe(2);
  expect(document).toMatchObject({ error: { code: "VC_USAGE" } });
});
