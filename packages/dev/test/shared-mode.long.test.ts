/** Several users of one project. The tests of Vite and of `vc dev` run them as processes. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { freePorts } from "@vclock/toolkit/ports";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { DevMode, DevOptions } from "../src/mode/dev-mode.js";
import { resetData } from "../src/mode/folder.js";
import { findStarted, folderOf } from "../src/mode/project.js";
import { shareDevMode } from "../src/mode/shared-mode.js";
import { leaseDevMode } from "../src/plugin/shared-modes.js";
import { createProject, isolate, outcomeOf, signIn } from "./support/project.js";

const RULES = { "numbers/": { role: "backend" } } as const;
const APPS = { "apps/web/package.json": "{}", "apps/admin/package.json": "{}" };

beforeEach(() => void isolate());

async function share(dir: string, options: DevOptions = {}, warn = vi.fn()): Promise<DevMode> {
  const mode = await shareDevMode(dir, options, warn);
  onTestFinished(() => mode.close());
  return mode;
}

/** What the server's access file has for demo users. */
function accessIn(dir: string): { paths: string[]; storageBytes: number } {
  const file = JSON.parse(readFileSync(join(folderOf(dir), "access.json"), "utf8"));
  const { rules = {}, storageBytes } = file.issuers.demo;
  return { paths: Object.keys(rules), storageBytes };
}

describe("the processes of a project", () => {
  it("start at once, and keep address, data and rules whichever of them ends", async () => {
    const dir = createProject();
    const warn = vi.fn();
    const modes = await Promise.all(
      [{ rules: RULES }, {}, {}].map((options) => share(dir, options, warn)),
    );
    expect(new Set(modes.map(({ url }) => url)).size).toBe(1);
    const ann = await signIn(findStarted(dir)?.url ?? "");
    await ann.update("users/ann/a", 1);
    for (const mode of modes) {
      await expect.poll(() => ann.get("users/ann/a")).toBe(1);
      expect(await outcomeOf(ann.update("users/ann/numbers/1", 1))).toBe("VC_NOT_ALLOWED");
      await mode.close();
    }
    expect(findStarted(dir)).toBeUndefined();
    expect(warn).not.toHaveBeenCalled();
  });

  it("give the server their rules when they join, and warn if they replace others", async () => {
    const dir = createProject({ "rules.json": JSON.stringify(RULES) });
    const warn = vi.fn();
    const first = await share(dir);
    const ann = await signIn(first.url);
    const write = () => outcomeOf(ann.update("users/ann/numbers/1", 1));
    await share(dir, { rules: join(dir, "rules.json") }, warn);
    // As after a restart of Vite.
    first.setAccess({});
    await expect.poll(write).toBe("VC_NOT_ALLOWED");
    await share(dir, { rules: RULES }, warn);
    expect(warn).not.toHaveBeenCalled();

    await share(dir, { rules: { "other/": { role: "backend" } } }, warn);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("These replace them"));
  });

  it("set the rules and the quota independently, and take back only their own", async () => {
    const dir = createProject({ "rules.json": JSON.stringify(RULES) });
    const rules = join(dir, "rules.json");
    const warn = vi.fn();
    const first = await share(dir, { rules });
    const second = await share(dir, { storageBytes: 9_000 }, warn);
    expect(accessIn(dir)).toEqual({ paths: ["numbers/"], storageBytes: 9_000 });
    expect(warn).not.toHaveBeenCalled();
    writeFileSync(rules, '{ "other/": { "role": "backend" } }');
    await expect.poll(() => accessIn(dir)).toEqual({ paths: ["other/"], storageBytes: 9_000 });
    first.setAccess({});
    expect(accessIn(dir)).toEqual({ paths: [], storageBytes: 9_000 });

    await share(dir, { storageBytes: 8_000 }, warn);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("These replace them"));
    second.setAccess({});
    expect(accessIn(dir)).toEqual({ paths: [], storageBytes: 1_000_000_000 });
  });

  it("take over while their file of rules is invalid, and apply it once it is fixed", async () => {
    const dir = createProject({ "rules.json": JSON.stringify(RULES) });
    const rules = join(dir, "rules.json");
    const first = await share(dir);
    await share(dir, { rules });
    writeFileSync(rules, "{");
    await first.close();
    await expect.poll(() => findStarted(dir)?.url).toBe(first.url);
    expect(accessIn(dir).paths).toEqual(["numbers/"]);
    writeFileSync(rules, '{ "other/": { "role": "backend" } }');
    await expect.poll(() => accessIn(dir).paths).toEqual(["other/"]);
  });

  it("try again after a takeover has failed", async () => {
    const dir = createProject();
    const warn = vi.fn();
    const first = await share(dir);
    await share(dir, {}, warn);
    const path = join(folderOf(dir), "secrets.json");
    const secrets = readFileSync(path);
    writeFileSync(path, "{");
    await first.close();
    await expect.poll(() => warn.mock.lastCall?.[0]).toContain("cannot start in this process");
    writeFileSync(path, secrets);
    await expect.poll(() => findStarted(dir)?.url).toBe(first.url);
    expect(warn).toHaveBeenCalledOnce();
  });

  it("start the project's server beside one in memory, and then join that", async () => {
    const dir = createProject();
    const inMemory = await share(dir, { memory: true });
    const own = await share(dir);
    expect(own.url).not.toBe(inMemory.url);
    expect((await share(dir)).url).toBe(own.url);
    await (await signIn(inMemory.url)).update("users/ann/a", 1);
    await inMemory.close();
    expect(findStarted(dir)?.url).toBe(own.url);
  });

  it("do not join a server that has another port, and name both ports", async () => {
    const dir = createProject();
    const { httpPort, url } = await share(dir);
    await expect(share(dir, { port: httpPort })).rejects.toMatchObject({
      code: "VC_DEV_IN_USE",
      message: expect.stringContaining(`port ${new URL(url).port}, not ${httpPort}`),
    });
  });

  it("start after one was killed while it started", async () => {
    const dir = createProject();
    await (await share(dir)).close();
    const { pid } = spawnSync(process.execPath, ["--version"]);
    writeFileSync(join(folderOf(dir), "starting.pid"), String(pid));
    expect(await outcomeOf(share(dir))).toBe("ok");
  });
});

