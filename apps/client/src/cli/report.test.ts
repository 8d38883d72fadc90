import { CausalContext, VersionVector } from "@vclock/clock";
import { describe, expect, it } from "vitest";

import { resolveSettings } from "../settings/settings.js";
import { describeReports } from "../status/status.js";
import {
  deletedOf,
  dotOf,
  readOf,
  S1,
  S2,
  statusOf,
  version,
  writtenOf,
} from "../../test/support/fixtures.js";
import { contextReport } from "../keys/reports/context-report.js";
import { readReport } from "../keys/reports/read-report.js";
import type { Report } from "./report.js";
import { statusReport } from "../status/report.js";
import { PLAIN_VIEW } from "./style.js";
import {
  addReport,
  deleteReport,
  resolvedReport,
  unresolvedReport,
  writeReport,
} from "../keys/reports/write-report.js";
import type { ServerReport } from "@vclock/sdk";

const options = { elapsedMs: 6, failOnConflict: false };
const conflict = readOf("color", version("blue", S1, 3), version("red", S2, 2));

/** What a person sees, exit code first. */
function shown({ exitCode = 0, text, notes = [], remarks = [] }: Report): string {
  const streams = ["--- stdout", text, "--- stderr", ...notes];
  return [`exit ${exitCode}`, ...streams, "--- on a terminal", ...remarks].join("\n");
}
const TERMINAL = { ...PLAIN_VIEW, terminal: true };

describe("vc read", () => {
  it("prints the value alone", () => {
    expect(shown(readReport(readOf("color", version("blue", S1, 3)), options, PLAIN_VIEW)))
      .toMatchInlineSnapshot(`
        "exit 0
        --- stdout
        blue
        --- stderr
        --- on a terminal
        s1~aaaaaaaaaaaaaaaa:3  written at s1
        answered by s1 and s2; no answer from s3 · 6 ms
        context vc1.IQITczF-YWFhYWFhYWFhYWFhYWFhYQMTczJ-YmJiYmJiYmJiYmJiYmJiYgIA__Qgww"
      `);
  });

  it("names a server only if no other can have written the value", () => {
    const how = (value: string | number, more: object = {}, mergedFrom?: number) => {
      const read = readOf("k", { ...version(value), ...more });
      return readReport(read, { ...options, mergedFrom }, TERMINAL).remarks?.[0];
    };
    expect(how("a", { ttlMs: 0 })).toMatch(/ written at s1, expired, but not deleted yet$/);
    expect(how(5, { ttlMs: 60_000 })).toMatchInlineSnapshot(`"written as JSON, expires in 1 min"`);
    expect(how("b", {}, 2)).toBe("merged from 2 values; --versions shows them");
  });

  it("gives bytes as they are to a program, and a summary to a person", () => {
    const read = readOf("photo", version(Uint8Array.of(0, 255)));
    expect(readReport(read, options, PLAIN_VIEW).bytes).toEqual(Uint8Array.of(0, 255));
    expect(readReport(read, options, TERMINAL)).toMatchObject({
      bytes: undefined,
      text: "<binary, 2 bytes: 00 ff>",
    });
  });

  it("teaches what a conflict is", () => {
    expect(shown(readReport(conflict, options, TERMINAL))).toMatchInlineSnapshot(`
      "exit 0
      --- stdout
      color has 2 conflicting values:
        1  blue
           s1~aaaaaaaaaaaaaaaa:3  written at s1
        2  red
           s2~bbbbbbbbbbbbbbbb:2  written at s2
      --- stderr
      These updates are concurrent: neither writer had seen the other's value, so both are kept.
      To resolve the conflict:  vc resolve color
      --- on a terminal
      answered by s1 and s2; no answer from s3 · 6 ms
      context vc1.IQITczF-YWFhYWFhYWFhYWFhYWFhYQMTczJ-YmJiYmJiYmJiYmJiYmJiYgIA__Qgww"
    `);
  });

  it("gives a program no list of values for one value", () => {
    expect(shown(readReport(conflict, options, PLAIN_VIEW))).toMatchInlineSnapshot(`
      "exit 3
      --- stdout

      --- stderr
      error: color has 2 conflicting values:
        1  blue
           s1~aaaaaaaaaaaaaaaa:3  written at s1
        2  red
           s2~bbbbbbbbbbbbbbbb:2  written at s2
      To resolve the conflict:  vc resolve color
      To read all values in a program:  vc read color --json
      --- on a terminal"
    `);
    // Without --versions, that would print what a merge rule has made of them.
    const unmerged = readReport(conflict, { ...options, unmerged: true }, PLAIN_VIEW);
    expect(unmerged.notes?.at(-1)).toMatch(/ vc read color --versions --json$/);
    const raw = readReport(conflict, { ...options, raw: true }, TERMINAL);
    expect(raw).toMatchObject({ text: "", exitCode: 3 });
  });

  it("fails on a conflict on a terminal, and with --json, only when asked to", () => {
    for (const view of [TERMINAL, { ...PLAIN_VIEW, json: true }]) {
      expect(readReport(conflict, options, view).exitCode).toBe(0);
      expect(readReport(conflict, { ...options, failOnConflict: true }, view).exitCode).toBe(3);
    }
    const one = readOf("color", version("blue"));
    expect(readReport(one, { ...options, failOnConflict: true }, PLAIN_VIEW).exitCode).toBe(0);
  });

  it.each([
    ["a\n", "a\n"],
    [7, "7"],
    [{ a: 1 }, '{"a":1}'],
    [Uint8Array.of(255), Uint8Array.of(255)],
  ])("--raw: the bytes of %j and nothing else, also on a terminal", (value, bytes) => {
    const read = readReport(readOf("k", version(value)), { ...options, raw: true }, TERMINAL);
    expect(Buffer.from(read.bytes ?? [])).toEqual(Buffer.from(bytes as string));
    expect(read).toMatchObject({ remarks: [] });
  });

  it("says how to create a key that is not there", () => {
    expect(shown(readReport(readOf("-my key"), options, PLAIN_VIEW))).toMatchInlineSnapshot(`
      "exit 4
      --- stdout

      --- stderr
      There is no key "-my key".
      To create it:  vc update -- '-my key' VALUE
      --- on a terminal
      answered by s1 and s2; no answer from s3 · 6 ms"
    `);
  });

  it("shows every line of a value on a terminal, with control characters escaped", () => {
    const read = readOf("k", version("a\nb\u001b[1m", S1, 3), version("c", S2, 2));
    expect(readReport(read, options, TERMINAL).text).toContain("  1  a\n     b\\x1b[1m\n");
  });
});

