/**
 * Reads YAML, and with it JSON, field by field, so that each mistake is reported with its line and
 * with what was expected.
 *
 * A reader takes a {@link Spot} and returns a value or throws a {@link Misfit}. Readers of lists
 * record the misfit of an entry and continue with the next one, so that one look at a file finds
 * all mistakes.
 */
import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  visit,
} from "yaml";
import { closest } from "@vclock/toolkit/similar";
import type { Problem } from "../errors.js";

/** A file, and the mistakes found in it so far. */
interface Source {
  readonly file: string;
  readonly document: Document;
  readonly lines: LineCounter;
  readonly problems: Problem[];
}

/** A place in a file. The node is `null` when nothing is there. */
export interface Spot {
  readonly source: Source;
  readonly node: Node | null;
  readonly offset: number;
}

/** A value that is not as expected. {@link readYaml} reports it. */
export class Misfit extends Error {
  constructor(
    readonly spot: Spot,
    message: string,
  ) {
    super(message);
  }
}

export type Read<T> = (spot: Spot) => T;

type Outcome<T> = { readonly value: T } | { readonly problems: readonly Problem[] };

/** Reads a whole file. @returns the value, or all mistakes in the order of their lines */
export function readYaml<T>(yaml: string, file: string, read: Read<T>): Outcome<T> {
  try {
    return readDocument(yaml, file, read);
  } catch (error) {
    // The library's parser is recursive, and has no limit of its own.
    if (!(error instanceof RangeError)) throw error;
    return { problems: [{ file, line: 1, column: 1, message: "the file is nested too deeply" }] };
  }
}

function readDocument<T>(yaml: string, file: string, read: Read<T>): Outcome<T> {
  const lines = new LineCounter();
  // The library's own search for repeated keys takes quadratic time.
  const document = parseDocument(yaml, { lineCounter: lines, version: "1.2", uniqueKeys: false });
  const source: Source = { file, document, lines, problems: [] };
  for (const error of document.errors) {
    const [message = ""] = error.message.split("\n");
    record(source, error.pos[0], message.replace(/ at line \d.*/, ""));
  }
  visit(document, {
    Alias: (_, node) => record(source, node.range?.[0] ?? 0, "aliases are not supported"),
    Map: (_, { items: pairs }) => {
      const names = new Set<unknown>();
      for (const { key } of pairs) {
        if (!isScalar(key)) continue;
        if (names.has(key.value)) record(source, key.range?.[0] ?? 0, "Map keys must be unique");
        names.add(key.value);
      }
    },
  });
  const root = { source, node: document.contents as Node | null, offset: 0 };
  const value = source.problems.length === 0 ? recording(source, () => read(root)) : undefined;
  return value === undefined || source.problems.length > 0
    ? { problems: source.problems.toSorted((a, b) => a.line - b.line) }
    : { value };
}

/** Runs `read`. Records a misfit instead of throwing it. */
export function recording<T>(source: Source, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Misfit)) throw error;
    record(source, error.spot.offset, error.message);
    return undefined;
  }
}

function record(source: Source, offset: number, message: string): void {
  const { line, col } = source.lines.linePos(offset);
  source.problems.push({ file: source.file, line, column: col, message });
}

export function lineOf(spot: Spot): number {
  return spot.source.lines.linePos(spot.offset).line;
}

/** What the file has at a spot, for messages. */
function shown({ node }: Spot): string {
  if (node === null || (isScalar(node) && node.value === null)) return "nothing";
  if (isMap(node)) return "a mapping";
  if (isSeq(node)) return "a list";
  if (isAlias(node)) return `the alias *${node.source}`;
  if (!isScalar(node)) return "something else";
  const text = JSON.stringify(node.value) ?? String(node.value);
  return text.length > 60 ? `${text.slice(0, 57)}…"` : text;
}

export function misfit(spot: Spot, expected: string): Misfit {
  return new Misfit(spot, `expected ${expected}, got ${shown(spot)}`);
}

