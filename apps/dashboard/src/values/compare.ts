/** Two documents side by side, line by line, with the differences marked within each line. */
import { align, areSimilar, commonEnds, wordsOf } from "./align.js";
import type { Data } from "./msgpack.js";
import { writeData } from "./notation.js";

/** A part of a line. */
export interface Piece {
  readonly text: string;
  /** Whether the other document lacks it. */
  readonly isMarked: boolean;
}

/** A line of one document, and the one that the other has in its place, if any. */
type Sides = readonly [readonly Piece[] | undefined, readonly Piece[] | undefined];

export type Row =
  | { readonly type: "same"; readonly text: string }
  | { readonly type: "different"; readonly sides: Sides }
  /** Lines that are left out, because both documents have them, or because there are too many. */
  | { readonly type: "skipped"; readonly count: number; readonly areSame: boolean };

/** How many common lines are shown around a difference. */
const CONTEXT = 2;
const ROWS_MAX = 200;
/** A longer line is shown from shortly before its first difference. */
const LINE_MAX = 1_000;

/** Texts as they are; all else as JSON with sorted fields, so that only real differences show. */
export function compare(first: Data, second: Data): readonly Row[] {
  const areTexts = typeof first === "string" && typeof second === "string";
  const linesOf = (data: Data) =>
    (areTexts && typeof data === "string" ? data : writeData(data, true)).split(/\r?\n/);
  // In JSON, a comma follows every item but the last.
  const keyOf = (line: string) => (areTexts ? line : line.replace(/,$/, ""));
  const lines = linesOf(first);
  const rows: Row[] = [];
  let passed = 0;
  for (const { isSame, first: a, second: b } of align(lines, linesOf(second), keyOf)) {
    if (isSame) pushSame(rows, a, passed === 0, passed + a.length === lines.length);
    else pushDifferent(rows, a.map(keyOf), b.map(keyOf));
    passed += a.length;
  }
  return limit(rows);
}

function pushDifferent(rows: Row[], a: readonly string[], b: readonly string[]): void {
  const count = Math.max(a.length, b.length);
  const shown = Math.min(count, Math.max(0, ROWS_MAX - rows.length));
  for (let i = 0; i < shown; i++) rows.push({ type: "different", sides: mark(a[i], b[i]) });
  if (shown < count) rows.push({ type: "skipped", count: count - shown, areSame: false });
}

function pushSame(rows: Row[], lines: readonly string[], isStart: boolean, isEnd: boolean): void {
  const before = isStart ? 0 : CONTEXT;
  const after = isEnd ? 0 : CONTEXT;
  const count = lines.length - before - after;
  const show = (text: string) => rows.push({ type: "same", text: clip(text) });
  // A single line takes no more room than the note that it is left out.
  if (count < 2) {
    for (const line of lines) show(line);
    return;
  }
  for (const line of lines.slice(0, before)) show(line);
  rows.push({ type: "skipped", count, areSame: true });
  for (const line of lines.slice(lines.length - after)) show(line);
}

function limit(rows: readonly Row[]): readonly Row[] {
  if (rows.length <= ROWS_MAX + 1) return rows;
  const left = rows.slice(ROWS_MAX).filter(({ type }) => type === "different");
  return [
    ...rows.slice(0, ROWS_MAX),
    { type: "skipped", count: left.length, areSame: left.length === 0 },
  ];
}

function mark(a: string | undefined, b: string | undefined): Sides {
  if (a === undefined || b === undefined) return [whole(a), whole(b)];
  if (Math.max(a.length, b.length) > LINE_MAX) return markLong(a, b);
  if (!areSimilar(a, b)) return [whole(a), whole(b)];
  const stretches = align(wordsOf(a), wordsOf(b));
  const pieces = (side: "first" | "second") =>
    stretches
      .map((stretch) => ({ text: stretch[side].join(""), isMarked: !stretch.isSame }))
      .filter(({ text }) => text !== "");
  return [pieces("first"), pieces("second")];
}

/** All of a line but its indent. */
function whole(line: string | undefined): readonly Piece[] | undefined {
  if (line === undefined) return undefined;
  const text = line.trimStart();
  const indent = { text: line.slice(0, line.length - text.length), isMarked: false };
  return [...(indent.text === "" ? [] : [indent]), { text: clip(text), isMarked: true }];
}

/** Only where the lines differ first and last. */
function markLong(a: string, b: string): Sides {
  const [start, end] = commonEnds(a, b);
  const pieces = (line: string): readonly Piece[] => {
    const before = line.slice(Math.max(0, start - 40), start);
    const after = line.slice(line.length - end, line.length - end + 40);
    return [
      { text: start > 40 ? `…${before}` : before, isMarked: false },
      { text: clip(line.slice(start, line.length - end)), isMarked: true },
      { text: end > 40 ? `${after}…` : after, isMarked: false },
    ].filter(({ text }) => text !== "");
  };
  return [pieces(a), pieces(b)];
}

function clip(line: string): string {
  return line.length > LINE_MAX ? `${line.slice(0, LINE_MAX)}…` : line;
}
