/**
 * Context tokens, as users pass them.
 */
import type { CausalContext } from "@vclock/clock";

import { COPY_TOKEN, UsageError } from "../cli/errors.js";

/** @throws UsageError when the token is invalid */
export async function readToken(token: string): Promise<CausalContext> {
  const { CausalContext, ClockError } = await import("@vclock/clock");
  try {
    return CausalContext.fromToken(token.trim());
  } catch (error) {
    if (!(error instanceof ClockError)) throw error;
    throw new UsageError(error.message, COPY_TOKEN, { cause: error });
  }
}

/** The value of `--context` as an option for the SDK. */
export async function contextOption(
  flag: string | undefined,
): Promise<{ readonly context?: CausalContext | "none" }> {
  if (flag === undefined) return {};
  if (flag.trim() === "") {
    throw new UsageError(
      "--context is empty. Nothing was sent.",
      "If it comes from a variable, check that this is set.",
    );
  }
  return { context: flag === "none" ? "none" : await readToken(flag) };
}
