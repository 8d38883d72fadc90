// Holds what deploy/ names to the truth: flags, ports, paths and times are those of vc, metrics
// those of a running server.
import { execFile, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { validate as validateDockerfile } from "dockerfile-utils";
import { StatefulSet } from "kubernetes-models/apps/v1/StatefulSet";
import { NetworkPolicy } from "kubernetes-models/networking.k8s.io/v1/NetworkPolicy";
import { PodDisruptionBudget } from "kubernetes-models/policy/v1/PodDisruptionBudget";
import { Service } from "kubernetes-models/v1/Service";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse, parseAllDocuments } from "yaml";

import { freePorts } from "../../packages/toolkit/src/ports.js";
import {
  container,
  dockerfile,
  healthcheck,
  objects,
  pod,
  read,
  statefulSet,
} from "./deploy-files.js";
import { readJson, root, workspaceDirs } from "../lib.mjs";

const unit = read("deploy/systemd/vclock@.service");
const compose = parse(read("deploy/docker-compose.yml"), { merge: true });

/** The JSON list after a word of the Dockerfile's. */
function list(word: string): string[] {
  return JSON.parse(
    new RegExp(`^ *${word} (\\[.*\\])$`, "m").exec(dockerfile.replaceAll("\\\n", ""))?.[1] ?? "",
  );
}

/** What a line of the unit says. */
function setting(name: string): string {
  return new RegExp(`^${name}=(.*)$`, "m").exec(unit)?.[1] ?? "";
}

/** A constant of a source file. */
function constant(path: string, name: string): number {
  const text = new RegExp(`\\b${name}(?: =|:) ([\\d_]+)`).exec(read(path))?.[1] ?? "";
  return Number(text.replaceAll("_", ""));
}

/** The members that a VC_SERVERS lists. */
function members(text: string): { name: string; host: string; port: string }[] {
  return text.split(",").map((member) => {
    const [, name = "", host = "", port = ""] = /^([^=]+)=(.+):(\d+)$/.exec(member) ?? [];
    return { name, host, port };
  });
}

const [execStart = "", ...unitArguments] = setting("ExecStart").split(" ");
const commands: Record<string, string[]> = {
  "deploy/Dockerfile": list("CMD"),
  "deploy/systemd": unitArguments,
  "deploy/kubernetes": container.args,
  ...Object.fromEntries(
    Object.entries<{ command: string[] }>(compose.services).map(([name, { command }]) => [
      `deploy/docker-compose.yml ${name}`,
      command,
    ]),
  ),
};

/** vc waits so long for a server that it has told to stop. */
const stopWithinMs = constant("packages/toolkit/src/server-process.ts", "STOP_WITHIN_MS");
const port = constant("apps/client/src/settings/address.ts", "port");
const adminPort = port - constant("apps/client/src/settings/http-ports.ts", "ADMIN_PORT_BELOW");

describe("what starts a server", () => {
  it.each(Object.entries(commands))("%s: has flags that vc serve has", (_, [command, ...words]) => {
    const { flags } = readJson("apps/client/oclif.manifest.json").commands[command ?? ""];
    const given = words.filter((word) => word.startsWith("--")).map((word) => word.slice(2));
    expect(given).toEqual(expect.arrayContaining(["only", "data", "json", "log-format"]));
    for (const flag of given) expect(Object.keys(flags)).toContain(flag);
    expect(words[words.indexOf("--data") + 1]).toBe("/var/lib/vclock");
  });

  it("waits longer for the end than vc waits for its server", () => {
    const seconds = [
      setting("TimeoutStopSec"),
      pod.terminationGracePeriodSeconds,
      compose["x-server"].stop_grace_period.replace("s", ""),
    ].map(Number);
    expect(stopWithinMs).toBeGreaterThan(0);
    for (const each of seconds) expect(each * 1_000).toBeGreaterThan(stopWithinMs);
  });

  it("leaves descriptors for as many connections as a server takes", () => {
    const limits = "apps/server/src/config/limits.ts";
    const wanted = constant(limits, "clientsMax") + constant(limits, "strangersMax") + 64;
    expect(wanted).toBeGreaterThan(64);
    expect(Number(setting("LimitNOFILE"))).toBeGreaterThan(wanted);
    expect(compose["x-server"].ulimits.nofile).toBeGreaterThan(wanted);
  });
});

