import { describe, expect, it } from "vitest";
import { loadFormat, openLog, RateLimit } from "./log.js";

describe("openLog", () => {
  it("numbers the lines of each server from 1", () => {
    const lines: string[] = [];
    const write = (line: string) => void lines.push(line);
    const { log } = openLog({ name: "s1", level: "info", write });
    log.info({ event: "first" }, "one");
    log.debug("not written, not counted");
    log.warn({ event: "second" }, "two");
    expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([
      { server: "s1", n: 1, event: "first", msg: "one", level: 30 },
      { server: "s1", n: 2, event: "second", msg: "two", level: 40 },
    ]);
  });

  it("writes one line of plain words for a terminal", async () => {
    const lines: string[] = [];
    const write = (line: string) => void lines.push(line);
    const { log } = openLog({
      name: "s1",
      level: "info",
      format: await loadFormat("pretty"),
      write,
    });
    log.info({ event: "peer-connected", peer: "s2" }, "connected to s2");
    expect(lines).toHaveLength(1);
    expect(lines[0]).toMatch(
      /^\[\d\d:\d\d:\d\d\.\d{3}\] INFO: s1 1 connected to s2 \{"peer":"s2"\}\n$/,
    );
  });

  describe("with control characters from a client", async () => {
    const who = "x\n[12:00:00.000] INFO: forged\r\u001b[2J\u009b\u202e\u2028";
    const formats = { json: await loadFormat("json"), pretty: await loadFormat("pretty") };
    function lineOf(format: "json" | "pretty", fields: object): string {
      let written = "";
      const write = (line: string) => void (written += line);
      openLog({ name: "s1", level: "info", format: formats[format], write }).log.warn(
        fields,
        `rejected ${who}`,
      );
      return written;
    }

    it.each(["json", "pretty"] as const)("writes one harmless line as %s", (format) => {
      expect(lineOf(format, { who, names: [who] })).toMatch(/^[ -~]+\n$/);
    });

    it("keeps the exact text in JSON", () => {
      expect(JSON.parse(lineOf("json", { who }))).toMatchObject({ who, msg: `rejected ${who}` });
    });

    it("indents all lines of an error", () => {
      expect(lineOf("pretty", { err: new Error(who) })).toMatch(/^[ -~]+\n(?: [ -~]*\n)+$/);
    });
  });
});

describe("RateLimit", () => {
  it("lets some lines of a kind through in a while, then says how many it left out", () => {
    let now = 0;
    const rate = new RateLimit(() => now, 2, 100);
    expect(["a", "a", "a", "a", "b"].map((kind) => rate.admit(kind))).toEqual([
      0,
      0,
      undefined,
      undefined,
      0,
    ]);
    now = 100;
    expect([rate.admit("a"), rate.admit("a"), rate.admit("b")]).toEqual([2, 0, 0]);
  });
  it("lets many kinds share the lines of one", () => {
    let now = 0;
    const rate = new RateLimit(() => now, 1, 100);
    const kinds = (name: string, count: number) =>
      Array.from({ length: count }, (_, i) => rate.admit(`${name}${i}`));
    expect(kinds("a", 100)).toEqual(Array.from({ length: 100 }, () => 0));
    expect(kinds("b", 3)).toEqual([0, undefined, undefined]);
    now = 100;
    expect(kinds("c", 3)).toEqual([0, 0, 0]);
  });
});