describe("vc update, delete and resolve", () => {
  it("say what was written, and who confirmed it", () => {
    expect(
      shown(writeReport("updated", writtenOf("color", version("red", S2, 2)), options, PLAIN_VIEW)),
    ).toMatchInlineSnapshot(`
        "exit 0
        --- stdout
        updated color  s2~bbbbbbbbbbbbbbbb:2
        --- stderr
        --- on a terminal
        answered by s1 and s2; no answer from s3 · 6 ms
        context vc1.IQITczF-YWFhYWFhYWFhYWFhYWFhYQMTczJ-YmJiYmJiYmJiYmJiYmJiYgIA__Qgww"
      `);
  });

  it("show a line break in a key as the user would write it", () => {
    const written = writtenOf('a "b"\nc', version("red", S2, 2));
    expect(writeReport("updated", written, options, PLAIN_VIEW).text).toContain(
      String.raw`updated "a \"b\"\nc" `,
    );
  });

  it("show the siblings that a write leaves", () => {
    const written = writtenOf("color", version("blue", S1, 3), version("red", S2, 2));
    expect(shown(writeReport("updated", written, options, PLAIN_VIEW))).toMatchInlineSnapshot(`
      "exit 0
      --- stdout
      updated color  s2~bbbbbbbbbbbbbbbb:2
      --- stderr
      color has 2 conflicting values:
        1  blue
           s1~aaaaaaaaaaaaaaaa:3  written at s1
        2  red
           s2~bbbbbbbbbbbbbbbb:2  written at s2
      These updates are concurrent: neither writer had seen the other's value, so both are kept.
      To resolve the conflict:  vc resolve color
      --- on a terminal
      answered by s1 and s2; no answer from s3 · 6 ms
      context vc1.IQITczF-YWFhYWFhYWFhYWFhYWFhYQMTczJ-YmJiYmJiYmJiYmJiYmJiYgIA__Qgww"
    `);
    expect(
      writeReport("updated", written, { ...options, failOnConflict: true }, PLAIN_VIEW).exitCode,
    ).toBe(3);
  });

  it("delete: of a key that is not there changes nothing", () => {
    expect(shown(deleteReport(deletedOf("color", undefined), options, PLAIN_VIEW)))
      .toMatchInlineSnapshot(`
        "exit 4
        --- stdout

        --- stderr
        There is no key color.
        --- on a terminal
        answered by s1 and s2; no answer from s3 · 6 ms"
      `);
    expect(deleteReport(deletedOf("color", dotOf(S1, 4)), options, PLAIN_VIEW).exitCode).toBe(0);
  });

  it("resolve: without a conflict there is nothing to do", () => {
    const one = readOf("color", version("blue"));
    expect(shown(unresolvedReport(one, options, PLAIN_VIEW))).toMatchInlineSnapshot(`
      "exit 0
      --- stdout
      color has no conflict: blue
      --- stderr
      --- on a terminal
      answered by s1 and s2; no answer from s3 · 6 ms"
    `);
    expect(unresolvedReport(readOf("color"), options, PLAIN_VIEW).exitCode).toBe(4);
  });

  it("resolve: says on a terminal which value was kept, and which one was replaced", () => {
    const [five, text] = [version(5, S1, 3), version("5", S2, 2)];
    const written = writtenOf("color", version(5, S1, 4));
    const resolved = { type: "written", written, kept: five, replaced: [text] } as const;
    expect(resolvedReport(resolved, options, TERMINAL).text).toMatchInlineSnapshot(`
      "resolved color  s1~aaaaaaaaaaaaaaaa:4
      kept 5  s1~aaaaaaaaaaaaaaaa:3  written at s1 as JSON
      replaced 5  s2~bbbbbbbbbbbbbbbb:2  written at s2"
    `);
    expect(resolvedReport(resolved, options, PLAIN_VIEW).text).toBe(`resolved color  ${S1}:4`);
    const merged = { ...resolved, kept: undefined, merged: version([5, "5"]) };
    expect(resolvedReport(merged, options, TERMINAL).text.split("\n")[1]).toMatchInlineSnapshot(
      `"wrote [5,"5"]  merged from these values:"`,
    );
  });
});

