import { describe, expect, it } from "vitest";
import { compare, type Piece, type Row } from "./compare.js";

/** As text: marked pieces are in brackets, and `|` is between the sides. */
function draw(row: Row): string {
  if (row.type === "same") return `  ${row.text}`;
  if (row.type === "skipped") return `  … ${row.count} ${row.areSame ? "same" : "different"}`;
  const side = (pieces: readonly Piece[] | undefined) =>
    pieces?.map(({ text, isMarked }) => (isMarked ? `[${text}]` : text)).join("") ?? "-";
  return row.sides.map(side).join(" | ");
}

describe("a comparison", () => {
  it("marks words within a line, and whole lines that only one text has", () => {
    const first = "Buy milk today\nbread\n\nthe end";
    const second = "Buy oat milk today\nbread\neggs\n\nthe end";
    expect(compare(first, second).map(draw)).toEqual([
      "Buy milk today | Buy [oat ]milk today",
      "  bread",
      "- | [eggs]",
      "  ",
      "  the end",
    ]);
  });

  it("shows only real differences of JSON", () => {
    const first = { b: 2, a: { x: 1, y: [1] } };
    expect(
      compare(first, { a: { y: [1], x: 1 }, b: 2 }).every(({ type }) => type !== "different"),
    ).toBe(true);
    const rows = compare(first, { a: { y: [1], x: 1 }, b: 2, c: 3 }).filter(
      ({ type }) => type === "different",
    );
    expect(rows.map(draw)).toEqual(['- |   ["c": 3]']);
  });

  it("leaves out equal lines that are far from a difference", () => {
    const lines = Array.from({ length: 30 }, (_, i) => `line ${i}`);
    const rows = compare(lines.join("\n"), lines.with(20, "new").join("\n")).map(draw);
    expect(rows).toEqual([
      "  … 18 same",
      "  line 18",
      "  line 19",
      "[line 20] | [new]",
      "  line 21",
      "  line 22",
      "  … 7 same",
    ]);
  });

  it("shows a long line only where it differs", () => {
    const long = (middle: string) => `${"a".repeat(500_000)}${middle}${"b".repeat(500_000)}`;
    const [row] = compare(long("one"), long("two"));
    expect(row && draw(row)).toBe(
      `…${"a".repeat(40)}[one]${"b".repeat(40)}… | …${"a".repeat(40)}[two]${"b".repeat(40)}…`,
    );
  });

  it("shows a part of values that differ everywhere", () => {
    const text = (seed: number) =>
      Array.from({ length: 100_000 }, (_, i) => `${i * seed}`).join("\n");
    const rows = compare(text(2), text(3));
    expect(rows.length).toBeLessThan(250);
    expect(rows.at(-1)).toMatchObject({ type: "skipped", areSame: false });
  }, 60_000);
});
