/**
 * Reads EDN as far as histories need it: nil, booleans, numbers, strings, keywords, symbols,
 * characters, lists, vectors, sets, maps, tagged values (without the tag), discards and comments.
 *
 * Keywords keep their colon: `:ok` becomes the string `":ok"`. Lists, vectors and sets become
 * arrays.
 *
 * @see https://github.com/edn-format/edn
 */
import { TransactionSyntaxError } from "../errors.js";
import { wholeNumber } from "./builder.js";

const DEPTH_MAX = 64;

export type EdnValue = null | boolean | number | string | readonly EdnValue[] | EdnMap;

/** A map with the line on which it begins. */
export class EdnMap {
  readonly line: number;
  readonly #entries = new Map<string, EdnValue>();

  constructor(line: number, items: readonly EdnValue[]) {
    this.line = line;
    for (let at = 0; at < items.length; at += 2) {
      const key = items[at] as EdnValue;
      this.#entries.set(
        typeof key === "string" ? key : JSON.stringify(key),
        items[at + 1] as EdnValue,
      );
    }
  }

  /** The value of a keyword or string. */
  get(key: string): EdnValue | undefined {
    return this.#entries.get(key);
  }

  toJSON(): unknown {
    return Object.fromEntries(this.#entries);
  }
}

/** All values of a text. @throws TransactionSyntaxError */
export function parseEdn(text: string): readonly EdnValue[] {
  return new EdnParser(text).items("", 0);
}

const BLANK = /[\s,]*(?:;.*(?!.)[\s,]*)*/y;
/**
 * A string, a character, the beginning of a set or discard, a bracket, or anything else up to the
 * next delimiter.
 */
const TOKEN = /"[^"\\]*(?:\\[^][^"\\]*)*"|\\(?:\w+|[^])|#[{_]|[()[\]{}]|[^\s,"()[\]{};]+/y;
const CLOSING = new Map([
  ["(", ")"],
  ["[", "]"],
  ["{", "}"],
  ["#{", "}"],
]);
const CHARACTERS = new Map([
  ["\\newline", "\n"],
  ["\\space", " "],
  ["\\tab", "\t"],
  ["\\return", "\r"],
]);

class EdnParser {
  readonly #text: string;
  #at = 0;
  #line = 1;

  constructor(text: string) {
    this.#text = text;
  }

  /** Values up to a closing bracket, or to the end of the text. */
  items(close: string, depth: number): EdnValue[] {
    if (depth > DEPTH_MAX) throw this.#error(`nested deeper than ${DEPTH_MAX}`);
    const items: EdnValue[] = [];
    for (let token = this.#next(); token !== close; token = this.#next()) {
      const value = this.#value(token, depth);
      if (value !== undefined) items.push(value);
    }
    return items;
  }

  /** @returns `undefined` for a discarded value */
  #value(token: string, depth: number): EdnValue | undefined {
    if (token === "") throw this.#error("ends in the middle of a value");
    const close = CLOSING.get(token);
    if (close !== undefined) {
      const line = this.#line;
      const items = this.items(close, depth + 1);
      if (token !== "{") return items;
      if (items.length % 2 !== 0) throw this.#error("a map has a key without a value");
      return new EdnMap(line, items);
    }
    if (token.startsWith("#")) {
      const value = this.#present(depth + 1);
      return token === "#_" ? undefined : value;
    }
    if (token.startsWith('"')) return this.#string(token);
    if (token.startsWith("\\")) return CHARACTERS.get(token) ?? token.slice(1);
    if (/^[)\]}]$/.test(token)) throw this.#error(`${JSON.stringify(token)} was not expected`);
    return atom(token);
  }

  /** The next value that is not discarded. */
  #present(depth: number): EdnValue {
    if (depth > DEPTH_MAX) throw this.#error(`nested deeper than ${DEPTH_MAX}`);
    let value: EdnValue | undefined;
    while (value === undefined) value = this.#value(this.#next(), depth);
    return value;
  }

  /** The escapes of EDN are those of JSON; its strings can also contain control characters. */
  #string(token: string): string {
    const quoted = token.replaceAll(/\p{Cc}/gu, (found) => JSON.stringify(found).slice(1, -1));
    try {
      return JSON.parse(quoted) as string;
    } catch (cause) {
      throw this.#error("a string with an unknown escape", { cause });
    }
  }

  /** The next token; empty at the end of the text. */
  #next(): string {
    this.#take(BLANK);
    if (this.#at === this.#text.length) return "";
    const token = this.#take(TOKEN);
    if (token === "") throw this.#error("a string without its end");
    return token;
  }

  #take(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0] ?? "";
    this.#at += found.length;
    this.#line += found.split("\n").length - 1;
    return found;
  }

  #error(detail: string, options?: ErrorOptions): TransactionSyntaxError {
    return new TransactionSyntaxError(this.#line, detail, options);
  }
}

function atom(word: string): EdnValue {
  if (word === "nil") return null;
  if (word === "true" || word === "false") return word === "true";
  if (/^[+-]?\d+N?$/.test(word)) return wholeNumber(word.replace("N", ""));
  if (/^[+-]?\d+(?:\.\d*)?(?:e[+-]?\d+)?M?$/i.test(word)) return Number.parseFloat(word);
  return word;
}