const address = (i: number): string => `localhost:999${i}`;
const reports: readonly ServerReport[] = [
  {
    type: "up",
    server: { index: 0, address: address(0), name: "s1", node: undefined },
    status: statusOf(S1, { [S1]: 12, [S2]: 4 }),
  },
  {
    type: "up",
    server: { index: 1, address: address(1), name: "s2", node: undefined },
    status: statusOf(S2, { [S1]: 9, [S2]: 5 }, { phase: "catching-up" }),
  },
  {
    type: "down",
    server: { index: 2, address: address(2), name: "s3", node: undefined },
    error: Object.assign(new Error("refused"), { code: "VC_CONNECT_FAILED" }) as never,
  },
];

describe("vc add --ttl", () => {
  const HOUR = 3_600_000;
  const report = (given: number | undefined, left: number | undefined): Report => {
    const added = { ...writtenOf("n", version(6)), versions: undefined, value: 6, ttlMs: left };
    return addReport(added, { ...options, ttlMs: given }, PLAIN_VIEW);
  };

  it.each([
    [HOUR, undefined, "--ttl was ignored: n existed already, and does not expire."],
    [HOUR, 2 * HOUR, "--ttl was ignored: n existed already, and expires in 2 h."],
  ])("%j for a counter with %j: says that this changes nothing", (given, left, note) => {
    expect(report(given, left)).toMatchObject({ text: "6", notes: [note] });
  });

  it.each([
    [HOUR, HOUR],
    // The clock of the other server is ahead.
    [HOUR, HOUR + 900],
    [HOUR, 60_000],
    [undefined, 60_000],
  ])("%j for a counter with %j: says when it expires, to people only", (given, left) => {
    const { notes, remarks, document } = report(given, left);
    expect(notes).toEqual([]);
    expect(remarks?.[0]).toMatch(/^expires in (1 h|1 min)$/);
    expect(document).toMatchObject({ ttlMs: left });
  });
});