function at(spot: Spot, node: Node | null): Spot {
  return { source: spot.source, node, offset: node?.range?.[0] ?? spot.offset };
}

/** Any scalar except null. */
export function scalar(spot: Spot, expected: string): unknown {
  if (!isScalar(spot.node) || spot.node.value === null) throw misfit(spot, expected);
  return spot.node.value;
}

export function text(expected: string): Read<string> {
  return (spot) => {
    const value = scalar(spot, expected);
    if (typeof value !== "string" || value.trim() === "") throw misfit(spot, expected);
    return value;
  };
}

export function integer(min: number, max: number, what = "an integer"): Read<number> {
  return number(min, max, what, Number.isInteger);
}

export function number(
  min: number,
  max: number,
  what = "a number",
  isValid: (value: number) => boolean = () => true,
): Read<number> {
  const expected = min === max ? String(min) : `${what} from ${min} to ${max}`;
  return (spot) => {
    const value = scalar(spot, expected);
    if (typeof value === "number" && isValid(value) && value >= min && value <= max) return value;
    throw misfit(spot, expected);
  };
}

export const yesNo: Read<boolean> = (spot) => {
  const value = scalar(spot, "true or false");
  if (typeof value !== "boolean") throw misfit(spot, "true or false");
  return value;
};

/** Any value. */
export const anything: Read<unknown> = ({ source, node }) => node?.toJS(source.document) ?? null;

export function oneOf<const T extends string>(words: readonly T[]): Read<T> {
  const expected = words.length === 1 ? `${words[0]}` : `one of ${words.join(", ")}`;
  return (spot) => {
    const value = scalar(spot, expected);
    const word = words.find((candidate) => candidate === value);
    if (word === undefined)
      throw new Misfit(spot, `${misfit(spot, expected).message}${guess(value, words)}`);
    return word;
  };
}

export function items(spot: Spot, expected: string): Spot[] {
  if (!isSeq(spot.node)) throw misfit(spot, expected);
  return spot.node.items.map((item) => at(spot, item as Node | null));
}

/** The fields of a mapping. {@link Fields.end} reports those that were not read. */
export class Fields {
  readonly #spot: Spot;
  readonly #pairs = new Map<string, Pair<Node, Node | null>>();
  readonly #known = new Set<string>();

  constructor(spot: Spot, expected: string) {
    if (!isMap(spot.node)) throw misfit(spot, expected);
    this.#spot = spot;
    for (const pair of spot.node.items as Pair<Node, Node | null>[]) {
      const key = isScalar(pair.key) ? String(pair.key.value) : undefined;
      if (key === undefined) throw misfit(at(spot, pair.key), "a field's name");
      this.#pairs.set(key, pair);
    }
  }

  /** In the order of the file. */
  get names(): readonly string[] {
    return [...this.#pairs.keys()];
  }

  has(name: string): boolean {
    return this.#pairs.has(name);
  }

  optional<T>(name: string, read: Read<T>): T | undefined {
    this.#known.add(name);
    const pair = this.#pairs.get(name);
    if (pair === undefined) return undefined;
    return read(at(at(this.#spot, pair.key), pair.value));
  }

  required<T>(name: string, read: Read<T>, what: string): T {
    const value = this.optional(name, read);
    if (value === undefined && !this.has(name)) {
      throw new Misfit(this.#spot, `expected ${what} to have \`${name}\`, which is missing`);
    }
    return value as T;
  }

  /** Reports each field that was not read. @param what the mapping, for the message */
  end(what: string): void {
    for (const [name, pair] of this.#pairs) {
      if (this.#known.has(name)) continue;
      const known = [...this.#known];
      const message = `${what} has no field \`${name}\`${guess(name, known)}; it may have ${known.join(", ")}`;
      record(this.#spot.source, at(this.#spot, pair.key).offset, message);
    }
  }
}

/** " (did you mean `x`?)", or an empty text. */
export function guess(given: unknown, words: readonly string[]): string {
  const near = typeof given === "string" ? closest(given, words) : undefined;
  return near === undefined ? "" : ` (did you mean \`${near}\`?)`;
}
