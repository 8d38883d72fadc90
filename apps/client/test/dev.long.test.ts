import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import { BIN, Documents, finished, freePorts, startVc } from "./support/processes.js";

const USING = "Using the development mode of this project.";

function createProject() {
  const parent = mkdtempSync(join(tmpdir(), "vclock-vc-dev-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const dir = join(parent, "app");
  mkdirSync(join(dir, "src"), { recursive: true });
  writeFileSync(join(dir, "package.json"), "{}");
  const start = (args: readonly string[], env = {}, cwd = dir) =>
    startVc(args, { XDG_STATE_HOME: join(parent, "state"), ...env }, "pipe", "pipe", cwd);
  const vc = (...call: Parameters<typeof start>) => finished(start(...call));
  return { parent, dir, start, vc };
}

it("serves the commands of its project, unless they name other servers", async () => {
  const { parent, dir, start, vc } = createProject();
  const dev = new Documents(start(["dev", "--json"]));
  onTestFinished(async () => void (dev.child.kill(), await dev.ended));
  const { data } = await dev.find(() => true);

  expect(await vc(["update", "a", "1"])).toMatchObject({ code: 0 });
  const read = await vc(["read", "a"], {}, join(dir, "src"));
  expect(read).toEqual({ code: 0, stdout: "1\n", stderr: `${USING}\n` });
  expect((await vc(["doctor"])).stdout).toContain("(from development mode)");
  expect(await vc(["backup", "../one"])).toMatchObject({ code: 0 });
  expect(await vc(["dev", "--", process.execPath, BIN, "backup", "../two"])).toMatchObject({
    code: 0,
  });
  expect(existsSync(join(parent, "two"))).toBe(true);

  const [port = ""] = await freePorts(1);
  const others = [
    await vc(["read", "a", "--ports", port]),
    await vc(["read", "a"], { VC_SERVERS: `127.0.0.1:${port}` }),
  ];
  writeFileSync(join(dir, "vclock.json"), JSON.stringify({ servers: [`127.0.0.1:${port}`] }));
  for (const other of [...others, await vc(["read", "a"])]) {
    expect(other.code).toBe(5);
    expect(other.stderr).not.toContain(USING);
  }

  for (const args of [
    ["dev", "--port", port],
    ["dev", "--reset"],
  ])
    expect(await vc(args)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("already runs"),
    });
  dev.child.kill("SIGINT");
  expect(await dev.ended).toMatchObject({ code: 0 });
  expect(JSON.parse((await vc(["dev", "--reset", "--json"])).stdout)).toEqual({
    data,
    deleted: true,
  });
  expect(existsSync(data)).toBe(false);
});

it("joins the server of its project, and takes over when that ends", async () => {
  const { start, vc } = createProject();
  const [first, second] = [0, 1].map(() => new Documents(start(["dev", "--json"]))) as [
    Documents,
    Documents,
  ];
  for (const dev of [first, second])
    onTestFinished(async () => void (dev.child.kill(), await dev.ended));
  const started = await first.find(() => true);
  expect(await second.find(() => true)).toEqual(started);
  expect(await vc(["update", "a", "1"])).toMatchObject({ code: 0 });

  const pidOfServer = (): unknown =>
    JSON.parse(readFileSync(join(started.data, "last-start.json"), "utf8")).pid;
  const [server, other] = pidOfServer() === first.child.pid ? [first, second] : [second, first];
  server.child.kill("SIGKILL");
  await expect.poll(pidOfServer).toBe(other.child.pid);
  expect(await vc(["read", "a"])).toMatchObject({ stdout: "1\n" });
});

it("runs a command with the addresses, and ends as that does", async () => {
  const { start, vc } = createProject();
  const program = `const { NEXT_PUBLIC_VCLOCK_DEV: url } = process.env;
    fetch(url + "/token?user=ann", { method: "POST" }).then(({ status }) => console.log(status, process.argv[1]));
    process.exitCode = 7;`;
  const ran = await vc(["dev", "--memory", "--", process.execPath, "-e", program, "--", "--json"]);
  expect(ran).toMatchObject({ code: 7, stdout: "200 --json\n" });
  expect(ran.stderr).toMatch(/Dashboard +http:\/\/127\.0\.0\.1:\d+\/#token=vc_/);

  const missing = await vc(["dev", "--memory", "--", "no-such-bundler"]);
  expect(missing.code).toBe(2);
  expect(missing.stderr).toContain('Cannot run "no-such-bundler"');

  const endless = "console.log(process.pid); setInterval(() => {}, 1000)";
  const dev = new Documents<number>(
    start(["dev", "--memory", "--", process.execPath, "-e", endless]),
  );
  const pid = await dev.find(() => true);
  dev.child.kill();
  await dev.ended;
  expect(() => process.kill(pid, 0)).toThrow("ESRCH");
});
