/**
 * The result of a check: the rules, which of them the history violates, and the fewest operations
 * that show it.
 */

/** One rule and its result. */
export interface CheckedRule {
  /** Its name: `no-lost-update`. */
  readonly rule: string;
  /** What it demands, in a sentence. */
  readonly demands: string;
  /**
   * `skipped` if the history lacks data for the rule, or if the violation of another rule leaves it
   * undecided.
   */
  readonly result: "holds" | "violated" | "skipped";
  /** Why it was skipped, or how many violations there are. */
  readonly note: string | undefined;
}

/** One violation. */
export interface Finding {
  readonly rule: string;
  /** What is wrong, with the key, values and dots. */
  readonly message: string;
  /** The fewest operations that show it, in reading order. */
  readonly evidence: readonly Evidence[];
}

export interface Evidence {
  /** The line in the file; 0 if the operation does not come from a file. */
  readonly line: number;
  /** The operation as text. */
  readonly text: string;
  /** What the operation shows: `wrote it`, `had seen it`, `does not show it`. */
  readonly role: string;
}

export interface Verdict {
  readonly operations: number;
  readonly sessions: number;
  readonly keys: number;
  readonly rules: readonly CheckedRule[];
  /** The first few of each rule; the notes in `rules` have the numbers. */
  readonly findings: readonly Finding[];
}

export function isClean(verdict: Verdict): boolean {
  return verdict.rules.every(({ result }) => result !== "violated");
}
