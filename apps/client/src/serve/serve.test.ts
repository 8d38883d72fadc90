import { createServer, type AddressInfo } from "node:net";

import { describe, expect, it } from "vitest";

import { resolveSettings } from "../settings/settings.js";
import { callOf, DEFAULT_CALL } from "../cli/suggestions.js";
import { makeStyle } from "../cli/style.js";
import { showLogLine } from "./log-line.js";
import { planServers, type ServeFlags } from "./plan.js";
import { checkPorts } from "./ports.js";
import { firstCommands, howToSeeMore, restartCommand } from "./suggest.js";

const flags: ServeFlags = { memory: false, "log-level": "info" };
const settings = resolveSettings({ ports: ["9990", "9980", "999"] }, {}, "/srv");

describe("the plan", () => {
  it("gives each server its own folder, and an admin port 1000 below its port where there is one", () => {
    const plans = planServers(settings, flags);
    expect(
      plans.map(({ name, listen, admin, dataDir }) => ({ name, listen, admin, dataDir })),
    ).toEqual([
      {
        name: "s1",
        listen: { host: "localhost", port: 9990 },
        admin: { host: "localhost", port: 8990 },
        dataDir: "/srv/.vclock/s1",
      },
      {
        name: "s2",
        listen: { host: "localhost", port: 9980 },
        admin: { host: "localhost", port: 8980 },
        dataDir: "/srv/.vclock/s2",
      },
      {
        name: "s3",
        listen: { host: "localhost", port: 999 },
        admin: null,
        dataDir: "/srv/.vclock/s3",
      },
    ]);
  });

  it("starts only those that were named, and tells them of all", () => {
    const plans = planServers(settings, { ...flags, only: ["s3", "1"], memory: true });
    expect(plans.map((plan) => plan.name)).toEqual(["s1", "s3"]);
    expect(plans[0]?.options).toMatchObject({ name: "s1", dataDir: null, cluster: "vclock" });
    expect(plans[0]?.options.members.map((member) => member.name)).toEqual(["s1", "s2", "s3"]);
  });

  it("leaves it to the servers how many events they keep, unless told", () => {
    const kept = (given: Partial<ServeFlags>) =>
      planServers(settings, { ...flags, ...given })[0]?.options.traceEvents;
    expect([kept({}), kept({ "trace-events": 0 })]).toEqual([undefined, 0]);
  });

  it("names the web pages that may use the servers, by their origin", () => {
    const allow = (origin: string) =>
      planServers(resolveSettings({ "allow-origin": [origin] }, {}, "/"), flags);
    const origin = "https://app.example";
    for (const each of [origin, "capacitor://localhost", "moz-extension://*"])
      expect(allow(each)[0]?.options.allowedOrigins).toEqual([each]);
    for (const wrong of ["*", "app.example", `${origin}/`]) {
      expect(() => allow(wrong)).toThrow(/is not an origin/);
    }
  });

  it("takes origins, proxies and the public port from variables", () => {
    const env = {
      VC_ALLOWED_ORIGINS: "https://a.example, https://b.example",
      VC_TRUSTED_PROXIES: "::1,10.0.0.0/8",
      VC_PUBLIC_LISTEN: "[::1]:7990",
    };
    const plan = (more: object, only = ["s2"]) =>
      planServers(resolveSettings({}, { ...env, ...more }, "/"), { ...flags, only });
    expect(plan({})[0]?.options).toMatchObject({
      allowedOrigins: ["https://a.example", "https://b.example"],
      trustedProxies: ["::1", "10.0.0.0/8"],
    });
    expect(plan({})[0]?.options.publicListen).toEqual({ host: "::1", port: 7990 });
    expect(() => plan({}, ["s1", "s2"])).toThrow(/cannot share the public port/);
    for (const [name, wrong] of [
      ["VC_ALLOWED_ORIGINS", "app.example"],
      ["VC_TRUSTED_PROXIES", "10.0.0.0/33"],
      ["VC_TRUSTED_PROXIES", "proxy.example"],
      ["VC_PUBLIC_LISTEN", "7990"],
    ] as const)
      expect(() => plan({ [name]: wrong })).toThrow(`${name}: "${wrong}" is not`);
  });

  it("gives each server the allowed hosts of the flag, or else of the variable", () => {
    const env = { VC_ALLOWED_HOSTS: "kv.example, {name}.kv.example" };
    const hostsOf = (given: object) =>
      planServers(resolveSettings(given, env, "/"), flags)[1]?.options.allowedHosts;
    expect(hostsOf({})).toEqual(["kv.example", "s2.kv.example"]);
    expect(hostsOf({ "allow-host": ["lb"] })).toEqual(["lb"]);
  });

  it("gives each server the limits of flags and variables", () => {
    const env = { VC_MAX_CLIENTS: "7", VC_MAX_WATCHES: "8", VC_MAX_BUFFER_BYTES: "8000000000" };
    const given = { "max-clients": 5, "max-requests": 6 };
    expect(planServers(resolveSettings(given, env, "/"), flags)[1]?.options).toMatchObject({
      limits: { clientsMax: 5, clientBytesMax: 8_000_000_000 },
      tuning: { watchesMax: 8, waitingRequestsMax: 6 },
    });
    expect(() => resolveSettings({}, { VC_MAX_WATCHES: "0" }, "/")).toThrow("VC_MAX_WATCHES");
  });

  it("has merge rules by prefix", () => {
    const rulesOf = (...merge: string[]) =>
      planServers(settings, { ...flags, merge })[0]?.options.mergeRules;
    expect(rulesOf("cart:=union", "a=b=largest")).toEqual({ "cart:": "union", "a=b": "largest" });
    for (const wrong of ["cart:", "union", "cart:=newest"])
      expect(() => rulesOf(wrong)).toThrow(/is not a prefix and a rule/);
  });

  it("listens where it is told to, while the others dial the host", () => {
    const [plan] = planServers(settings, {
      ...flags,
      bind: "0.0.0.0",
      "http-ports": ["none"],
    });
    expect(plan?.options.listen).toEqual({ host: "0.0.0.0", port: 9990 });
    expect(plan?.options.admin).toBeNull();
    expect(plan?.options.members[0]?.host).toBe("localhost");
  });

  it("keeps the page on an address of its own", () => {
    const binds = { bind: "0.0.0.0", "http-bind": "127.0.0.1" };
    const [plan] = planServers(settings, { ...flags, ...binds });
    expect(plan?.options.listen).toEqual({ host: "0.0.0.0", port: 9990 });
    expect(plan?.options.admin).toEqual({ host: "127.0.0.1", port: 8990 });
  });

  it.each([[["none"]], [["none", "none", "none"]]])("gives no admin port for %j", (words) => {
    const plans = planServers(settings, { ...flags, "http-ports": words });
    expect(plans.map(({ admin }) => admin)).toEqual([null, null, null]);
  });

  it("gives one server an admin port and another none", () => {
    const words = ["8001", "none", "8003"];
    const plans = planServers(settings, { ...flags, "http-ports": words });
    expect(plans.map(({ admin }) => admin?.port)).toEqual([8001, undefined, 8003]);
  });

  it.each<[Partial<ServeFlags>, RegExp]>([
    [{ only: ["s4"] }, /--only: unknown server "s4"/],
    [{ only: ["0"] }, /--only: unknown server "0"/],
    [{ "http-ports": ["1"] }, /--http-ports has 1 value for 3 servers/],
    [{ "http-ports": ["none", "none"] }, /--http-ports has 2 values for 3 servers/],
    [{ "http-ports": ["1", "nine", "2"] }, /"nine" is not a port/],
  ])("refuses %j", (more, message) => {
    expect(() => planServers(settings, { ...flags, ...more })).toThrow(message);
  });
});

