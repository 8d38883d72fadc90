/** Arrays as PostgreSQL and pandas write them into a cell, rewritten as JSON. */
import { parsedJson } from "../../records/column-types.js";

const POSTGRES_TOKEN = /[{},]|"(?:[^"\\]|\\.)*"|[^{},"]+/gsy;
const PYTHON_TOKEN = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\w+|[^"'\w]/gsy;
const PYTHON_ESCAPE = /\\(?:x[\da-f]{2}|u[\da-f]{4}|U00(?:0[\da-f]|10)[\da-f]{4}|.)/gs;

const BRACKETS = new Map([
  ["{", "["],
  ["}", "]"],
  [",", ","],
]);
const PYTHON_WORDS = new Map([
  ["True", "true"],
  ["False", "false"],
  ["None", "null"],
]);
const CONTROLS: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };

/**
 * All items are strings, because the text does not show their type.
 *
 * @returns `undefined` if the text is no array of PostgreSQL
 * @example `jsonOfPostgres('{red,"dark blue",NULL}') //=> '["red","dark blue",null]'`
 */
export function jsonOfPostgres(text: string): string | undefined {
  if (!text.startsWith("{")) return undefined;
  return rewritten(text, POSTGRES_TOKEN, (token) => {
    if (token.startsWith('"'))
      return JSON.stringify(token.slice(1, -1).replaceAll(/\\(.)/gs, "$1"));
    const word = token.trim();
    if (word === "") return "";
    return BRACKETS.get(word) ?? (word === "NULL" ? "null" : JSON.stringify(word));
  });
}

/**
 * @returns `undefined` unless the text is a list or a dictionary of Python, with plain values
 * @example `jsonOfPython("['a', None]") //=> '["a", null]'`
 */
export function jsonOfPython(text: string): string | undefined {
  if (!/^[[{]/.test(text)) return undefined;
  return rewritten(text, PYTHON_TOKEN, (token) => {
    if (!/^["']/.test(token)) return PYTHON_WORDS.get(token) ?? token;
    return JSON.stringify(token.slice(1, -1).replaceAll(PYTHON_ESCAPE, pythonCharacter));
  });
}

function pythonCharacter(escape: string): string {
  if (escape.length > 2) return String.fromCodePoint(Number.parseInt(escape.slice(2), 16));
  return CONTROLS[escape.slice(1)] ?? escape.slice(1);
}

function rewritten(text: string, tokens: RegExp, rewrite: (token: string) => string) {
  const json = text.replaceAll(tokens, rewrite);
  return parsedJson(json) === undefined ? undefined : json;
}
