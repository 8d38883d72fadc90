/**
 * `vc watch` and `vc trace` with three real servers.
 */
import { readLog } from "@vclock/trace";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";

import { VcCommand } from "../src/base/command.js";
import { Commands } from "./support/cluster.js";
import { MemoryCluster } from "./support/memory-cluster.js";
import { Documents, startVc } from "./support/processes.js";

let cluster: MemoryCluster;
beforeAll(async () => {
  // Not the shared cluster: each `vc trace` would read all events of other tests.
  cluster = await MemoryCluster.start();
});
afterAll(() => cluster.stop());

/** A command that prints a document per line until Ctrl-C. */
function start(...args: readonly string[]): Documents {
  return new Documents(startVc([...args, "--json"], cluster.env));
}

describe("vc watch", () => {
  it("prints changes, conflicts and deletes, and continues from its token", async () => {
    await cluster.vc("update", "w:color", "blue");
    const watch = start("watch", "w:", "--since", "beginning");
    expect(await watch.next()).toMatchObject({ key: "w:color", values: ["blue"], deleted: false });
    await cluster.vc("update", "w:color", "red", "--context", "none");
    const conflict = await watch.next();
    expect(Object.keys(conflict)).toEqual([
      "type",
      "key",
      "values",
      "versions",
      "conflict",
      "deleted",
      "context",
      "token",
      "server",
    ]);
    expect(conflict).toMatchObject({ type: "changed", values: ["blue", "red"], conflict: true });
    await cluster.vc("delete", "w:color");
    expect(await watch.next()).toMatchObject({ values: [], deleted: true });
    watch.child.kill("SIGINT");
    expect(await watch.ended).toMatchObject({ code: 0, stderr: "" });
    const { type, token } = await watch.next();
    expect(type).toBe("end");
    await cluster.vc("update", "w:shape", "round");
    await cluster.vc("update", "other", "1");
    const more = await cluster.vc("watch", "w:", "--since", token, "--once", "--server", "3");
    expect(more).toEqual({ code: 0, stdout: "w:shape\tround\n", stderr: "" });
    // The context of a conflict resolves it, as that of a read does.
    const resolved = ["update", "w:color", "green", "--context", conflict.context];
    expect((await cluster.json(...resolved)).document.conflict).toBe(false);
  });

  it("with a token from --once, prints the changes made before it starts", async () => {
    await cluster.vc("update", "w:early", "before");
    const { code, document } = await cluster.json("watch", "w:early", "--once");
    expect({ code, document }).toEqual({
      code: 0,
      document: { type: "end", token: expect.any(String) },
    });
    await cluster.vc("update", "w:early", "after");
    const watch = start("watch", "w:early", "--since", document.token);
    expect(await watch.next()).toMatchObject({ key: "w:early", values: ["after"] });
    watch.child.kill("SIGINT");
    await watch.ended;
  });

  it.skipIf(process.platform === "win32").each([
    ["SIGTERM", 143],
    ["SIGHUP", 129],
  ] as const)("prints its token after %s, too", async (signal, code) => {
    await cluster.vc("update", "w:term", "1");
    const watch = start("watch", "w:term", "--since", "beginning");
    await watch.next();
    watch.child.kill(signal);
    expect(await watch.ended).toMatchObject({ code, stderr: "" });
    expect(await watch.next()).toEqual({ type: "end", token: expect.any(String) });
  });

  it("prints its token before an error, also if no server has answered", async () => {
    const { token } = (await cluster.json("watch", "w:", "--once")).document;
    const args = ["watch", "w:", "--since", token, "--hosts", "127.0.0.1", "--ports", "1"];
    const { code, stdout } = await cluster.vc(...args, "--json");
    const [end = "", error = ""] = stdout.split("\n");
    expect(code).toBe(5);
    expect(JSON.parse(end)).toEqual({ type: "end", token });
    expect(JSON.parse(error).error.code).toBe("VC_NO_SERVER");
    expect((await cluster.vc(...args)).stderr).toMatch(
      new RegExp(`^To continue from here: .* watch w: --since ${token} .*\nerror: `),
    );
  });

  it.each([
    [[], "VC_NO_SERVER", /^To continue from here: .* watch w: --since vc1\.latest\nerror: gone\./],
    [["--json"], "VC_NO_SERVER", /^\{"type":"end","token":"vc1\.latest"\}\n\{"error":.*\n$/],
    [[], "VC_LOST", /^error: gone\.\n.* watch w: --since beginning\n$/],
    [["--json"], "VC_LOST", /^\{"error":.* watch w: --since beginning"/],
  ])("%j: says how to continue after %s", async (flags, code, says) => {
    async function* fails() {
      yield* [];
      throw Object.assign(new Error("gone"), { code, applied: "no", unreachable: [] });
    }
    const changes = Object.assign(fails(), { token: "vc1.latest" });
    const client = { changes: () => changes, events: async function* () {}, servers: [] };
    const scope = { client, signal: new AbortController().signal, quiet: () => undefined };
    const request = vi.spyOn(VcCommand.prototype as any, "request");
    onTestFinished(() => request.mockRestore());
    const run = async (...all: any[]) => ({ result: await all[2](scope) });
    request.mockImplementation(run as () => any);
    const ended = await new Commands([]).vc("watch", "w:", ...flags);
    expect(ended.code).toBe(5);
    expect(ended.stdout + ended.stderr).toMatch(says);
  });

  it("marks conflicts in text", async () => {
    await cluster.vc("update", "m:", "a");
    await cluster.vc("update", "m:", "b", "--context", "none");
    const { stdout } = await cluster.vc("watch", "m:", "--since", "beginning", "--once");
    expect(stdout).toBe("m:\tconflict (2 values): a | b\n");
    const all = await cluster.vc("watch", "--since", "beginning", "--once");
    expect(all.stdout).toContain(stdout);
  });

  it.each([
    [["watch", "--since", "vc1.nonsense"], 2, "VC_INVALID_CONTEXT"],
    [["watch", "--hosts", "127.0.0.1", "--ports", "1"], 5, "VC_NO_SERVER"],
  ])("%j", async (args, code, name) => {
    const result = await cluster.json(...args);
    expect(result).toMatchObject({ code, document: { error: { code: name } } });
  });
});

describe("vc trace of the running cluster", () => {
  it("draws what the servers did, and explains it", async () => {
    await cluster.json("update", "t:key", "1", "--server", "1", "--consistency", "all");
    const { code, stdout } = await cluster.vc("trace", "--key", "t:key");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^s1 +s2 +s3/);
    const { document } = await cluster.json("trace", "--key", "t:key");
    const { events } = document.executions[0];
    const accepted = events.find(({ fields }: any) => fields.kind === "accepted");
    const applied = events.find(
      ({ fields, host }: any) => fields.kind === "applied" && host === "s3",
    );
    expect(accepted).toMatchObject({ host: "s1", fields: { key: "t:key" } });
    const [a, b] = [accepted, applied].map(({ host, index }: any) => `${host}:${index}`);
    const between = await cluster.json("trace", "--between", a ?? "", b ?? "");
    expect(between.document.order).toBe("before");
    expect(between.document.path.length).toBeGreaterThan(2);
    expect((await cluster.vc("trace", "--check")).code).toBe(0);
  });

  it("exports logs that pass the strict checker, filtered or not", async () => {
    for (const filter of [[], ["--key", "t:key"], ["--since", "1h"], ["--host", "s2"]]) {
      const { stdout } = await cluster.vc("trace", "--format", "shiviz", ...filter);
      const { violations, totals } = readLog(stdout);
      expect(violations).toEqual([]);
      expect(totals.events).toBeGreaterThan(0);
    }
    expect((await cluster.vc("trace", "--key", "t:key", "--svg")).stdout).toMatch(/^<svg/);
  });

  it("continues with new events", async () => {
    const trace = start("trace", "--follow", "--key", "f:key");
    await cluster.vc("update", "f:key", "1", "--consistency", "all");
    // The servers' events arrive in any order.
    const kinds: unknown[] = [];
    while (!kinds.includes("accepted")) {
      const { fields } = await trace.next();
      expect(fields).toMatchObject({ key: "f:key" });
      kinds.push(fields.kind);
    }
    trace.child.kill("SIGINT");
    expect(await trace.ended).toMatchObject({ code: 0, stderr: "" });
  });

  it("gives programs an empty list if no events match", async () => {
    const filter = ["--key", "nobody wrote this"];
    const { code, document } = await cluster.json("trace", ...filter);
    expect({ code, document }).toMatchObject({ code: 0, document: { executions: [] } });
    const lines = await cluster.vc("trace", ...filter, "--format", "jsonl");
    expect(lines).toEqual({ code: 0, stdout: "", stderr: "" });
    const text = await cluster.vc("trace", ...filter);
    expect(text).toMatchObject({ code: 2, stdout: "" });
    expect(text.stderr).toContain("No events match.");
  });

  it.each([
    [["trace", "--follow", "--svg"], 2, "VC_USAGE"],
    [["trace", "--hosts", "127.0.0.1", "--ports", "1"], 5, "VC_NO_SERVER"],
  ])("%j", async (args, code, name) => {
    expect(await cluster.vc(...args)).toMatchObject({ code, stdout: "" });
    if (!args.includes("--svg")) {
      expect((await cluster.json(...args)).document.error.code).toBe(name);
    }
  });
});
