import { expect } from "vitest";

import { hintText, type Hint } from "../../src/cli/hint.js";
import { DEFAULT_CALL } from "../../src/cli/suggestions.js";

/** A hint as it is printed after a command without flags. */
export function printed(hint: Hint | undefined): string | undefined {
  return hint && hintText(hint, DEFAULT_CALL);
}

/** Like `expect.stringMatching`, for a hint as it is printed. A string must be a part of it. */
export function hintMatching(part: string | RegExp): unknown {
  const matcher =
    typeof part === "string" ? expect.stringContaining(part) : expect.stringMatching(part);
  return {
    ...matcher,
    asymmetricMatch: (hint: Hint | undefined) => matcher.asymmetricMatch(printed(hint)),
  };
}
