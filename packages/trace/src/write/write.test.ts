import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runs } from "../../test/support/runs.js";
import type { Execution } from "../execution.js";
import { ExecutionBuilder } from "../execution-builder.js";
import { readJsonLines, readLog } from "../log-reader.js";
import { anyExecution, basket, largeExecution } from "../../test/support/drawings.js";
import { golden } from "../../test/support/golden.js";
import { escapeControls } from "../characters/escape.js";
import { toJsonLines } from "./json-lines.js";
import { toGoVector, toShiViz } from "./logs.js";
import { toMermaid } from "./mermaid.js";

/** An execution as plain data without line numbers; `change` converts its names and texts. */
function dataOf(execution: Execution, change = (text: string): string => text): unknown {
  return {
    label: change(execution.label),
    events: Array.from(execution.all(), (event) => ({
      host: change(event.host),
      index: event.index,
      text: change(event.text),
      fields: Object.values(event.fields).map(change).toSorted(),
      clock: Object.fromEntries(
        Array.from(execution.clock(event), ([host, count]) => [`host ${change(host)}`, count]),
      ),
    })).toSorted((a, b) => (a.host < b.host ? -1 : a.host > b.host ? 1 : a.index - b.index)),
  };
}

const escapeAll = (text: string): string => escapeControls(text);

function one(text: string, read: (text: string) => ReturnType<typeof readLog>): Execution {
  const { executions, skipped, problems } = read(text);
  expect({ skipped, problems }).toEqual({ skipped: [], problems: [] });
  return executions[0] ?? new ExecutionBuilder().build();
}

describe("toJsonLines", () => {
  it("is read back with any names and texts", () => {
    fc.assert(
      fc.property(anyExecution, (execution) => {
        const text = toJsonLines(execution);
        expect(text).not.toMatch(/[\p{Cs}\u007f-\u009f\u202a-\u202e\u2028]/u);
        fc.pre(execution.size > 0);
        expect(dataOf(one(text, readJsonLines))).toEqual(dataOf(execution));
        expect(toJsonLines(one(text, readLog))).toHaveLength(text.length);
      }),
      runs(30),
    );
  });

  it("writes the golden file", () => {
    const text = toJsonLines(basket());
    expect(text).toBe(golden("basket.jsonl", text));
  });

  it("keeps executions apart", () => {
    const [a, b] = [basket(), largeExecution(2, 5)];
    const { executions } = readLog(toJsonLines([a, b]));
    const read = executions.map((execution) => dataOf(execution));
    expect(read).toHaveLength(2);
    expect(read).toEqual(expect.arrayContaining([dataOf(a), dataOf(b)]));
  });
});

