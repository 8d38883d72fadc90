import { cp, mkdir, readdir, realpath, rename, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CausalContext } from "@vclock/clock";
import { decodeHello, encodeHello } from "@vclock/protocol";
import { assert, describe, expect, it } from "vitest";
import { listSetAside, setAside } from "../src/incarnation/data-dir.js";
import { DataDirectoryError, InvalidOptionsError } from "../src/errors/errors.js";
import { openLog } from "../src/log/log.js";
import { TestAccess } from "./support/access.js";
import { freshDir, localMembers, startMember, TestCluster } from "./support/cluster.js";
import { dialAs, FakeListener, GREET, hear, say, serverHello } from "./support/fake-peer.js";
import { metric } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

describe("a server with data on disk", () => {
  it("has everything again after a restart: values, siblings, deletes, its id", async () => {
    const cluster = await TestCluster.start(3, { onDisk: true });
    const client = await cluster.client("s1");
    await client.update("plain", "value");
    await client.update("conflict", "a", { context: CausalContext.empty });
    await client.update("conflict", "b", { context: CausalContext.empty });
    await client.update("gone", "value");
    await client.delete("gone");
    const { node } = cluster.server("s2");
    const clock = cluster.server("s1").status().clock;
    for (const name of ["s1", "s2", "s3"]) await cluster.stopOne(name);
    for (const name of ["s2", "s1", "s3"]) await cluster.startOne(name);
    await cluster.ready();
    const again = await cluster.client("s2");
    expect(await again.texts("plain")).toEqual(["value"]);
    expect(await again.texts("conflict")).toEqual(["a", "b"]);
    expect(await again.texts("gone")).toEqual([]);
    expect(cluster.server("s2").node).toBe(node);
    expect(cluster.server("s2").status().clock.equals(clock)).toBe(true);
  });

  it("joins anew under a fresh id when its directory is gone, and what was deleted stays deleted", async () => {
    const cluster = await TestCluster.start(3, { onDisk: true });
    const client = await cluster.client("s1");
    await client.update("kept", "value", { consistency: "all" });
    await client.update("gone", "value", { consistency: "all" });
    const { node } = cluster.server("s3");
    await cluster.stopOne("s3");
    await rm(cluster.dataDir("s3") ?? "", { recursive: true });
    await client.delete("gone");
    await cluster.startOne("s3");
    await cluster.ready();
    expect(cluster.server("s3").node).not.toBe(node);
    const reader = await cluster.client("s3");
    expect(await reader.texts("kept", { consistency: "one" })).toEqual(["value"]);
    expect(await reader.texts("gone", { consistency: "one" })).toEqual([]);
  });

  it("needs its access file again, until the marker is deleted", async () => {
    const dataDir = join(await freshDir(), "s1");
    const { path: accessFile } = await TestAccess.of({});
    const members = await localMembers(1);
    await (await startMember("s1", { members, dataDir, accessFile })).stop();
    const opened = startMember("s1", { members, dataDir });
    await expect(opened).rejects.toThrow(InvalidOptionsError);
    await expect(opened).rejects.toMatchObject({
      message: `the data in ${dataDir} was served with an access file`,
      hint: expect.stringContaining(`delete ${join(dataDir, "protected")}`),
    });
    await (await startMember("s1", { members, dataDir, accessFile })).stop();
    await rm(join(dataDir, "protected"));
    await startMember("s1", { members, dataDir });
  });

  it("has a new id after a restore, so that an old context is rejected", async () => {
    const cluster = await TestCluster.start(1, { onDisk: true });
    const dataDir = cluster.dataDir("s1") ?? "";
    const backup = `${dataDir}.backup`;
    const write = async (value: string, context?: CausalContext) =>
      (await cluster.client("s1")).update("k", value, context === undefined ? {} : { context });
    await write("old");
    await cluster.stopOne("s1");
    await cp(dataDir, backup, { recursive: true });
    await cluster.startOne("s1");
    const lost = await write("lost by the restore");
    assert(lost.type === "writeReply");

    await cluster.stopOne("s1");
    await rm(dataDir, { recursive: true });
    await rename(backup, dataDir);
    await writeFile(join(dataDir, "restored"), "");
    await cluster.startOne("s1");
    await cluster.ready();
    expect(await write("new")).toMatchObject({ type: "writeReply" });
    const refused = await write("by a client that has not seen it", lost.context);
    expect(refused).toMatchObject({ code: "lost", applied: "no" });
    const client = await cluster.client("s1");
    expect(await client.texts("k")).toEqual(["new"]);

    const { node } = cluster.server("s1");
    await cluster.stopOne("s1");
    await cluster.startOne("s1");
    expect(cluster.server("s1").node).toBe(node);
    await write("newer");
    expect(cluster.server("s1").node).toBe(node);
  });

  it("has it at once, so that the other servers reject old contexts, too", async () => {
    const cluster = await TestCluster.start(3, { onDisk: true });
    const dirs = ["s1", "s2", "s3"].map((name) => cluster.dataDir(name) ?? "");
    const [, restored = ""] = dirs;
    const backup = `${restored}.backup`;
    await (await cluster.client("s2")).update("k", "old");
    await cluster.stopOne("s2");
    await cp(restored, backup, { recursive: true });
    await cluster.startOne("s2");
    const lost = await (await cluster.client("s2")).update("k", "lost by the restore");
    assert(lost.type === "writeReply");

    for (const name of ["s1", "s2", "s3"]) await cluster.stopOne(name);
    for (const dir of dirs) await rm(dir, { recursive: true });
    await rename(backup, restored);
    await writeFile(join(restored, "restored"), "");
    for (const name of ["s2", "s1", "s3"]) await cluster.startOne(name);
    await cluster.ready();
    const client = await cluster.client("s1");
    const refused = await client.update("k", "unseen", { context: lost.context });
    expect(refused).toMatchObject({ code: "lost", applied: "no" });
    expect(await client.texts("k")).toEqual(["old"]);
  });

  it("begins a new incarnation when its storage went back in time, and keeps the old data aside", async () => {
    const lines: { event: string }[] = [];
    const write = (line: string) => void lines.push(JSON.parse(line) as { event: string });
    const { log } = openLog({ name: "s2", level: "info", write });
    const dataDir = join(await freshDir(), "s2");
    const server = await startMember("s2", { dataDir, log });
    const { node } = server;
    const { raw } = await dialAs(server.port, serverHello("s1"));
    await hear(raw);
    say(raw, { ...GREET, known: { counter: 7, run: "a-run-before-this", retired: false } });
    await raw.untilClosed();
    await waitFor("the new incarnation", () => server.node !== node);
    const { answer } = await dialAs(server.port, serverHello("s1"));
    expect(answer).toMatchObject({ type: "hello", node: server.node });
    expect(await listSetAside(dataDir)).toHaveLength(1);
    expect(lines.map(({ event }) => event)).toEqual(
      expect.arrayContaining(["life-over", "set-aside", "set-aside-found"]),
    );
  });

  it("begins a new incarnation on the disk that its data directory links to", async () => {
    const target = join(await realpath(await freshDir()), "data");
    const dataDir = join(await freshDir(), "s2");
    await mkdir(target);
    await symlink(target, dataDir);
    const server = await startMember("s2", { dataDir });
    const { node } = server;
    const { raw } = await dialAs(server.port, serverHello("s1"));
    await hear(raw);
    say(raw, { ...GREET, known: { counter: 7, run: "a-run-before-this", retired: false } });
    await waitFor("the new incarnation", () => server.node !== node);
    expect(await realpath(dataDir)).toBe(target);
    expect(await listSetAside(dataDir)).toEqual([expect.stringContaining(`${target}.set-aside-`)]);
  });

  it("calls its peers again in the name of the new incarnation", async () => {
    const members = await localMembers(2);
    const peer = new FakeListener();
    await peer.listen(members[1]?.port ?? 0);
    const server = await startMember("s1", { members });
    const old = server.node;
    const call = await peer.call(1);
    await call.next("credentials");
    expect(decodeHello(await call.next("a hello"))).toMatchObject({ name: "s1", node: old });
    call.send(encodeHello(serverHello("s2")));
    say(call, {
      ...GREET,
      known: { counter: 7, run: "a-run-before-this", retired: false },
    });
    await waitFor("the new incarnation", () => server.node !== old);
    const hello = await waitFor("a call in its name", async () => {
      const [, frame] = peer.calls.at(-1)?.frames ?? [];
      const latest = frame && decodeHello(frame);
      return latest?.role === "server" && latest.node === server.node && latest;
    });
    expect(hello.name).toBe("s1");
  });

  it("stops when its id answers from two places", async () => {
    const server = await startMember("s2");
    const { raw } = await dialAs(server.port, serverHello("s1"));
    say(raw, { type: "twin" });
    expect(await server.closed).toMatchObject({
      type: "twin",
      reason: expect.stringContaining(server.node),
    });
    expect(server.status().phase).toBe("stopped");
  });
});

