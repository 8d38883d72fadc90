/**
 * `vc trace FILE...`: logs in the encodings and shapes in which people have them, in several files,
 * and longer than a screen.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";

import { runCommand } from "./support/in-process.js";
import type { Finished } from "./support/processes.js";

const dir = mkdtempSync(join(tmpdir(), "vc-trace-files-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function file(name: string, content: string | Uint8Array): string {
  const path = join(dir, name);
  writeFileSync(path, content);
  return path;
}

const trace = (...args: string[]): Promise<Finished> => runCommand(["trace", ...args], {});

async function json(...args: string[]): Promise<any> {
  return JSON.parse((await trace(...args, "--json")).stdout);
}

describe("a log as people save it", () => {
  const LATIN = 'Zoë {"Zoë":1}\nstart\nZoé {"Zoé":1}\nstart\nZoë {"Zoë":2}\nsend\n';
  const PAYS = ["alice:1 Alice pays", "bob:1 Bob ships"];
  const ZOE = ["Zoë:1 start", "Zoë:2 send", "Zoé:1 start"];

  it.each<[string, string | Buffer, string[], string]>([
    ["blanks", 'alice {"alice":1} \nAlice pays\nbob {"bob":1} \nBob ships\n', PAYS, ""],
    ["one-line", 'alice {"alice":1} Alice pays\nbob {"bob":1} Bob ships\n', PAYS, ""],
    ["utf16", Buffer.from(`\uFEFF${LATIN}`, "utf16le"), ZOE, ""],
    ["latin1", Buffer.from(LATIN, "latin1"), ZOE, "The log is not valid UTF-8"],
  ])("%s: each event has its own host and text", async (name, content, events, doubt) => {
    const path = file(`${name}.log`, content);
    const document = await json(path);
    const read = document.executions[0].events.map(
      ({ host, index, event }: any) => `${host}:${index} ${event}`,
    );
    expect(read.toSorted()).toEqual(events.toSorted());
    const { code, stderr } = await trace(path, "--check");
    expect(code).toBe(0);
    expect(stderr).toContain(doubt);
    expect(stderr).not.toContain("not part of an event");
  });

  it("tells when texts may belong to other events", async () => {
    const { stderr } = await trace(file("title.log", 'My run\na {"a":1}\none\na {"a":2}\ntwo\n'));
    expect(stderr).toContain("add --parser govector");
  });
});

describe("several files of one log", () => {
  const a = file("a-Log.txt", 'a {"a":1}\nInitialization Complete\na {"a":2}\nINFO sends\n');
  const b = file("b-Log.txt", 'b {"b":1}\nInitialization Complete\nb {"a":2, "b":2}\nINFO hears\n');

  it("are one execution", async () => {
    expect(await trace(a, b, "--check")).toMatchObject({ code: 0 });
    expect((await trace(a, b)).stdout).toContain("b:2 ← a:2  INFO hears");
    const document = await json(a, b, "--between", "a:2", "b:2");
    expect([document.a, document.b]).toMatchObject([
      { file: a, line: 3 },
      { file: b, line: 3 },
    ]);
  });

  it("keep their own lines where something is wrong", async () => {
    const again = file("again.txt", 'what\nb {"b":1}\nInitialization Complete\n');
    const { code, stdout, stderr } = await trace(b, a, again, "--check", "--parser", "govector");
    expect(code).toBe(1);
    expect(stdout).toContain(`${again}:2: duplicate-event`);
    expect(stdout).toContain(`first in ${b}, line 1:`);
    expect(stderr).toContain(`${again}, line 1: what`);
  });
});

describe("a long log", () => {
  const events = Array.from({ length: 500 }, (_, i) => `event ${i + 1}\na {"a":${i + 1}}\n`);
  const long = file("long.log", events.join(""));
  const { isTTY, rows } = process.stdout;
  const onTerminal = async (...args: string[]): Promise<Finished> => {
    Object.assign(process.stdout, { isTTY: true, rows: 30 });
    try {
      return await trace(long, "--no-fold", ...args);
    } finally {
      Object.assign(process.stdout, { isTTY, rows });
    }
  };

  it("shows a terminal the newest events that fit, and says how to see the others", async () => {
    const { stdout, stderr } = await onTerminal();
    expect(stdout.match(/event \d+/g)).toEqual(
      Array.from({ length: 22 }, (_, i) => `event ${479 + i}`),
    );
    expect(stderr).toContain("478 older events not shown. To show all events, add --all.");
  });

  it("is whole with --all, in a pipe, and in every format for programs", async () => {
    for (const { stdout } of [
      await onTerminal("--all"),
      await trace(long, "--no-fold"),
      await onTerminal("--format", "jsonl"),
      await onTerminal("--json"),
    ]) {
      expect(stdout.match(/event \d+/g)).toHaveLength(500);
    }
  });
});
