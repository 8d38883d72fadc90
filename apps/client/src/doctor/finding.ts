/**
 * What `vc doctor` finds: a sentence for each check and, if something is wrong, what to do.
 */
import type { Hint } from "../cli/hint.js";

/**
 * - `ok`
 * - `warning`: works, but needs attention
 * - `problem`: does not work, or will not
 * - `skipped`: cannot be checked from here
 */
export type Verdict = "ok" | "warning" | "problem" | "skipped";

export type Section = "machine" | "servers" | "cluster";

export interface Finding {
  readonly section: Section;
  /** The name of the check; programs may rely on it. */
  readonly check: string;
  readonly server?: string;
  readonly verdict: Verdict;
  readonly message: string;
  /** What to do next. */
  readonly hint?: Hint | undefined;
}

type Report = (check: string, verdict: Verdict, message: string, hint?: Hint) => Finding;

/** Makes the findings of a section, or about one server. */
export function findingsOf(section: Section, server?: string): Report {
  const about = server === undefined ? {} : { server };
  return (check, verdict, message, hint) => ({
    section,
    check,
    ...about,
    verdict,
    message,
    ...(hint === undefined ? {} : { hint }),
  });
}
