/**
 * CSV has only text. A column gets a type from its header, as in `votes:number`, or from `--type`.
 * Exported files have these names, so they never change.
 */

export const COLUMN_TYPES = [
  "string",
  "number",
  "number-point",
  "number-comma",
  "percent",
  "boolean",
  "date",
  "date-dmy",
  "date-mdy",
  "date-seconds",
  "date-ms",
  "list",
  "json",
  "any",
] as const;
export type ColumnType = (typeof COLUMN_TYPES)[number];

const LOOKS: readonly (readonly [ColumnType, RegExp])[] = [
  // Not with a leading zero or many digits, as postcodes and account numbers have.
  ["number", /^-?(?:0|[1-9]\d{0,14})(?:[.,]\d+)?$/],
  ["boolean", /^(?:true|false)$/i],
  ["date", /^\d{4}-\d\d-\d\d(?:$|[T ]\d\d:\d\d)/],
  ["json", /^(?:\[\]$|\{\}$|[[{]"|\[\{")/],
];

/** @example `splitType("votes:number") //=> { name: "votes", type: "number" }` */
export function splitType(header: string): { name: string; type: ColumnType | undefined } {
  const type = COLUMN_TYPES.find((each) => header.endsWith(`:${each}`));
  return { name: type === undefined ? header : header.slice(0, -type.length - 1), type };
}

/** The type that a text seems to have, if it is not that of a string. Only hints use it. */
export function likelyType(text: string): ColumnType | undefined {
  return LOOKS.find(([, pattern]) => pattern.test(text))?.[0];
}

/** `undefined` unless the text is JSON. */
export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