it("a port that is taken is one clear error", async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
  const { port } = other.address() as AddressInfo;
  try {
    const taken = resolveSettings({ hosts: ["127.0.0.1"], ports: [String(port)] }, {}, "/");
    const plans = planServers(taken, { ...flags, "http-ports": ["none"] });
    await expect(checkPorts(plans)).rejects.toThrow(
      `s1 cannot listen on its port, 127.0.0.1:${port}: another program uses it.`,
    );
  } finally {
    other.close();
  }
});

describe("log lines", () => {
  it("are told in words, and with what the words leave out", () => {
    const line = JSON.stringify({
      level: 30,
      time: new Date(2026, 10, 22, 17, 4, 5, 6).getTime(),
      server: "s1",
      n: 3,
      event: "peer-up",
      msg: "s2 is up",
      peer: "s2",
      ms: 12,
    });
    expect(showLogLine(line, makeStyle(false))).toBe("17:04:05.006 s2 is up ms=12");
  });

  it("have a stack trace for what nobody thought of, and none for a name that is taken", () => {
    const failed = (code?: string): string => {
      const err = { type: "Error", message: "taken", stack: "Error: taken\n    at x.js:1", code };
      return JSON.stringify({
        level: 60,
        time: 0,
        event: "failed",
        msg: "stops at once: taken",
        err,
      });
    };
    expect(showLogLine(failed(), makeStyle(false))).toContain("at x.js:1");
    expect(showLogLine(failed("VC_SERVER_NAME_TAKEN"), makeStyle(false))).toMatch(/: taken$/);
  });

  it("stay as they are when they are no JSON, control characters aside", () => {
    expect(showLogLine("Segmentation \u001bfault", makeStyle(false))).toBe(
      "Segmentation \\x1bfault",
    );
  });
});

describe("what to type next", () => {
  it("names the cluster when it is not the default one", () => {
    const call = callOf(["--ports", "1", "2", "--data", "d"], {});
    expect(firstCommands(call).map((command) => command.line)).toEqual([
      "vc update color blue --ports 1 2",
      "vc update color red --context none --ports 1 2",
      "vc read color --ports 1 2",
    ]);
  });

  it("tells how to see more where little is logged", () => {
    expect(howToSeeMore("warn", "start")).toMatchInlineSnapshot(
      `"To see more of their logs: npm start -- --log-level info"`,
    );
    expect(howToSeeMore("silent", undefined)).toMatchInlineSnapshot(
      `"To see more of their logs, add --log-level info."`,
    );
    expect(howToSeeMore("info", "start")).toBeUndefined();
  });

  it("starts one server again with the same flags, from any folder, without the playground", () => {
    const argv = ["--ports", "1", "2", "--only", "s1", "s2", "--data", "d", "--json"];
    expect(restartCommand(DEFAULT_CALL, [...argv, "--playground"], ["s2"], "/my dir")).toBe(
      "vc serve --ports 1 2 --data '/my dir' --only s2",
    );
    expect(restartCommand(DEFAULT_CALL, ["--memory"], ["s2"], null)).toBe(
      "vc serve --memory --only s2",
    );
    const worker = ["--nats", "nats://localhost:4222", "--site", "eu", "--json"];
    expect(restartCommand(DEFAULT_CALL, worker, [], "/data")).toBe(
      "vc serve --nats nats://localhost:4222 --site eu --data /data",
    );
  });
});
