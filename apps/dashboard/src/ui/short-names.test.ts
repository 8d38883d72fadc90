import { describe, expect, it } from "vitest";
import { commonPrefix, truncateEnd, truncateMiddle, shortNames } from "./short-names.js";

describe("shortNames", () => {
  it.each([
    [["s1", "s2"], 6, ["s1", "s2"]],
    [["db-0.eu.example.org", "db-1.eu.example.org"], 8, ["db-0…", "db-1…"]],
    [["vclock-eu-1", "vclock-us-12"], 8, ["…eu-1", "…us-12"]],
    [["10.0.0.1:80", "10.0.0.2:80"], 6, ["…1:80", "…2:80"]],
    [["10.0.0.1:80", "10.0.0.2:80"], 4, ["…1…", "…2…"]],
    [["server1", "server2", "server10"], 6, ["ser…r1", "ser…r2", "ser…10"]],
    [["aaaa1aaaa", "aaaa2aaaa", "b"], 6, ["1 aaa…", "2 aaa…", "3 b"]],
    [["alone.example.org"], 8, ["alon…org"]],
    [[], 8, []],
  ])("of %j in %i characters are %j", (names, lengthMax, short) => {
    expect([...shortNames(names, lengthMax).values()]).toEqual(short);
  });

  it("keeps any names apart", () => {
    const names = ["a", "b"].flatMap((a) =>
      ["", "x", "-x", "xxxxxxxx"].flatMap((b) => [`${a}${b}`, `x.${b}${a}.y`, `${b}${a}${b}`]),
    );
    for (const lengthMax of [4, 6, 8, 12]) {
      const short = [...shortNames(names, lengthMax).values()];
      expect(new Set(short).size).toBe(new Set(names).size);
      expect(Math.max(...short.map((name) => name.length))).toBeLessThanOrEqual(lengthMax);
    }
  });
});

describe("commonPrefix", () => {
  it.each([
    [["node-1", "node-2", "node-30"], 5],
    [["node-1", "node-10", "node-12"], 5],
    [["10.0.0.1:80", "10.0.0.2:80"], 7],
    [["alice", "alfred"], 0],
    [["a-", "a-b"], 0],
    [["alone-1"], 0],
    [[], 0],
  ])("of %j is %i long", (names, length) => {
    expect(commonPrefix(names)).toBe(length);
  });
});

describe("a text that is cut", () => {
  it("keeps both ends, or its beginning, and whole characters", () => {
    expect(truncateMiddle("update config/eu/mode", 12)).toBe("update…/mode");
    expect(truncateMiddle("short", 5)).toBe("short");
    expect(truncateMiddle("12😀😀34", 5)).toBe("12…34");
    expect(truncateMiddle("1😀😀😀😀2", 6)).toBe("1😀…2");
    expect(truncateEnd("12😀😀34", 4)).toBe("12…");
  });
});
