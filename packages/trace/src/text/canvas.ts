import { characterWidth, charactersOf, shorten } from "../characters/width.js";

/** Parameters of an SGR escape sequence: `"36"` is cyan, `"2"` faint, `""` plain. */
export type Style = string;

/** The content of the cell after a wide character. */
const HALF = "";

/**
 * A line of a terminal, cell by cell. Later text overwrites earlier text, and wide characters take
 * two cells.
 */
export class CanvasLine {
  readonly #characters: string[] = [];
  readonly #styles: Style[] = [];
  readonly #width: number;

  constructor(width: number) {
    this.#width = width;
  }

  /**
   * Writes text from a cell on. Text beyond the width is cut, with `mark` at its end. Returns the
   * cell after the text.
   */
  put(at: number, text: string, style: Style = "", mark = ""): number {
    let cell = at;
    for (const character of charactersOf(shorten(text, this.#width - at, mark))) {
      const width = characterWidth(character);
      if (width === 0) continue;
      this.#set(cell, character, style);
      if (width === 2) this.#set(cell + 1, HALF, style);
      cell += width;
    }
    return cell;
  }

  /** The line without trailing spaces. */
  toString(isStyled: boolean): string {
    const characters = this.#characters;
    let length = characters.length;
    while (length > 0 && characters[length - 1] === " ") length--;
    if (length < characters.length) characters.length = length;
    return isStyled ? this.#styled() : characters.join("");
  }

  #styled(): string {
    const parts: string[] = [];
    let current = "";
    for (const [cell, character] of this.#characters.entries()) {
      // A space looks the same in all styles of diagrams.
      const wanted = character === " " ? current : (this.#styles[cell] ?? "");
      if (wanted !== current) parts.push(`\u001b[0${wanted === "" ? "" : `;${wanted}`}m`);
      current = wanted;
      parts.push(character);
    }
    if (current !== "") parts.push("\u001b[0m");
    return parts.join("");
  }

  #set(at: number, character: string, style: Style): void {
    const characters = this.#characters;
    while (characters.length < at) this.#push(" ", "");
    if (at === characters.length) {
      this.#push(character, style);
      return;
    }
    // A wide character that is half overwritten becomes a space.
    if (characters[at] === HALF && character !== HALF) characters[at - 1] = " ";
    if (characters[at + 1] === HALF) characters[at + 1] = " ";
    characters[at] = character;
    this.#styles[at] = style;
  }

  #push(character: string, style: Style): void {
    this.#characters.push(character);
    this.#styles.push(style);
  }
}