describe("the apps of a workspace", () => {
  it.each([{ "pnpm-workspace.yaml": "" }, { "package.json": '{"workspaces":["apps/*"]}' }])(
    "share their data, with %j",
    async (files) => {
      const root = createProject({ ...APPS, ...files });
      const web = await share(join(root, "apps/web"));
      expect((await share(join(root, "apps/admin"))).url).toBe(web.url);
      expect(findStarted(root)?.url).toBe(web.url);
    },
  );

  it("each run at their own port, and keep their rules and data in any order", async () => {
    const root = createProject({ ...APPS, "pnpm-workspace.yaml": "" });
    const [webPort, adminPort] = await freePorts(2);
    const apps = [
      { dir: join(root, "apps/web"), options: { port: webPort, rules: RULES } },
      { dir: join(root, "apps/admin"), options: { port: adminPort, rules: {} } },
    ];
    const warn = vi.fn();
    const modes = await Promise.all(apps.map(({ dir, options }) => share(dir, options, warn)));
    expect(modes.map(({ url }) => Number(new URL(url).port))).toEqual([webPort, adminPort]);
    expect(apps.map(({ dir }) => accessIn(dir).paths)).toEqual([["numbers/"], []]);
    expect(warn.mock.calls).toEqual([[expect.stringContaining("its own port")]]);
    for (const mode of modes) {
      await (await signIn(mode.url)).update("users/ann/port", Number(new URL(mode.url).port));
      await mode.close();
    }

    for (const { dir, options } of apps.toReversed()) {
      const { url } = await share(dir, options);
      expect(findStarted(dir)?.url).toBe(url);
      expect(await (await signIn(url)).get("users/ann/port")).toBe(options.port);
    }
  });

  it("are told where the shared data is when they leave it, and can return", async () => {
    const root = createProject({ ...APPS, "pnpm-workspace.yaml": "" });
    const web = join(root, "apps/web");
    const [webPort, adminPort] = await freePorts(2);
    const before = await share(web, { port: webPort });
    await (await signIn(before.url)).update("users/ann/a", 1);
    await before.close();
    await share(join(root, "apps/admin"), { port: adminPort });

    const warn = vi.fn();
    await (await share(web, { port: webPort }, warn)).close();
    const own = folderOf(web);
    expect(warn.mock.lastCall?.[0]).toContain(`is still in ${before.folder}`);
    expect(warn.mock.lastCall?.[0]).toContain(`remove its port, and rename ${own}`);
    renameSync(own, `${own}-saved`);
    expect(await (await signIn((await share(web)).url)).get("users/ann/a")).toBe(1);
  });

  it("still share after a start at a port that is in use", async () => {
    const root = createProject({ ...APPS, "pnpm-workspace.yaml": "" });
    const web = await share(join(root, "apps/web"));
    const admin = join(root, "apps/admin");
    expect(await outcomeOf(share(admin, { port: web.httpPort }))).toBe("VC_DEV_IN_USE");
    expect((await share(admin)).url).toBe(web.url);
  });

  it("keep their own options in one process", async () => {
    const root = createProject({ ...APPS, "pnpm-workspace.yaml": "" });
    const web = await leaseDevMode(join(root, "apps/web"), { memory: true }, vi.fn());
    onTestFinished(() => web.release());
    const admin = await leaseDevMode(join(root, "apps/admin"), {}, vi.fn());
    onTestFinished(() => admin.release());
    expect((await fetch(web.mode.url)).status).toBe(200);
  });

  it("keep the data that they have of their own, until a reset", async () => {
    const root = createProject(APPS);
    const web = join(root, "apps/web");
    const before = await share(web);
    // Earlier releases gave each package the folder with this name, even in a workspace.
    const hash = createHash("sha256").update(web).digest("hex").slice(0, 12);
    expect(basename(before.folder ?? "")).toBe(`web-${hash}`);
    await (await signIn(before.url)).update("users/ann/a", 1);
    await before.close();

    writeFileSync(join(root, "pnpm-workspace.yaml"), "");
    const admin = await share(join(root, "apps/admin"));
    const warn = vi.fn();
    const after = await share(web, {}, warn);
    expect(await (await signIn(after.url)).get("users/ann/a")).toBe(1);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("vc dev --reset"));

    await after.close();
    await resetData(web);
    expect((await share(web)).url).toBe(admin.url);
  });
});
