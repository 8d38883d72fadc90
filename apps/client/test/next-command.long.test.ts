/**
 * Runs the commands that `vc` suggests exactly as printed. None of them may start a server without
 * the user's data.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";

import { BIN, finished, freePorts, type Finished, untilPrinted } from "./support/processes.js";

let dir: string;
let flags: string;
const running = new Set<ChildProcess>();

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), "vc-next-"));
  mkdirSync(join(dir, "elsewhere"));
  const ports = await freePorts(4);
  flags = `--ports ${ports.slice(0, 2).join(" ")} --admin-ports ${ports.slice(2).join(" ")}`;
});
afterAll(async () => {
  await Promise.all([...running].map(stop));
  rmSync(dir, { recursive: true, force: true });
});

/** Runs a line in a shell that has `vc`. */
function start(line: string, cwd = dir): ChildProcess {
  const path = Object.entries(process.env).filter(([name]) => !/^(?:VC_|npm_)/.test(name));
  const env = { ...Object.fromEntries(path), XDG_STATE_HOME: join(dir, "state") };
  const script = `vc() { exec "$NODE" "$BIN" "$@"; }\n${line}`;
  const child = spawn("sh", ["-c", script], {
    cwd,
    env: { ...env, NODE: process.execPath, BIN },
    stdio: ["ignore", "pipe", "pipe"],
  });
  running.add(child);
  child.once("close", () => running.delete(child));
  return child;
}

const run = (line: string, cwd?: string): Promise<Finished> => finished(start(line, cwd));

async function stop(child: ChildProcess): Promise<void> {
  const ended = new Promise((resolve) => child.once("close", resolve));
  child.kill("SIGTERM");
  await ended;
}

/** The commands in a text that start like this. */
function commands(text: string, start: string): string[] {
  return [...text.matchAll(/(?:^|\s{2})(vc .*?)(?= {2}|$)/gm)]
    .map(([, command = ""]) => command)
    .filter((command) => command.startsWith(start));
}

it("from the first start to a conflict, through a crash, and back to the same data", async () => {
  const serving = start(
    `vc serve --data ./data --playground --log-level warn --merge tags:=union ${flags}`,
  );
  const said = await untilPrinted(serving, "Ctrl-C stops the servers.");
  const [blue = "", red = ""] = commands(said, "vc update color");
  expect(await run(blue)).toMatchObject({ code: 0 });
  expect(await run(red)).toMatchObject({ code: 0 });

  const pid = Number(/^s2 listens on .* process (\d+)$/m.exec(said)?.[1]);
  const crashed = untilPrinted(serving, /vc serve.*--only s2\n/);
  process.kill(pid, "SIGKILL");
  const [restart = ""] = commands(await crashed, "vc serve");
  // The other terminal may be in another folder.
  const again = start(restart, join(dir, "elsewhere"));
  await untilPrinted(again, "s2 is ready.");

  // The first terminal has no server left, but s2 runs in the other one.
  const ended = finished(serving);
  process.kill(Number(/^s1 listens on .* process (\d+)$/m.exec(said)?.[1]), "SIGKILL");
  const [last = ""] = commands((await ended).stderr, "vc serve").slice(-1);
  expect(last).toMatch(/ --only s1$/);
  const first = start(last, join(dir, "elsewhere"));
  await untilPrinted(first, "s1 is ready.");
  await Promise.all([again, first].map(stop));

  const examined = await run(`vc doctor --data ./data ${flags}`);
  const all = commands(examined.stdout, "vc serve --data");
  expect(all).toContain(`vc serve --data ./data ${flags} --merge tags:=union`);
  const back = start(all[0] ?? "");
  await untilPrinted(back, "Ctrl-C stops the servers.");
  const read = await run(`vc read color --json ${flags.replace(/ --admin.*/, "")}`);
  expect(JSON.parse(read.stdout)).toMatchObject({ values: ["blue", "red"] });
  await stop(back);
});