describe("a directory that will not do", () => {
  it("held by another server is refused", async () => {
    const dataDir = join(await freshDir(), "s1");
    await startMember("s1", { dataDir });
    const failure = startMember("s1", { dataDir });
    await expect(failure).rejects.toThrow(DataDirectoryError);
    await expect(failure).rejects.toThrow(/has the store open/);
    await expect(failure).rejects.toMatchObject({ hint: expect.stringContaining("stop it first") });
  });

  it("with something else in it is refused and left as it is", async () => {
    const dataDir = await freshDir();
    await writeFile(join(dataDir, "notes.txt"), "mine");
    await expect(startMember("s1", { dataDir })).rejects.toThrow(DataDirectoryError);
    expect(await readdir(dataDir)).toEqual(["notes.txt"]);
  });

  it("of another server, or another cluster, is refused", async () => {
    const dataDir = join(await freshDir(), "data");
    const first = await startMember("s1", { dataDir });
    await waitFor("its name to be on disk", () =>
      metric(first, "vclock_batches_total", { outcome: "durable" }),
    );
    await first.stop();
    await expect(startMember("s2", { dataDir })).rejects.toThrow(InvalidOptionsError);
    await expect(startMember("s1", { dataDir, cluster: "other" })).rejects.toThrow(
      /belongs to cluster/,
    );
    await startMember("s1", { dataDir });
  });
});

it("what was set aside is found again, the oldest first, and nothing else is", async () => {
  const parent = await freshDir();
  const dataDir = join(parent, "s1");
  for (const day of [2, 1]) {
    await mkdir(dataDir);
    await setAside(dataDir, new Date(Date.UTC(2026, 0, day)));
  }
  await mkdir(join(parent, "s10.set-aside-2026-01-01"));
  expect(await listSetAside(dataDir)).toEqual([
    join(parent, "s1.set-aside-2026-01-01T00-00-00.000Z"),
    join(parent, "s1.set-aside-2026-01-02T00-00-00.000Z"),
  ]);
});
