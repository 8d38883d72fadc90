import { describe, expect, it } from "vitest";

import { resolveSettings } from "../settings/settings.js";
import { DEFAULT_CALL } from "../cli/suggestions.js";
import { checkWorkerName, planWorker, withPort, type WorkerFlags } from "./worker.js";

const NATS = "nats://localhost:4222";

function plan(flags: Partial<WorkerFlags>, env: Readonly<Record<string, string>> = {}) {
  const settings = resolveSettings({ data: "/data" }, env, "/");
  const all = { memory: false, "log-level": "info", site: "eu", ...flags };
  const [worker] = planWorker(settings, NATS, all);
  if (worker === undefined) throw new Error("no worker");
  return { settings, worker };
}

describe("a worker", () => {
  it.each<[Partial<WorkerFlags>, name: string, port: number, parts?: string]>([
    [{}, "s1", 9990],
    [{ worker: "1/8" }, "s1", 9990, "1/8"],
    [{ worker: "2/8" }, "s2", 9980, "2/8"],
    [{ worker: "4/8" }, "s4", 9970, "4/8"],
    [{ worker: "99/99" }, "s99", 9020, "99/99"],
    [{ "serve-parts": "0-15" }, "s1", 9990, "0-15"],
    [{ "serve-parts": "2-31" }, "s3", 9999, "2-31"],
    [{ "serve-parts": "32-63" }, "s33", 9680, "32-63"],
  ])("%j is %s at port %i", (flags, name, port, parts) => {
    const { worker } = plan(flags);
    expect(worker).toMatchObject({
      name,
      listen: { host: "localhost", port },
      admin: { port: port - 1_000 },
      dataDir: `/data/eu/${name}`,
      options: { members: [{ name, port }], site: { nats: [NATS], name: "eu", parts } },
    });
    expect(worker.options.dataDir).toBe(worker.dataDir);
  });

  it("has its place in the user's list of servers, or the only address there", () => {
    const listed = { VC_SERVERS: "a=h:1001,b=h:1002" };
    expect(plan({ worker: "2/2" }, listed).worker.listen).toEqual({ host: "h", port: 1002 });
    const { name, listen } = plan({ worker: "7/8" }, { VC_SERVERS: "h:1001" }).worker;
    expect([name, listen.port]).toEqual(["s7", 1001]);
    expect(() => plan({ worker: "3/3" }, listed)).toThrow("there is no server 3 in the list");
  });

  it("says which of the HTTP ports of all workers is its own", () => {
    const flags = { worker: "2/3", "http-ports": ["8001", "8002", "8003"] };
    expect(() => plan(flags, { VC_SERVERS: "h:1001,h:1002,h:1003" })).toThrow(
      expect.objectContaining({
        message: "--http-ports has 3 values, but this command starts only one worker.",
        hint: "Give only the HTTP port of this worker:  --http-ports 8002",
      }),
    );
  });

  it.each([
    [{ worker: "0/8" }, "--worker"],
    [{ worker: "9/8" }, "--worker"],
    [{ worker: "2" }, "--worker"],
    [{ "serve-parts": "3-1" }, "--serve-parts"],
    [{ "serve-parts": "all" }, "--serve-parts"],
    [{ nats: "http://localhost" }, "--nats"],
  ])("%j: says which flag is wrong", (flags, flag) => {
    const { nats = NATS, ...others } = flags as Partial<WorkerFlags>;
    const all = { memory: true, "log-level": "info", ...others };
    expect(() => planWorker(resolveSettings({}, {}, "/"), nats, all)).toThrow(flag);
  });

  it.each([
    ["s5=h:1001", "the name s5 is ignored. This worker is s2"],
    ["s1=h:1001", "the name s1 is ignored. This worker is s2"],
    ["s2=h:1001", undefined],
    ["w5=h:1001", undefined],
    ["h:1001", undefined],
    ["s5=h:1001,s6=h:1002", undefined],
  ])("has the name in %s, or warns", (VC_SERVERS, warning) => {
    const { settings, worker } = plan({ worker: "2/2" }, { VC_SERVERS });
    const warnings: string[] = [];
    checkWorkerName(settings, [worker], { VC_SERVERS }, (message) => warnings.push(message));
    expect(warnings).toEqual(warning ? [expect.stringContaining(warning)] : []);
  });

  it("that is not in the default list: suggested commands have its port", () => {
    const flagsFor = (worker: string): readonly string[] => {
      const { settings, worker: planned } = plan({ worker });
      return withPort(DEFAULT_CALL, settings, [planned]).flags.map(({ text }) => text);
    };
    expect(flagsFor("3/8")).toEqual([]);
    expect(flagsFor("4/8")).toEqual(["--ports 9970"]);
  });
});