describe("deploy/Dockerfile", () => {
  it("is well formed", () => {
    expect(validateDockerfile(dockerfile)).toEqual([]);
  });

  it("builds by scripts that are there, and links to vc", () => {
    for (const [, script = ""] of dockerfile.matchAll(/\b(scripts\/[\w-]+\.mjs)/g)) read(script);
    const { name, bin } = readJson("apps/client/package.json");
    expect(dockerfile.match(/--filter[= ]\S+/g)).toEqual([`--filter=${name}`, `--filter ${name}`]);
    expect(dockerfile).toContain(`/opt/vclock/${bin.vc} /usr/local/bin/vc`);
  });

  it("is given every workspace package, and what they are built with", () => {
    const ignored = read("deploy/Dockerfile.dockerignore")
      .split("\n")
      .filter((line) => line !== "" && !line.startsWith("#"));
    const needed = [...workspaceDirs(), "package.json", "pnpm-lock.yaml", "turbo.json", "scripts"];
    const isHidden = (path: string): boolean =>
      ignored.some((entry) => `${path}/`.startsWith(`${entry}/`));
    expect(isHidden("deploy/README.md")).toBe(true);
    expect(needed.filter((path) => isHidden(path))).toEqual([]);
  });

  it("exposes the ports that it listens on", () => {
    expect(members(/VC_SERVERS=(.*)/.exec(dockerfile)?.[1] ?? "")).toEqual([
      { name: "s1", host: "localhost", port: String(port) },
    ]);
    expect(dockerfile).toContain(`\nEXPOSE ${port} ${adminPort}\n`);
  });
});

describe("deploy/docker-compose.yml", () => {
  it("builds its one image once, and pulls it from no registry", () => {
    expect(Object.values(compose.services)).toMatchObject([
      { image: "vclock", pull_policy: "build", build: { dockerfile: "deploy/Dockerfile" } },
      { image: "vclock", pull_policy: "never" },
      { image: "vclock", pull_policy: "never" },
    ]);
    expect(compose["x-server"]).not.toHaveProperty("build");
  });

  it("gives each server its name, host and disk, and publishes the default ports on loopback", () => {
    const names = Object.keys(compose.services);
    const listed = members(compose["x-server"].environment.VC_SERVERS);
    expect(listed.map(({ name }) => name)).toEqual(names);
    const source = read("apps/client/src/settings/address.ts");
    const ports = [...source.matchAll(/host: "localhost", port: (\d+)/g)].map(([, own]) =>
      Number(own),
    );
    expect(listed.every(({ name, host }) => name === host)).toBe(true);
    for (const [place, name] of names.entries()) {
      const service = compose.services[name];
      const own = ports[place] ?? 0;
      expect(service.command.slice(0, 3)).toEqual(["serve", "--only", name]);
      expect(service.command.toSpliced(2, 1)).toEqual(list("CMD").toSpliced(2, 1));
      expect(service.volumes).toEqual([`${name}:/var/lib/vclock`]);
      expect(service.ports).toEqual([
        `127.0.0.1:${own}:${port}`,
        `127.0.0.1:${own - port + adminPort}:${adminPort}`,
      ]);
    }
    expect(ports).toHaveLength(names.length);
  });
});

describe("deploy/systemd", () => {
  it("allows Node's pkey_alloc, and kills the server for no other system call", () => {
    expect(setting("SystemCallFilter").split(" ")).toContain("@pkey");
    expect(setting("SystemCallErrorNumber")).toBe("EPERM");
  });

  it("starts the instance, in the folder that it may write, with the default cluster", () => {
    expect(execStart).toBe("/usr/local/bin/vc");
    expect(unitArguments.slice(0, 3)).toEqual(["serve", "--only", "%i"]);
    expect(`/var/lib/${setting("StateDirectory")}`).toBe(setting("WorkingDirectory"));
    const env = read(setting("EnvironmentFile").replace("/etc/vclock/", "deploy/systemd/"));
    const listed = members(/^VC_SERVERS=(.*)$/m.exec(env)?.[1] ?? "");
    expect(listed.map((member) => member.port)).toEqual(["9990", "9980", "9999"]);
    expect(setting("WantedBy")).toBe(setting("PartOf"));
    expect(read("deploy/systemd/vclock.sysusers")).toContain(`\nu ${setting("User")} `);
  });
});

describe("deploy/kubernetes", () => {
  const models = { Service, StatefulSet, PodDisruptionBudget, NetworkPolicy } as const;

  it.each(objects.map((object) => [object.kind as keyof typeof models, object]))(
    "%s is what Kubernetes takes for one",
    (kind, object) => {
      expect(() => new models[kind](object).validate()).not.toThrow();
      const wrong = { ...object, metadata: { ...object.metadata, labels: { on: true } } };
      expect(() => new models[kind](wrong).validate()).toThrow(/labels/);
    },
  );

  it.each(["vclock.yaml", "site/workers.yaml"])("%s lets clients reach both ports", (file) => {
    const all = parseAllDocuments(read(`deploy/kubernetes/${file}`)).map((one) => one.toJS());
    expect(all.find(({ kind }) => kind === "NetworkPolicy").spec.ingress).toContainEqual({
      from: [{ podSelector: { matchLabels: { "vclock-client": "true" } } }],
      ports: [{ port: "vclock" }, { port: "admin" }],
    });
  });

  it("names pods as the members are named, where they are found", () => {
    const { name, namespace } = statefulSet.metadata;
    expect(namespace).toBeUndefined();
    const { value } = container.env.find((one: { name: string }) => one.name === "VC_SERVERS");
    const pods = Array.from({ length: statefulSet.spec.replicas }, (_, i) => `${name}-${i}`);
    const service = `.${statefulSet.spec.serviceName}`;
    expect(members(value)).toEqual(
      pods.map((own) => ({ name: own, host: own + service, port: String(port) })),
    );
    expect(container.args.slice(0, 3)).toEqual(["serve", "--only", "$(POD_NAME)"]);
  });

  it("selects its pods everywhere, and has the same ports everywhere", () => {
    const { labels } = statefulSet.spec.template.metadata;
    for (const { kind, spec } of objects) {
      const selector = spec.podSelector ?? spec.selector;
      expect(selector.matchLabels ?? selector, kind).toEqual(labels);
    }
    const ports = [
      { name: "vclock", containerPort: port },
      { name: "admin", containerPort: adminPort },
    ];
    expect(container.ports).toEqual(ports);
    expect(objects.find(({ kind }) => kind === "Service").spec.ports).toEqual(
      ports.map((one) => ({ name: one.name, port: one.containerPort, targetPort: one.name })),
    );
  });
});

