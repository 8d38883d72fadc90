/** Several users of one project. The tests of Vite and of `vc dev` run them as processes. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { DevMode, DevOptions } from "../src/mode/dev-mode.js";
import { resetData } from "../src/mode/folder.js";
import { findStarted, folderOf } from "../src/mode/project.js";
import { shareDevMode } from "../src/mode/shared-mode.js";
import { createProject, isolate, outcomeOf, signIn } from "./support/project.js";

const RULES = { "numbers/": { role: "backend" } } as const;
const APPS = { "apps/web/package.json": "{}", "apps/admin/package.json": "{}" };

beforeEach(() => void isolate());

async function share(dir: string, options: DevOptions = {}, warn = vi.fn()): Promise<DevMode> {
  const mode = await shareDevMode(dir, options, warn);
  onTestFinished(() => mode.close());
  return mode;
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

    await share(dir, { storageBytes: 1_000_000 }, warn);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("These replace them"));
  });

  it("do not join a server that keeps no data, or that has another port", async () => {
    const [dir, other] = [createProject(), createProject()];
    await share(dir, { memory: true });
    expect(await outcomeOf(share(dir))).toBe("VC_DEV_IN_USE");
    const { httpPort } = await share(other);
    expect(await outcomeOf(share(other, { port: httpPort }))).toBe("VC_DEV_IN_USE");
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
