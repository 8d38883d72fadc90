/** The reader of one log format. */
export interface FormatReader {
  /** @param number of the line, from 1. */
  line(text: string, number: number): void;
  /** The log or the execution has ended. */
  end(): void;
}

/**
 * The longest line of formats that are read in linear time, in characters. Longer lines are
 * reported and read as empty.
 */
export const LINE_LENGTH_MAX: number = 1 << 24;

/**
 * The longest line for regular expressions, in characters: many take time that grows with the
 * square of the length.
 */
export const PATTERN_LINE_LENGTH_MAX: number = 1 << 16;