describe.each([
  ["toShiViz", toShiViz],
  ["toGoVector", toGoVector],
] as const)("%s", (name, write) => {
  it("is read back, and has a header only if needed", () => {
    const execution = largeExecution(5, 200);
    const text = write(execution, { fields: false });
    const isForShiViz = name === "toShiViz";
    expect(text.split("\n")).toHaveLength(isForShiViz ? 403 : 401);
    const { format } = readLog(text);
    expect(format).toMatchObject({
      name: isForShiViz ? "shiviz" : "govector",
      from: isForShiViz ? "header" : "detection",
    });
    const bare = dataOf(one(text, readLog)) as { events: { fields: unknown }[] };
    const expected = dataOf(execution) as { events: { fields: unknown }[] };
    for (const event of expected.events) event.fields = [];
    expect(bare).toEqual(expected);
  });

  it("writes the golden file", () => {
    const text = write(basket());
    expect(text).toBe(golden(`basket-${name === "toShiViz" ? "shiviz" : "govector"}.log`, text));
    expect(dataOf(one(text, readLog))).toEqual(dataOf(basket()));
  });

  it("is read back with any names and texts, except for control characters", () => {
    fc.assert(
      fc.property(anyExecution, (execution) => {
        fc.pre(execution.size > 0 && execution.label !== "");
        // Names that become equal get numbers, and spaces before braces are replaced.
        const plain = execution.hosts.map(escapeAll);
        fc.pre(new Set(plain).size === plain.length);
        fc.pre(!execution.hosts.some((host) => /^\s|\s(?:\{|$)/.test(host)));
        const text = write(execution);
        expect(text.replaceAll("\n", "")).not.toMatch(/[\p{Cc}\p{Cs}\u202a-\u202e]/u);
        expect(dataOf(one(text, readLog))).toEqual(dataOf(execution, escapeAll));
      }),
      runs(30),
    );
  });

  it("keeps executions apart, even if an event looks like a delimiter", () => {
    const make = (label: string): Execution => {
      const builder = new ExecutionBuilder(label);
      builder.add("a", { a: 1 }, "=== other ===");
      builder.add("a", { a: 2 }, "==== other ====");
      return builder.build();
    };
    const written = [make(""), make("one"), make("=== two ===")];
    const { executions } = readLog(write(written));
    expect(executions.map((execution) => dataOf(execution))).toEqual(
      written.map((execution) => dataOf(execution)),
    );
  });

  it("keeps hosts apart whose names become equal", () => {
    const builder = new ExecutionBuilder();
    for (const [i, host] of ["a {b", "a_{b", "a\n{b"].entries())
      builder.add(host, { [host]: 1 }, `event ${i}`);
    const { executions, problems } = readLog(write(builder.build()));
    expect(problems).toEqual([]);
    expect(executions[0]?.hosts).toHaveLength(3);
  });
});

/**
 * Reads a log as ShiViz does: the first two lines are regular expressions; the rest is trimmed,
 * split and searched.
 */
function uploaded(text: string): string[][] {
  const [pattern = "", delimiter = "", ...lines] = text.split("\n");
  const log = lines.join("\n").trim();
  // Its delimiters have no unnamed groups, and `split` must not give the named one.
  const parts =
    delimiter === "" ? [log] : log.split(new RegExp(delimiter.replace("?<trace>", "?:"), "gm"));
  return parts
    .filter((part) => part.trim() !== "")
    .map((part) =>
      Array.from(part.matchAll(new RegExp(pattern, "gm")), ({ groups }) => {
        const { host = "", clock = "", event = "" } = groups ?? {};
        return `${host}:${(JSON.parse(clock) as Record<string, number>)[host]} ${event}`;
      }),
    );
}

describe("a log for ShiViz", () => {
  it("has every event in ShiViz, with any names, texts and fields", () => {
    fc.assert(
      fc.property(anyExecution, fc.boolean(), (execution, fields) => {
        fc.pre(execution.size > 0);
        const plain = execution.hosts.map(escapeAll);
        fc.pre(plain.every((host, at) => !/\s/.test(host) && plain.indexOf(host) === at));
        const events = Array.from(
          execution.all(),
          ({ host, index, text }) => `${escapeAll(host)}:${index} ${escapeAll(text)}`,
        );
        expect(uploaded(toShiViz(execution, { fields }))).toEqual([events]);
      }),
      runs(30),
    );
  });

  it("keeps an empty text at either end, and executions apart", () => {
    const builder = new ExecutionBuilder();
    builder.add("a", { a: 1 }, "");
    builder.add("a", { a: 2 }, "", { key: "fruit" });
    builder.add("a", { a: 3 }, "");
    const execution = builder.build();
    const events = ["a:1 ", "a:2 ", "a:3 "];
    expect(uploaded(toShiViz(execution))).toEqual([events]);
    expect(uploaded(toShiViz([execution, execution]))).toEqual([events, events]);
  });
});

describe("toMermaid", () => {
  it("writes the golden file", () => {
    const text = toMermaid(basket());
    expect(text).toBe(golden("basket.mmd", text));
  });

  it("escapes text from the log", () => {
    const line =
      /^(?:sequenceDiagram| {2}(?:title |participant p\d+ as |Note over p\d+: |p\d+--?>>p\d+: )(?:[\p{L}\p{M}\p{N}\p{Extended_Pictographic}\p{Join_Control}\u2400-\u2426 .,/=()'?!+_…–·→×-]|#\d+;)+)$/u;
    fc.assert(
      fc.property(anyExecution, fc.boolean(), (execution, fold) => {
        const text = toMermaid(execution, { fold });
        for (const each of text.trimEnd().split("\n")) expect(each).toMatch(line);
        expect(text).not.toMatch(/\bend\b/i);
      }),
      runs(30),
    );
  });

  it("draws every message and every event", () => {
    const execution = largeExecution(4, 60);
    const text = toMermaid(execution, { fold: false });
    const arrows = text.match(/->>/g)?.length ?? 0;
    expect(arrows).toBe([...execution.messages()].length);
    expect((text.match(/: (?:does|takes)$/gm) ?? []).length).toBe(60);
  });
});
