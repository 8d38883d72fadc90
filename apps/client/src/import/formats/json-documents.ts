/**
 * Splits a stream of text into JSON documents: one per line, one over several lines, or the
 * elements of one large list. So a file of any size needs only the memory for its largest document.
 */
import { UsageError } from "../../cli/errors.js";
import { atLine, invalidLine, type Located } from "./record.js";

/** Half of Node's maximum string length. */
const DOCUMENT_CHARACTERS_MAX = 256 << 20;
/** Deeper than any exported value, and shallow enough for recursion. */
const DEPTH_MAX = 500;

/** The characters that the splitter tracks outside strings. */
const MARK = /["{}[\]\n]/g;
/** The rest of a string. */
const STRING_END = /["\\\n]/g;

const CSV_HINT = "If the file is CSV, add a first line that names the columns:  key,value";

export interface JsonDocument extends Located<unknown> {
  readonly text: string;
  readonly isInList: boolean;
}

/**
 * O(length).
 *
 * @param line where the text starts in its file
 * @param charactersMax of one document
 * @throws UsageError for text that is not JSON
 */
export async function* jsonDocuments(
  texts: AsyncIterable<string> | Iterable<string>,
  line = 1,
  charactersMax: number = DOCUMENT_CHARACTERS_MAX,
): AsyncGenerator<JsonDocument, void> {
  const splitter = new Splitter(line, charactersMax);
  for await (const text of texts) yield* splitter.add(text);
  splitter.end();
}

class Splitter {
  #chunk = "";
  /**
   * The scan position in the chunk. It is past the end if the chunk ends with a backslash, which
   * escapes the next character.
   */
  #at = 0;
  #line: number;
  #depth = 0;
  /** 1 within a list that holds the documents. */
  #outside = 0;
  #isInString = false;
  /**
   * The open document. `earlier` is its text in earlier chunks: it is kept apart, because searching
   * the joined text would copy it for each chunk.
   */
  #begun: { readonly line: number; earlier: string; start: number } | undefined;

  readonly #charactersMax: number;

  constructor(line: number, charactersMax: number) {
    this.#line = line;
    this.#charactersMax = charactersMax;
  }

  *add(chunk: string): Generator<JsonDocument, void> {
    this.#at -= this.#chunk.length;
    this.#chunk = chunk;
    while (this.#next()) {
      const mark = chunk.charAt(this.#at - 1);
      if (mark === "\n") this.#line += 1;
      else if (mark === "{" || mark === "[") this.#open(mark);
      else if (mark === '"') {
        if (this.#begun === undefined) throw this.#notJson();
        this.#isInString = true;
      } else if (this.#depth === 0) throw this.#notJson();
      else if (--this.#depth < this.#outside) this.#outside = 0;
      else if (this.#depth === this.#outside && this.#begun !== undefined) {
        const { earlier, start, line } = this.#begun;
        const text = earlier + chunk.slice(start, this.#at);
        yield { content: atLine(line, () => parse(text)), line, text, isInList: this.#outside > 0 };
        this.#begun = undefined;
      }
    }
    if (this.#begun === undefined) return;
    this.#begun.earlier += chunk.slice(this.#begun.start);
    this.#begun.start = 0;
    if (this.#begun.earlier.length > this.#charactersMax) {
      throw invalidLine(this.#begun.line, "this JSON document is too large", "Split the file.");
    }
  }

  end(): void {
    if (this.#begun === undefined && this.#outside === 0) return;
    const line = this.#begun?.line ?? this.#line;
    throw invalidLine(line, "the file ends before this JSON document does. It is incomplete.");
  }

  /** Moves past the next mark outside strings. Returns false if the chunk has none. */
  #next(): boolean {
    const chunk = this.#chunk;
    while (this.#isInString) {
      STRING_END.lastIndex = this.#at;
      const found = STRING_END.exec(chunk);
      if (found === null) {
        this.#at = Math.max(this.#at, chunk.length);
        return false;
      }
      if (found[0] === "\n") throw invalidLine(this.#line, "a text in quotes has no end");
      this.#at = found.index + (found[0] === "\\" ? 2 : 1);
      this.#isInString = found[0] === "\\";
    }
    MARK.lastIndex = this.#at;
    const found = MARK.exec(chunk);
    const end = found?.index ?? chunk.length;
    if (this.#begun === undefined && /[^\s,]/.test(chunk.slice(this.#at, end))) {
      throw this.#notJson();
    }
    this.#at = found === null ? end : end + 1;
    return found !== null;
  }

  #open(mark: string): void {
    if (mark === "[" && this.#depth === 0) this.#outside = 1;
    else this.#begun ??= { line: this.#line, earlier: "", start: this.#at - 1 };
    if (++this.#depth > DEPTH_MAX) throw invalidLine(this.#line, "this JSON is nested too deeply");
  }

  #notJson(): UsageError {
    const hint = this.#line === 1 ? CSV_HINT : undefined;
    return invalidLine(this.#line, "this is not a JSON object", hint);
  }
}

/** Parses JSON that a string of the file holds, with the same limits. @throws UsageError */
export function parseDocument(text: string): unknown {
  const document = parse(text);
  let level = [document];
  for (let depth = 0; level.length > 0; depth += 1) {
    if (depth > DEPTH_MAX) throw new UsageError("this JSON is nested too deeply");
    level = level.flatMap((each) => (typeof each === "object" ? Object.values(each ?? {}) : []));
  }
  return document;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new UsageError(`this is not JSON: ${(error as Error).message}`);
  }
}
