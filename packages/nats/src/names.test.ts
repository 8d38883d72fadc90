import { nodeId } from "@vclock/clock/version-vector";
import { describe as group, expect, it } from "vitest";
import {
  batchSubject,
  checkName,
  checkParts,
  checkPatterns,
  describe,
  entrySubject,
  filtersOf,
  KEPT_MS,
  parseDescription,
  rangeOfSubject,
  requestFilters,
  requestSubject,
} from "./names.js";

/** Whether a subject matches a filter, as in NATS. */
function matches(filter: string, subject: string): boolean {
  if (!filter.endsWith(".>")) return filter === subject;
  const prefix = filter.slice(0, -1);
  return subject.startsWith(prefix) && subject.length > prefix.length;
}

const ranges = (parts: number) =>
  Array.from({ length: parts }, (_, first) =>
    Array.from({ length: parts - first }, (_, more) => ({ first, last: first + more })),
  ).flat();

group.each([1, 2, 8, 16])("with %i parts", (parts) => {
  const all = Array.from({ length: parts }, (_, part) => part);

  it("the subject of an entry tells its part", () => {
    const told = all.map((part) => rangeOfSubject(entrySubject("eu", part, parts, "k")));
    expect(told).toEqual(all.map((part) => ({ first: part, last: part })));
  });

  it("the subject of a batch tells its parts", () => {
    const told = ranges(parts).map((range) => rangeOfSubject(batchSubject("eu", range, parts)));
    expect(told).toEqual(ranges(parts));
  });

  it("exactly one filter of a range lets in a batch that overlaps it", () => {
    for (const range of ranges(parts)) {
      const filters = filtersOf("eu", range, parts);
      const counts = ranges(parts)
        .filter(({ first, last }) => last >= range.first && first <= range.last)
        .map((other) => batchSubject("eu", other, parts))
        .map((subject) => filters.filter((filter) => matches(filter, subject)).length);
      expect(new Set(counts)).toEqual(new Set([1]));
    }
  });

  it("a filter lets in all entries of a range", () => {
    for (const range of ranges(parts)) {
      const [filter = ""] = filtersOf("eu", range, parts);
      const passed = all.filter((part) => matches(filter, entrySubject("eu", part, parts, "m")));
      for (let part = range.first; part <= range.last; part++) expect(passed).toContain(part);
    }
    expect(filtersOf("eu", { first: 0, last: parts - 1 }, parts)).toEqual(["vc.op.eu.>"]);
  });

  it("each request of a range has exactly one subscription, and no other has one", () => {
    for (const range of ranges(parts)) {
      const filters = requestFilters("eu", range, parts);
      const counts = all.map(
        (part) => filters.filter((each) => matches(each, requestSubject("eu", part, parts))).length,
      );
      expect(counts).toEqual(all.map((at) => (at >= range.first && at <= range.last ? 1 : 0)));
    }
  });
});

it("reads only descriptions of its own", () => {
  const eu = { site: nodeId("eu~1"), parts: 64 };
  expect(parseDescription(describe(eu))).toEqual({ ...eu, keptMs: KEPT_MS });
  for (const text of [undefined, "", "orders", '{"vclock":2}', '{"vclock":1,"site":"","parts":1}'])
    expect(parseDescription(text)).toBeUndefined();
});

it("rejects names that subjects cannot have, and other numbers of parts", () => {
  expect(checkName("eu-west-1")).toBe("eu-west-1");
  for (const name of ["", "eu.west", "eu_west", "*", "-a", "a".repeat(33)])
    expect(() => checkName(name)).toThrow(`"${name}" is no name of a site`);
  expect(checkParts(1_024)).toBe(1_024);
  for (const parts of [0, 3, 2_048, 0.5]) expect(() => checkParts(parts)).toThrow("cannot have");
});

group("patterns", () => {
  it.each([
    "",
    "users/",
    "users/*",
    "*/",
    "users/*/todos/",
    "a/*/*/",
    "users/{sub}/",
    "a{*/",
    "my users/*/",
    "\u{10FFFF}*/",
    `${"a".repeat(61)}*/`,
  ])("%j is none", (pattern) => {
    expect(() => checkPatterns([pattern])).toThrow("is not a pattern");
  });

  it("are few, and never match the same key", () => {
    expect(() => checkPatterns(["a/*/", "a/b/*/"])).toThrow("can match the same key");
    expect(() => checkPatterns(["a/*/", "a/*:"])).toThrow("can match the same key");
    const nine = Array.from({ length: 9 }, (_, at) => `${at}/*/`);
    expect(() => checkPatterns(nine)).toThrow("cannot have 9 patterns");
  });

  it("raise the version of a description, so that earlier releases refuse it", () => {
    const plain = { site: nodeId("eu~k3q9x7"), parts: 8 };
    const text = describe({ ...plain, patterns: ["users/*/"] });
    expect([describe(plain), text].map((each) => JSON.parse(each).vclock)).toEqual([1, 2]);
    expect(parseDescription(text)).toMatchObject({ ...plain, patterns: ["users/*/"] });
  });
});