describe("vc status", () => {
  it("puts clocks side by side and counts what each lacks", () => {
    expect(shown(statusReport(describeReports(reports, "vclock"), PLAIN_VIEW)))
      .toMatchInlineSnapshot(`
        "exit 0
        --- stdout
        server  address         state        keys  conflicts  lag  id
        s1      localhost:9990  serving      1234          1    1  s1~aaaaaaaaaaaaaaaa
        s2      localhost:9991  catching-up  1234          1    3  s2~bbbbbbbbbbbbbbbb
        s3      localhost:9992  down

        clock                s1  s2
        s1~aaaaaaaaaaaaaaaa  12   9
        s2~bbbbbbbbbbbbbbbb   4   5
        --- stderr
        s3 is down: refused
        To find the cause:  vc doctor
        --- on a terminal"
      `);
  });

  it("shows the formats of the data, and what holds them", () => {
    const formats = [
      { stored: 1, newest: 5, held: 1 },
      { stored: 4, newest: 5, held: 1 },
    ];
    const told = reports.map((each, i) => ({ ...each, format: JSON.stringify(formats[i]) }));
    const { text, notes, document } = statusReport(describeReports(told, "vclock"), PLAIN_VIEW);
    expect(text).toContain("data format: 1 on s1, 4 on s2 (the release knows up to 5)");
    expect(notes?.join("\n")).toContain("Format 1 is held on s1 and s2, so newer features are off");
    expect(notes).toContain("The data of s2 is already newer than format 1.");
    expect(document).toMatchObject({ servers: [{ format: formats[0] }, {}, {}] });
  });

  it("names the servers that know fewer formats than another", () => {
    const told = reports.map((each, i) => ({
      ...each,
      format: JSON.stringify({ stored: 4, newest: 7 - i, held: null }),
    }));
    const { notes } = statusReport(describeReports(told, "vclock"), PLAIN_VIEW);
    expect(notes?.filter((note) => note.includes("format"))).toEqual([
      "An older release runs on s2: it knows formats up to 6.",
    ]);
  });

  it.each([
    [80, "server  address         state         keys  conflicts  lag  id"],
    [66, "server  address         state         keys  conflicts  lag"],
    [48, "server  state         keys  conflicts  lag"],
  ])("leaves columns out where a terminal has %d", (columns, heading) => {
    const view = { ...PLAIN_VIEW, terminal: true, columns };
    const { text } = statusReport(describeReports(reports, "vclock"), view);
    expect(text?.split("\n")[0]).toBe(heading);
    for (const line of text?.split("\n") ?? []) expect(line.length).toBeLessThanOrEqual(columns);
  });

  it("says that servers have no TLS, and does not suggest to start them", () => {
    const error = Object.assign(new Error("localhost:9990 has no TLS on this port"), {
      code: "VC_CONNECT_FAILED",
      detail: "no-tls",
    }) as never;
    const state = describeReports(
      [{ ...reports[2], type: "down", error } as ServerReport],
      "vclock",
    );
    const { security } = resolveSettings({ "tls-ca": "system" }, {}, "/");
    const { text, notes } = statusReport(state, PLAIN_VIEW, security);
    expect(text).toMatch(/ error$/);
    expect(notes).toMatchInlineSnapshot(`
      [
        "s3: localhost:9990 has no TLS on this port",
        "--tls-ca turns TLS on. Remove it, or start the servers with TLS.",
      ]
    `);
  });

  it("exits with 5 when no server answers", () => {
    const down = describeReports(reports.slice(2), "vclock");
    expect(statusReport(down, PLAIN_VIEW).exitCode).toBe(5);
  });
});

describe("vc context", () => {
  it("tells a cut and dots beyond it", () => {
    const context = CausalContext.of(VersionVector.of({ [S1]: 12, [S2]: 1 }), [dotOf(S2, 4)]);
    expect(shown(contextReport(context, PLAIN_VIEW))).toMatchInlineSnapshot(`
      "exit 0
      --- stdout
      This context covers:
        s1  updates 1 to 12  s1~aaaaaaaaaaaaaaaa
        s2  update 1         s2~bbbbbbbbbbbbbbbb
        s2  update 4         s2~bbbbbbbbbbbbbbbb
      --- stderr
      --- on a terminal
      Each server counts its updates and deletes, over all keys.
      An update with this context replaces the values that it covers. Other values of the key stay."
    `);
  });

  it("tells the empty one", () => {
    expect(contextReport(CausalContext.empty, PLAIN_VIEW).text).toMatchInlineSnapshot(
      `"This context covers no updates."`,
    );
  });
});

/** Other programs rely on these: a change here is a change for all of them. */
it("documents of --json", () => {
  const binary = readOf("k", version(Uint8Array.of(1, 2, 3)));
  expect({
    read: readReport(binary, options, PLAIN_VIEW).document,
    readConflict: readReport(conflict, options, PLAIN_VIEW).document,
    readMissing: readReport(readOf("k"), options, PLAIN_VIEW).document,
    update: writeReport("updated", writtenOf("k", version("v")), options, PLAIN_VIEW).document,
    delete: deleteReport(deletedOf("k", dotOf(S1, 4)), options, PLAIN_VIEW).document,
    deleteMissing: deleteReport(deletedOf("k", undefined), options, PLAIN_VIEW).document,
    resolve: resolvedReport(
      {
        type: "written",
        written: writtenOf("k", version("v")),
        kept: version("v"),
        replaced: [version("w", S2, 2)],
      },
      options,
      PLAIN_VIEW,
    ).document,
    resolveNothing: unresolvedReport(readOf("k", version("v")), options, PLAIN_VIEW).document,
    status: statusReport(describeReports(reports, "vclock"), PLAIN_VIEW).document,
    context: contextReport(
      CausalContext.of(VersionVector.of({ [S1]: 2 }), [dotOf(S2, 4)]),
      PLAIN_VIEW,
    ).document,
  }).toMatchSnapshot();
});
