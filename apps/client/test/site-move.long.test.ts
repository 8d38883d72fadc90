/** `vc site move`, with real servers and NATS. @see SPEC.md S-16 */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { connectSite } from "@vclock/nats";
import { natsVersion, skipped } from "@vclock/toolkit/nats";
import { describe, expect, it, onTestFinished } from "vitest";

import { runCommand, runJson } from "./support/in-process.js";
import { BACKEND, clientOf, OPERATOR, PATIENT, prepareMove } from "./support/move.js";
import { finished, startVc, untilPrinted } from "./support/processes.js";

const PATTERN = ["--pattern", "users/*/"];
const KEYS = Array.from({ length: 12 }, (_, at) => `key-${at}`);

describe.skipIf(natsVersion === undefined)(`a move into a site${skipped}`, () => {
  it("keeps versions, contexts, counters, TTLs and ids, also at a further site", async () => {
    const { servers, init, move, worker, siteFlags, dir } = await prepareMove(3);
    const old = await clientOf(servers);
    for (const [at, server] of servers.entries()) {
      const client = await clientOf([server]);
      await client.update("lunch", `dish ${at}`, { context: "none" });
      await client.counter("visits").add(2);
    }
    const many = KEYS.map((key) => [key, "first"] as const);
    await old.updateMany(many, { id: "order-1" });
    await old.update("long", "x", { ttlMs: 3_600_000 });
    const before = await old.read("lunch", { consistency: "all" });
    await init("eu", ...PATTERN);
    await old.update("short", "x", { ttlMs: 4_000 });

    expect(await move("eu", ["--yes"])).toMatchObject({ code: 0, document: { isNew: true } });
    await expect(old.update("late", "x", { timeoutMs: 500 })).rejects.toThrow(
      "moved to the site eu",
    );
    const workers = await Promise.all([worker("eu", "w1", "1/2"), worker("eu", "w2", "2/2")]);
    const site = await clientOf(workers);
    expect((await site.read("lunch")).versions).toEqual(before.versions);
    await site.update("lunch", "soup", { context: before.context });
    expect((await site.read("lunch")).versions).toMatchObject([{ value: "soup" }]);
    await site.counter("visits").add(1);
    expect(await site.get("visits")).toBe(7);
    expect((await site.read("long")).versions[0]?.ttlMs).toBeGreaterThan(3_000_000);

    // Its keys are in several parts, so only the cluster's receipt can answer it.
    await site.update(KEYS[0]!, "second");
    for (const each of workers) await (await clientOf([each])).updateMany(many, { id: "order-1" });
    expect(await site.get(KEYS[0]!)).toBe("second");
    await expect(site.updateMany(many, { id: "order-2" })).rejects.toThrow("different parts");
    const stored = () => workers.reduce((sum, each) => sum + each.status().keys, 0);
    await expect.poll(stored, PATIENT).toBe(KEYS.length + 3);
    expect(await move("eu", ["--yes"])).toMatchObject({ code: 0, document: { isNew: false } });

    await init("us", "--copy", "eu");
    const far = await clientOf([await worker("us", "w3")]);
    expect([await far.get("lunch"), await far.get("visits")]).toEqual(["soup", 7]);
    await far.updateMany(many, { id: "order-1" });
    expect(await far.get(KEYS[0]!)).toBe("second");

    const restored = await prepareMove(1);
    const backup = join(dir, "backup");
    expect((await runJson(["site backup", backup, ...siteFlags("eu")])).code).toBe(0);
    await Promise.all(workers.map((each) => each.stop()));
    const natsFlags = restored.siteFlags("eu").slice(0, 2);
    const restore = await runJson(["site restore", backup, ...natsFlags, "--data", dir]);
    expect(restore).toMatchObject({ code: 0 });
    expect(await (await clientOf([await restored.worker("eu", "w1")])).get("visits")).toBe(7);
  });

  it("changes nothing unless it can finish", async () => {
    const { servers, init, move, worker, startMember } = await prepareMove(3);
    const refusal = async (...asked: Parameters<typeof move>): Promise<string> => {
      const { message, hint } = (await move(...asked)).document.error;
      return `${message} ${hint}`;
    };
    for (const site of ["eu", "used"]) await init(site, ...PATTERN);
    await init("plain");
    expect(await refusal("eu", ["--yes"])).toContain("has no data");
    const old = await clientOf(servers);
    await old.update("color", "blue");
    await worker("used", "w1");

    expect(await refusal("eu", [])).toContain("add --yes");
    expect(await refusal("eu", ["--yes"], { count: 2 })).toContain("also has s3");
    expect(await refusal("eu", ["--yes"], { as: BACKEND })).toContain("administer");
    expect(await refusal("none", ["--yes"])).toContain("has no log");
    expect(await refusal("used", ["--yes"])).toContain("orkers have run in site used");
    expect(await refusal("plain", ["--yes"])).toContain("--pattern 'users/*/'");
    await init("copy", "--copy", "plain");
    expect(await refusal("plain", ["--yes", "--force"])).toContain("connected to other sites");
    await servers[2]?.stop();
    expect(await refusal("eu", ["--yes"])).toContain("needs every server");
    await startMember(2);
    await old.update("color", "red", { consistency: "all" });
  });

  it("sends the user to the workers, with a command that starts one", async () => {
    const { servers, members, httpPorts, init, siteFlags, accessFile, dir } = await prepareMove(1);
    await (await clientOf(servers)).update("color", "blue");
    await init("eu", ...PATTERN);
    const config = join(dir, "old.json");
    await writeFile(
      config,
      JSON.stringify({ servers: [`${members[0]?.host}:${members[0]?.port}`] }),
    );
    const old = ["--config", config];
    const http = ["--http-ports", `${httpPorts[0]}`];
    const operator = { VC_TOKEN: OPERATOR, VC_TIMEOUT_MS: "30000" };
    const moved = await runCommand(
      ["site move", ...old, ...http, ...siteFlags("eu"), "--yes"],
      operator,
    );
    for (const words of [["read", "color", "--timeout", "1s"], ["status"], ["doctor", ...http]]) {
      const { code, stdout, stderr } = await runCommand([...words, ...old], operator);
      expect(code).not.toBe(0);
      expect(stdout + stderr).toContain("this cluster has moved to the site eu: use its workers");
      expect(stdout + stderr).not.toMatch(
        /another server|\bdown\b|No server answers|: +(?:npx )?vc serve/,
      );
    }

    await servers[0]?.stop();
    const [, suggested = ""] = /vc (serve .*)/.exec(moved.stderr) ?? [];
    const words = suggested.split(" ").map((word) => (word === "FILE" ? accessFile : word));
    // Without the config file, it would take the default port.
    expect(words).toContain(config);
    const worker = startVc([...words, "--http-ports", "none"], {}, "pipe", "pipe", dir);
    const ended = finished(worker);
    onTestFinished(async () => void (worker.kill() && (await ended)));
    const read = () => runCommand(["read", "color", ...old], { ...operator, VC_TOKEN: BACKEND });
    await expect.poll(read, PATIENT).toMatchObject({ code: 0, stdout: "blue\n" });
  });

  it("says how to go on before it can be killed, and then finishes", async () => {
    const { servers, init, move, moveWords, worker, nats } = await prepareMove(3);
    await (await clientOf(servers)).update("color", "blue");
    await init("eu", ...PATTERN);
    const env = { VC_TOKEN: OPERATOR, VC_TIMEOUT_MS: "30000" };
    const child = startVc(["site", "move", ...moveWords("eu"), "--yes"], env);
    const ended = finished(child);
    await untilPrinted(child, "run the same command again");
    child.kill("SIGKILL");
    await ended;
    expect((await move("eu", ["--yes"])).code).toBe(0);

    // As if it had been killed while it saved the snapshot. All are closed, so it does not ask.
    const site = await connectSite({ servers: nats.addresses, site: "eu" });
    await site.snapshots.clear();
    await site.close();
    expect((await move("eu", [])).code).toBe(0);
    expect(await (await clientOf([await worker("eu", "w1")])).get("color")).toBe("blue");
  });

  it("takes an update that only one member has, and keeps the members closed", async () => {
    const { servers, members, init, move, worker, startMember, nats, dir } = await prepareMove(3);
    await (await clientOf(servers)).update("color", "blue", { consistency: "all" });
    await Promise.all([servers[0]?.stop(), servers[1]?.stop()]);
    await (await clientOf(servers.slice(2))).update("color", "red", { consistency: "one" });
    for (const site of ["eu", "other"]) await init(site, ...PATTERN);
    const [first] = await Promise.all([startMember(0), startMember(1)]);
    expect((await move("eu", ["--yes"])).code).toBe(0);

    await first.stop();
    const again = await startMember(0);
    const ready = await fetch(`http://${members[0]?.host}:${again.adminPort}/readyz`);
    expect([ready.status, await ready.json()]).toMatchObject([
      503,
      { movedTo: expect.stringMatching(/^eu~/) },
    ]);
    const read = (await clientOf([again])).read("color", { timeoutMs: 500 });
    await expect(read).rejects.toThrow("moved to the site eu");
    const { message } = (await move("other", ["--yes"])).document.error;
    expect(message).toContain("moved to another site");

    // As if the command had ended while it saved the snapshot.
    const site = await connectSite({ servers: nats.addresses, site: "eu" });
    await site.snapshots.clear();
    await site.close();
    await expect(worker("eu", "w1")).rejects.toThrow("no snapshot has its data");

    // The way back, and a second move.
    await again.stop();
    await rm(join(dir, "s1", "moved"));
    await (await clientOf([await startMember(0)])).update("size", "large");
    expect((await move("eu", ["--yes"])).code).toBe(0);
    const moved = await clientOf([await worker("eu", "w1")]);
    expect([await moved.get("color"), await moved.get("size")]).toEqual(["red", "large"]);
  });
});