describe("a server that is started as the image starts it", async () => {
  const dir = mkdtempSync(join(tmpdir(), "vc-deploy-"));
  const [own, ownAdmin = 0] = await freePorts(2);
  let server: ReturnType<typeof spawn>;
  let exit: Promise<number | null>;
  const admin = (path: string) => fetch(`http://127.0.0.1:${ownAdmin}${path}`);

  beforeAll(async () => {
    const values: Record<string, string> = { "0.0.0.0": "127.0.0.1", "/var/lib/vclock": dir };
    const words = list("CMD").map((word) => values[word] ?? word);
    const all = [join(root, "apps/client/bin/run.js"), ...words, "--admin-ports", `${ownAdmin}`];
    server = spawn(process.execPath, all, {
      env: { ...process.env, VC_SERVERS: `s1=localhost:${own}` },
      stdio: ["ignore", "pipe", "inherit"],
    });
    exit = new Promise((resolve) => server.once("exit", resolve));
    await new Promise<void>((resolve, reject) => {
      let said = "";
      server.stdout?.setEncoding("utf8").on("data", (text: string) => {
        said += text;
        if (said.includes('"event":"ready"')) resolve();
      });
      server.once("exit", (code) => reject(new Error(`ended with ${code}: ${said}`)));
    });
  });
  afterAll(() => {
    server.kill("SIGKILL");
    rmSync(dir, { recursive: true });
  });

  it("is well by HEALTHCHECK, which fails where nothing answers", async () => {
    const check = (at: number) => promisify(execFile)(process.execPath, healthcheck(at));
    await check(ownAdmin);
    await expect(check(1)).rejects.toMatchObject({ code: 1 });
  });

  it("answers all probes", async () => {
    const probes = ["startupProbe", "livenessProbe", "readinessProbe"].map((one) => container[one]);
    for (const { httpGet } of probes) {
      expect(httpGet.port).toBe("admin");
      expect((await admin(httpGet.path)).status).toBe(200);
    }
    expect((await admin("/nowhere")).status).toBe(404);
  });

  it("has the metrics that alerts and dashboard ask for", async () => {
    const text = await (await admin("/metrics")).text();
    const known = new Set<string>();
    for (const [, name = "", type] of text.matchAll(/^# TYPE (\S+) (\S+)$/gm)) {
      const parts = type === "histogram" ? ["_bucket", "_count", "_sum"] : [""];
      for (const part of parts) known.add(name + part);
    }
    const dashboard = read("deploy/grafana/vclock.json");
    // The test of `vc site retire` looks up the metrics of a site's alerts at a worker.
    const [ofCluster = ""] = read("deploy/prometheus/alerts.yml").split("- name: vclock-site");
    const rules = ofCluster + read("deploy/prometheus/alerts.test.yml");
    known.add("vclock_log_position");
    const pattern = /\b(?:vclock|process|nodejs)_[a-z_]+(?=[{[)\s,]| [<>=]|'|"|$)/gm;
    for (const source of [dashboard, rules]) {
      const asked = new Set(Array.from(source.matchAll(pattern), ([name]) => name));
      expect(asked.size).toBeGreaterThan(8);
      expect([...asked].filter((name) => !known.has(name))).toEqual([]);
    }
    const { groups } = parse(read("deploy/prometheus/alerts.yml"));
    for (const { alert, expr, labels, annotations } of groups.flatMap(
      (group: any) => group.rules,
    )) {
      expect([alert, labels.severity], alert).toEqual([
        expect.stringMatching(/^Vclock/),
        expect.stringMatching(/^(?:critical|warning|info)$/),
      ]);
      expect(expr, alert).toMatch(/vclock/);
      expect(annotations.summary, alert).toBeDefined();
    }
  });

  it("ends with 0 soon after SIGTERM", async () => {
    const started = performance.now();
    server.kill("SIGTERM");
    expect(await exit).toBe(0);
    expect(performance.now() - started).toBeLessThan(stopWithinMs);
  });
});
