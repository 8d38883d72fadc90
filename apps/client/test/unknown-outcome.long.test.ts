/** Writes whose answer is lost: what `vc` says, and whether its advice works as printed. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";

import { Commands, sharedCluster } from "./support/cluster.js";
import { freePorts } from "./support/processes.js";

let cluster: Commands;
/** Leads to a server whose answers are lost. */
let cut: Commands;
/** Called when an answer is lost. */
let whenLost = (): void => undefined;
beforeAll(async () => {
  cluster = await sharedCluster();
});
beforeEach(async () => {
  const target = { host: LOOPBACK, port: Number(cluster.ports[0]) };
  const link = await TcpLink.open(target, ({ toClient }) => {
    let isGreeted = false;
    const push = (chunk: Uint8Array): void => {
      if (isGreeted) whenLost();
      else toClient(chunk);
      isGreeted = true;
    };
    const nothing = (): void => undefined;
    return {
      toServer: undefined,
      toClient: { push, isFull: false, flush: nothing, close: nothing },
    };
  });
  whenLost = () => undefined;
  onTestFinished(() => link.close());
  cut = new Commands([`${link.port}`]);
});

const ATTEMPT = ["--timeout", "500"];

it("--json tells programs whether a write may have been made", async () => {
  const [port = ""] = await freePorts(1);
  const down = new Commands([port]);
  for (const words of [
    ["update", "unknown:a", "1"],
    ["delete", "unknown:a"],
    ["add", "unknown:n"],
  ]) {
    const lost = await cut.json(...words, ...ATTEMPT);
    expect(lost).toMatchObject({ code: 5, document: { error: { applied: "unknown" } } });
    const failed = await down.json(...words, ...ATTEMPT);
    expect(failed).toMatchObject({ code: 5, document: { error: { applied: "no" } } });
  }
  const invalid = await cluster.json("update", "unknown:a", "{", "--parse");
  expect(invalid).toMatchObject({ code: 2, document: { error: { applied: "no" } } });
  const { document } = await down.json("read", "unknown:a", ...ATTEMPT);
  expect(document.error).not.toHaveProperty("applied");
});

it("an addition with an id: the suggested command repeats it, and it counts once", async () => {
  const words = ["add", "--id", "order-1017", "unknown:sold", "-3", "--ttl=1h", "--server", "1"];
  const { code, stderr } = await cut.vc(...words, ...ATTEMPT);
  expect(code).toBe(5);
  const [, again = ""] = /with the same id.* vc (add .*)$/m.exec(stderr) ?? [];
  expect(again.split(" ").toSorted()).toEqual([...words, "--"].toSorted());
  expect(await cluster.vc(...again.split(" "))).toMatchObject({ code: 0, stdout: "-3\n" });
});

it("an addition without an id: may count twice", async () => {
  const { stderr } = await cut.vc("add", "unknown:visits", ...ATTEMPT);
  expect(stderr).toMatch(
    /it may count twice\. Read the counter first: .* vc read unknown:visits\n/,
  );
});

it.each([
  ["SIGINT", 130],
  ["SIGTERM", 143],
] as const)("%s says whether the write may have been made", async (signal, exitCode) => {
  whenLost = () => void process.emit(signal, signal);
  const { code, document } = await cut.json("update", "unknown:b", "1");
  expect(document.error).toEqual({
    code: "VC_ABORTED",
    message: "Interrupted. The write may still take effect.",
    applied: "unknown",
  });
  expect(code).toBe(exitCode);
});

it("SIGTERM ends an import that waits for servers", async () => {
  const file = join(mkdtempSync(join(tmpdir(), "vc-test-")), "keys.jsonl");
  onTestFinished(() => rmSync(dirname(file), { recursive: true }));
  writeFileSync(file, '{"key": "unknown:c", "value": 1}\n');
  whenLost = () => void process.emit("SIGTERM", "SIGTERM");
  const { code, document } = await cut.json("import", file);
  expect(document.error).toMatchObject({ code: "VC_ABORTED", applied: "no" });
  expect(code).toBe(143);
});