it("a start without the data that the servers had: vc suggests the command with that data", async () => {
  // Without --data, doctor finds the folder.
  const { stdout } = await run(`vc doctor ${flags}`);
  const data = `--data ${join(dir, "data")} --merge tags:=union`;
  expect(commands(stdout, "vc serve --ports")).toContain(`vc serve ${flags} ${data}`);
  const serving = start(`vc serve --log-level warn ${flags}`, join(dir, "elsewhere"));
  const said = await untilPrinted(serving, "Ctrl-C stops the servers.");
  expect(said).toContain(`but the data of s1 and s2 is in ${join(dir, "data")}.`);
  expect(commands(said, "vc serve")).toEqual([`vc serve --log-level warn ${flags} ${data}`]);
  await stop(serving);

  // That start may have been a mistake: vc still knows the folder with the data.
  const there = await run(`vc doctor ${flags}`, join(dir, "elsewhere"));
  expect(there.stdout).toContain(`There is also data of s1 and s2 in ${join(dir, "data")}`);
  expect(commands((await run(`vc doctor ${flags}`)).stdout, "vc serve --ports")).toContain(
    `vc serve ${flags} ${data}`,
  );
  const ports = flags.replace(/ --admin.*/, "");
  const asBefore = `vc serve ${ports} ${data} ${flags.replace(/.* --admin/, "--http")}`;
  const { stderr } = await run(`vc read color ${ports}`);
  expect(commands(stderr, "vc serve")).toEqual([asBefore]);
  for (const command of ["status", "shell"]) {
    const down = await run(`vc ${command} ${ports}`);
    expect(commands(down.stderr, "vc serve")).toEqual([asBefore]);
  }
});

it("a data folder for each server: no suggestion starts one without its data", async () => {
  const ports = await freePorts(2);
  const own = `--ports ${ports.join(" ")} --admin-ports none`;
  const serve = (name: string): ChildProcess =>
    start(`vc serve --only ${name} --data ./own/${name} --merge tags:=union ${own}`);
  const servers = [serve("s1"), serve("s2")];
  await Promise.all(servers.map((server) => untilPrinted(server, "Ctrl-C stops")));
  const clients = `--ports ${ports.join(" ")}`;
  expect(await run(`vc update own precious ${clients}`)).toMatchObject({ code: 0 });
  await Promise.all(servers.map(stop));

  const down = await run(`vc read own ${clients}`);
  const each = ["s1", "s2"].map((name) =>
    expect.stringMatching(new RegExp(`--only ${name} --data \\S+/own/${name} `)),
  );
  expect(commands(down.stderr, "vc serve")).toEqual(each);
  // Also for a folder that has the data of only one of them.
  const examined = await run(`vc doctor --data ./own/s1 ${own}`);
  expect(commands(examined.stdout, "vc serve")).toEqual(expect.arrayContaining(each));
  for (const command of commands(examined.stdout, "vc serve")) expect(each).toContainEqual(command);
  const [first = ""] = commands(down.stderr, "vc serve");
  const refused = await run(`vc serve --data ./own/s1 ${own}`);
  expect(refused).toMatchObject({ code: 2 });
  const [second = ""] = commands(refused.stderr, "vc serve");
  for (const command of [first, second]) expect(command).toContain("--merge tags:=union");
  const again = [first, second].map((command) => start(command));
  await Promise.all(again.map((server) => untilPrinted(server, "Ctrl-C stops")));
  expect(await run(`vc read own ${clients}`)).toMatchObject({ stdout: "precious\n" });
  await Promise.all(again.map(stop));
});

it("data of servers that are not the default ones: vc suggests the list of these servers", async () => {
  const [a = "", b = ""] = await freePorts(2);
  const servers = `s1=localhost:${a},s4=localhost:${b}`;
  mkdirSync(join(dir, "listed"));
  const members = { [`localhost:${a}`]: "s1", [`localhost:${b}`]: "s4" };
  writeFileSync(join(dir, "listed", "members.json"), JSON.stringify(members));
  const refused = await run("vc serve --data listed");
  expect(refused).toMatchObject({ code: 2, stdout: "" });
  expect(refused.stderr).toContain(`VC_SERVERS=${servers} vc serve --data listed\n`);
  const { stdout } = await run("vc doctor --data listed --json");
  const { findings } = JSON.parse(stdout) as { findings: { check: string; hint?: string }[] };
  const told = findings.filter(({ check }) => ["names", "server"].includes(check));
  expect(told).toMatchObject([{ check: "names" }, { server: "s1" }, { server: "s4" }]);
  for (const { hint } of told) expect(hint).toContain(`VC_SERVERS=${servers} vc serve`);
});

