/**
 * Splits a file that is one JSON object into its members, without parsing them. So a member can be
 * a table of any size, and each of its rows has its own line.
 */
import { parsedJson } from "../../records/column-types.js";
import { tooLarge } from "./table.js";

export interface Member {
  readonly name: string;
  /** Its value. */
  readonly bytes: Buffer;
  readonly line: number;
  readonly isArray: boolean;
  /** Whether it is an array whose first item is an object. */
  readonly startsWithObject: boolean;
}

const MEMBERS_MAX = 100_000;
/** Enough for the name of a member, and the start of its value. */
const START_BYTES = 4_096;
const START = /^\s*("(?:[^"\\\n]|\\.){0,1024}")\s*:\s*/;

/** @returns `undefined` if the file is anything else */
export function membersOf(file: Buffer): Member[] | undefined {
  const members: Member[] = [];
  let at = skipSpace(file, 0);
  if (characterAt(file, at) !== "{") return undefined;
  let line = 1 + lineBreaksIn(file.subarray(0, at));
  do {
    const text = file.toString("utf8", at + 1, at + START_BYTES);
    const [before, nameInJson = ""] = START.exec(text) ?? [];
    const name = parsedJson(nameInJson);
    if (before === undefined || typeof name !== "string") return undefined;
    const start = at + 1 + Buffer.byteLength(before);
    line += lineBreaksIn(file.subarray(at, start));
    at = endOfValue(file, start);
    const bytes = file.subarray(start, at);
    const isArray = characterAt(bytes, 0) === "[";
    const startsWithObject = isArray && characterAt(bytes, skipSpace(bytes, 1)) === "{";
    members.push({ name, bytes, line, isArray, startsWithObject });
    if (members.length > MEMBERS_MAX) throw tooLarge(MEMBERS_MAX, "member");
    line += lineBreaksIn(bytes);
  } while (characterAt(file, at) === ",");
  const isWhole = characterAt(file, at) === "}" && skipSpace(file, at + 1) === file.length;
  return isWhole ? members : undefined;
}

/** The tables of a file of phpMyAdmin: `[{"type": "table", "name": "tools", "data": […]}]`. */
export function wrappedTablesOf(file: Buffer): Member[] {
  const tables: Member[] = [];
  let at = skipSpace(file, 0);
  if (characterAt(file, at) !== "[" || !file.includes('"table"')) return [];
  let linesAbove = lineBreaksIn(file.subarray(0, at));
  do {
    const start = at + 1;
    at = endOfValue(file, start);
    const item = file.subarray(start, at);
    const table = item.includes('"table"') ? unwrap(membersOf(item) ?? []) : undefined;
    if (table !== undefined) tables.push({ ...table, line: linesAbove + table.line });
    linesAbove += lineBreaksIn(item);
  } while (characterAt(file, at) === "," && tables.length < MEMBERS_MAX);
  return tables;
}

function unwrap(members: readonly Member[]): Member | undefined {
  const read = (wanted: string): unknown =>
    parsedJson(members.find(({ name }) => name === wanted)?.bytes.toString() ?? "");
  const data = members.find(({ name, isArray }) => name === "data" && isArray);
  if (data === undefined || read("type") !== "table") return undefined;
  const name = read("name");
  return typeof name === "string" ? { ...data, name } : undefined;
}

/** The position of the comma, brace or bracket after the value at `start`. */
function endOfValue(file: Buffer, start: number): number {
  let depth = 0;
  let isInString = false;
  for (let at = start; at < file.length; at += 1) {
    const character = characterAt(file, at);
    if (character === '"') isInString = !isInString;
    else if (isInString) at += character === "\\" ? 1 : 0;
    else if (depth === 0 && ",}]".includes(character)) return at;
    else if (character === "[" || character === "{") depth += 1;
    else if (character === "]" || character === "}") depth -= 1;
  }
  return file.length;
}

/** Right only for ASCII, which all marks of JSON are. */
function characterAt(bytes: Buffer, at: number): string {
  return String.fromCharCode(bytes[at] ?? 0);
}

function skipSpace(bytes: Buffer, from: number): number {
  let at = from;
  while (" \t\r\n".includes(characterAt(bytes, at))) at += 1;
  return at;
}

function lineBreaksIn(bytes: Buffer): number {
  let breaks = 0;
  for (let at = bytes.indexOf("\n"); at >= 0; at = bytes.indexOf("\n", at + 1)) breaks += 1;
  return breaks;
}
