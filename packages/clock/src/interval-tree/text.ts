/**
 * The notation of the paper: ids `0`, `1`, `(l, r)`; event trees `n`, `(n, l, r)`; clocks
 * `(id, event)`.
 *
 * @see Almeida, Baquero, Fonte 2008, Interval Tree Clocks, §5
 */
import { show } from "../core/show.js";
import { InvalidIntervalTreeError } from "../errors.js";
import { readSteps, type Steps } from "./steps.js";
import { eventTreeOf, idTreeOf } from "./tree.js";

/** An id tree or an event tree. */
type Nested = number | readonly Nested[];

/** `((1, 0), (0, 1, 0))`. O(n). */
export function writeText(id: Steps, event: Steps): string {
  return `(${formatTree(idTreeOf(id))}, ${formatTree(eventTreeOf(event))})`;
}

/** A tree in the notation of the paper. O(n), without recursion. */
export function formatTree(root: Nested): string {
  const pieces: string[] = [];
  const ahead: (string | Nested)[] = [root];
  while (ahead.length > 0) {
    const next = ahead.pop() as string | Nested;
    if (typeof next === "string" || typeof next === "number") {
      pieces.push(String(next));
      continue;
    }
    ahead.push(")");
    for (let i = next.length - 1; i >= 0; i--) {
      ahead.push(next[i] as Nested);
      ahead.push(i === 0 ? "(" : ", ");
    }
  }
  return pieces.join("");
}

/**
 * Reads `(id, event)`, in normal form or not, with any spaces between. O(length).
 * @throws {InvalidIntervalTreeError}
 */
export function readText(text: string): { id: Steps; event: Steps } {
  if (typeof text !== "string") throw new InvalidIntervalTreeError(`${show(text)} is not a string`);
  const reader = new TextReader(text);
  reader.expect("(");
  const id = reader.tree(false);
  reader.expect(",");
  const event = reader.tree(true);
  reader.expect(")");
  reader.end();
  return { id, event };
}

class TextReader {
  private at = 0;

  constructor(private readonly text: string) {}

  /** Reads an id tree, or an event tree, whose nodes have a base. */
  tree(hasBases: boolean): Steps {
    const max = hasBases ? Number.MAX_SAFE_INTEGER : 1;
    return readSteps(
      () => {
        const isLeaf = !this.skip("(");
        const value = isLeaf || hasBases ? this.integer(max) : 0;
        if (!isLeaf && hasBases) this.expect(",");
        return { isLeaf, value };
      },
      (completed, isLast) => {
        for (let i = 0; i < completed; i++) this.expect(")");
        if (!isLast) this.expect(",");
      },
    );
  }

  expect(character: string): void {
    if (!this.skip(character)) this.fail(`"${character}"`);
  }

  end(): void {
    this.skipSpaces();
    if (this.at < this.text.length) this.fail("nothing more");
  }

  /** Reads the character if it comes next. */
  private skip(character: string): boolean {
    this.skipSpaces();
    if (this.text[this.at] !== character) return false;
    this.at++;
    return true;
  }

  /** Reads a decimal integer without sign or leading zero. */
  private integer(max: number): number {
    this.skipSpaces();
    const start = this.at;
    while (isDigit(this.text.charCodeAt(this.at))) this.at++;
    const digits = this.text.slice(start, Math.min(this.at, start + 17));
    const value = Number(digits);
    const isCanonical = digits.length > 0 && (digits[0] !== "0" || digits.length === 1);
    if (isCanonical && value <= max) return value;
    this.at = start;
    return this.fail(max === 1 ? "0, 1 or a pair" : "an integer from 0 to 2^53 - 1 or a triple");
  }

  private skipSpaces(): void {
    while (this.text[this.at] === " ") this.at++;
  }

  private fail(expected: string): never {
    throw new InvalidIntervalTreeError(`${expected} expected at character ${this.at}`);
  }
}

function isDigit(unit: number): boolean {
  return unit >= 0x30 && unit <= 0x39;
}