it("a server keeps its name and data when another one is removed from the config file", async () => {
  const [a = "", b = ""] = (await freePorts(2)).map((port) => `localhost:${port}`);
  const config = (servers: readonly string[]): void =>
    writeFileSync(join(dir, "vclock.json"), JSON.stringify({ servers, data: "named" }));
  config([a, b]);
  const serve = "vc serve --log-level warn --admin-ports none";
  const both = start(serve, join(dir, "elsewhere"));
  expect(await untilPrinted(both, "Ctrl-C stops")).toContain(`data in ${join(dir, "named", "s2")}`);
  await stop(both);

  config([b]);
  const refused = await run(serve);
  expect(refused).toMatchObject({ code: 2, stdout: "" });
  expect(refused.stderr).toContain(`the server at ${b} was s2. With this list it would be s1`);
  const names = /"servers": (\[.*\])/.exec(refused.stderr)?.[1] ?? "";
  expect(JSON.parse(names)).toEqual([`s2=${b}`]);
  config(JSON.parse(names) as string[]);
  const one = start(serve);
  expect(await untilPrinted(one, "Ctrl-C stops")).toContain("s2 is ready.");
  await stop(one);
});

it("protected data: every suggested start names the files that protect it", async () => {
  const folder = join(dir, "guarded");
  mkdirSync(folder);
  const [a = "", b = ""] = (await freePorts(2)).map((port) => `localhost:${port}`);
  const config = join(folder, "vclock.json");
  writeFileSync(config, JSON.stringify({ servers: [a, b], accessFile: "access.json" }));
  await run("vc access add ann --all", folder);
  const serving = start("vc serve --log-level warn --admin-ports none", folder);
  const said = await untilPrinted(serving, "Ctrl-C stops the servers.");
  expect(commands(said, "vc update")[0]).toContain(`--config ${config}`);
  const crashed = untilPrinted(serving, /vc serve.*--only s2\n/);
  process.kill(Number(/^s2 listens on .* process (\d+)$/m.exec(said)?.[1]), "SIGKILL");
  const [restart = ""] = commands(await crashed, "vc serve");
  // Without data and a config file.
  const elsewhere = join(dir, "new");
  mkdirSync(elsewhere);
  rmSync(join(dir, "vclock.json"), { force: true });
  const again = start(restart, elsewhere);
  expect(await untilPrinted(again, "s2 is ready.")).toContain("Users: 1 user in");
  await Promise.all([stop(again), stop(serving)]);

  const servers = `VC_SERVERS=${a},${b}`;
  const data = join(folder, ".vclock");
  const protectedStart = `--data ${data} --config ${config}`;
  const down = await run(`${servers} vc read color`, elsewhere);
  expect(commands(down.stderr, "vc serve")).toEqual([
    `vc serve ${protectedStart} --http-ports none none`,
  ]);
  const examined = await run(`${servers} vc doctor`, elsewhere);
  expect(examined.stdout).toContain(`vc serve --only s1 ${protectedStart}`);
  const empty = start(`${servers} vc serve --log-level warn --admin-ports none`, elsewhere);
  expect(await untilPrinted(empty, "Ctrl-C stops")).toContain(protectedStart);
  await stop(empty);
});

