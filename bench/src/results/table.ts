/** A number is measured, or a count; `undefined` is a figure that could not be measured here. */
export type Cell = string | number | Ratio | undefined;

/** Made by `ratio` of ratio.ts. */
export interface Ratio {
  readonly quotient: number;
  /** The lowest and the highest ratio of a round, if they differ. */
  readonly range?: readonly [number, number];
}

/** The result of a benchmark. */
export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  /** How many of the first columns name a row, by default one. The ratios are printed next. */
  readonly labels?: number;
  /** What a reader must know about this run: versions, and what was left out. */
  readonly notes?: readonly string[];
}

export function isRatioColumn(title: string): boolean {
  return /\bratio\b/.test(title);
}

export function withoutColumns(table: Table, titles: readonly string[]): Table {
  const kept = table.head.flatMap((title, at) => (titles.includes(title) ? [] : [at]));
  return withColumns(table, kept);
}

function withRatiosFirst(table: Table): Table {
  const { head, labels = 1 } = table;
  const rank = (at: number): number => (at < labels ? 0 : isRatioColumn(head[at] ?? "") ? 1 : 2);
  const order = [...head.keys()].toSorted((a, b) => rank(a) - rank(b));
  return withColumns(table, order);
}

function withColumns(table: Table, columns: readonly number[]): Table {
  const head = columns.map((at) => table.head[at] ?? "");
  return { ...table, head, rows: table.rows.map((row) => columns.map((at) => row[at])) };
}

/** For a terminal: columns aligned with spaces. */
export function formatPlain(table: Table): string {
  return layOut(table, 0, (width) => "─".repeat(width))
    .map((cells) => cells.join("  ").trimEnd())
    .join("\n");
}

/** For Markdown, laid out as the formatter of this repository does. */
export function formatMarkdown(table: Table): string {
  const rule = (width: number, isText: boolean): string =>
    isText ? "-".repeat(width) : `${"-".repeat(width - 1)}:`;
  return layOut(table, 3, rule)
    .map((cells) => `| ${cells.join(" | ")} |`)
    .join("\n");
}

/** Measured numbers get three digits, large ones thousands separators. */
export function figure(value: number | undefined): string {
  if (value === undefined || Number.isNaN(value)) return "–";
  if (value >= 1_000 || Number.isInteger(value)) return Math.round(value).toLocaleString("en-US");
  if (value >= 100) return value.toFixed(0);
  return value >= 10 ? value.toFixed(1) : value.toFixed(2);
}

function formatCell(cell: Cell): string {
  if (typeof cell === "string") return cell;
  if (typeof cell !== "object") return figure(cell);
  const { quotient, range } = cell;
  return range ? `${figure(quotient)} (${range.map(figure).join("–")})` : figure(quotient);
}

/** Columns with text are aligned to the left, columns with numbers to the right. */
function layOut(
  table: Table,
  widthMin: number,
  rule: (width: number, isText: boolean) => string,
): string[][] {
  const { head, rows } = withRatiosFirst(table);
  const texts = rows.map((row) => row.map(formatCell));
  const columns = head.map((title, at) => ({
    width: Math.max(widthMin, title.length, ...texts.map((row) => row[at]?.length ?? 0)),
    isText: typeof rows.find((row) => row[at] !== undefined)?.[at] === "string",
  }));
  const pad = (row: readonly string[]): string[] =>
    columns.map(({ width, isText }, at) =>
      isText ? (row[at] ?? "").padEnd(width) : (row[at] ?? "").padStart(width),
    );
  return [pad(head), columns.map(({ width, isText }) => rule(width, isText)), ...texts.map(pad)];
}
