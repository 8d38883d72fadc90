import { LogReader } from "@vclock/trace";
import { describe, expect, it } from "vitest";
import { summaryOf } from "./log-summary.js";

describe("summaryOf", () => {
  it.each([
    ["utf8", "No clock contradicts another."],
    ["latin1", "Not UTF-8: read as Latin-1."],
  ] as const)("tells the encoding of a log in %s", (encoding, remark) => {
    const reader = new LogReader();
    reader.push(Buffer.from('Zürich starts\na {"a":1}\n', encoding));
    const { remarks } = summaryOf("a.log", reader.end());
    expect(remarks).toContain(remark);
    expect(remarks.some((text) => text.includes("Not UTF-8"))).toBe(encoding === "latin1");
  });
});