it("a later cluster on the same ports: vc suggests none of the old data, also after a restore", async () => {
  const [a = "", b = "", ...admin] = await freePorts(4);
  const clients = `--ports ${a} ${b}`;
  const serve = async (command: string): Promise<ChildProcess> => {
    const serving = start(`${command} --log-level warn --admin-ports ${admin.join(" ")}`);
    expect(await untilPrinted(serving, "Ctrl-C stops")).not.toContain("data of s");
    return serving;
  };
  await stop(await serve(`vc serve --data old ${clients}`));
  const later = start(`vc serve --data later ${clients} --admin-ports ${admin.join(" ")}`);
  expect(await untilPrinted(later, "Ctrl-C stops")).toContain("the data of s1 and s2 is in");
  expect(await run(`vc update color blue ${clients}`)).toMatchObject({ code: 0 });
  const saved = await run(
    `vc backup saved --server s2 ${clients} --admin-ports ${admin.join(" ")}`,
  );
  expect(saved).toMatchObject({ code: 0 });
  await stop(later);
  const down = await run(`vc read color ${clients}`);
  expect(commands(down.stderr, "vc serve")).toEqual([
    `vc serve ${clients} --data ${join(dir, "later")} --http-ports ${admin.join(" ")}`,
  ]);

  const { stderr } = await run(`vc restore saved --data new ${clients}`);
  const [command = ""] = commands(stderr, "vc serve");
  const restored = await serve(command);
  expect(await run(`vc read color ${clients}`)).toMatchObject({ stdout: "blue\n" });
  await stop(restored);
  // Back to an older folder: the suggestion has the newer data of all servers, not of s2 alone.
  renameSync(join(dir, "later", "s2"), join(dir, "later", "s2.damaged"));
  const back = start(`vc serve --data later --admin-ports none ${clients}`);
  const said = await untilPrinted(back, "Ctrl-C stops");
  expect(commands(said, "vc serve")).toEqual([
    `vc serve --admin-ports none ${clients} --data ${join(dir, "new")}`,
  ]);
  await stop(back);
}, 120_000);

it.skipIf(natsVersion === undefined)(
  `workers of a site: vc suggests their own start, and a way to their keys if NATS lost its data${skipped}`,
  async () => {
    const nats = [await NatsCluster.start(), await NatsCluster.start()] as const;
    onTestFinished(async () => {
      await Promise.all(nats.map((each) => each.stop()));
    });
    const [site = "", empty = ""] = nats.map(
      (each) => `--nats nats://${each.addresses[0]} --site us`,
    );
    const [port = "", other = ""] = await freePorts(2);
    const here = `--ports ${port} --admin-ports none`;
    const folder = join(dir, "site");
    mkdirSync(folder);
    await run(`vc site init ${site}`);
    const first = start(`vc serve ${site} ${here}`, folder);
    await untilPrinted(first, "Ctrl-C stops");
    expect(await run(`vc update city Rome --ports ${port}`)).toMatchObject({ code: 0 });
    await stop(first);

    for (const command of ["status", "doctor", "read city"]) {
      const { stdout, stderr } = await run(`vc ${command} --ports ${port}`, folder);
      expect([...new Set(commands(stdout + stderr, "vc serve"))]).toEqual([
        `vc serve ${site} ${here}`,
      ]);
    }
    const refused = await run(`vc serve ${here}`, folder);
    expect(refused).toMatchObject({ code: 2, stdout: "" });
    const [again = ""] = commands(refused.stderr, "vc serve");
    const second = start(again, folder);
    await untilPrinted(second, "Ctrl-C stops");
    expect(await run(`vc read city --ports ${port}`)).toMatchObject({ stdout: "Rome\n" });
    await stop(second);

    const lost = await run(`vc serve ${empty} ${here}`, folder);
    expect(lost).toMatchObject({ code: 2 });
    expect(lost.stderr).toContain(
      "NATS has lost the log of site us. The keys of this worker are still",
    );
    // As the guide for sites says.
    const server = `VC_SERVERS=us=localhost:${other}`;
    await run("mkdir saved && cp -r .vclock/us/s1 saved/us", folder);
    const copy = start(`${server} vc serve --data saved --admin-ports none`, folder);
    await untilPrinted(copy, "Ctrl-C stops");
    await run(`${server} vc export > s1.jsonl`, folder);
    await stop(copy);
    await run(`vc site init ${empty}`);
    const third = start(`vc serve ${empty} ${here} --data new`, folder);
    await untilPrinted(third, "Ctrl-C stops");
    expect(await run(`vc import s1.jsonl --ports ${port}`, folder)).toMatchObject({ code: 0 });
    expect(await run(`vc read city --ports ${port}`)).toMatchObject({ stdout: "Rome\n" });
    await stop(third);
    const foreign = await run(`vc serve ${empty} ${here}`, folder);
    expect(foreign.stderr).toMatch(/the store belongs to site .*#if-nats-loses-its-data/);
  },
  120_000,
);
