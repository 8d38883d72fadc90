import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, it } from "vitest";

import { hintText, vc } from "../cli/hint.js";
import { callOf, DEFAULT_CALL } from "../cli/suggestions.js";
import { readRecords } from "../settings/local-servers/records.js";
import { workerStarts } from "../settings/local-servers/start-call.js";
import { resolveSettings } from "../settings/settings.js";
import { checkNoWorkers, rememberStart } from "./choose-data.js";
import { planServers } from "./plan.js";
import { planWorker } from "./worker.js";

const NATS = "nats://localhost:4222";
const COMMON = { memory: false, "log-level": "info" };

let dir: string;
let env: Readonly<Record<string, string>>;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-workers-"));
  env = { XDG_STATE_HOME: join(dir, "state") };
});
afterEach(() => rmSync(dir, { recursive: true }));

const settingsIn = (data?: string) => resolveSettings({ data }, {}, dir);

function hasRun(...folder: readonly string[]): void {
  mkdirSync(join(dir, ...folder), { recursive: true });
  writeFileSync(join(dir, ...folder, "data.mdb"), "");
}

/** Starts a worker, and ends it. */
function served(flags: readonly string[] = [], data = ".vclock"): void {
  const argv = ["--nats", NATS, "--site", "us", "--json", "--data", data, ...flags];
  const worker = flags[flags.indexOf("--worker") + 1];
  const settings = settingsIn(data);
  const plans = planWorker(settings, NATS, { ...COMMON, site: "us", worker });
  for (const { name } of plans) hasRun(data, "us", name);
  rememberStart({ settings }, plans, { call: callOf(argv, {}), argv }, env);
}

/** The hint of the commands for keys when no server answers. */
function hint(text = vc("serve"), folder?: string): string {
  const workers = workerStarts(DEFAULT_CALL, settingsIn(folder), readRecords(env));
  return hintText(text, { ...DEFAULT_CALL, workers });
}

describe("where a worker has run", () => {
  it("suggested commands start it again", () => {
    expect(hint()).toBe("vc serve");
    served();
    expect(hint()).toBe(`vc serve --nats ${NATS} --site us`);
    expect(hint(vc("serve", "--only", "s1"))).toBe(`vc serve --nats ${NATS} --site us`);
    expect(hint(vc("serve", "--only", "s2"))).toBe("vc serve --only s2");
    expect(hint(vc("serve"), "other")).toBe(
      `vc serve --nats ${NATS} --site us --data ${join(dir, ".vclock")}`,
    );
  });

  it("they start all workers, each in a terminal of its own", () => {
    served(["--worker", "1/2"]);
    served(["--worker", "2/2"]);
    const start = `vc serve --nats ${NATS} --site us --worker`;
    expect(hint()).toBe(`${start} 1/2\nIn another terminal:  ${start} 2/2`);
  });

  it("other servers take its place, unless they keep nothing", () => {
    served();
    const start = (memory: boolean): void => {
      const settings = settingsIn("other");
      const plans = planServers(settings, { ...COMMON, memory });
      rememberStart({ settings }, plans, { call: DEFAULT_CALL, argv: [] }, env);
    };
    start(true);
    expect(hint()).toContain("--site us");
    start(false);
    expect(hint()).toBe("vc serve");
  });

  it("they do not start it if its data is gone", () => {
    served();
    rmSync(join(dir, ".vclock"), { recursive: true });
    expect(hint()).toBe("vc serve");
  });
});

describe("a start of other servers where a worker has run", () => {
  const start = (data?: string) => () =>
    checkNoWorkers(
      settingsIn(data),
      data !== undefined,
      { call: DEFAULT_CALL, argv: ["--log-level", "warn"] },
      readRecords(env),
    );
  const error = (data?: string): unknown => {
    try {
      return start(data)();
    } catch (error) {
      return error;
    }
  };

  it("is rejected, and the hint has the command for each", () => {
    expect(start()).not.toThrow();
    served();
    expect(error()).toMatchObject({
      code: "VC_CONFIG",
      message: expect.stringMatching(/^s1 was a worker of site us\. /),
      hint: `To start the site again:  vc serve --nats ${NATS} --site us\nTo start other servers, in a new folder:  vc serve --log-level warn --data DIR`,
    });
    expect(start(".vclock")).toThrow("was a worker");
    expect(start("new")).not.toThrow();
  });

  it("is possible with the data that they had, if the user names its folder", () => {
    served();
    hasRun(".vclock", "s1");
    const data = join(dir, ".vclock");
    expect(error()).toMatchObject({ hint: expect.stringMatching(`the data .*--data ${data}$`) });
    expect(start(data)).not.toThrow();
  });
});
